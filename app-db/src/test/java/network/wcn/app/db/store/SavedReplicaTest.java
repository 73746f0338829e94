package network.wcn.app.db.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import network.wcn.adapter.rocksdb.RocksSettings;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.replica.Loss;
import network.wcn.domain.replica.ReplicaPhase;
import network.wcn.domain.replica.ShardChange;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SavedReplicaTest {
  private static final long DAY_SECONDS = 86_400;

  @TempDir private Path directory;
  private final AtomicLong nowSeconds = new AtomicLong(1_800_000_000);

  private Optional<RestorableStore> store = Optional.empty();

  /** Starts the database, or restarts it. */
  private SavedReplica open() {
    close();
    store =
        Optional.of(
            new RestorableStore(
                UsedDirectory.engine("lmdb", RocksSettings.WalRecovery.REFUSE),
                directory,
                () -> nowSeconds.get() * 1_000_000,
                StoreListener.NONE));
    return store.orElseThrow().missing();
  }

  private void tick() {
    store.orElseThrow().checkBackground();
  }

  @AfterEach
  void close() {
    store.ifPresent(RestorableStore::close);
  }

  private static void copy(SavedReplica file, ShardSet shards) {
    MissingShards _ = file.merge(file.merge(MissingShards.NONE).without(shards));
  }

  @Test
  void aNewDatabaseLacksEverythingUntilItsNodesHaveCopiedIt() {
    SavedReplica file = open();
    assertEquals(ShardId.COUNT, file.missingShards().shards().count());

    copy(file, ShardSet.ALL.filter(shard -> shard.index() < 100));
    assertEquals(ShardId.COUNT - 100, open().count(), "after a restart");

    copy(open(), ShardSet.ALL);
    assertEquals(0, open().count());
  }

  @Test
  void aDatabaseThatWasOffForWeeksStillVotes() {
    copy(open(), ShardSet.ALL);
    long switchedOff = nowSeconds.getAndAdd(21 * DAY_SECONDS);

    SavedReplica file = open();
    nowSeconds.addAndGet(DAY_SECONDS / 2);
    tick();
    assertEquals(0, file.count());
    assertEquals(switchedOff, file.lastUseBeforeOpening());
  }

  @Test
  void theCauseSurvivesARestartAndAReopening() {
    copy(open(), ShardSet.ALL);
    open().distrust();
    Optional<Loss> loss = open().replica().loss();

    store.orElseThrow().reopen(Duration.ofSeconds(10));

    assertEquals(Loss.Cause.RESTORED, loss.orElseThrow().cause());
    assertEquals(loss, open().replica().loss());
  }

  @Test
  void aLossCountsEvenIfTheClockWasAheadAtTheOneBefore() {
    SavedReplica file = open();
    long later = (nowSeconds.get() + 60) * 1_000_000;

    MissingShards told = file.merge(new MissingShards(later, ShardSet.EMPTY));

    assertEquals(ShardSet.ALL, told.shards());
    assertTrue(told.since() > later, "else the node would not notice");
    copy(file, ShardSet.ALL);
    assertEquals(0, file.count());
  }

  /** A node saves what it knows while the restored database is being opened. */
  @Test
  void aDatabaseThatIsRestoredWhileItIsCopiedLacksEverythingAgain() {
    SavedReplica file = open();
    copy(file, ShardSet.ALL.filter(shard -> shard.index() < 100));
    nowSeconds.addAndGet(-DAY_SECONDS);

    file.markIncomplete();

    MissingShards _ = file.merge(new MissingShards(1_800_000_000_000_000L, ShardSet.EMPTY));
    assertEquals(ShardId.COUNT, file.count());
    assertEquals(ShardId.COUNT, open().count(), "after a restart");
  }

  @Test
  void anEmptyDatabaseNeverVotesBecauseTimePasses() {
    SavedReplica file = open();
    for (int hours = 0; hours < 100; hours++) {
      nowSeconds.addAndGet(3_600);
      file.noteRequest(7);
      tick();
    }
    assertEquals(ShardId.COUNT, file.count());
    assertEquals(ShardId.COUNT, open().count(), "after a restart");
  }

  @Test
  void aJoinerMayRestartBeforeItsMigration() {
    open();
    tick();
    open().noteReferenceTransfer();
    assertEquals(0, open().count());
  }

  @Test
  void aRunningServerCarriesOutARequestedReleaseAndRemembersIt() throws IOException {
    SavedReplica _ = open();
    new ReleaseRequest(directory).make();

    tick();

    assertFalse(new ReleaseRequest(directory).isWaiting());
    assertEquals(ReplicaPhase.RELEASED, open().replica().dataPhase());
  }

  @Test
  void aRequestThatWasLeftBehindReleasesNothing() throws IOException {
    open();
    new ReleaseRequest(directory).make();
    SavedReplica file = open();
    tick();
    assertEquals(ShardId.COUNT, file.count());
  }

  @Test
  void anImportCountsOnlyOnceItIsFinished() {
    copy(open(), ShardSet.ALL);
    open().markIncomplete();
    assertEquals(ShardId.COUNT, open().count());

    open().markComplete();
    assertEquals(0, open().count());
  }

  private static ShardChange change(ShardChange.Kind kind, int firstShard) {
    return new ShardChange(kind, ShardSet.ALL.filter(shard -> shard.index() / 8 == firstShard / 8));
  }

  @Test
  void droppedShardsAreRemembered() {
    copy(open(), ShardSet.ALL);
    open().reassign(change(ShardChange.Kind.GIVEN_UP, 0));
    open().reassign(change(ShardChange.Kind.CLEARED, 8));

    assertEquals(8, open().replica().unreadableShards().shards().count());
    assertEquals(0, open().count());
  }
}
