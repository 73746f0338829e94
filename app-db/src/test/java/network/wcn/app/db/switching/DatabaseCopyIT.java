package network.wcn.app.db.switching;

import static network.wcn.app.db.switching.Mailboxes.fill;
import static network.wcn.app.db.switching.Mailboxes.key;
import static network.wcn.app.db.switching.Mailboxes.live;
import static network.wcn.app.db.switching.Mailboxes.value;
import static network.wcn.app.db.switching.Mailboxes.version;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import network.wcn.adapter.rocksdb.RocksSettings;
import network.wcn.adapter.rocksdb.RocksStoreEngine;
import network.wcn.app.base.limit.TransferPace;
import network.wcn.app.db.store.RestorableStore;
import network.wcn.app.db.store.StoreListener;
import network.wcn.app.db.wiring.CommandTransport;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.StoredRecord;
import network.wcn.harness.Extended;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.storage.Merge;
import network.wcn.port.storage.PositionRange;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Copies between RocksDB and a database that behaves like the reference's, over QUIC. */
@Extended
class DatabaseCopyIT {
  private static final int SHARDS_PER_STEP = 8_192;

  private final ReferenceStandIn reference = new ReferenceStandIn();
  private final RpcTransport transport = CommandTransport.open(SecretKey.random());
  private final RemoteDatabase theirs = remote(reference);
  private RestorableStore store;
  private LocalDatabase ours;
  private Consumer<DatabaseCopy.Status> listener = _ -> {};
  private TransferPace pace = TransferPace.of(0);

  @BeforeEach
  void openStore(@TempDir Path directory) {
    RocksStoreEngine engine =
        new RocksStoreEngine(
            RocksSettings.of(1, 16 << 20, 4 << 20), WallClock.system(), Metrics.none());
    store = new RestorableStore(engine, directory, WallClock.system(), StoreListener.NONE);
    ours = new LocalDatabase(store, directory);
  }

  @AfterEach
  void close() {
    store.close();
    transport.close();
    reference.close();
  }

  private RemoteDatabase remote(ReferenceStandIn database) {
    return new RemoteDatabase(transport, database.address(), WallClock.system(), Ticker.system());
  }

  private DatabaseCopy copy(CopySource source, CopyTarget target) {
    DatabaseCopy.Settings settings =
        new DatabaseCopy.Settings(SHARDS_PER_STEP, Duration.ofMillis(1), pace);
    return new DatabaseCopy(source, target, settings, listener, WallClock.system());
  }

  private Map<RecordKey, StoredRecord> liveOfOurs() {
    return live(store.export(PositionRange.ALL));
  }

  private static void assertFails(CopyException.Kind kind, Executable copy) {
    assertEquals(kind, assertThrows(CopyException.class, copy).kind());
  }

  @Test
  void anImportIsCompleteOnlyAfterItsFinalComparison() {
    fill(reference, 300);

    assertEquals(300, copy(theirs, ours).copyBulk().copied());
    assertFails(CopyException.Kind.INCOMPLETE_SOURCE, ours::requireComplete);
    assertEquals(ShardId.COUNT, store.missing().count());
    CopyCounts counts = copy(theirs, ours).finish();

    assertEquals(300, counts.records());
    assertEquals(0, counts.changes());
    assertEquals(reference.records(), liveOfOurs());
    assertEquals(0, store.missing().count());
  }

  @Test
  void deletesSinceTheBulkCopyStayDeletedAlsoIfTheSourceHasDroppedTheirTombstones() {
    fill(reference, 100);
    copy(theirs, ours).copyBulk();
    reference.write(key(0), StoredRecord.tombstone(version(2)));
    reference.write(key(1), StoredRecord.tombstone(version(2)));
    reference.compact();
    reference.write(key(2), StoredRecord.tombstone(version(2)));
    reference.write(key(3), value("changed", 2));
    reference.write(key(100), value("new", 2));

    CopyCounts counts = copy(theirs, ours).finish();

    assertEquals(3, counts.deleted());
    assertEquals(2, counts.copied());
    assertEquals(live(reference.records()), liveOfOurs());
  }

