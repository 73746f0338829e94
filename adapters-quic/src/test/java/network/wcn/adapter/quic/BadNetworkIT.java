package network.wcn.adapter.quic;

import static network.wcn.harness.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.StorageMethod;
import network.wcn.harness.Extended;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.tck.rpc.RecordedOutcome;
import network.wcn.tck.rpc.RpcFixture;
import network.wcn.tck.rpc.TestService;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks calls over a network that loses, delays, repeats and changes packets, or falls silent. */
@ParameterizedClass
@EnumSource(StackPair.class)
@Extended
class BadNetworkIT extends RpcFixture {
  private static final int CALLS = 100;
  private static final double TROUBLE = 0.05;

  private final StackPair pair;

  BadNetworkIT(StackPair pair) {
    this.pair = pair;
  }

  @Override
  protected RpcTransport newTransport(SecretKey identity) {
    return pair.open(identity, SERVER_KEY);
  }

  @Test
  void aLinkOpensThoughPacketsAreLostRepeatedLateAndChanged() throws Exception {
    try (BadNetwork network = new BadNetwork(serve(TestService.database()).port(), TROUBLE)) {
      RpcLink link = clientTransport().dial(target(network.port()), patientLink());

      assertTrue(link.awaitOpen(in(LONG)));
    }
  }

  /**
   * The trouble begins after the handshake. A loss there can make the round trip seem a second
   * long, and then two more losses are a silence after which the link rightly gives up.
   */
  @Test
  void everyCallIsAnsweredThoughPacketsAreLostRepeatedLateAndChanged() throws Exception {
    try (BadNetwork network = new BadNetwork(serve(TestService.database()).port(), 0)) {
      RpcLink link = openLink(network.port());
      network.trouble(TROUBLE);
      List<RecordedOutcome> heard = new ArrayList<>();
      for (int i = 0; i < CALLS; i++) {
        heard.add(call(link, StorageMethod.GET, pattern(i * 31)));
      }

      for (int i = 0; i < CALLS; i++) {
        assertEquals(pattern(i * 31), heard.get(i).answer());
      }
    }
  }

  @Test
  void callsEndWhenTheNetworkFallsSilentAndTheLinkComesBackWithIt() throws Exception {
    try (BadNetwork network = new BadNetwork(serve(TestService.database()).port(), 0)) {
      RpcLink link = openLink(network.port());
      network.silence(true);

      RecordedOutcome lost = call(link, StorageMethod.GET, Bytes.utf8("x"), Duration.ofMillis(500));
      assertNotNull(lost.fault());
      network.silence(false);

      assertAnswers(link);
    }
  }

  @Test
  void aConnectionSurvivesANewSourcePort() throws Exception {
    try (BadNetwork network = new BadNetwork(serve(TestService.database()).port(), 0)) {
      RpcLink link = openLink(network.port());

      network.changeSourcePort();

      assertEquals(Bytes.utf8("x"), answerTo(link, Bytes.utf8("x")));
    }
  }

  @Test
  void emptyPacketsInTheServersNameAreIgnored() throws Exception {
    try (BadNetwork network = new BadNetwork(serve(TestService.database()).port(), 0)) {
      RpcLink link = openLink(network.port());

      network.sendEmptyPacket();

      assertEquals(Bytes.utf8("x"), answerTo(link, Bytes.utf8("x")));
    }
  }

  /** Calls until there is an answer, since a link may need a new connection first. */
  private void assertAnswers(RpcLink link) {
    RecordedOutcome heard =
        await()
            .until(
                () -> {
                  assertTrue(link.awaitOpen(in(LONG)));
                  return call(link, StorageMethod.GET, Bytes.utf8("y"), Duration.ofSeconds(2));
                },
                RecordedOutcome::isAnswered);
    assertEquals(Bytes.utf8("y"), heard.answer());
  }
}
