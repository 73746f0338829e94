package network.wcn.simulator.bug;

import java.util.List;
import network.wcn.simulator.MixedSimulation;
import network.wcn.simulator.run.Hazard;
import network.wcn.simulator.world.World;

/** Lists the {@link SeededBugs} that show while operators leave the reference implementation. */
final class MixedBugs {
  static final List<SeededBug> ALL =
      List.of(
          bug(
              "aReplicaThatCannotBeComparedReportsHavingCaughtUp",
              6,
              "CatchUp",
              "neighbours.haveQuorum(status::hasFetchedFrom)",
              "true"),
          bug(
                  "fullRepairSpreadsAStaleValueOfTheReference",
                  1,
                  "RecordRepair",
                  "!contentOf(one).equals(contentOf(other))",
                  "false")
              .under(Hazard.TTL_CHANGES_BESIDE_REFERENCE),
          bug(
                  "aRebuildDoesNotAskTheReferenceForItsVote",
                  1,
                  "ShardCopy",
                  "undecidedKeys.add(key);",
                  "")
              .under(Hazard.TTL_CHANGES_BESIDE_REFERENCE),
          bug(
              "anEarlierStepBringsADeletedValueBackToTheReference",
              21_003_834,
              "CommitRound",
              "!isEarlierStep ||",
              "true ||"),
          bug(
              "aShortPageEndsTheMapAtACoordinatorOfTheReference",
              2,
              "StorageReads",
              "limits.hasWholePages()",
              "false"));

  private MixedBugs() {}

  private static SeededBug bug(String name, int seed, String file, String line, String broken) {
    return new SeededBug(
        name, seed, file, line, broken, MixedSimulation.SETTINGS, World.Kind.MIXED);
  }
}
