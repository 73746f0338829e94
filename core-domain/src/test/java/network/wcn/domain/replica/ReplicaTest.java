package network.wcn.domain.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import network.wcn.domain.Bytes;
import network.wcn.domain.InvariantException;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.instance.NetworkId;
import network.wcn.domain.instance.OwnershipAnswer;
import network.wcn.domain.instance.OwnershipCheck;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replica.ShardChange.Kind;
import network.wcn.domain.replication.RequestTrailer;
import network.wcn.domain.replication.StorageRequest;
import org.junit.jupiter.api.Test;

/** Checks when a replica may answer. */
class ReplicaTest {
  private static final long NOW_SECONDS = 1_800_000_000;
  private static final long NOW = NOW_SECONDS * 1_000_000;
  private static final Replica CREATED = Replica.created(NOW);

  private static final ShardSet SOME = ShardSet.ALL.filter(shard -> shard.index() < 10);

  @Test
  void anEmptyDatabaseVotesOnceItsNodesHaveCopiedTheLastShard() {
    ShardSet allButOne = ShardSet.ALL.filter(shard -> shard.index() > 0);
    Replica nearly =
        CREATED.on(new ReplicaEvent.RebuildReported(CREATED.missing().without(allButOne)));
    assertFalse(nearly.hasNoMissingShards());

    assertEquals(
        ReplicaPhase.COMPLETE,
        nearly
            .on(new ReplicaEvent.RebuildReported(nearly.missing().without(ShardSet.ALL)))
            .dataPhase());
  }

  @Test
  void aJoinerBehindNodesOfTheReferenceIsFilledByItsMigration() {
    Replica written =
        CREATED.on(new ReplicaEvent.RequestReceived(8)).on(new ReplicaEvent.RequestReceived(8));
    assertFalse(written.hasNoMissingShards());

    assertTrue(written.on(new ReplicaEvent.ReferenceDelivered()).hasNoMissingShards());
  }

  @Test
  void aMemberThatLostItsDiskIsNotFilledByTheFewShardsThatAMigrationBrings() {
    assertFalse(
        CREATED
            .on(new ReplicaEvent.RequestReceived(7))
            .on(new ReplicaEvent.RequestReceived(8))
            .on(new ReplicaEvent.ReferenceDelivered())
            .hasNoMissingShards());
  }

  @Test
  void aJoinerThatCouldNotStoreOneShardIsNotFilledByTheNext() {
    ShardSet lost = ShardSet.ALL.filter(shard -> shard.index() == 7);

    assertFalse(
        CREATED
            .on(new ReplicaEvent.ReferenceDeliveryLost(lost, NOW))
            .on(new ReplicaEvent.ReferenceDelivered())
            .hasNoMissingShards());
  }

  @Test
  void aRestartDoesNotMakeAMemberAJoiner() {
    Replica asked = CREATED.on(new ReplicaEvent.RequestReceived(7));
    Replica restarted =
        Replica.saved(asked.dataPhase(), asked.missing(), Loss.Cause.EMPTY, asked.dropped());

    assertFalse(
        restarted
            .on(new ReplicaEvent.RequestReceived(8))
            .on(new ReplicaEvent.ReferenceDelivered())
            .hasNoMissingShards());
  }

  private static Loss.Cause causeAfter(ReplicaEvent... events) {
    Replica replica = CREATED;
    for (ReplicaEvent event : events) {
      replica = replica.on(event);
    }
    return replica.loss().orElseThrow().cause();
  }

  @Test
  void theLatestLossOrRestoreIsTheCause() {
    ReplicaEvent lost = new ReplicaEvent.Lost(NOW);
    ReplicaEvent restored = new ReplicaEvent.Restored(NOW, /* backupRoundSeconds= */ 0);
    ReplicaEvent progress = new ReplicaEvent.RebuildReported(CREATED.missing());
    ReplicaEvent refill = new ReplicaEvent.RebuildReported(MissingShards.all(NOW + 9));

    assertEquals(Loss.Cause.EMPTY, causeAfter(new ReplicaEvent.RequestReceived(7), progress));
    assertEquals(Loss.Cause.RESTORED, causeAfter(lost, restored, progress));
    assertEquals(Loss.Cause.LOST, causeAfter(restored, lost));
    assertEquals(Loss.Cause.LOST, causeAfter(restored, refill));
  }

