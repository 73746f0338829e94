package network.wcn.domain.membership.peers;

import static network.wcn.domain.membership.peers.Isolation.State.DEGRADED;
import static network.wcn.domain.membership.peers.Isolation.State.ISOLATED;
import static network.wcn.domain.membership.peers.Isolation.State.NORMAL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import network.wcn.domain.keyspace.Keyspace;
import network.wcn.domain.keyspace.Labels;
import network.wcn.domain.keyspace.Placement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class IsolationTest {
  private static final long SECOND = 1_000_000_000L;

  private final Isolation isolation = new Isolation(Duration.ofSeconds(10));

  private Isolation.State reaching(int operators, long nanos) {
    return isolation.update(Isolation.Reach.ofOperators(8, operators), true, false, nanos);
  }

  @Test
  void oneLostOperatorIsNormal() {
    assertEquals(NORMAL, reaching(8, 0));
    assertEquals(NORMAL, reaching(7, SECOND));
  }

  @Test
  void twoLostOperatorsLeaveSomeShardWithJustAMajority() {
    assertEquals(DEGRADED, reaching(6, 0));
  }

  @Test
  void aStaleViewDegrades() {
    assertEquals(DEGRADED, isolation.update(Isolation.Reach.ofOperators(8, 8), true, true, 0));
  }

  @Test
  void aStaleViewOrASecondOperatorBehindAForwarderImpairs() {
    assertFalse(Isolation.isImpaired(false, 1));
    assertTrue(Isolation.isImpaired(false, 2));
    assertTrue(Isolation.isImpaired(true, 0));
  }

  @Test
  void halfOfTheOperatorsAreEnough() {
    reaching(4, 0);

    assertEquals(DEGRADED, reaching(4, 60 * SECOND));
  }

  @Test
  void lessThanHalfIsolatesOnceTheGraceIsOver() {
    assertEquals(DEGRADED, reaching(3, 0));
    assertEquals(DEGRADED, reaching(3, 10 * SECOND - 1));
    assertEquals(ISOLATED, reaching(3, 10 * SECOND));
  }

  @Tag("database-required")
  @Test
  void aLostDatabaseIsolatesOnceTheGraceIsOver() {
    assertEquals(DEGRADED, isolation.update(Isolation.Reach.ofOperators(8, 7), false, false, 0));
    assertEquals(
        ISOLATED, isolation.update(Isolation.Reach.ofOperators(8, 7), false, false, 10 * SECOND));
  }

  @Test
  void aNodeThatHasJustStartedIsConnectingUntilItReachesAllButOne() {
    reaching(6, 0);
    assertTrue(isolation.isConnecting());

    reaching(7, SECOND);
    assertFalse(isolation.isConnecting());
    reaching(2, 2 * SECOND);
    assertFalse(isolation.isConnecting());
  }

  @Test
  void operatorsThatAreDownDelayAStartByTheGraceAtMost() {
    reaching(1, 0);
    reaching(6, 10 * SECOND - 1);
    assertTrue(isolation.isConnecting());

    assertEquals(DEGRADED, reaching(6, 10 * SECOND));
    assertFalse(isolation.isConnecting());
  }

  @Test
  void theGraceBeginsAnewAfterARecovery() {
    reaching(0, 0);
    assertEquals(NORMAL, reaching(8, 9 * SECOND));

    assertEquals(DEGRADED, reaching(0, 10 * SECOND));
    assertEquals(DEGRADED, reaching(0, 19 * SECOND));
    assertEquals(ISOLATED, reaching(0, 20 * SECOND));
  }

  @Test
  void withAPlacementALostRegionDegradesButDoesNotIsolateHoweverManyOperatorsItHas() {
    List<String> regions = List.of("us", "ap", "eu", "eu", "eu", "eu");
    Keyspace keyspace =
        Keyspace.of(
            new Placement(
                3,
                IntStream.range(0, 6)
                    .mapToObj(
                        slot -> new Placement.Member(slot, new Labels(regions.get(slot), ""), 100))
                    .toList()));

    assertEquals(new Isolation.Reach(false, true), Isolation.Reach.of(keyspace, List.of(0, 1)));
    assertEquals(
        new Isolation.Reach(true, true), Isolation.Reach.of(keyspace, List.of(2, 3, 4, 5)));
    assertEquals(
        new Isolation.Reach(false, true), Isolation.Reach.of(keyspace, List.of(0, 1, 2, 3, 4)));
    assertEquals(
        new Isolation.Reach(false, false), Isolation.Reach.of(keyspace, keyspace.members()));
  }
}
