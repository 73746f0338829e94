package network.wcn.adapter.quic;

import static network.wcn.harness.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.StorageMethod;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.tck.rpc.RecordedOutcome;
import network.wcn.tck.rpc.RpcFixture;
import network.wcn.tck.rpc.TestService;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks calls over paths that carry only small packets, or are long, with each library at each
 * end.
 */
@ParameterizedClass
@EnumSource(names = {"NETTY_TO_KWIK", "KWIK_TO_NETTY"})
class PathTest extends RpcFixture {
  private static final Bytes LARGE = pattern(50_000);

  private final StackPair pair;
  private final BadNetwork network;

  PathTest(StackPair pair) throws IOException {
    this.pair = pair;
    this.network = new BadNetwork(serve(TestService.database()).port(), 0);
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
  void aPathThatCarriesOnlyTheMinimumWorks() {
    network.limitMtu(1_228);

    assertEquals(LARGE, answerTo(openLink(network.port()), LARGE));
    assertEquals(1_200, network.firstPacketBytes());
  }

  @ParameterizedTest
  @ValueSource(ints = {1_280, 1_360, 1_500})
  void packetsGrowToWhatThePathCarries(int mtu) {
    network.limitMtu(mtu);

    callUntilPacketsHave(mtu - 50, openLink(network.port()));
  }

  @Test
  void noCallFailsWhenTheMtuShrinks() {
    network.limitMtu(1_500);
    RpcLink link = openLink(network.port());
    callUntilPacketsHave(1_450, link);

    network.limitMtu(1_280);

    for (int i = 0; i < 20; i++) {
      assertTrue(link.awaitOpen(in(LONG)));
      assertEquals(LARGE, answerTo(link, LARGE));
    }
  }

  private void callUntilPacketsHave(int bytes, RpcLink link) {
    Deadline deadline = in(LONG);
    while (network.largestBytesOfBothDirections() < bytes) {
      assertTrue(!deadline.hasPassed(Ticker.system()), "packets stay small");
      assertTrue(link.awaitOpen(deadline));
      assertEquals(LARGE, answerTo(link, LARGE));
    }
  }

  /** A link that suspects its peer refuses calls, and a distant peer is silent for long. */
  @Test
  void noCallFailsOverALongPath() {
    Duration roundTrip = Duration.ofMillis(320);
    network.delay(roundTrip);
    RpcLink link = openLink(network.port());
    List<RecordedOutcome> calls = new ArrayList<>();

    // The first call hears nothing for a whole round trip, and the others begin meanwhile.
    await()
        .pollInterval(Duration.ofMillis(10))
        .until(() -> {
          calls.add(call(link, StorageMethod.GET, Bytes.utf8("x")));
          return calls.getFirst().hasEnded();
        });

    calls.forEach(each -> assertEquals(Bytes.utf8("x"), each.answer()));
    assertTrue(link.roundTrip().compareTo(roundTrip.minusMillis(20)) >= 0, "" + link.roundTrip());
  }
}
