package network.wcn.relay.push;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import network.wcn.domain.Bytes;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.time.WallClock;
import network.wcn.relay.delivery.Delivery;
import network.wcn.relay.rules.ClientId;
import network.wcn.relay.rules.Content;
import network.wcn.relay.rules.Message;
import network.wcn.relay.rules.Position;
import network.wcn.relay.rules.Publication;
import network.wcn.relay.rules.Topic;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PushServerTest {
  private static final int BURST = 80;

  @Test
  void aBurstWaitsForASlowServerAndSurvivesAClosedConnection()
      throws IOException, InterruptedException {
    BlockingQueue<HttpExchange> calls = new LinkedBlockingQueue<>();
    HttpServer server =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), BURST, "/", calls::add);
    URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    ClientId client = new ClientId(Bytes.utf8("wallet"));
    Content content = new Content(Bytes.utf8("sign"), 0, Bytes.empty());
    Publication publication = new Publication(new Topic("a".repeat(64)), content, 300);
    Delivery delivery =
        new Delivery(Message.of(publication, client, 0, new Position(0, 0)), content);
    server.start();
    try (PushServer push =
        new PushServer(
            new PushSettings(url, SecretKey.random(), Set.of()),
            WallClock.system(),
            Metrics.none())) {
      for (int sent = 0; sent < BURST; sent++) {
        push.send(client, delivery);
      }

      calls.take().close();
      for (int answered = 0; answered < BURST; answered++) {
        try (HttpExchange call = calls.take()) {
          var _ = call.getRequestBody().readAllBytes();
          call.sendResponseHeaders(202, -1);
        }
      }
    } finally {
      server.stop(0);
    }
  }
}
