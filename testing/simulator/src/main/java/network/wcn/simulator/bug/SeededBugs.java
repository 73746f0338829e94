package network.wcn.simulator.bug;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.wcn.simulator.run.SimulationSettings;
import network.wcn.simulator.world.World;

/** Lists the bugs that we put into the code on purpose, to check that the simulator finds them. */
public final class SeededBugs {
  /** The default settings, but always with the uniform layout and without direct calls. */
  private static final SimulationSettings UNIFORM =
      SimulationSettings.DEFAULT.withPlacedPercent(0).withDirectPercent(0);

  /**
   * Few records, so that many things happen to each. Two writes often have the same version, and
   * idle periods are too short for tombstones to be purged.
   */
  private static final SimulationSettings FEW_RECORDS =
      new SimulationSettings(
          /* operators= */ 5,
          /* clients= */ 6,
          /* keys= */ 1,
          /* fields= */ 2,
          /* equalVersionPercent= */ 30,
          /* lossPercent= */ 3,
          /* duplicatePercent= */ 3,
          /* faultSeconds= */ 16,
          /* maxPauseHours= */ 22,
          /* rarePercent= */ 0,
          /* placedPercent= */ 0,
          /* directPercent= */ 0,
          /* mistakePercent= */ 0);

  /** Many records, most of which are not touched again after idle periods of days. */
  private static final SimulationSettings MANY_RECORDS =
      new SimulationSettings(
          /* operators= */ 5,
          /* clients= */ 6,
          /* keys= */ 8,
          /* fields= */ 6,
          /* equalVersionPercent= */ 5,
          /* lossPercent= */ 3,
          /* duplicatePercent= */ 3,
          /* faultSeconds= */ 16,
          /* maxPauseHours= */ 72,
          /* rarePercent= */ 0,
          /* placedPercent= */ 0,
          /* directPercent= */ 0,
          /* mistakePercent= */ 0);

  /** Many records, and idle periods of hours. */
  private static final SimulationSettings SHORT_IDLE =
      new SimulationSettings(
          /* operators= */ 5,
          /* clients= */ 6,
          /* keys= */ 8,
          /* fields= */ 6,
          /* equalVersionPercent= */ 5,
          /* lossPercent= */ 3,
          /* duplicatePercent= */ 3,
          /* faultSeconds= */ 16,
          /* maxPauseHours= */ 12,
          /* rarePercent= */ 0,
          /* placedPercent= */ 0,
          /* directPercent= */ 0,
          /* mistakePercent= */ 0);

  /** Many records, and so much message loss that writes often reach only a minority. */
  private static final SimulationSettings LOSSY =
      new SimulationSettings(
          /* operators= */ 5,
          /* clients= */ 6,
          /* keys= */ 8,
          /* fields= */ 6,
          /* equalVersionPercent= */ 5,
          /* lossPercent= */ 25,
          /* duplicatePercent= */ 3,
          /* faultSeconds= */ 16,
          /* maxPauseHours= */ 4,
          /* rarePercent= */ 0,
          /* placedPercent= */ 0,
          /* directPercent= */ 0,
          /* mistakePercent= */ 0);

  /** Ten operators, so that a migration may replace all replicas, while many clients write. */
  private static final SimulationSettings MIGRATIONS =
      new SimulationSettings(
          /* operators= */ 10,
          /* clients= */ 30,
          /* keys= */ 3,
          /* fields= */ 6,
          /* equalVersionPercent= */ 5,
          /* lossPercent= */ 3,
          /* duplicatePercent= */ 3,
          /* faultSeconds= */ 16,
          /* maxPauseHours= */ 22,
          /* rarePercent= */ 0,
          /* placedPercent= */ 0,
          /* directPercent= */ 0,
          /* mistakePercent= */ 0);

  /**
   * Few clients, and idle periods of days after which operators regain shards that they once had.
   */
  private static final SimulationSettings FEW_CLIENTS =
      new SimulationSettings(
          /* operators= */ 10,
          /* clients= */ 8,
          /* keys= */ 3,
          /* fields= */ 6,
          /* equalVersionPercent= */ 5,
          /* lossPercent= */ 3,
          /* duplicatePercent= */ 3,
          /* faultSeconds= */ 16,
          /* maxPauseHours= */ 72,
          /* rarePercent= */ 60,
          /* placedPercent= */ 0,
          /* directPercent= */ 0,
          /* mistakePercent= */ 0);

