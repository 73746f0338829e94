package network.wcn.domain.replication;

import java.util.Map;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordReader;
import network.wcn.domain.record.StoredRecord;

/**
 * An atomic read-modify-write at one database, such as a step of a Paxos acceptor.
 *
 * <p>The database decides guarded writes one at a time, and each sees the results of the earlier
 * ones. It replies only once the result is on disk. Paxos relies on both: a promise is checked and
 * stored atomically, and survives a crash.
 */
public interface GuardedWrite {

  /** Returns an upper bound of the number of bytes that this write stores. */
  long sizeBytes();

  /** Decides what to write. {@code stored} also returns tombstones and expired records. */
  Result decide(RecordReader stored);

  /** The records to merge, all in one batch, and the response to send afterwards. */
  record Result(Map<RecordKey, StoredRecord> incoming, StorageResponse response) {}
}
