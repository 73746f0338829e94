package network.wcn.app.node.service.rewards;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.wcn.app.base.metrics.PrometheusMetrics;
import network.wcn.app.node.service.TestNetwork;
import network.wcn.app.rewards.OpenNetworkSummary;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.AdmissionRules;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.OracleQuorum;
import network.wcn.domain.open.Exit;
import network.wcn.domain.open.Holders;
import network.wcn.domain.open.Progress;
import network.wcn.domain.open.Roster;
import network.wcn.domain.open.Standing;
import network.wcn.port.time.Ticker;
import network.wcn.wire.onchain.OnChainData;
import org.junit.jupiter.api.Test;

/** What a node of operator 7, which the cluster does not list, shows of an open network. */
class OpenNetworkStatusTest {
  private static final int OWN = 7;
  private static final long MINIMUM = 10;

  private final PrometheusMetrics metrics = new PrometheusMetrics(Ticker.system());
  private Optional<OperatorId> configured = Optional.empty();
  private final OpenNetworkStatus status =
      new OpenNetworkStatus(
          TestNetwork.peer(OWN, 0),
          () -> configured,
          new OnChainData(TestNetwork.KEY),
          metrics,
          Ticker.system());

  private static Standing candidate(int number, long weight) {
    return new Standing(
        TestNetwork.entry(number, "candidate"),
        number,
        TestNetwork.operator(100 + number),
        BigInteger.valueOf(weight),
        false,
        10_000,
        Exit.NONE,
        0,
        1,
        List.of());
  }

  private void read(Standing... candidates) {
    var roster =
        new Roster(
            2,
            new TestNetwork().view().contract(),
            AdmissionRules.DEFAULTS,
            new Progress(0, 0, 0, new Epoch(0), 0),
            List.of(),
            List.of(candidates),
            BigInteger.valueOf(MINIMUM),
            OracleQuorum.ONE,
            false);
    status.update(
        new OpenNetworkSummary(
            roster, new Holders(Set.of(), /* awaitsReport= */ false, Map.of()), List.of()));
  }

  @Test
  void nothingIsShownUntilTheNetworkIsOpen() {
    assertEquals(Optional.empty(), status.json());
    assertFalse(metrics.text().contains("wcn_open"));

    read(candidate(8, MINIMUM));

    assertTrue(status.json().isPresent());
    assertTrue(metrics.text().contains("\nwcn_open_candidates 1"), metrics::text);
    assertTrue(metrics.text().contains("wcn_open_proposals{state=\"queued\"} 0"), metrics::text);
  }

  @Test
  void theNodeFindsTheCandidateThatListsItUnlessItsSettingsNameAnother() {
    read(candidate(8, MINIMUM), candidate(OWN, MINIMUM));
    assertEquals(Optional.of(TestNetwork.operator(OWN)), status.ownOperator());

    configured = Optional.of(TestNetwork.operator(9));
    assertEquals(configured, status.ownOperator());
  }

  @Test
  void aGroundToGoCountsBeforeItIsRecordedAndOnlyForTheOwnOperator() {
    read(candidate(8, MINIMUM - 1), candidate(OWN, MINIMUM));
    assertTrue(metrics.text().contains("\nwcn_open_has_to_go 0"), metrics::text);

    read(candidate(OWN, MINIMUM - 1));
    assertTrue(metrics.text().contains("\nwcn_open_has_to_go 1"), metrics::text);
  }
}
