package network.wcn.simulator.bug;

import java.util.List;
import network.wcn.simulator.AbsenceSimulation;
import network.wcn.simulator.run.Hazard;
import network.wcn.simulator.world.World;

/** Lists the {@link SeededBugs} that only show after a replica was away for a long time. */
final class AbsenceBugs {
  static final List<SeededBug> ALL =
      List.of(
          bug(
              "tombstonesArePurgedByTheClock",
              27,
              "RepairHistory",
              "peer.isReference ? ReferenceGc.NO_LIMIT : allowed",
              "ReferenceGc.NO_LIMIT"),
          bug(
              "repairSkipsMissedWrites",
              3,
              "RepairSession",
              "case MERGE -> missed.add(new RepairReply.Row(key, record));",
              "case MERGE -> {}"),
          bug(
              "anExpiredValueAdmitsADeletedOne",
              4,
              "RepairSession",
              "&& mayBeDeleted ?",
              "&& mayBeDeleted && ours.isEmpty() ?"),
          bug(
              "deletedValuesAreIgnoredInMigrations",
              100,
              "RepairSession",
              ".orElse(OldValues.isPastTombstoneTtl(",
              ".orElse(!neighbours.isMigrating() && OldValues.isPastTombstoneTtl("),
          bug(
                  "anOverloadedPeerIsTakenForTheReference",
                  23,
                  "RepairReply",
                  "releases.isNative()",
                  "false")
              .under(Hazard.UNANSWERED_REPAIRS),
          bug("aHiddenFieldIsNotRepaired", 4, "FieldRepair", "!clearedAt.isNone()", "false"),
          bug(
              "nobodyIsEverGivenUp",
              2,
              "RepairHistory",
              "return missedRounds > MAX_MISSED_ROUNDS;",
              "return false;"),
          bug(
              "rebuildsTrustReplicasThatWereGivenUp",
              37,
              "ShardCopy",
              "OldValues.isOld(header.version(), voter.getValue())",
              "false"));

  private AbsenceBugs() {}

  private static SeededBug bug(String name, int seed, String file, String line, String broken) {
    return new SeededBug(
        name, seed, file, line, broken, AbsenceSimulation.SETTINGS, World.Kind.WITH_ABSENCES);
  }
}
