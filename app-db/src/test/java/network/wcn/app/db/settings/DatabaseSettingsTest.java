package network.wcn.app.db.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.wcn.app.base.environment.ConfigurationException;
import network.wcn.app.base.environment.Problem;
import network.wcn.app.base.lifecycle.CommonSettings;
import network.wcn.app.base.memory.StorageCores;
import network.wcn.app.base.metrics.PeerLabels;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class DatabaseSettingsTest {
  private static final SecretKey KEY =
      SecretKey.parse("VF6lOEYQA+/cjIHCRFMbAD9vJs/M9sAHOzI5/e30lEY=");
  private static final Map<String, String> REQUIRED =
      Map.of(
          "SECRET_KEY", KEY.secretText(),
          "PRIMARY_RPC_SERVER_PORT", "3000",
          "SECONDARY_RPC_SERVER_PORT", "3001",
          "METRICS_SERVER_PORT", "3002",
          "ROCKSDB_DIR", "/var/lib/wcn");

  private static DatabaseSettings with(String... pairs) {
    Map<String, String> variables = new HashMap<>(REQUIRED);
    for (int i = 0; i < pairs.length; i += 2) {
      variables.put(pairs[i], pairs[i + 1]);
    }
    return DatabaseSettings.from(variables);
  }

  @Tag("database-settings")
  @Test
  void theDefaultsAreTheReferences() {
    DatabaseSettings settings = with();
    int cores = StorageCores.count();

    assertEquals(
        new DatabaseSettings(
            new CommonSettings(
                Optional.empty(), KEY, 3000, 3001, 3002, PeerLabels.NONE, Duration.ofSeconds(60)),
            new DatabaseSettings.Limits(
                Duration.ofSeconds(10), Duration.ofMillis(200), 500, 50, 50, 4000),
            4 * cores,
            settings.storage(),
            List.of(),
            settings.operations()),
        settings);
  }

  @Test
  void theDatabaseLeavesSomeOfTheDiskAlone() {
    assertEquals(Path.of("/var/lib/wcn"), with().storage().directory());
    assertEquals(134_217_728, with().storage().freeReserve());
  }

  @Tag("database-settings")
  @Test
  void whatIsRequiredIsReportedTogether() {
    ConfigurationException problems =
        assertThrows(ConfigurationException.class, () -> DatabaseSettings.from(Map.of()));

    assertEquals(
        List.of(
            "SECRET_KEY",
            "PRIMARY_RPC_SERVER_PORT",
            "SECONDARY_RPC_SERVER_PORT",
            "METRICS_SERVER_PORT",
            "ROCKSDB_DIR"),
        problems.problems().stream().map(Problem::variable).toList());
  }

  @Test
  void zeroIsRefusedWhereItWouldServeNobody() {
    for (String name :
        List.of(
            "DB_MAX_CONNECTION_RATE_PER_IP",
            "ROCKSDB_NUM_BATCH_THREADS",
            "ROCKSDB_NUM_CALLBACK_THREADS")) {
      assertThrows(ConfigurationException.class, () -> with(name, "0"), name);
    }
  }

  @Test
  void allowedPeersAreAList() {
    String peer = KEY.peerId().toString();

    assertEquals(
        List.of(KEY.peerId(), KEY.peerId()),
        with("ALLOWED_PEER_IDS", peer + ", " + peer).allowedPeers());
  }

  @Test
  void theSecretKeyIsNotPrinted() {
    assertFalse(with().toString().contains(KEY.secretText()));
  }
}
