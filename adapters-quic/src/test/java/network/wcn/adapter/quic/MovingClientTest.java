package network.wcn.adapter.quic;

import static network.wcn.harness.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.StorageMethod;
import network.wcn.port.rpc.LinkSettings;
import network.wcn.port.rpc.Priority;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.tck.rpc.RpcFixture;
import network.wcn.tck.rpc.TestService;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks calls of a client whose router changes its address again and again. */
@ParameterizedClass
@EnumSource(names = {"NETTY_TO_NETTY", "NETTY_TO_KWIK", "KWIK_TO_NETTY"})
class MovingClientTest extends RpcFixture {
  private static final Bytes REQUEST = pattern(3_000);

  /** Such a link never gives up a silent server by itself. */
  private static final LinkSettings ENDLESS_PATIENCE =
      new LinkSettings(LONG, Duration.ofMillis(10), 100, Duration.ofHours(1), Priority.HIGH);

  private final StackPair pair;
  private final BadNetwork network;
  private final RpcLink link;

  MovingClientTest(StackPair pair) throws IOException {
    this.pair = pair;
    this.network = new BadNetwork(serve(TestService.database()).port(), 0);
    this.link = clientTransport().dial(target(network.port()), ENDLESS_PATIENCE);
  }

  @Override
  protected RpcTransport newTransport(SecretKey identity) {
    return pair.open(identity, SERVER_KEY);
  }

  @AfterEach
  void closeNetwork() {
    network.close();
  }

  @Test
  void noCallFailsHoweverOftenThePortChanges() throws IOException {
    for (int i = 0; i < 30; i++) {
      assertTrue(link.awaitOpen(in(LONG)));
      assertEquals(REQUEST, answerTo(link, REQUEST));
      network.changeSourcePort();
    }
  }

  @Test
  void callsGoOnHoweverOftenTheIpAddressChanges() throws IOException {
    for (int host = 2; host < 9; host++) {
      awaitAnswer();
      network.changeSource(InetAddress.ofLiteral("127.0.0." + host));
    }
    awaitAnswer();
  }

  /** A call fails if the server closes the connection, and the link makes a new one. */
  private void awaitAnswer() {
    await("the connection stalls")
        .atMost(LONG)
        .until(() -> link.isOpen() && call(link, StorageMethod.GET, REQUEST).isAnswered());
  }
}
