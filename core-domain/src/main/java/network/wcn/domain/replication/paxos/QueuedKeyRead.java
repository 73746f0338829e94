package network.wcn.domain.replication.paxos;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordReader;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.GuardedWrite;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.reads.StorageReads;

/**
 * An atomic read that runs in order in a database's write queue, but writes nothing.
 *
 * <p>A {@link LocalKeyDecision} opens no ballot, so nothing in the store shows that it is pending.
 * A read that overtook it could see a key as expired, although the update came in time to keep the
 * key alive. While a key has such an update, the database must therefore read it in this way.
 *
 * @param clockUnixMillis the database's time
 */
public record QueuedKeyRead(
    ReplicaRequest.ReadKey request, StorageReads database, long clockUnixMillis)
    implements GuardedWrite {
  @Override
  public long sizeBytes() {
    return 0;
  }

  @Override
  public Result decide(Function<RecordKey, Optional<StoredRecord>> stored) {
    return decide(stored, Set.of());
  }

  @Override
  public Result decide(Function<RecordKey, Optional<StoredRecord>> stored, Set<RecordKey> changed) {
    RecordReader records = new BatchReader(database.records(), stored, changed);
    return new Result(
        Map.of(),
        KeyReads.answer(
            request, database.from(records, /* isCallOverdue= */ () -> false), clockUnixMillis));
  }
}
