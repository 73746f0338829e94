package network.wcn.domain.instance;

import static network.wcn.domain.membership.ViewFixture.id;
import static network.wcn.domain.membership.ViewFixture.peer;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.instance.OwnershipCheck.Purpose;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.Genesis;
import network.wcn.domain.membership.Ledger;
import network.wcn.domain.membership.LedgerOutcome;
import network.wcn.domain.membership.OperatorEntry;
import network.wcn.domain.membership.ViewFixture;
import org.junit.jupiter.api.Test;

class HeartbeatWitnessTest {
  private static final ClusterView FIVE = ViewFixture.view(ViewFixture.sixOperators());
  private static final ClusterView THREE = ViewFixture.verifiedWithThreeReplicas();
  private static final OperatorId OWN = id(1);
  private static final OperatorId OTHER = id(2);
  private static final NetworkId NETWORK = new NetworkId(id(9), 1);
  private static final long RUN = 100;
  private static final Heartbeat MISSED = new Heartbeat(7, 3, 0);

  private final HeartbeatWitness witness = new HeartbeatWitness();

  private void hear(ClusterView view, OperatorId from, Heartbeat heartbeat, long nowMillis) {
    witness.onPeerReport(view, from, new Announcement(OWN, List.of(heartbeat)), nowMillis);
  }

  private OwnershipCheck claim(Announcement... kept) {
    OwnershipCheck claim = witness.ownershipCheck(THREE, NETWORK, Optional.of(OWN), Purpose.USE, 0);
    witness.onAnswer(
        claim,
        new OwnershipAnswer(
            OwnershipAnswer.Verdict.ACCEPTED,
            Optional.empty(),
            RUN,
            Optional.empty(),
            List.of(kept)),
        0);
    return claim;
  }

  /** Lets a node of the other operator tell a heartbeat of {@code subject}. */
  private HeartbeatResponse tell(Purpose purpose, OperatorId subject, Heartbeat heartbeat) {
    HeartbeatRequest request =
        new HeartbeatRequest(
            new Announcement(OTHER, List.of()), new Announcement(subject, List.of(heartbeat)));
    return witness.respond(THREE, Optional.of(OWN), purpose, peer(1, 0), request, 0).orElseThrow();
  }

  @Test
  void anotherNodeOfTheOperatorIsBelieved() {
    hear(FIVE, OWN, new Heartbeat(7, 3, 100), 1_000);

    assertEquals(List.of(new Heartbeat(7, 3, 600)), witness.heartbeatsOf(OWN, 1_500));
  }

  @Test
  void ofFiveReplicasOtherOperatorsAreBelievedAsFarAsTwoAgree() {
    hear(FIVE, OTHER, new Heartbeat(7, 900, 0), 0);
    hear(FIVE, OTHER, new Heartbeat(7, 900, 0), 0);
    assertEquals(List.of(), witness.heartbeatsOf(OWN, 0));

    hear(FIVE, id(3), new Heartbeat(7, 3, 50), 0);

    assertEquals(List.of(new Heartbeat(7, 3, 50)), witness.heartbeatsOf(OWN, 0));
  }

  @Test
  void ofThreeReplicasOneOtherOperatorIsBelieved() {
    hear(THREE, OTHER, MISSED, 0);

    assertEquals(List.of(MISSED), witness.heartbeatsOf(OWN, 0));
  }

  @Test
  void aHeartbeatThatIsToldAgainDoesNotGetYounger() {
    hear(FIVE, OWN, new Heartbeat(7, 3, 0), 0);
    hear(FIVE, OWN, new Heartbeat(7, 3, 0), 9_000);

    assertEquals(List.of(new Heartbeat(7, 3, 9_000)), witness.heartbeatsOf(OWN, 9_000));
  }

  @Test
  void anOperatorWithoutShardsIsNotNamedToTheDatabaseWhoseRepairWouldWaitForIt() {
    OwnershipCheck claim = witness.ownershipCheck(FIVE, NETWORK, Optional.of(OWN), Purpose.USE, 0);

    assertEquals(
        List.of(id(1), id(2), id(3), id(4), id(5)),
        claim.witnessed().stream().map(Announcement::operator).toList());
  }

  @Test
  void theOldestRunsAreForgotten() {
    for (int run = 1; run <= 6; run++) {
      hear(FIVE, OWN, new Heartbeat(run, 1, 0), run);
    }

    assertEquals(
        List.of(3L, 4L, 5L, 6L),
        witness.heartbeatsOf(OWN, 6).stream().map(Heartbeat::run).toList());
  }

  @Test
  void whatTheDatabaseHasKeptIsToldToItsOperatorAndClaimedAgain() {
    Announcement kept = new Announcement(OTHER, List.of(MISSED));

    claim(kept);

    assertEquals(kept, witness.request(OWN, OTHER, 0).calleeHeartbeats());
    assertEquals(kept, tell(Purpose.USE, OWN, MISSED).callerHeartbeats());
    assertTrue(claim().witnessed().contains(kept));
  }

  @Test
  void aNodeMayBeOutdatedUntilItsDatabaseHasSeenWhatItWasTold() {
    claim();
    assertFalse(tell(Purpose.USE, OWN, new Heartbeat(RUN, 5, 0)).mayBeOutdated());

    assertTrue(tell(Purpose.USE, OWN, MISSED).mayBeOutdated());

    assertTrue(claim().heartbeats().contains(MISSED));
    assertFalse(tell(Purpose.USE, OWN, MISSED).mayBeOutdated());
  }

