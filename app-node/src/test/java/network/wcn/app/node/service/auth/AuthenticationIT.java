package network.wcn.app.node.service.auth;

import static network.wcn.app.node.service.LocalNetwork.CLIENT;
import static network.wcn.app.node.service.LocalNetwork.PATIENT;
import static network.wcn.app.node.service.LocalNetwork.key;
import static network.wcn.app.node.service.LocalNetwork.transport;
import static network.wcn.app.node.service.auth.TokenCalls.assertRefused;
import static network.wcn.app.node.service.auth.TokenCalls.granted;
import static network.wcn.app.node.service.auth.TokenCalls.mayUse;
import static network.wcn.app.node.service.auth.TokenCalls.nonce;
import static network.wcn.app.node.service.auth.TokenCalls.present;
import static network.wcn.app.node.service.auth.TokenCalls.token;
import static network.wcn.harness.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import network.wcn.app.node.service.LocalNetwork;
import network.wcn.app.node.service.TestNetwork;
import network.wcn.client.ClientNode;
import network.wcn.client.OperationException;
import network.wcn.client.Records;
import network.wcn.client.WcnClient;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.auth.AuthRefusal;
import network.wcn.domain.auth.TokenRequest;
import network.wcn.domain.identity.Namespace;
import network.wcn.harness.Extended;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.WallClock;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.json.ApiResult;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that real nodes accept the right clients and tokens, over QUIC. Three of the five
 * operators are there: just enough.
 */
@Timeout(120)
@Extended
class AuthenticationIT {
  private static final int NODES = 3;
  private static final SecretKey LISTED = key(21);
  private static final SecretKey OWNER = key(30);
  private static final Namespace NAMESPACE = Namespace.ofKey(OWNER.publicKey());

  @TempDir private static Path directory;
  private static final AtomicLong aheadSeconds = new AtomicLong();
  private static final WallClock clock =
      () -> WallClock.system().unixMicros() + aheadSeconds.get() * 1_000_000;

  @SuppressWarnings("NullAway.Init") // Started before all tests.
  private static LocalNetwork network;

  @BeforeAll
  static void start() throws IOException {
    for (int i = 0; i < NODES; i++) {
      Files.writeString(clientsOf(i), LISTED.peerId().toString());
    }
    network = new LocalNetwork(directory, NODES, clock);
  }

  private static Path clientsOf(int node) {
    return LocalNetwork.clientsFile(directory, node);
  }

  @AfterAll
  static void stop() {
    network.close();
  }

  private static RpcLink link(RpcTransport client, int node, Api api) {
    RpcLink link = client.dial(network.node(node, api), PATIENT);
    assertTrue(link.awaitOpen(TestNetwork.soon()));
    return link;
  }

  /** Returns a token of the first node. */
  private static String tokenOf(RpcTransport client, SecretKey identity)
      throws InterruptedException {
    try (RpcLink auth = link(client, 0, Api.AUTH)) {
      return granted(token(auth, 1_800, nonce(auth).prove(OWNER, identity.peerId()))).text();
    }
  }

  private static WcnClient client(SecretKey key) {
    ClientNode[] nodes = new ClientNode[NODES];
    for (int i = 0; i < NODES; i++) {
      nodes[i] =
          new ClientNode(
              Optional.empty(), key(i + 1).peerId(), network.node(i, Api.COORDINATOR).address());
    }
    return WcnClient.builder()
        .secretKey(key)
        .bootstrap(nodes)
        .connectTimeout(Duration.ofSeconds(20))
        .operationTimeout(Duration.ofSeconds(60)) // the nodes may still look for each other
        .maxRetries(10_000)
        .connect();
  }

  @Tag("access-token")
  @Test
  void aTokenOfOneNodeCountsAtAnotherUntilItIsOver() throws InterruptedException {
    try (RpcTransport client = transport(CLIENT)) {
      String token = tokenOf(client, CLIENT);
      RpcLink other = link(client, 1, Api.COORDINATOR);
      assertFalse(mayUse(other, NAMESPACE));

      assertInstanceOf(ApiResult.Ok.class, present(other, token));
      assertTrue(mayUse(other, NAMESPACE));
      assertFalse(mayUse(other, Namespace.ofKey(CLIENT.publicKey())), "not proven");

      aheadSeconds.addAndGet(1_800 + 121);
      assertFalse(mayUse(other, NAMESPACE));
      assertRefused(AuthRefusal.TOKEN_EXPIRED, present(other, token));
    }
  }

  @Tag("private-namespace")
  @Test
  void aWrongKeyProvesNothing() throws InterruptedException {
    try (RpcTransport client = transport(CLIENT)) {
      RpcLink auth = link(client, 0, Api.AUTH);
      Bytes signature = nonce(auth).prove(CLIENT, CLIENT.peerId()).signature();

      assertRefused(
          AuthRefusal.NAMESPACE_SIGNATURE,
          token(auth, 1_800, new TokenRequest.Proof(OWNER.publicKey(), signature)));
    }
  }

  @Test
  void aClientThatIsTakenOffANodesListIsOutThereAndThereOnly() throws Exception {
    try (RpcTransport client = transport(LISTED)) {
      String token = tokenOf(client, LISTED);
      RpcLink first = link(client, 0, Api.COORDINATOR);
      RpcLink second = link(client, 1, Api.COORDINATOR);
      assertInstanceOf(ApiResult.Ok.class, present(first, token));
      assertInstanceOf(ApiResult.Ok.class, present(second, token));
      assertTrue(mayUse(first, NAMESPACE));
      RpcLink auth = link(client, 0, Api.AUTH);

      Files.writeString(clientsOf(0), "# nobody\n");

      await().until(() -> !mayUse(first, NAMESPACE));
      assertRefused(AuthRefusal.UNAUTHORIZED, token(auth, 300));
      assertTrue(mayUse(second, NAMESPACE));
    }
  }

  @Test
  void theJavaClientGetsAndRenewsTokensByItself() {
    Bytes key = Bytes.utf8("greeting");
    try (WcnClient client = client(CLIENT);
        WcnClient stranger = client(CLIENT)) {
      Records mine = client.namespace(OWNER);
      mine.set(key, Bytes.utf8("hello"), Duration.ofDays(1));

      aheadSeconds.addAndGet(1_800 + 121);

      assertEquals("hello", mine.get(key).orElseThrow().value().toUtf8());
      OperationException refused =
          assertThrows(OperationException.class, () -> stranger.namespace(NAMESPACE).get(key));
      assertEquals(OperationException.Kind.UNAUTHORIZED, refused.kind());
    }
  }
}
