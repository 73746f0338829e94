package network.wcn.simulator.bug;

import java.util.List;
import network.wcn.simulator.CombinedSimulation;
import network.wcn.simulator.world.World;

/** Lists the {@link SeededBugs} that only show when faults of several kinds overlap. */
final class CombinedBugs {
  static final List<SeededBug> ALL =
      List.of(
          bug(
              "aRebuildOnAFullDiskEndsBeforeItFreesSpace",
              3,
              "SimulatedMigrations",
              "hasStoredAll &= node.database().load(records);",
              "if (!node.database().load(records)) { driver.copyPostponed(effect); return; }"),
          bug(
              "aFullDiskRefusesTheDeletesThatItHasMissed",
              55,
              "DiskAdmission",
              "holdsValue(key, before) ? Level.DELETES_OF_STORED_VALUES : Level.DELETES_AND_TTLS",
              "Level.DELETES_AND_TTLS"),
          bug(
              "oldFilesWithoutACommitPositionAreTrusted",
              59,
              "LossRules",
              "committedNumber.isEmpty() && listsCommitFile",
              "false"),
          bug(
              "anOldManifestHidesALoss",
              14,
              "LossRules",
              "number < committedNumber.orElse(number)",
              "false"),
          bug(
              "aQuotaRefusesToRenewALock",
              23,
              "GrowthCheck",
              "freedBytes == 0 && isUpdate",
              "false"),
          bug(
              "aReplicaAnswersAloneBeforeItHasCaughtUp",
              322,
              "CaughtUpLease",
              "CatchUp.ofFullRepair(reply, neighbours) == CatchUp.COMPLETE",
              "true"),
          bug(
              "aReplicaJudgesItsOwnAbsence",
              6,
              "DatabaseGc",
              "missed.addAll(node.missed().reported());",
              ""),
          bug(
              "aCoordinatorKeepsAFailedWriteToItself",
              6,
              "WriteWatch",
              "unreported.add(new Miss(slot, ShardId.of(key)));",
              ""));

  private CombinedBugs() {}

  private static SeededBug bug(String name, int seed, String file, String line, String broken) {
    return new SeededBug(
        name, seed, file, line, broken, CombinedSimulation.SETTINGS, World.Kind.COMBINED);
  }
}
