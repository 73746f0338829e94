package network.wcn.app.db.service.request;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import network.wcn.app.db.service.commit.GroupCommitter;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.handler.ReplicaStep;
import network.wcn.domain.replication.paxos.LocalKeyDecision;
import network.wcn.domain.replication.paxos.QueuedKeyRead;
import network.wcn.port.time.WallClock;

/**
 * Queues the atomic updates that a key's only replica decides, and keeps atomic reads from
 * overtaking them; see {@link QueuedKeyRead}. Each request gets its timestamp as it is queued, so
 * that timestamps do not go backwards within the queue. Thread-safe.
 */
final class LocalUpdates {
  private final GroupCommitter committer;
  private final WallClock clock;

  /** The number of unfinished updates of each key. The committer's queue bounds its size. */
  private final Map<MapKey, Integer> pending = new ConcurrentHashMap<>();

  LocalUpdates(GroupCommitter committer, WallClock clock) {
    this.committer = committer;
    this.clock = clock;
  }

  /** Queues an update. Its response goes to {@code answer}, and a failure to {@code call}. */
  synchronized void submit(
      LocalKeyDecision update, StorageCall call, Consumer<StorageResponse> answer) {
    MapKey key = update.request().selection().key();
    pending.merge(key, 1, Integer::sum);
    committer.submit(
        new LocalKeyDecision(
            update.request(), update.database(), update.nowUnixSeconds(), unixMillis()),
        call.deadline(),
        response -> {
          finish(key);
          answer.accept(response);
        },
        refusal -> {
          finish(key);
          call.refuse(refusal);
        });
  }

  private void finish(MapKey key) {
    pending.computeIfPresent(key, (_, count) -> count == 1 ? null : count - 1);
  }

  /**
   * Queues an atomic read if its key has an unfinished update, and returns whether it was queued.
   * If not, the caller must answer the read with a timestamp taken before this call. That timestamp
   * is no later than that of any update that the store does not show yet.
   */
  boolean queueBehindUpdates(ReplicaStep.Read read, StorageCall call) {
    if (!(read instanceof ReplicaStep.ReadKey(var request, var database))
        || !pending.containsKey(request.selection().key())) {
      return false;
    }
    synchronized (this) {
      committer.submit(
          new QueuedKeyRead(request, database, unixMillis()),
          call.deadline(),
          call::answer,
          call::refuse);
    }
    return true;
  }

  private long unixMillis() {
    return clock.unixMicros() / 1_000;
  }
}
