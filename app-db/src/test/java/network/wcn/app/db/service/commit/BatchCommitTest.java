package network.wcn.app.db.service.commit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.wcn.app.db.service.Samples;
import network.wcn.app.db.service.gc.EngineGcTime;
import network.wcn.domain.disk.DiskBudget;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.record.Expiration;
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
import network.wcn.port.time.Ticker;
import network.wcn.tck.storage.FakeDisk;
import network.wcn.tck.storage.FakeRecordStore;
import org.junit.jupiter.api.Test;

/** Checks what the guarded writes of one batch see, and how many lookups they cost. */
class BatchCommitTest {
  private static final RecordKey KEY = Samples.key("k");
  private static final RecordKey DAMAGED = Samples.key("damaged");
  private static final StoredRecord VALUE = Samples.write("k", "v").incoming();

  private final List<RecordKey> lookups = new ArrayList<>();
  private final FakeRecordStore store =
      new FakeRecordStore(new FakeDisk(), Samples.CLOCK) {
        @Override
        public synchronized Optional<StoredRecord> read(RecordKey key) {
          lookups.add(key);
          return super.read(key);
        }
      };

  private static final class Step implements GuardedWrite {
    private final List<RecordKey> reads;
    private final Map<RecordKey, StoredRecord> writes;
    private List<Optional<StoredRecord>> seen = List.of();

    Step(List<RecordKey> reads, Map<RecordKey, StoredRecord> writes) {
      this.reads = reads;
      this.writes = writes;
    }

    @Override
    public long sizeBytes() {
      return 1;
    }

    @Override
    public Result decide(RecordReader stored) {
      seen = reads.stream().map(stored::read).toList();
      return new Result(writes, StorageResponse.of(Answer.Done.INSTANCE));
    }

    PendingWrite pending() {
      PendingWrite.Guarded guarded = new PendingWrite.Guarded(this, _ -> {});
      return new PendingWrite(List.of(), guarded, 1, false, Samples.soon(), _ -> {}, null);
    }
  }

  private List<MergeResult> apply(List<Merge> merges) {
    if (merges.stream().anyMatch(merge -> merge.key().equals(DAMAGED))) {
      throw new StoreException(StoreException.Kind.CORRUPT, "for this test");
    }
    return store.apply(merges);
  }

  private void commit(Step... steps) {
    new BatchCommit(
            store,
            this::apply,
            () -> DiskBudget.Level.ALL_WRITES,
            new EngineGcTime(Samples.CLOCK),
            Ticker.system(),
            Metrics.none())
        .commit(Stream.of(steps).map(Step::pending).toList());
  }

  private static StoredRecord ttlChange(int microsLater) {
    return StoredRecord.bareExpiration(
        Expiration.NEVER, new RecordVersion(VALUE.header().version().micros() + microsLater));
  }

  @Test
  void aWriteLooksUpOnlyWhatItReadsAndOnlyOnce() {
    commit(new Step(List.of(KEY, KEY), Map.of(KEY, VALUE, Samples.key("unread"), VALUE)));

    assertEquals(List.of(KEY), lookups);
  }

  @Test
  void aWriteSeesTheStoredRecordMergedWithAllEarlierWrites() {
    store.apply(List.of(new Merge(KEY, VALUE)));
    Step reader = new Step(List.of(KEY), Map.of());

    commit(
        new Step(List.of(), Map.of(KEY, ttlChange(2))),
        new Step(List.of(), Map.of(KEY, ttlChange(1))),
        reader);

    assertEquals(List.of(Optional.of(VALUE.merge(ttlChange(2)))), reader.seen);
  }

  @Test
  void aWriteIsNotDecidedByOneThatFailsOnADamagedRecord() {
    Step reader = new Step(List.of(KEY), Map.of());

    commit(new Step(List.of(), Map.of(KEY, VALUE, DAMAGED, VALUE)), reader);

    assertEquals(List.of(Optional.empty()), reader.seen);
  }
}
