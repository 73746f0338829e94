package network.wcn.devnet;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.util.Base64;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Base58;
import network.wcn.wire.identity.SecretKey;

/** A client of a relay for benchmarks. It acknowledges every push. */
final class RelayPeer implements WebSocket.Listener, AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final HttpClient HTTP = HttpClient.newBuilder().executor(Runnable::run).build();

  private final WebSocket socket;
  private final BlockingQueue<String> frames = new LinkedBlockingQueue<>();
  private final StringBuilder partial = new StringBuilder();

  RelayPeer(String url) {
    URI address = URI.create(url + "/?auth=" + token(url));
    this.socket = HTTP.newWebSocketBuilder().buildAsync(address, this).join();
  }

  void subscribe(String topic) throws IOException, InterruptedException {
    call("irn_subscribe", topic, "");
    awaitAnswer();
  }

  private static String token(String url) {
    SecretKey key = SecretKey.random();
    String issuer = Base58.encode(Bytes.fromHex("ed01").concat(key.publicKey()));
    String claims = "{\"iss\":\"did:key:z%s\",\"aud\":\"%s\",\"iat\":0}".formatted(issuer, url);
    String signed = base64(Bytes.utf8("{\"alg\":\"EdDSA\"}")) + "." + base64(Bytes.utf8(claims));
    return signed + "." + base64(key.sign(Bytes.utf8(signed)));
  }

  private static String base64(Bytes bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.unsafeArray());
  }

  @Override
  public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean isLast) {
    partial.append(part);
    if (isLast) {
      frames.add(partial.toString());
      partial.setLength(0);
    }
    from.request(1);
    return completedFuture(true);
  }

  @Override
  public CompletionStage<?> onClose(WebSocket from, int status, String reason) {
    frames.add("{\"closed\":" + status + "}");
    return completedFuture(true);
  }

  @Override
  public void onError(WebSocket from, Throwable error) {
    frames.add("{\"closed\":true}");
  }

  private void call(String method, String topic, String moreParams) {
    send(
        "{\"id\":1,\"jsonrpc\":\"2.0\",\"method\":\"%s\",\"params\":{\"topic\":\"%s\"%s}}"
            .formatted(method, topic, moreParams));
  }

  private void send(String frame) {
    socket.sendText(frame, true).join();
  }

  private JsonNode next() throws IOException, InterruptedException {
    return JSON.readTree(
        Objects.requireNonNull(frames.poll(90, TimeUnit.SECONDS), "no frame came"));
  }

  /** Sends a message; {@link #awaitAnswer} has to follow. */
  void publish(String topic, String text) {
    call("irn_publish", topic, ",\"ttl\":300,\"tag\":1108,\"message\":\"" + text + "\"");
  }

  void awaitAnswer() throws IOException, InterruptedException {
    JsonNode answer = next();
    assertTrue(answer.has("result"), answer::toString);
  }

  String receive() throws IOException, InterruptedException {
    JsonNode push = next();
    send("{\"id\":" + push.path("id") + ",\"jsonrpc\":\"2.0\",\"result\":true}");
    return push.at("/params/data/message").asText();
  }

  @Override
  public void close() {
    socket.abort();
  }
}
