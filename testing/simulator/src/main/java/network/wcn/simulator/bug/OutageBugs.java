package network.wcn.simulator.bug;

import java.util.List;
import network.wcn.simulator.OutageSimulation;
import network.wcn.simulator.world.World;

/** Lists the {@link SeededBugs} that only show after a whole network was off. */
final class OutageBugs {
  static final List<SeededBug> ALL =
      List.of(
          bug(
              "aDatabaseThatLostItsDataAnswersReads",
              1,
              "StorageReads",
              "if (!isComplete(key)) {",
              "if (false) {"),
          bug(
              "incompleteDatabasesCountAsEmpty",
              1,
              "TransferTask",
              "!sources.apply(slot).isLostAndEmpty()",
              "!sources.apply(slot).hasLostItsData()"),
          bug(
              "aRebuildThatWaitsCopiesNothing",
              11,
              "TransferTask",
              "|| isWorthWaiting(nowNanos)) {",
              "|| isWorthWaiting(nowNanos) || countSources(slot -> sources.apply(slot).isUnavailable()) > 0) {"),
          bug(
              "aReleaseIsAdvisedTooEarly",
              11,
              "TransferSchedule",
              "slots.addAll(slotsOf.apply(task));",
              "slots.addAll(task.transfer.others());"),
          bug(
              "lostFilesNeedNoAcceptance",
              5,
              "LossSurvey",
              "case LOST, AWAY -> false;",
              "case LOST, AWAY -> true;"),
          bug(
              "anEmptyNetworkIsTakenForANewOne",
              1,
              "LossSurvey",
              "case EMPTY -> !mayHaveHadData;",
              "case EMPTY -> true;"),
          bug(
              "aLostValueCountsAsDeleted",
              3,
              "RebuildSweep",
              "local.valueVersion().isAfter(lostUpTo) || isConfirmedSinceLoss",
              "true"),
          bug(
              "aValueFromBeforeALossNeverCountsAsDeleted",
              3,
              "RebuildSweep",
              " || isConfirmedSinceLoss",
              ""),
          bug(
              "copiesForgetAnAcceptedLoss",
              3,
              "ShardCopy",
              "return lostUpTo.isNone()",
              "return true"),
          bug(
              "restoringAllReplicasIsNoLoss",
              15,
              "LossSurvey",
              "Math.max(sinceMicros, ",
              "Math.max(0, "),
          bug(
              "aNewNetworkTakesWritesAtOnce",
              1,
              "FirstWrites",
              "return others.holdAnyData()",
              "return others != null"));

  private OutageBugs() {}

  private static SeededBug bug(String name, int seed, String file, String line, String broken) {
    return new SeededBug(
        name, seed, file, line, broken, OutageSimulation.SETTINGS, World.Kind.WITH_OUTAGES);
  }
}