  @Test
  void anAcceptedLossOutlastsLaterRebuilds() {
    Replica rebuilt =
        CREATED
            .on(new ReplicaEvent.Released())
            .on(new ReplicaEvent.Lost(NOW + 9))
            .on(new ReplicaEvent.LossInherited(1))
            .on(new ReplicaEvent.Imported());

    assertEquals(CREATED.missing().since(), rebuilt.provenance().acceptedLossMicros());
  }

  @Test
  void aRoundBeforeARestoreSaysNothingAboutTheRestoredRecords() {
    Provenance restored =
        CREATED
            .on(new ReplicaEvent.Restored(500_000_000, /* backupRoundSeconds= */ 100))
            .provenance();

    assertEquals(100, restored.roundOfRecords(499));
    assertEquals(501, restored.roundOfRecords(501));
  }

  @Test
  void distrustAcceptsNoEarlierLoss() {
    ReplicaEvent distrusted = new ReplicaEvent.Distrusted(NOW);

    assertEquals(Loss.Cause.RESTORED, causeAfter(new ReplicaEvent.Imported(), distrusted));
    assertEquals(Loss.Cause.LOST, causeAfter(new ReplicaEvent.Lost(NOW), distrusted));
    assertEquals(Loss.Cause.EMPTY, causeAfter(distrusted));
  }

  @Test
  void aLongAbsenceHidesNoOtherCause() {
    ReplicaEvent away = new ReplicaEvent.WasAway(NOW);
    ReplicaEvent complete = new ReplicaEvent.Imported();

    assertEquals(Loss.Cause.AWAY, causeAfter(complete, away, away));
    assertEquals(Loss.Cause.LOST, causeAfter(new ReplicaEvent.Lost(NOW), away));
    assertEquals(Loss.Cause.RESTORED, causeAfter(complete, away, new ReplicaEvent.Distrusted(NOW)));
  }

  @Test
  void aRestoredDatabaseIsNoJoiner() {
    assertFalse(
        CREATED
            .on(new ReplicaEvent.Lost(NOW))
            .on(new ReplicaEvent.ReferenceDelivered())
            .hasNoMissingShards());
  }

  @Test
  void onceANodeOfOursHasReportedOnlyItsReportsCount() {
    assertFalse(
        CREATED
            .on(new ReplicaEvent.RebuildReported(MissingShards.NONE))
            .on(new ReplicaEvent.ReferenceDelivered())
            .hasNoMissingShards());
  }

  @Test
  void aReleaseHoldsAgainstOlderReportsButNotAgainstTheNextLoss() {
    Replica released =
        CREATED
            .on(new ReplicaEvent.Released())
            .on(new ReplicaEvent.RebuildReported(CREATED.missing()));
    assertEquals(ReplicaPhase.RELEASED, released.dataPhase());

    assertEquals(ShardSet.ALL, released.on(new ReplicaEvent.Lost(NOW)).missing().shards());
  }

  @Test
  void aCompactionMayLoseWritesIfItsClockIsOverADayAfterTheLastUse() {
    assertFalse(LossRules.compactionMayLoseWrites(NOW_SECONDS, NOW_SECONDS + 86_400));
    assertTrue(LossRules.compactionMayLoseWrites(NOW_SECONDS, NOW_SECONDS + 86_401));
  }

  @Test
  void aDatabaseThatHadNoRequestIsStillNewAfterARestart() {
    assertTrue(
        CREATED.hasSameContents(
            Replica.saved(
                ReplicaPhase.NEW, CREATED.missing(), Loss.Cause.EMPTY, DroppedShards.NONE)));
  }

  @Test
  void aSecondLossIsLaterThanTheFirstAlsoIfTheClockWentBack() {
    assertEquals(NOW + 1, CREATED.on(new ReplicaEvent.Lost(NOW - 5)).missing().since());
  }

