package network.wcn.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Function;
import network.wcn.client.WcnClient;
import network.wcn.clientapp.AppNetwork;
import network.wcn.harness.Extended;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two relays on real nodes and databases, in a private namespace with encrypted values. */
@Timeout(180)
@Extended
class RelayNetworkIT {
  private static final String TOPIC = "c".repeat(64);

  @Tag("relay")
  @Test
  void messagesOutliveADatabaseAndARelay(@TempDir Path directory)
      throws IOException, InterruptedException {
    SecretKey walletKey = SecretKey.random();
    try (AppNetwork network = new AppNetwork(directory, 4)) {
      Map<String, String> variables = network.variables();
      variables.remove("WCN_NAMESPACE");
      variables.put("WCN_PRIVATE_NAMESPACE_KEY", SecretKey.random().secretText());
      Function<RelaySettings, WcnClient> connector = settings -> settings.app().network().connect();
      try (TestRelay first = new TestRelay(variables, connector)) {
        TestClient app = new TestClient(first.url(), SecretKey.random());
        try (TestRelay second = new TestRelay(variables, connector)) {
          TestClient wallet = new TestClient(second.url(), walletKey);
          wallet.subscribe(TOPIC);
          app.publish(TOPIC, "small");
          assertEquals("small", wallet.receiveText());
          network.servers().stop("db1");
        }
        String large = "x".repeat(100_000);
        assertTrue(app.publish(TOPIC, large).path("result").asBoolean());

        TestClient wallet = new TestClient(first.url(), walletKey);
        wallet.subscribe(TOPIC);
        assertEquals(large, wallet.receiveText());
      }
    }
  }
}