  /**
   * Two clients and many records, so that a partly replicated record stays so for a while. After
   * days, operators regain shards that they once had.
   */
  private static final SimulationSettings REGAINED_SHARDS =
      new SimulationSettings(
          /* operators= */ 10,
          /* clients= */ 2,
          /* keys= */ 20,
          /* fields= */ 6,
          /* equalVersionPercent= */ 5,
          /* lossPercent= */ 3,
          /* duplicatePercent= */ 3,
          /* faultSeconds= */ 16,
          /* maxPauseHours= */ 72,
          /* rarePercent= */ 100,
          /* placedPercent= */ 0,
          /* directPercent= */ 0,
          /* mistakePercent= */ 0);

  /** Networks with regions, where partly replicated records stay so while the layout changes. */
  private static final SimulationSettings PLACED =
      new SimulationSettings(
          /* operators= */ 7,
          /* clients= */ 2,
          /* keys= */ 20,
          /* fields= */ 6,
          /* equalVersionPercent= */ 5,
          /* lossPercent= */ 3,
          /* duplicatePercent= */ 3,
          /* faultSeconds= */ 16,
          /* maxPauseHours= */ 4,
          /* rarePercent= */ 25,
          /* placedPercent= */ 100,
          /* directPercent= */ 0,
          /* mistakePercent= */ 0);

  /**
   * Networks with regions and idle periods of days, in which absent replicas miss deletes
   * permanently.
   */
  private static final SimulationSettings PLACED_FOR_DAYS =
      new SimulationSettings(
          /* operators= */ 7,
          /* clients= */ 4,
          /* keys= */ 8,
          /* fields= */ 6,
          /* equalVersionPercent= */ 5,
          /* lossPercent= */ 3,
          /* duplicatePercent= */ 3,
          /* faultSeconds= */ 16,
          /* maxPauseHours= */ 72,
          /* rarePercent= */ 25,
          /* placedPercent= */ 100,
          /* directPercent= */ 0,
          /* mistakePercent= */ 0);

  /** Networks with direct clients and partitions, and few records, so that many expire. */
  private static final SimulationSettings DIRECT =
      new SimulationSettings(
          /* operators= */ 7,
          /* clients= */ 6,
          /* keys= */ 1,
          /* fields= */ 2,
          /* equalVersionPercent= */ 5,
          /* lossPercent= */ 3,
          /* duplicatePercent= */ 3,
          /* faultSeconds= */ 16,
          /* maxPauseHours= */ 4,
          /* rarePercent= */ 0,
          /* placedPercent= */ 0,
          /* directPercent= */ 100,
          /* mistakePercent= */ 0);

  /** Short runs, each of which ends with an operator's mistake. */
  private static final SimulationSettings MISTAKES =
      new SimulationSettings(
          /* operators= */ 5,
          /* clients= */ 6,
          /* keys= */ 1,
          /* fields= */ 6,
          /* equalVersionPercent= */ 5,
          /* lossPercent= */ 3,
          /* duplicatePercent= */ 3,
          /* faultSeconds= */ 4,
          /* maxPauseHours= */ 1,
          /* rarePercent= */ 0,
          /* placedPercent= */ 0,
          /* directPercent= */ 50,
          /* mistakePercent= */ 100);

  private SeededBugs() {}

  /**
   * Injects each bug, and prints which seed detects it and which guarantee it violates.
   *
   * @return the number of undetected bugs
   */
  public static int printTable(PrintStream out, Path project, String classPath) throws IOException {
    SeededBug.Sources sources = new SeededBug.Sources(project, classPath);
    out.printf("%-50s %5s  %s%n", "bug", "seed", "promise that it breaks");
    int undetectedCount = 0;
    for (SeededBug bug : ALL) {
      Optional<SeededBug.Detection> detection = bug.detect(sources);
      out.println(
          detection
              .map(found -> "%-50s %5d  %s".formatted(bug, found.seed(), found.guarantee()))
              .orElseGet(() -> "%-50s     -  none".formatted(bug)));
      undetectedCount += detection.isPresent() ? 0 : 1;
    }
    return undetectedCount;
  }

