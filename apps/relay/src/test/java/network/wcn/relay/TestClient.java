package network.wcn.relay;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import network.wcn.wire.identity.SecretKey;

/** A client of a relay, on the JDK's WebSocket. JSON is written with single quotes. */
final class TestClient implements WebSocket.Listener {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  final WebSocket socket;

  /** The code and the reason of the close frame. */
  final CompletableFuture<String> closed = new CompletableFuture<>();

  private final BlockingQueue<JsonNode> answers = new LinkedBlockingQueue<>();
  private final BlockingQueue<JsonNode> pushes = new LinkedBlockingQueue<>();
  private final StringBuilder partial = new StringBuilder();
  private volatile boolean isReading = true;

  TestClient(String url, SecretKey key) {
    this(url + "/?projectId=test&auth=" + TestTokens.of(key, url), Map.of());
  }

  TestClient(String address, Map<String, String> headers) {
    this(HTTP, address, headers);
  }

  TestClient(HttpClient http, String address, Map<String, String> headers) {
    WebSocket.Builder builder = http.newWebSocketBuilder();
    headers.forEach(builder::header);
    this.socket = builder.buildAsync(URI.create(address), this).join();
  }

  static JsonNode json(String text) {
    try {
      return JSON.readTree(text.replace('\'', '"'));
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean isLast) {
    partial.append(part);
    if (isLast) {
      JsonNode frame = json(partial.toString().replace("'", "\\u0027"));
      partial.setLength(0);
      (frame.has("method") ? pushes : answers).add(frame);
    }
    if (isReading) {
      from.request(1);
    }
    return completedFuture(true);
  }

  @Override
  public CompletionStage<?> onClose(WebSocket from, int code, String reason) {
    closed.complete(code + " " + reason);
    return completedFuture(true);
  }

  @Override
  public void onError(WebSocket from, Throwable error) {
    closed.completeExceptionally(error);
  }

  void setReading(boolean reads) {
    isReading = reads;
    socket.request(1);
  }

  void send(String frame) {
    socket.sendText(frame.replace('\'', '"'), true).join();
  }

  JsonNode nextAnswer() throws InterruptedException {
    return answers.take();
  }

  private void send(String method, String params) {
    send(
        "{'id':'1766755200000123456','jsonrpc':'2.0','method':'%s','params':%s}"
            .formatted(method, params));
  }

  JsonNode call(String method, String params) throws InterruptedException {
    send(method, params);
    return nextAnswer();
  }

  JsonNode subscribe(String topic) throws InterruptedException {
    return call("irn_subscribe", "{'topic':'" + topic + "'}");
  }

  JsonNode publish(String topic, String text) throws InterruptedException {
    sendPublish(topic, text);
    return nextAnswer();
  }

  void sendPublish(String topic, String text) {
    send(
        "irn_publish", "{'topic':'%s','message':'%s','ttl':300,'tag':1108}".formatted(topic, text));
  }

  /** Returns the next push, without acknowledging it. */
  JsonNode nextPush() throws InterruptedException {
    return pushes.take();
  }

  /** Acknowledges the next push, and returns its data. */
  JsonNode receive() throws InterruptedException {
    JsonNode push = nextPush();
    send("{'id':" + push.path("id") + ",'jsonrpc':'2.0','result':true}");
    return push.at("/params/data");
  }

  String receiveText() throws InterruptedException {
    return receive().path("message").asText();
  }
}
