package network.wcn.adapter.evm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import network.wcn.adapter.evm.rpc.Hex;
import network.wcn.anvil.JsonPost;

/**
 * Forwards HTTP requests to a real blockchain provider, and gives wrong answers where a test wants
 * them.
 */
final class FaultyProvider implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final HttpServer server;
  private final URI target;
  private final Map<String, UnaryOperator<JsonNode>> changes = new ConcurrentHashMap<>();
  private final Map<String, Consumer<ArrayNode>> rewrites = new ConcurrentHashMap<>();
  private final Map<String, Function<JsonNode, Optional<String>>> refusals =
      new ConcurrentHashMap<>();
  private final AtomicInteger limitedCount = new AtomicInteger();
  private volatile String retryAfter = "";
  private volatile Optional<String> authorization = Optional.empty();
  private volatile Optional<JsonNode> frozenAt = Optional.empty();
  private final AtomicInteger requestCount = new AtomicInteger();
  private volatile Optional<Integer> status = Optional.empty();

  FaultyProvider(URI target) {
    this.target = target;
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.createContext("/", this::answer);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.start();
  }

  URI url() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  /** From now on answers to {@code method} have the result that {@code change} makes of theirs. */
  void change(String method, UnaryOperator<JsonNode> change) {
    changes.put(method, change);
  }

  /** From now on {@code method} is answered with an error that says {@code message}. */
  void refuse(String method, String message) {
    refuseIf(method, _ -> true, message);
  }

  /** Does the same only for requests whose parameters meet {@code condition}. */
  void refuseIf(String method, Predicate<JsonNode> condition, String message) {
    refusals.put(
        method, parameters -> Optional.of(message).filter(_ -> condition.test(parameters)));
  }

  /**
   * From now on {@code rewrite} changes the parameters of {@code method} before it is forwarded.
   */
  void rewrite(String method, Consumer<ArrayNode> rewrite) {
    rewrites.put(method, rewrite);
  }

  /** From now on it answers as if {@code block} were the newest. */
  void freezeAt(long block) {
    JsonNode number = TextNode.valueOf(Hex.of(block));
    frozenAt = Optional.of(number);
    change("eth_blockNumber", _ -> number);
  }

  /** The next {@code count} requests get status 429, with this {@code Retry-After}. */
  void limitRate(int count, String seconds) {
    retryAfter = seconds;
    limitedCount.set(count);
  }

  /** From now on requests without this {@code Authorization} get status 401. */
  void requireAuthorization(String header) {
    authorization = Optional.of(header);
  }

  /** From now on every answer has this status and no JSON. */
  void answerStatus(int newStatus) {
    status = Optional.of(newStatus);
  }

  void behave() {
    changes.clear();
    refusals.clear();
    rewrites.clear();
    frozenAt = Optional.empty();
    status = Optional.empty();
  }

  int requestCount() {
    return requestCount.get();
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      requestCount.incrementAndGet();
      byte[] request = exchange.getRequestBody().readAllBytes();
      Optional<Integer> failure = failure(exchange);
      byte[] answer = failure.isPresent() ? new byte[] {'n', 'o'} : forwarded(request);
      exchange.sendResponseHeaders(failure.orElse(200), answer.length);
      exchange.getResponseBody().write(answer);
    }
  }

  private Optional<Integer> failure(HttpExchange exchange) {
    String given = exchange.getRequestHeaders().getFirst("Authorization");
    if (authorization.isPresent() && !authorization.get().equals(given)) {
      return Optional.of(401);
    }
    if (limitedCount.getAndUpdate(count -> Math.max(0, count - 1)) > 0) {
      exchange.getResponseHeaders().add("Retry-After", retryAfter);
      return Optional.of(429);
    }
    return status;
  }

  private byte[] forwarded(byte[] body) throws IOException {
    JsonNode request = JSON.readTree(body);
    String method = request.path("method").asText();
    ArrayNode parameters = request.withArray("params");
    rewrites.getOrDefault(method, _ -> {}).accept(parameters);
    for (int i = 0; i < parameters.size(); i++) {
      if (parameters.get(i).asText().equals("latest")) {
        parameters.set(i, frozenAt.orElse(parameters.get(i)));
      }
    }
    JsonNode answer = JSON.readTree(JsonPost.send(target, request.toString()));
    Optional<String> refusal =
        refusals.getOrDefault(method, _ -> Optional.empty()).apply(parameters);
    if (refusal.isPresent()) {
      ((ObjectNode) answer).remove("result");
      ((ObjectNode) answer).putObject("error").put("code", -32_000).put("message", refusal.get());
    }
    UnaryOperator<JsonNode> change = changes.get(method);
    if (change != null && answer.has("result")) {
      ((ObjectNode) answer).set("result", change.apply(answer.get("result")));
    }
    return JSON.writeValueAsBytes(answer);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
