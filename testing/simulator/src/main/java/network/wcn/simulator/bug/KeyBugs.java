package network.wcn.simulator.bug;

import java.util.List;
import network.wcn.simulator.run.Hazard;
import network.wcn.simulator.run.SimulationSettings;
import network.wcn.simulator.world.World;

/** Lists the {@link SeededBugs} of atomic keys. */
final class KeyBugs {
  private static final SimulationSettings THREE_REPLICAS =
      SimulationSettings.DEFAULT.withOperators(3);

  static final List<SeededBug> ALL =
      List.of(
          bug(
              "aPromiseForAKeyIsNotKept",
              0,
              "KeyAcceptor",
              "promised.isAfter(accept.ballot())",
              "false"),
          bug(
              "anUncommittedUpdateIsDropped",
              0,
              "KeyCoordination",
              "if (!isCommitted) {",
              "if (false) {"),
          bug("aRetriedUpdateIsDecidedAgain", 0, "KeyUpdate", "earlier.isPresent()", "false"),
          bug(
              "differingViewsAreNotRead",
              7,
              "KeyViewMerge",
              "view.named().get(index).equals(named.get(index))",
              "true"),
          bug(
              "aWriteAfterAClearIsBackdated",
              25,
              "KeyWrites",
              "? floor : RecordVersion.NONE",
              "? RecordVersion.NONE : RecordVersion.NONE"),
          bug("aTtlNoteIsIgnored", 18, "TtlNotes", "belongsToMap ? ofMap", "false ? ofMap")
              .under(Hazard.OLDER_HASHES),
          bug(
              "aStringLeavesTheHashThatItReplaces",
              4,
              "KeyUpdate",
              "change.replacesKey()) {\n      return view.hasOnlyExpiredFields()",
              "false) {\n      return view.hasOnlyExpiredFields()"),
          bug(
              "aDeleteIgnoresTheVersionsOfPlainWrites",
              0,
              "KeyWrites",
              "found.highest().max(floor)",
              "floor"),
          bug(
                  "aLateGatewayGoesOnUsingNotes",
                  0,
                  "ModeSwitch",
                  "mapOfNoteRead(operation).isPresent()",
                  "false")
              .under(Hazard.LATE_GATEWAYS),
          bug(
                  "theFirstAcceptCommits",
                  0,
                  "KeyAcceptor",
                  "accept.completesQuorum() && database",
                  "database")
              .in(THREE_REPLICAS),
          bug(
                  "aRejectedFirstAcceptCounts",
                  1,
                  "ThreeReplicaCommit",
                  "vote.outbidBy().isNone() &&",
                  "")
              .in(THREE_REPLICAS),
          bug(
                  "oneCommitAcknowledgesAnUpdate",
                  48,
                  "ThreeReplicaCommit",
                  "context.quorum().isReachedBy(holders)",
                  "isChosen")
              .in(THREE_REPLICAS),
          bug(
                  "theFastestClockDecidesExpiry",
                  3,
                  "ReplicaClocks",
                  "sorted[count - set.required()]",
                  "sorted[count - 1]")
              .under(Hazard.WRONG_DATABASE_CLOCK),
          bug(
              "aStaleReplicaDecidesThatNothingChanges",
              1,
              "KeyUpdater",
              "guesses.onNearestRead(isUsable);",
              "if (!isUsable && run.isPresent() && run.get().missing().isEmpty()) { state = IDLE; return new UpdateEffect.Finish(run.get().outcomes()); }"),
          bug("aWatchMissesAnExpiry", 1, "Watch", "millis > snapshot.unixMillis()", "false")
              .under(Hazard.WATCHES),
          bug(
                  "aWatchIgnoresALostSession",
                  0,
                  "Watcher",
                  "watch.readFrom.contains(session.replica)",
                  "false")
              .under(Hazard.WATCHES));

  private KeyBugs() {}

  private static SeededBug bug(String name, int seed, String file, String line, String broken) {
    return new SeededBug(
        name, seed, file, line, broken, SimulationSettings.DEFAULT, World.Kind.KEYS);
  }
}
