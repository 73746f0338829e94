package network.wcn.domain.replication;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.StoredRecord;

/**
 * A write that depends on what a database has stored. The database decides such writes one after
 * another, each with the results of those before, and answers when the result is on its disk.
 */
public interface GuardedWrite {

  /** Returns how many bytes it stores at most. */
  long sizeBytes();

  /** Decides by {@code stored}, which returns records dead or alive. */
  Result decide(Function<RecordKey, Optional<StoredRecord>> stored);

  /** Decides as {@link #decide(Function)} does, for a write that also scans the store. */
  default Result decide(
      Function<RecordKey, Optional<StoredRecord>> stored, Set<RecordKey> changedInBatch) {
    return decide(stored);
  }

  /** What to merge into which records, all in one batch, and what to answer then. */
  record Result(Map<RecordKey, StoredRecord> incoming, StorageResponse response) {}
}
