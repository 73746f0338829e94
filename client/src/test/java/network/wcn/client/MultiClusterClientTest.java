package network.wcn.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.identity.Namespace;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A program keeps its sessions in a European cluster, and everything else in a global one. */
class MultiClusterClientTest {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Namespace SESSIONS = Namespace.parse("0x" + "11".repeat(20) + "/0");
  private static final Namespace PROFILES = Namespace.parse("0x" + "11".repeat(20) + "/1");

  private final SecretKey privateSessions = SecretKey.random();
  private final InMemoryNetwork europeanNetwork = new InMemoryNetwork();
  private final WcnClient europe = europeanNetwork.connect();
  private final WcnClient global = new InMemoryNetwork().connect();
  private final MultiClusterClient client =
      MultiClusterClient.builder(global)
          .route(SESSIONS, europe)
          .route(privateSessions, europe)
          .build();

  @AfterEach
  void close() {
    client.close();
  }

  @Tag("several-keyspaces")
  @Test
  void eachNamespaceIsStoredInItsClusterOnly() {
    client.namespace(SESSIONS).set("key", "regional", HOUR);
    client.namespace(PROFILES).set("key", "global", HOUR);

    assertEquals(Optional.of("regional"), europe.namespace(SESSIONS).getString("key"));
    assertEquals(Optional.empty(), global.namespace(SESSIONS).getString("key"));
    assertEquals(Optional.of("global"), global.namespace(PROFILES).getString("key"));
    assertEquals(Optional.empty(), europe.namespace(PROFILES).getString("key"));
  }

  @Test
  void aPrivateNamespaceIsRoutedByItsKey() {
    client.privateNamespace(privateSessions).set("sealed", "value", HOUR);
    client.namespace(privateSessions).set("plain", "value", HOUR);

    assertEquals(
        Optional.of("value"), europe.privateNamespace(privateSessions).getString("sealed"));
    assertEquals(Optional.of("value"), europe.namespace(privateSessions).getString("plain"));
    assertEquals(Optional.empty(), global.namespace(privateSessions).get("sealed"));
  }

  @Test
  void nothingLeavesTheRegionWhileItsClusterIsDown() {
    europeanNetwork.setAvailable(false);

    assertThrows(OperationException.class, () -> client.namespace(SESSIONS).set("key", "v", HOUR));

    assertEquals(Optional.empty(), global.namespace(SESSIONS).get("key"));
  }

  @Test
  void aNamespaceCannotHaveTwoClusters() {
    MultiClusterClient.Builder builder = MultiClusterClient.builder(global).route(SESSIONS, europe);

    assertThrows(IllegalArgumentException.class, () -> builder.route(SESSIONS, global));
  }

  @Test
  void closingClosesAllClusters() {
    client.close();

    for (WcnClient each : List.of(europe, global)) {
      OperationException closed =
          assertThrows(OperationException.class, () -> each.namespace(SESSIONS).get("key"));
      assertEquals(OperationException.Kind.CLOSED, closed.kind());
    }
  }
}
