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
              "aJoinerThatCopiedFromTheReferenceClaimsToKnowAllDeletes",
              144,
              "ReferenceOrigin",
              "change.kind() == ShardChange.Kind.FROM_REFERENCE",
              "false"),
          bug(
              "aRepairCopiesAValueWhoseTombstoneStayedWithTheReference",
              37,
              "DatabaseGc",
              "if (origin.isRecent(wallSeconds)) {",
              "if (false) {"),
          bug(
              "compareAndSetIgnoresRepliesWithoutTombstones",
              24,
              "ReferenceReplies",
              "promises.containsKey(replica) || found.record().stream().allMatch(this::isInPromises)",
              "false"),
          bug(
              "aReplicaThatCannotBeComparedReportsHavingCaughtUp",
              6,
              "CatchUp",
              "neighbours.haveQuorum(status::hasFetchedFrom)",
              "true"),
          bug(
                  "aTtlChangeOfTheReferenceIsCopiedAsADelete",
                  39,
                  "SimulatedDatabase",
                  ".filter(this::isTakenOver)",
                  "")
              .with(
                  "RecordRepair",
                  "isDisputed(key, own, other, merged)",
                  "merged.isLive(nowUnixSeconds) && isDisputed(key, own, other, merged)")
              .under(Hazard.TTL_CHANGES_BESIDE_REFERENCE),
          bug(
                  "fullRepairSpreadsAStaleValueOfTheReference",
                  20,
                  "RecordRepair",
                  "isDisputed(key, own, other, merged)",
                  "false")
              .under(Hazard.TTL_CHANGES_BESIDE_REFERENCE),
          bug(
                  "aStaleValueSpreadsAfterAnOutageOnItsFirstDay",
                  3,
                  "DatabaseGc",
                  "lacksRepairs || isInterrupted",
                  "lacksRepairs")
              .under(Hazard.TTL_CHANGES_BESIDE_REFERENCE),
          bug(
                  "anExpiredCopyDeletesARenewedValue",
                  50,
                  "ReferenceRecords",
                  "value.version().isAfter(deleted)",
                  "false")
              .under(Hazard.TTL_CHANGES_BESIDE_REFERENCE),
          bug(
              "aShortPageEndsTheMapAtACoordinatorOfTheReference",
              2,
              "StorageReads",
              "limits.maxWholeEntries() > 0",
              "false"));

  private MixedBugs() {}

  private static SeededBug bug(String name, int seed, String file, String line, String broken) {
    return new SeededBug(
        name, seed, file, line, broken, MixedSimulation.SETTINGS, World.Kind.MIXED);
  }
}