  @Test
  void oneWordMakesANodeCheckAlsoWhereItDoesNotCountYet() {
    claim();
    HeartbeatRequest request =
        new HeartbeatRequest(
            new Announcement(OTHER, List.of()), new Announcement(OWN, List.of(MISSED)));

    HeartbeatResponse response =
        witness.respond(FIVE, Optional.of(OWN), Purpose.USE, peer(1, 0), request, 0).orElseThrow();

    assertTrue(response.mayBeOutdated());
    assertEquals(List.of(), witness.heartbeatsOf(OWN, 0));
  }

  @Test
  void nobodyWaitsForANodeThatWaitsItselfOrMakesNoClaims() {
    claim();
    assertFalse(tell(Purpose.CHECK, OWN, MISSED).mayBeOutdated());

    witness.onChecksUnsupported();
    assertFalse(tell(Purpose.USE, OWN, MISSED).mayBeOutdated());
  }

  @Test
  void aNodeThatStartsWaitsForOneThatMayBeOutdatedButNotForEver() {
    assertEquals(Purpose.CHECK, Purpose.afterWaiting(9_000, true, 2, true));
    assertEquals(Purpose.USE_AND_BIND, Purpose.afterWaiting(10_000, true, 2, true));
  }

  @Test
  void whatIsToldOfAThirdOperatorDoesNotCount() {
    tell(Purpose.USE, id(3), MISSED);

    assertEquals(List.of(), witness.heartbeatsOf(OWN, 0));
    assertEquals(List.of(), witness.heartbeatsOf(id(3), 0));
  }

  @Test
  void aNodeThatStartsWaitsTwoSecondsForAllAndFiveForTwoOperators() {
    assertEquals(Purpose.CHECK, Purpose.afterWaiting(1_999, false, 2, false));
    assertEquals(Purpose.USE_AND_BIND, Purpose.afterWaiting(2_000, false, 2, false));
    assertEquals(Purpose.CHECK, Purpose.afterWaiting(4_999, false, 1, false));
    assertEquals(Purpose.USE, Purpose.afterWaiting(5_000, false, 0, false));
  }

  @Test
  void theOnlyOperatorOfANetworkBindsItsDirectory() {
    assertEquals(Purpose.USE_AND_BIND, Purpose.afterWaiting(0, true, 0, false));
  }

  @Test
  void itRemembersTheHeartbeatsOfItsDatabaseAndOfCallers() {
    Heartbeat own = new Heartbeat(RUN, 1, 0);
    var request =
        new HeartbeatRequest(
            new Announcement(OTHER, List.of(MISSED)), new Announcement(OWN, List.of()));

    witness.onAnswer(
        claim(),
        new OwnershipAnswer(
            OwnershipAnswer.Verdict.ACCEPTED, Optional.empty(), RUN, Optional.of(own)),
        0);
    var _ = witness.respond(FIVE, Optional.of(OWN), Purpose.USE, peer(1, 0), request, 0);

    assertEquals(List.of(own), witness.heartbeatsOf(OWN, 0));
    assertEquals(List.of(MISSED), witness.heartbeatsOf(OTHER, 0));
  }

  @Test
  void aSecondWitnessCannotRaiseTheCountOfTheFirst() {
    ClusterView moving = ViewFixture.verifiedInMigration();

    hear(moving, OTHER, MISSED, 0);
    hear(moving, id(3), new Heartbeat(MISSED.run(), 999, 0), 0);

    assertEquals(List.of(MISSED), witness.heartbeatsOf(OWN, 0));
  }

  @Test
  void aDatabaseThatWasOnlyCheckedHasBeenShownNothing() {
    hear(THREE, OWN, MISSED, 0);
    OwnershipCheck _ = claim();

    witness.onAnswer(
        OwnershipCheck.readOnly(NETWORK, Optional.of(OWN)),
        new OwnershipAnswer(
            OwnershipAnswer.Verdict.ACCEPTED, Optional.empty(), RUN + 1, Optional.empty()),
        0);

    assertTrue(tell(Purpose.USE, OWN, MISSED).mayBeOutdated());
  }

  @Test
  void operatorsWithoutShardsAreNoWitnesses() {
    for (OperatorId stranger : List.of(id(6), id(7), OTHER)) {
      hear(FIVE, stranger, MISSED, 0);
    }

    assertEquals(List.of(), witness.heartbeatsOf(OWN, 0));
  }

  @Test
  void whereLiarsAreExpectedItTakesAThirdOfTheMembers() {
    List<OperatorEntry> ten = IntStream.range(0, 10).mapToObj(ViewFixture::entry).toList();
    var founded =
        (LedgerOutcome.Changed)
            Ledger.initialize(new Genesis(id(99), ViewFixture.settings(1, 1), ten));
    ClusterView view = ViewFixture.view(ViewFixture.withVerifiedNamespaces(founded.next().view()));
    IntStream.of(2, 3, 4).forEach(liar -> hear(view, id(liar), MISSED, 0));
    assertEquals(List.of(), witness.heartbeatsOf(OWN, 0));

    hear(view, id(5), MISSED, 0);

    assertEquals(List.of(MISSED), witness.heartbeatsOf(OWN, 0));
  }
}