  /** Runs a seed of the named bug's simulation. Called in the class loader that has the bug. */
  public static void run(String bugName, long seed) {
    SeededBug named =
        ALL.stream().filter(bug -> bug.name().equals(bugName)).findFirst().orElseThrow();
    var _ = named.runWithoutBug(seed);
  }

  /**
   * Returns a bug that replaces {@code original} in the class {@code file}. {@code seed} is known
   * to detect it.
   */
  private static SeededBug bug(
      String name, int seed, String file, String original, String replacement) {
    return new SeededBug(name, seed, file, original, replacement, UNIFORM, World.Kind.PLAIN);
  }

  private static final List<SeededBug> OF_PLAIN_SIMULATION =
      List.of(
          bug(
                  "theLastArrivalWins",
                  0,
                  "StoredRecord",
                  "RecordHeader.ORDER.compare(header, other.header)",
                  "-1")
              .in(FEW_RECORDS),
          bug(
                  "ofTwoValuesOfOneVersionTheFirstStays",
                  119,
                  "StoredRecord",
                  "payload.compareTo(other.payload) >= 0",
                  "true")
              .in(FEW_RECORDS),
          bug(
                  "aValueBeatsADeleteOfItsVersion",
                  0,
                  "RecordHeader",
                  "RecordHeader::isDelete",
                  "header -> !header.isDelete()")
              .in(FEW_RECORDS),
          bug(
                  "aTtlChangeTravelsWithoutItsValue",
                  16,
                  "WriteCoordination",
                  "calls.ask(call.replica(), round + 1, fallbacks.get(round));",
                  "calls.answer(DONE);")
              .in(FEW_RECORDS),
          bug(
                  "aDeleteLeavesNoTombstone",
                  0,
                  "SimulatedStore",
                  "put(key, Optional.of(record))",
                  "put(key, Optional.of(record).filter(r -> r.header().kind().code() != 2))")
              .in(FEW_RECORDS),
          bug(
                  "aDatabaseAnswersBeforeItSyncs",
                  1,
                  "SimulatedDatabase",
                  "afterSync(() -> answer.accept(responseTo(request, DONE)));",
                  "afterSync(() -> {}); answer.accept(responseTo(request, DONE));")
              .in(FEW_RECORDS),
          bug(
                  "tombstonesArePurgedAfterAnHour",
                  1,
                  "GcCutoff",
                  "Retention.Verdict verdict =",
                  "if (header.kind() != PayloadKind.VALUE && header.version().unixSeconds() + 3_600 < expirySeconds)"
                      + " return Retention.Verdict.REMOVE; Retention.Verdict verdict =")
              .in(SHORT_IDLE),
          bug(
                  "readersOverlookTombstones",
                  0,
                  "MergingRead",
                  "!stored.isTtlChange()",
                  "stored.header().kind().code() == 1")
              .in(FEW_RECORDS),
          bug(
                  "twoReplicasAreAMajority",
                  0,
                  "MajorityQuorum",
                  "return size / 2 + 1;",
                  "return size / 2;")
              .in(FEW_RECORDS),
          bug(
                  "replicasThatLagCountAsHolders",
                  28,
                  "MergingRead",
                  "holders.removeAll(calls.awaitedReplicas(REPAIRS));",
                  "")
              .in(FEW_RECORDS),
          bug(
                  "stragglersAreNotRepaired",
                  568,
                  "MergingRead",
                  "if (isResolved) {\n      repair(replica);",
                  "if (isResolved) {")
              .in(MANY_RECORDS),
          bug(
                  "repairsRaiseThePayloadVersion",
                  1,
                  "ReplicaMessages",
                  "withHeader(plain, header)",
                  "plain")
              .in(FEW_RECORDS),
          bug(
                  "aLostWriteCountsAsWritten",
                  25,
                  "WriteCoordination",
                  "if (reply.isDone()) {",
                  "if (reply.isDone() || reply instanceof ReplicaReply.Failed) {")
              .in(LOSSY),
          bug(
                  "aWriteNeedsOneReplica",
                  5,
                  "WriteCoordination",
                  "hasQuorum &= votes.hasMajority();",
                  "hasQuorum &= votes.written > 0;")
              .in(FEW_RECORDS),
          bug(
                  "deletesAreNotRepaired",
                  84,
                  "ReplicaRequest",
                  "case TOMBSTONE -> new Operation.Del(key, header.version());",
                  "case TOMBSTONE -> new Operation.SetExp(key, header.expiration(), header.version());")
              .in(FEW_RECORDS),
          bug(
                  "expiredValuesAreAnswered",
                  1,
                  "RecordHeader",
                  "return kind == PayloadKind.VALUE && !expiration.isPast(nowUnixSeconds);",
                  "return kind == PayloadKind.VALUE;")
              .in(FEW_RECORDS),
          bug(
                  "aRefusedWriteCountsAsWritten",
                  2,
                  "WriteCoordination",
                  "if (reply.isDone()) {",
                  "if (reply instanceof ReplicaReply.Answered) {")
              .in(FEW_RECORDS),
          bug(
                  "readersAskTheNewReplicasTooEarly",
                  3,
                  "Quorum",
                  "current = view.primaryReplicas(shard);",
                  "current = view.migratingReplicas(shard).orElse(view.primaryReplicas(shard));")
              .in(MIGRATIONS),
          bug("readsNeedNoNewReplicas", 1, "JointQuorum", " && newSet.isReachedBy(some)", "")
              .in(MIGRATIONS),
          bug(
                  "writesMissTheNewReplicas",
                  8,
                  "KeyspaceSchedule",
                  "return migrating && nowUnixNanos >= switchNanos;",
                  "return false;")
              .in(MIGRATIONS),
          bug(
                  "completionComesBeforeTheData",
                  0,
                  "MigrationDriver",
                  "isCopying() && currentSchedule().isComplete()",
                  "isCopying()")
              .in(FEW_CLIENTS),
          bug(
                  "aLeaverDropsShardsDuringTheMigration",
                  4,
                  "OperatorShards",
                  "!isHeld(shard) && (view",
                  "(view.migration().isPresent() && !willBeHeld(shard)) || !isHeld(shard) && (view")
              .in(MIGRATIONS),
          bug(
                  "aMigrationEndsWithTheFirstReceiver",
                  4,
                  "Ledger",
                  "migration.pulling().without(slots.slotOf(caller))",
                  "SlotMask.EMPTY")
              .in(MIGRATIONS),
          bug(
              "pagesSkipTheirFirstEntry",
              0,
              "PageBuilder",
              "if (wanted.detail() != Detail.DIGEST) {",
              "if (wanted.detail() != Detail.DIGEST && count > 1) {"),
          bug(
              "pagesShowExpiredFields",
              0,
              "MapState",
              "&& !endOf(field).isPastAtMillis(nowUnixMillis)",
              ""),
          bug(
              "twoEqualPagesAnswerAScan",
              5,
              "PageCopy",
              "context.quorum().isReachedBy(alike)",
              "alike.size() >= 2"),
          bug(
              "aCountOmitsItsFirstSegments",
              0,
              "MapReadCoordination",
              "result.addCount(agreed.liveCount());",
              "result.addCount(agreed.until().isPresent() ? 0 : agreed.liveCount());"),
          bug(
                  "aNewExpirationRevivesWhatExpired",
                  1,
                  "SetExpCoordination",
                  "found.live().isEmpty()",
                  "found.record().isEmpty()")
              .in(MANY_RECORDS),
          bug(
                  "aValueNeedsNoMajorityBesideTheReference",
                  17,
                  "MajorityRead",
                  "alike.size() >= set.required()",
                  "candidate.liveUntil().isPresent() || alike.size() >= set.required()")
              .in(MANY_RECORDS),
          bug("aMergedPageIsTooLong", 0, "MergedFields", "count > maxCount || ", ""),
          bug(
              "replicasOfTheReferenceAreNotRepaired",
              8,
              "MajorityRead",
              "isOutvoted(replica) && agreed",
              "false && agreed"),
          bug(
              "clientsNeverLookAtTheirClock",
              0,
              "SimulatedClient",
              "carryOut(call.wake(world.nowNanos()));",
              ""),
          bug("clientsAreAnsweredTwice", 0, "ClientCall", "settled = true;", ""),
          bug(
                  "joinersKeepOldData",
                  67,
                  "OperatorShards",
                  "!isHeld(shard) && (view",
                  "!isHeld(shard) && isHeld(shard) && (view")
              .in(REGAINED_SHARDS),
          bug(
                  "copyingBeginsTooEarly",
                  142,
                  "KeyspaceSchedule",
                  "return plus(plus(switchNanos, skewNanos), COPY_DELAY.toNanos());",
                  "return 0;")
              .in(FEW_CLIENTS),
          bug(
                  "aRebuildRemovesEveryOldValue",
                  3,
                  "RebuildSweep",
                  "!sentKeyHashes.contains(ShardCopy.hash(key))",
                  "true")
              .in(PLACED_FOR_DAYS),
          bug(
                  "placementIgnoresRegions",
                  0,
                  "Spread",
                  "REGION_PAIR_COST = 16;",
                  "REGION_PAIR_COST = 0;")
              .in(PLACED),
          bug(
                  "nodesForwardNothing",
                  0,
                  "NodeRights",
                  "? view.slotOf(replica)",
                  "? OptionalInt.empty()")
              .in(DIRECT),
          bug(
                  "forwardedCallsReachAnotherReplica",
                  0,
                  "NodeRights",
                  "? view.slotOf(replica)",
                  "? view.ownSlot(peer, Optional.empty())")
              .in(DIRECT),
          bug("callsAreNeverForwarded", 0, "ReplicaCall", "FORWARDERS = 2;", "FORWARDERS = 0;")
              .in(DIRECT),
          bug(
                  "directClientsAreSecondsBehind",
                  401,
                  "NetworkClock",
                  "nowNanos + medianNanos.getAsLong()",
                  "nowNanos + medianNanos.getAsLong() - 4_000_000_000L")
              .in(DIRECT),
          bug(
                  "directoriesOfOtherNetworksAreServed",
                  0,
                  "OwnershipCheck",
                  "network.equals(owner.network()) && ",
                  "")
              .in(MISTAKES),
          bug(
                  "outdatedDirectoriesAreNotRebuilt",
                  1,
                  "DatabaseInstance",
                  "disk.markIncomplete();",
                  "")
              .in(MISTAKES),
          bug(
                  "duplicateInstancesBothVote",
                  1,
                  "DatabaseInstance",
                  "compare(heartbeat, nowUnixSeconds, nowMillis)",
                  "{}")
              .in(MISTAKES),
          bug(
                  "otherOperatorsAreNoWitnesses",
                  1,
                  "HeartbeatWitness",
                  "memory.add(own, List.of(agreed.heartbeat()), agreed.atMillis())",
                  "{}")
              .in(MISTAKES),
          bug(
                  "witnessesLoseHeartbeatsInAnOutage",
                  6,
                  "HeartbeatWitness",
                  "memory.addAll(answer.witnessed(), nowMillis);",
                  "")
              .in(MISTAKES),
          bug(
                  "laterNodesVoteWithASnapshot",
                  10,
                  "HeartbeatWitness",
                  "nowMillis), mayBeOutdated)",
                  "nowMillis), false)")
              .in(MISTAKES),
          bug(
                  "nodesMissTheRestartOfTheirDatabase",
                  0,
                  "Replica",
                  "claimedRun.getAsLong() != run()",
                  "false")
              .in(MISTAKES),
          bug(
                  "borrowedNodesVoteTwice",
                  2,
                  "NodeOwners",
                  "ownerOf(view, node).equals(Optional.of(idAt(view, slot)))",
                  "true")
              .in(MISTAKES),
          bug(
                  "borrowedNodesCountForNobody",
                  4,
                  "Affiliation",
                  "view.ownSlot(self, ofDatabase)",
                  "OptionalInt.empty()")
              .in(MISTAKES),
          bug(
                  "aStaleProviderDropsShards",
                  18,
                  "ViewConfirmation",
                  "evidence.confirms(own.view().contract(), own.slot())",
                  "true")
              .in(UNIFORM),
          bug(
              "shardsAreDroppedOnTheLatestBlock",
              21,
              "ViewConfirmation",
              "own.mayDrop(evidence.safe())",
              "true"));

  static final List<SeededBug> ALL =
      Stream.of(
              OF_PLAIN_SIMULATION,
              HighestVersionBugs.ALL,
              VerifiedBugs.ALL,
              OutageBugs.ALL,
              AbsenceBugs.ALL,
              CompareAndSetBugs.ALL,
              ClockBugs.ALL,
              CombinedBugs.ALL,
              MixedBugs.ALL,
              FenceBugs.ALL,
              KeyBugs.ALL)
          .flatMap(List::stream)
          .toList();
}