  @Test
  void aSourceThatIsStillWrittenToFailsTheComparisonUntilItIsIdle() {
    fill(reference, 20);
    listener =
        status -> {
          if (status.pass().equals("Comparing")) {
            reference.write(key(4), value("late", 2));
          }
        };

    assertFails(CopyException.Kind.SOURCE_CHANGED, copy(theirs, ours)::finish);
    assertFalse(ours.checkpoint().orElseThrow().progress().isComplete());
    assertEquals(1, copy(theirs, ours).finish().copied());
    assertEquals(reference.records(), liveOfOurs());
  }

  @Test
  void aTransferThatIsCutShortIsRepeatedAndDeletesNothing() {
    fill(reference, 100);
    copy(theirs, ours).copyBulk();
    AtomicInteger cuts = new AtomicInteger();
    reference.breakOffAt(key -> key.equals(key(50)) && cuts.incrementAndGet() <= 2);

    assertEquals(0, copy(theirs, ours).finish().changes());
    assertTrue(cuts.get() > 2);
    assertEquals(reference.records(), liveOfOurs());
  }

  @Test
  void aCopyThatGaveUpGoesOnBehindItsCheckpoint() {
    fill(reference, 300);
    reference.breakOffAt(key -> ShardId.of(key.key()).index() >= 4 * SHARDS_PER_STEP);
    assertFails(CopyException.Kind.UNREACHABLE, copy(theirs, ours)::copyBulk);
    reference.breakOffAt(_ -> false);
    List<DatabaseCopy.Status> steps = new ArrayList<>();
    listener = steps::add;

    copy(theirs, ours).copyBulk();

    assertEquals(4 * SHARDS_PER_STEP, steps.getFirst().nextShard());
    assertEquals(reference.records(), liveOfOurs());
  }

  @Test
  void theRateLimitsWhatIsRead() {
    reference.write(key(0), value("v".repeat(1_000_000), 1));
    reference.write(key(2), value("v".repeat(1_000_000), 1));
    long[] nanos = {0};
    pace =
        new TransferPace(
            "", () -> 100_000, () -> nanos[0], pause -> nanos[0] += pause, Metrics.none());

    copy(theirs, ours).copyBulk();

    // The second megabyte waits for the first: ten seconds, less what the budget allows at once.
    assertTrue(Duration.ofNanos(nanos[0]).toSeconds() >= 8, "waited " + nanos[0]);
  }

  @Test
  void aDirectoryWithOtherRecordsIsLeftAlone() {
    store.apply(List.of(new Merge(key(0), value("precious", 1))));

    assertFails(CopyException.Kind.WRONG_TARGET, copy(theirs, ours)::finish);
    assertEquals(Map.of(key(0), value("precious", 1)), liveOfOurs());
    assertTrue(ours.checkpoint().isEmpty());
  }

  @Test
  void theCopyOfAnotherSourceAndACompleteCopyAreLeftAlone() {
    fill(reference, 10);
    copy(theirs, ours).copyBulk();
    try (ReferenceStandIn another = new ReferenceStandIn()) {
      assertFails(CopyException.Kind.WRONG_TARGET, copy(remote(another), ours)::copyBulk);
    }
    copy(theirs, ours).finish();

    assertFails(CopyException.Kind.WRONG_TARGET, copy(theirs, ours)::finish);
    assertEquals(reference.records(), liveOfOurs());
  }

  @Test
  void theWayBackKeepsDeletionsAndProlongedLives() {
    StoredRecord prolonged = value("prolonged", 3);
    store.apply(
        List.of(
            new Merge(key(0), value("deleted", 1)),
            new Merge(key(1), value("prolonged", 1)),
            new Merge(key(2), value("kept", 1))));
    copy(ours, theirs).copyBulk();
    store.apply(
        List.of(
            new Merge(key(0), StoredRecord.tombstone(version(2))),
            new Merge(
                key(1), StoredRecord.bareExpiration(prolonged.header().expiration(), version(3)))));

    CopyCounts counts = copy(ours, theirs).finish();

    assertEquals(Map.of(key(1), prolonged, key(2), value("kept", 1)), live(reference.records()));
    assertEquals(0, counts.superseded());
    assertTrue(theirs.checkpoint().orElseThrow().progress().isComplete());
  }

  @Test
  void aDatabaseOfTheReferenceThatHoldsDataIsNoTarget() {
    fill(reference, 10);
    Map<RecordKey, StoredRecord> before = reference.records();

    assertFails(CopyException.Kind.WRONG_TARGET, copy(ours, theirs)::copyBulk);
    assertEquals(before, reference.records());
  }
}
