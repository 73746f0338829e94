package network.wcn.adapter.evm.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import network.wcn.domain.identity.OperatorId;
import network.wcn.port.cluster.ChainException;
import org.web3j.protocol.core.Request;

/**
 * A JSON-RPC client over WebSocket, which can also subscribe to a contract's logs.
 *
 * <p>The first call that finds no connection opens one. A call or a ping that times out closes the
 * connection, because the connection may be dead; the next call opens another.
 */
public final class WebSocketRpc implements JsonRpc {
  /** Numbers the connections of all providers. */
  private static final AtomicLong SESSION_COUNTER = new AtomicLong();

  private final ProviderUrl url;
  private final Duration timeout;
  private final Optional<OperatorId> watchedContract;
  private final Runnable onNotification;
  private final HttpClient http;
  private Optional<Session> currentSession = Optional.empty();
  private boolean isClosed;

  /**
   * Prepares to connect.
   *
   * @param timeout the timeout of each request
   * @param watchedContract the contract to whose logs each connection subscribes
   * @param onNotification runs when that contract logs something; must not block
   */
  public WebSocketRpc(
      ProviderUrl url,
      Duration timeout,
      Optional<OperatorId> watchedContract,
      Runnable onNotification) {
    this.url = url;
    this.timeout = timeout;
    this.watchedContract = watchedContract;
    this.onNotification = onNotification;
    this.http = url.newClient(timeout);
  }

  @Override
  public JsonNode send(Request<?, ?> request) {
    String method = request.getMethod();
    Session session = session();
    try {
      return RpcMessages.requireResult(
          session.ask(request).get(timeout.toNanos(), TimeUnit.NANOSECONDS), url);
    } catch (TimeoutException | ExecutionException e) {
      session.end(e);
      if (e.getCause() instanceof WebSocketHandshakeException refused) {
        throw HttpStatus.failure(refused.getResponse(), url, method);
      }
      throw RpcErrors.noAnswer(url, method, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ChainException("interrupted while " + url + " was asked for " + method, e);
    }
  }

  private synchronized Session session() {
    if (isClosed) {
      throw new ChainException("the connection to " + url + " is closed");
    }
    if (currentSession.isEmpty() || currentSession.get().isEnded) {
      Session session = new Session();
      currentSession = Optional.of(session);
      watchedContract.ifPresent(session::subscribe);
    }
    return currentSession.get();
  }

  @Override
  public synchronized OptionalLong checkSubscription() {
    return currentSession.isPresent()
        ? currentSession.get().checkSubscription()
        : OptionalLong.empty();
  }

  @Override
  public synchronized void reconnect() {
    currentSession.ifPresent(session -> session.end(new IOException("closed")));
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    reconnect();
    http.shutdownNow();
  }

  /** One connection. */
  private final class Session implements WebSocket.Listener {
    private final long number = SESSION_COUNTER.incrementAndGet();
    private final Map<Long, CompletableFuture<JsonNode>> pendingReplies = new ConcurrentHashMap<>();
    private final StringBuilder partialMessage = new StringBuilder();
    private final CompletableFuture<WebSocket> connectedSocket;
    private volatile boolean isSubscribed;
    private volatile boolean isPongAwaited;
    private volatile boolean isEnded;
    private long pingNanos;

    /** Completes when the latest message has been sent: messages must not overlap. */
    private CompletableFuture<WebSocket> lastSend;

    Session() {
      WebSocket.Builder socket = http.newWebSocketBuilder().connectTimeout(timeout);
      url.headers().forEach(socket::header);
      connectedSocket = socket.buildAsync(url.target(), this);
      lastSend = connectedSocket;
    }

    /**
     * Subscribes to a contract's logs. Providers without subscriptions answer with an error; then
     * only polling finds changes.
     */
    void subscribe(OperatorId contract) {
      List<?> parameters = List.of("logs", Map.of("address", contract.toString()));
      var _ =
          ask(RpcMessages.request("eth_subscribe", parameters))
              .thenAccept(answer -> isSubscribed = answer.hasNonNull("result"));
    }

    synchronized OptionalLong checkSubscription() {
      if (isPongAwaited && System.nanoTime() - pingNanos > timeout.toNanos()) {
        end(new IOException("no answer to a ping"));
      }
      if (isEnded || !isSubscribed) {
        return OptionalLong.empty();
      }
      if (!isPongAwaited) {
        isPongAwaited = true;
        pingNanos = System.nanoTime();
        lastSend = lastSend.thenCompose(socket -> socket.sendPing(ByteBuffer.allocate(0)));
      }
      return OptionalLong.of(number);
    }

    /** Sends a request, and returns the whole JSON-RPC response, which may be an error. */
    synchronized CompletableFuture<JsonNode> ask(Request<?, ?> request) {
      String text = RpcMessages.encode(request);
      CompletableFuture<JsonNode> answer = new CompletableFuture<>();
      pendingReplies.put(request.getId(), answer);
      lastSend = lastSend.thenCompose(socket -> socket.sendText(text, /* last= */ true));
      var _ =
          lastSend.exceptionally(fault -> {
            answer.completeExceptionally(fault);
            return null;
          });
      return answer;
    }

    @Override
    public CompletionStage<?> onPong(WebSocket socket, ByteBuffer message) {
      isPongAwaited = false;
      socket.request(1);
      return CompletableFuture.completedStage(null);
    }

    @Override
    public CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean isLast) {
      partialMessage.append(data);
      if (partialMessage.length() > MAX_ANSWER_BYTES) {
        end(new IOException("a message is longer than " + MAX_ANSWER_BYTES));
      } else if (isLast) {
        String text = partialMessage.toString();
        partialMessage.setLength(0);
        receive(text);
      }
      socket.request(1);
      return CompletableFuture.completedStage(null);
    }

    private void receive(String text) {
      try {
        JsonNode message = RpcMessages.parse(text, url);
        if (message.path("method").asText().equals("eth_subscription")) {
          onNotification.run();
          return;
        }
        if (message.has("error") && !message.hasNonNull("id")) {
          // The error names no request, and the pending ones may still be executed. So fail
          // them all as unanswered.
          end(
              new ChainException(
                  "it sent the error "
                      + RpcMessages.printable(message.path("error").toString(), url)));
          return;
        }
        Optional.ofNullable(pendingReplies.remove(message.path("id").asLong()))
            .ifPresent(answer -> answer.complete(message));
      } catch (ChainException malformed) {
        end(malformed);
      }
    }

    @Override
    public CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
      end(
          new ChainException(
              "it closed the connection with status %d %s"
                  .formatted(status, RpcMessages.printable(reason, url))
                  .strip()));
      return CompletableFuture.completedStage(null);
    }

    @Override
    public void onError(WebSocket socket, Throwable error) {
      end(error);
    }

    /** Closes the connection at once and fails the calls that wait. May be called twice. */
    synchronized void end(Throwable reason) {
      isEnded = true;
      var _ = connectedSocket.thenAccept(WebSocket::abort);
      pendingReplies.values().forEach(answer -> answer.completeExceptionally(reason));
    }
  }
}
