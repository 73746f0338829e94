package network.wcn.domain.client;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.SequencedMap;
import java.util.Set;
import network.wcn.domain.operation.Condition;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.UpdateId;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;

/**
 * Tracks a client's compare-and-set requests that ended with an unknown outcome. Thread-safe.
 *
 * <p>A plain read would miss a write that replicas have accepted but not committed. So before the
 * client uses such a key again, it settles the request: it resends the same ID with a condition
 * that never holds. That either completes the write or prevents it permanently.
 */
public final class UnknownOutcomes {
  /** Beyond this limit, the requests of the oldest key are evicted. */
  private static final int MAX_REQUESTS = 16_384;

  /** What is needed to settle a request. */
  public sealed interface Request {
    MapKey key();

    /** Returns the request that settles this one. */
    Operation settlingAt(RecordVersion now);
  }

  public record OfRecord(RecordKey record, long id) implements Request {
    @Override
    public MapKey key() {
      return new MapKey(record.namespace(), record.key());
    }

    @Override
    public Operation settlingAt(RecordVersion now) {
      return new Operation.Conditional(new Operation.Del(record, now), Condition.NEVER, id);
    }
  }

  public record OfKey(MapKey key, UpdateId id) implements Request {
    @Override
    public Operation settlingAt(RecordVersion now) {
      return Operation.UpdateKey.settling(key, new UpdateId(id.client(), id.sequence(), now));
    }
  }

  @GuardedBy("this")
  private final SequencedMap<MapKey, Set<Request>> byKey = new LinkedHashMap<>();

  @GuardedBy("this")
  private int count;

  private volatile boolean isEmpty = true;

  public synchronized void add(Request request) {
    if (byKey.computeIfAbsent(request.key(), unused -> new LinkedHashSet<>()).add(request)
        && ++count > MAX_REQUESTS) {
      count -= byKey.pollFirstEntry().getValue().size();
    }
    isEmpty = count == 0;
  }

  public synchronized void remove(Request request) {
    Set<Request> ofKey = byKey.get(request.key());
    if (ofKey != null && ofKey.remove(request)) {
      isEmpty = --count == 0;
      // Removes the entry only if its set is now empty.
      byKey.remove(request.key(), Set.of());
    }
  }

  /**
   * Returns the requests to settle before {@code operation} runs, for each key in the order in
   * which they were added. A plain write needs none, because it wins in any case.
   */
  public Set<Request> toSettleBefore(Operation operation) {
    if (isEmpty || operation instanceof Operation.Write) {
      return Set.of();
    }
    Set<Request> unsettled = new LinkedHashSet<>();
    if (operation instanceof Operation.Batch batch) {
      batch.parts().forEach(part -> unsettled.addAll(toSettleBefore(part)));
      return unsettled;
    }
    synchronized (this) {
      unsettled.addAll(
          byKey.getOrDefault(new MapKey(operation.namespace(), operation.key()), Set.of()));
    }
    if (operation instanceof Operation.CompareAndSet repeated) {
      unsettled.remove(new OfRecord(repeated.recordKey(), repeated.id()));
    }
    return unsettled;
  }
}
