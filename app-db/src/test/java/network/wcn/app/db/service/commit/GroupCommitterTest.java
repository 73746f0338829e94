package network.wcn.app.db.service.commit;

import static java.lang.Thread.State.WAITING;
import static network.wcn.harness.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import network.wcn.app.db.service.GatedStore;
import network.wcn.app.db.service.Samples;
import network.wcn.app.db.service.gc.EngineGcTime;
import network.wcn.domain.Bytes;
import network.wcn.domain.disk.DiskBudget;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordReader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.GuardedWrite;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.storage.Merge;
import network.wcn.port.storage.MergeResult;
import network.wcn.port.storage.StoreException;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.tck.storage.FakeDisk;
import network.wcn.tck.storage.FakeRecordStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class GroupCommitterTest {
  private static final long MUCH = 1L << 30;

  private final FakeRecordStore stored = new FakeRecordStore(new FakeDisk(), Samples.CLOCK);
  private final GatedStore store = new GatedStore(stored);
  private final EngineGcTime retention = new EngineGcTime(Samples.CLOCK);
  private final List<GroupCommitter> started = new ArrayList<>();

  private GroupCommitter committer(int merges, long bytes) {
    GroupCommitter committer =
        new GroupCommitter(
            store,
            new GroupCommitter.Bounds(merges, bytes),
            retention,
            Ticker.system(),
            Metrics.none());
    started.add(committer);
    return committer;
  }

  @AfterEach
  void close() {
    store.openGate();
    started.forEach(GroupCommitter::close);
  }

  private static CompletableFuture<Optional<Refusal>> submit(GroupCommitter to, Merge merge) {
    return submit(to, merge, Samples.soon());
  }

  private static CompletableFuture<Optional<Refusal>> submit(
      GroupCommitter to, Merge merge, Deadline deadline) {
    CompletableFuture<Optional<Refusal>> outcome = new CompletableFuture<>();
    to.submit(merge, deadline, outcome::complete);
    return outcome;
  }

  /** Lets a first batch stand at the gate, so that what comes next gathers. */
  private void holdTheGate(GroupCommitter committer) {
    committer.submit(Samples.write("first", "v"), Samples.soon(), _ -> {});
    store.awaitBatch();
  }

  private static void assertMerged(CompletableFuture<Optional<Refusal>> outcome) {
    assertEquals(Optional.empty(), outcome.join());
  }

  private static Refusal refusalOf(CompletableFuture<Optional<Refusal>> outcome) {
    return outcome.join().orElseThrow();
  }

  @Test
  void aLoneWriteIsStoredByItself() {
    store.openGate();

    assertMerged(submit(committer(8, MUCH), Samples.write("k", "v")));

    assertEquals(
        Optional.of(Bytes.utf8("v")), stored.read(Samples.key("k")).map(StoredRecord::payload));
    assertEquals(List.of(1), store.batchSizes());
  }

  @Test
  void aCopiedRecordConfirmsTheClockAsFarAsAWriteDoes() {
    Merge copied = Samples.write("copied", "v");
    retention.confirm(new RecordVersion((Samples.NOW_SECONDS - 3_600) * 1_000_000));
    store.openGate();

    assertMerged(committer(8, MUCH).submitAll(List.of(copied)));

    assertEquals(
        copied.incoming().header().version().unixSeconds(), retention.newestWriteSeconds());
  }

  @Test
  void writesThatComeMeanwhileShareTheNextBatch() {
    GroupCommitter committer = committer(100, MUCH);
    CompletableFuture<Optional<Refusal>> first = submit(committer, Samples.write("first", "v"));
    store.awaitBatch();
    List<CompletableFuture<Optional<Refusal>>> others =
        IntStream.range(0, 50)
            .mapToObj(i -> submit(committer, Samples.write("k" + i, "v")))
            .toList();
    assertFalse(first.isDone());

    store.openGate();

    assertMerged(first);
    others.forEach(GroupCommitterTest::assertMerged);
    assertEquals(List.of(1, 50), store.batchSizes());
  }

  @Test
  void theNextBatchIsWrittenWhileALargeOneIsAnsweredAndIsAnsweredAfterIt() {
    GroupCommitter committer = committer(100, MUCH);
    holdTheGate(committer);
    CompletableFuture<Boolean> wasStoredFirst = new CompletableFuture<>();
    CompletableFuture<Boolean> mayContinue = new CompletableFuture<>();
    for (int i = 0; i < Responder.MIN_CALLERS_FOR_THREAD; i++) {
      committer.submit(
          Samples.write("k", "v"),
          Samples.soon(),
          _ -> {
            wasStoredFirst.complete(stored.read(Samples.key("k")).isPresent());
            mayContinue.join();
          });
    }
    store.openGate();

    CompletableFuture<Optional<Refusal>> next;
    try {
      assertTrue(wasStoredFirst.join());
      next = submit(committer, Samples.write("next", "v"));
      await().until(() -> stored.read(Samples.key("next")).isPresent());
      assertFalse(next.isDone());
    } finally {
      mayContinue.complete(true);
    }
    assertMerged(next);
  }

  @Test
  void aBatchHasAtMost512Merges() {
    GroupCommitter committer = committer(2000, MUCH);
    holdTheGate(committer);
    List<CompletableFuture<Optional<Refusal>>> others =
        IntStream.range(0, 600)
            .mapToObj(i -> submit(committer, Samples.write("k" + i, "v")))
            .toList();

    store.openGate();

    others.forEach(GroupCommitterTest::assertMerged);
    assertEquals(List.of(1, 512, 88), store.batchSizes());
  }

  @Test
  void bigValuesMakeSmallBatches() {
    GroupCommitter committer = committer(100, MUCH);
    holdTheGate(committer);
    String threeMegabytes = "x".repeat(3 << 20);
    List<CompletableFuture<Optional<Refusal>>> others =
        IntStream.range(0, 4)
            .mapToObj(i -> submit(committer, Samples.write("k" + i, threeMegabytes)))
            .toList();

    store.openGate();

    others.forEach(GroupCommitterTest::assertMerged);
    assertEquals(List.of(1, 2, 2), store.batchSizes());
  }

  @Test
  void aWriteIsRefusedAtOnceWhenTooManyWait() {
    GroupCommitter committer = committer(2, MUCH);
    holdTheGate(committer);
    CompletableFuture<Optional<Refusal>> second = submit(committer, Samples.write("second", "v"));
    CompletableFuture<Optional<Refusal>> third = submit(committer, Samples.write("third", "v"));

    CompletableFuture<Optional<Refusal>> tooMany = submit(committer, Samples.write("fourth", "v"));

    assertTrue(tooMany.isDone());
    assertTrue(refusalOf(tooMany).isNetwork());
    store.openGate();
    assertMerged(second);
    assertMerged(third);
  }

  @Test
  void aWriteIsRefusedAtOnceWhenTooManyBytesWait() {
    GroupCommitter committer = committer(100, 1000);
    holdTheGate(committer);
    CompletableFuture<Optional<Refusal>> fits =
        submit(committer, Samples.write("a", "x".repeat(900)));

    CompletableFuture<Optional<Refusal>> tooMuch =
        submit(committer, Samples.write("b", "x".repeat(900)));

    assertTrue(tooMuch.isDone());
    assertTrue(refusalOf(tooMuch).isNetwork());
    store.openGate();
    assertMerged(fits);
    assertMerged(submit(committer, Samples.write("c", "x".repeat(900))));
  }

  @Test
  void aWriteThatIsLargerThanTheQueueIsTakenWhenNothingWaits() {
    store.openGate();

    assertMerged(submit(committer(100, 1000), Samples.write("a", "x".repeat(2000))));
  }

  @Test
  void whatNobodyWaitsForIsNotBegun() {
    store.openGate();

    refusalOf(submit(committer(8, MUCH), Samples.write("k", "v"), Samples.passed()));
    assertEquals(Optional.empty(), stored.read(Samples.key("k")));
  }

  @Test
  void aFailedBatchRefusesAllOfItsWritesAndTheNextOneGoesOn() {
    store.openGate();
    GroupCommitter committer = committer(8, MUCH);
    stored.failNext(StoreException.Kind.DISK_FULL);

    assertEquals(
        Refusal.internal("the database's disk is full; delete records or add disk space"),
        refusalOf(submit(committer, Samples.write("k", "v"))));
    assertMerged(submit(committer, Samples.write("k", "v")));
  }

  @Test
  void aListenerThatFailsDoesNotKeepTheOthersWaiting() {
    GroupCommitter committer = committer(8, MUCH);
    holdTheGate(committer);
    committer.submit(
        Samples.write("bad", "v"),
        Samples.soon(),
        _ -> {
          throw new IllegalStateException("for this test");
        });
    CompletableFuture<Optional<Refusal>> good = submit(committer, Samples.write("good", "v"));

    store.openGate();

    assertMerged(good);
  }

  @Test
  void closingCommitsWhatWasHandedOverAndRefusesTheRest() {
    GroupCommitter committer = committer(100, MUCH);
    holdTheGate(committer);
    CompletableFuture<Optional<Refusal>> before = submit(committer, Samples.write("before", "v"));
    store.openGate();

    committer.close();

    assertMerged(before);
    assertTrue(refusalOf(submit(committer, Samples.write("after", "v"))).isNetwork());
    committer.close();
  }

  @Test
  void aBulkCommitWaitsForRoomInsteadOfBeingRefused() {
    store.openGate();
    GroupCommitter committer = committer(2, 10);
    List<Merge> many =
        IntStream.range(0, 100).mapToObj(i -> Samples.write("k" + i, "value")).toList();

    assertEquals(Optional.empty(), committer.submitAll(many).join());

    assertTrue(stored.read(Samples.key("k99")).isPresent());
  }

  @Test
  void bulkCommitsLeaveHalfOfTheRoomToWrites() throws Exception {
    GroupCommitter committer = committer(100, MUCH);
    holdTheGate(committer);
    List<Merge> many =
        IntStream.range(0, 1_000).mapToObj(i -> Samples.write("bulk" + i, "value")).toList();
    List<Optional<Refusal>> ended = Collections.synchronizedList(new ArrayList<>());
    List<Thread> transfers =
        IntStream.range(0, 3)
            .mapToObj(
                _ -> Thread.ofPlatform().start(() -> ended.add(committer.submitAll(many).join())))
            .toList();
    await().until(() -> transfers.stream().allMatch(transfer -> transfer.getState() == WAITING));

    List<CompletableFuture<Optional<Refusal>>> writes =
        IntStream.range(0, 50)
            .mapToObj(i -> submit(committer, Samples.write("k" + i, "v")))
            .toList();
    assertTrue(writes.stream().noneMatch(CompletableFuture::isDone), "a write was refused");

    store.openGate();

    writes.forEach(GroupCommitterTest::assertMerged);
    for (Thread transfer : transfers) {
      transfer.join();
    }
    assertEquals(Collections.nCopies(3, Optional.empty()), ended);
    assertTrue(stored.read(Samples.key("bulk999")).isPresent());
  }

  @Test
  void aBulkCommitSaysWhyItFailed() {
    store.openGate();
    String longKey = "k".repeat(FakeRecordStore.LONGEST_KEY_BYTES + 1);

    Optional<Refusal> refusal =
        committer(8, MUCH)
            .submitAll(List.of(Samples.write(longKey, "v"), Samples.write("k", "v")))
            .join();

    assertTrue(refusal.orElseThrow().isInvalid(), refusal.toString());
    assertTrue(stored.read(Samples.key("k")).isPresent());
  }

  @Test
  void aDamagedRecordRefusesNobodyElsesWrite() {
    RecordKey damaged = Samples.key("damaged");
    GatedStore failing =
        new GatedStore(
            new FakeRecordStore(new FakeDisk(), Samples.CLOCK) {
              @Override
              public synchronized List<MergeResult> apply(List<Merge> merges) {
                if (merges.stream().anyMatch(merge -> merge.key().equals(damaged))) {
                  throw new StoreException(StoreException.Kind.CORRUPT, "for this test");
                }
                return super.apply(merges);
              }
            });
    try (GroupCommitter committer =
        new GroupCommitter(
            failing,
            new GroupCommitter.Bounds(8, MUCH),
            retention,
            Ticker.system(),
            Metrics.none())) {
      committer.submit(Samples.write("first", "v"), Samples.soon(), _ -> {});
      failing.awaitBatch();
      CompletableFuture<Optional<Refusal>> before = submit(committer, Samples.write("a", "v"));
      CompletableFuture<Optional<Refusal>> bad = submit(committer, Samples.write("damaged", "v"));
      CompletableFuture<Optional<Refusal>> after = submit(committer, Samples.write("b", "v"));

      failing.openGate();

      assertMerged(before);
      assertEquals(
          Refusal.internal("the database is damaged; see wcn db salvage --help"), refusalOf(bad));
      assertMerged(after);
    }
    assertEquals(List.of(1, 3, 1, 1, 1), failing.batchSizes());
  }

  @Test
  void aFullDiskRefusesAValueButNotTheDeleteInItsBatch() {
    Merge value = Samples.write("large", "v");
    GatedStore full =
        new GatedStore(
            new FakeRecordStore(new FakeDisk(), Samples.CLOCK) {
              @Override
              public synchronized List<MergeResult> apply(List<Merge> merges) {
                if (merges.contains(value)) {
                  throw new StoreException(StoreException.Kind.DISK_FULL, "for this test");
                }
                return super.apply(merges);
              }
            });
    try (GroupCommitter committer =
        new GroupCommitter(
            full, new GroupCommitter.Bounds(8, MUCH), retention, Ticker.system(), Metrics.none())) {
      committer.submit(Samples.write("first", "v"), Samples.soon(), _ -> {});
      full.awaitBatch();
      var refused = submit(committer, value);
      var deleted =
          submit(
              committer,
              new Merge(
                  Samples.key("first"),
                  StoredRecord.tombstone(value.incoming().header().version())));
      full.openGate();

      assertTrue(refused.join().isPresent());
      assertMerged(deleted);
    }
  }

  @Test
  void aWriteIsNotDecidedByOneThatAFullDiskRefusesInItsBatch() {
    Merge value = Samples.write("k", "v");
    try (GroupCommitter committer = onFullDisk()) {
      committer.submit(
          new Merge(Samples.key("first"), StoredRecord.tombstone(Samples.VERSION)),
          Samples.soon(),
          _ -> {});
      store.awaitBatch();
      CompletableFuture<StorageResponse> first = setIfAbsent(committer, value);
      CompletableFuture<StorageResponse> second = setIfAbsent(committer, value);
      store.openGate();

      assertEquals(StorageResponse.of(Refusal.diskFull()), first.join());
      assertEquals(StorageResponse.of(Refusal.diskFull()), second.join());
    }
  }

  @Test
  void aWriteThatAFullDiskRefusesStillConfirmsTheClock() {
    Merge refused = Samples.write("k", "v");
    retention.confirm(new RecordVersion((Samples.NOW_SECONDS - 7_200) * 1_000_000));
    long before = retention.newestWriteSeconds();

    try (GroupCommitter committer = onFullDisk()) {
      assertEquals(Refusal.diskFull(), refusalOf(submit(committer, refused)));
    }

    assertTrue(retention.newestWriteSeconds() > before);
  }

  private GroupCommitter onFullDisk() {
    return new GroupCommitter(
        store,
        store::apply,
        () -> DiskBudget.Level.DELETES_AND_TTLS,
        new GroupCommitter.Bounds(8, MUCH),
        retention,
        Ticker.system(),
        Metrics.none());
  }

  private static CompletableFuture<StorageResponse> setIfAbsent(GroupCommitter to, Merge merge) {
    GuardedWrite write =
        new GuardedWrite() {
          @Override
          public long sizeBytes() {
            return 1;
          }

          @Override
          public Result decide(RecordReader records) {
            return new Result(
                records.read(merge.key()).isEmpty()
                    ? Map.of(merge.key(), merge.incoming())
                    : Map.of(),
                StorageResponse.of(Answer.Done.INSTANCE));
          }
        };
    CompletableFuture<StorageResponse> response = new CompletableFuture<>();
    to.submit(
        write,
        Samples.soon(),
        response::complete,
        why -> response.complete(StorageResponse.of(why)));
    return response;
  }

  @Test
  void aWriteWaitsBehindAtMostOneBatchOfCopiedRecords() throws Exception {
    GroupCommitter committer = committer(100, MUCH);
    holdTheGate(committer);
    List<Merge> large = List.of(Samples.write("bulk", "x".repeat(5 << 20)));
    var _ = committer.submitAll(large);
    Thread transfer = Thread.ofPlatform().start(() -> committer.submitAll(large).join());
    await().until(() -> transfer.getState() == WAITING);

    var write = submit(committer, Samples.write("k", "v"));
    store.openGate();

    assertMerged(write);
    transfer.join();
    assertEquals(List.of(1, 2, 1), store.batchSizes());
  }
}
