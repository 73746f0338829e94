package network.wcn.domain.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.transfer.Completeness.State;
import org.junit.jupiter.api.Test;

/** Checks when a database that was empty may vote. */
class CompletenessTest {
  private static final long NOW_SECONDS = 1_800_000_000;
  private static final long NOW = NOW_SECONDS * 1_000_000;
  private static final Completeness CREATED = Completeness.created(NOW);

  @Test
  void anEmptyDatabaseVotesOnceItsNodesHaveCopiedTheLastShard() {
    ShardSet allButOne = ShardSet.ALL.filter(shard -> shard.index() > 0);
    Completeness nearly = CREATED.afterReport(CREATED.missing().without(allButOne));
    assertFalse(nearly.votes());

    assertEquals(
        State.COMPLETE, nearly.afterReport(nearly.missing().without(ShardSet.ALL)).state());
  }

  @Test
  void aJoinerBehindNodesOfTheReferenceIsFilledByItsMigration() {
    Completeness written = CREATED.afterRequest(8).afterRequest(8);
    assertFalse(written.votes());

    assertTrue(written.afterReferenceTransfer().votes());
  }

  @Test
  void aMemberThatLostItsDiskIsNotFilledByTheFewShardsThatAMigrationBrings() {
    assertFalse(CREATED.afterRequest(7).afterRequest(8).afterReferenceTransfer().votes());
  }

  @Test
  void aRestartDoesNotMakeAMemberAJoiner() {
    Completeness asked = CREATED.afterRequest(7);
    Completeness restarted = Completeness.saved(asked.state(), asked.missing());

    assertFalse(restarted.afterRequest(8).afterReferenceTransfer().votes());
  }

  @Test
  void aRestoredDatabaseIsNoJoiner() {
    assertFalse(CREATED.afterLoss(NOW).afterReferenceTransfer().votes());
  }

  @Test
  void onceANodeOfOursHasReportedOnlyItsReportsCount() {
    assertFalse(CREATED.afterReport(MissingShards.NONE).afterReferenceTransfer().votes());
  }

  @Test
  void aReleaseHoldsAgainstOlderReportsButNotAgainstTheNextLoss() {
    Completeness released = CREATED.afterRelease().afterReport(CREATED.missing());
    assertEquals(State.RELEASED, released.state());

    assertEquals(ShardSet.ALL, released.afterLoss(NOW).missing().shards());
  }

  @Test
  void aCompactionMayLoseWritesIfItsClockIsOverADayAfterTheLastUse() {
    assertFalse(Completeness.compactionMayLoseWrites(NOW_SECONDS, NOW_SECONDS + 86_400));
    assertTrue(Completeness.compactionMayLoseWrites(NOW_SECONDS, NOW_SECONDS + 86_401));
  }

  @Test
  void aDatabaseThatHadNoRequestIsStillNewAfterARestart() {
    assertEquals(CREATED, Completeness.saved(State.NEW, CREATED.missing()));
  }

  @Test
  void aSecondLossIsLaterThanTheFirstAlsoIfTheClockWentBack() {
    assertEquals(NOW + 1, CREATED.afterLoss(NOW - 5).missing().since());
  }
}