  @Test
  void readsAndRepairsDoNotWaitForTheFirstWrites() {
    RecordKey key = new RecordKey.Single(Namespace.SHARED, Bytes.utf8("key"));
    Operation.Del del = new Operation.Del(key, new RecordVersion(1));
    RequestTrailer repair = new RequestTrailer.Repair(del.incoming().orElseThrow().header());

    assertTrue(Replica.isClientWrite(StorageRequest.ofClient(del)));
    assertFalse(Replica.isClientWrite(StorageRequest.ofClient(new Operation.Get(key))));
    assertFalse(
        Replica.isClientWrite(new StorageRequest(del, OptionalLong.of(0), Optional.of(repair))));
  }

  private static Replica after(Kind... changes) {
    Replica replica = Replica.lacking(MissingShards.NONE);
    for (Kind kind : changes) {
      replica = replica.on(new ReplicaEvent.Reassigned(new ShardChange(kind, SOME), NOW));
    }
    return replica;
  }

  @Test
  void shardsThatWereGivenUpAreNeitherReadNorRebuilt() {
    assertEquals(SOME, after(Kind.GIVEN_UP).unreadableShards().shards());
    assertEquals(ReplicaPhase.COMPLETE, after(Kind.GIVEN_UP).phase(0));
  }

  @Test
  void aMigrationBringsDroppedShardsBack() {
    assertEquals(ShardSet.EMPTY, after(Kind.GIVEN_UP, Kind.EXPECTED).unreadableShards().shards());
    assertTrue(
        after(Kind.GIVEN_UP, Kind.CLEARED, Kind.ARRIVED, Kind.EXPECTED, Kind.HELD)
            .hasSameContents(after()));
  }

  @Test
  void droppedShardsThatTheOperatorHoldsAreRebuilt() {
    assertEquals(SOME, after(Kind.GIVEN_UP, Kind.HELD).missing().shards());
    assertEquals(SOME, after(Kind.GIVEN_UP, Kind.EXPECTED, Kind.HELD).missing().shards());
    assertEquals(SOME, after(Kind.CLEARED, Kind.HELD).missing().shards());
  }

  private static Replica nodeAfter(
      OwnershipCheck.Purpose purpose, OwnershipAnswer.Verdict verdict, boolean mayServe) {
    OperatorId id = OperatorId.parse("0x" + "11".repeat(20));
    return Replica.ofStartingNode()
        .on(
            new ReplicaEvent.OwnershipAnswered(
                new OwnershipCheck(new NetworkId(id, 1), Optional.of(id), purpose, List.of()),
                Optional.of(new OwnershipAnswer(verdict, Optional.empty(), 7, Optional.empty())),
                mayServe));
  }

  @Test
  void aNodeServesOnlyAfterAFullClaimWasAccepted() {
    assertEquals(
        ReplicaPhase.UNCLAIMED,
        nodeAfter(OwnershipCheck.Purpose.CHECK, OwnershipAnswer.Verdict.ACCEPTED, true).phase(0));
    assertEquals(
        ReplicaPhase.UNCLAIMED,
        nodeAfter(OwnershipCheck.Purpose.USE, OwnershipAnswer.Verdict.ACCEPTED, false).phase(0));
    assertEquals(
        ReplicaPhase.DUPLICATE,
        nodeAfter(OwnershipCheck.Purpose.USE, OwnershipAnswer.Verdict.DUPLICATE, true).phase(0));
    assertEquals(
        ReplicaPhase.CHECKING,
        nodeAfter(OwnershipCheck.Purpose.USE, OwnershipAnswer.Verdict.ACCEPTED, true).phase(0));
  }

  @Test
  void aLateRefusalOfAnEarlierRunDoesNotEndTheClaim() {
    Replica node = nodeAfter(OwnershipCheck.Purpose.USE, OwnershipAnswer.Verdict.ACCEPTED, true);

    assertTrue(node.on(new ReplicaEvent.OwnershipInvalidated(6)).isClaimed());
    assertFalse(node.on(new ReplicaEvent.OwnershipInvalidated(7)).isClaimed());
  }

  @Test
  void aReplicaThatTakesWritesNeverBootstrapsAgain() {
    Replica node = Replica.ofStartingNode().on(new ReplicaEvent.NetworkProbed(true));

    assertThrows(InvariantException.class, () -> node.on(new ReplicaEvent.NetworkProbed(false)));
  }
}
