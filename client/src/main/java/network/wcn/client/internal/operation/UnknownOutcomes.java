package network.wcn.client.internal.operation;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;

/**
 * A client's compare-and-set requests that ended with an unknown outcome. A plain read would miss
 * one that replicas have accepted but not committed. So before the client uses such a record again,
 * it sends the same ID with a condition that never holds. That either completes the write or
 * prevents it for good. Thread-safe.
 */
final class UnknownOutcomes {
  /** The oldest is forgotten first. */
  private static final int MAX_REQUESTS = 16_384;

  @GuardedBy("this")
  private final SequencedMap<MapKey, Map<Long, RecordKey>> byKey = new LinkedHashMap<>();

  @GuardedBy("this")
  private int count;

  private volatile boolean isEmpty = true;

  synchronized void add(Operation.CompareAndSet request) {
    if (byKey
                .computeIfAbsent(keyOf(request), _ -> new HashMap<>())
                .put(request.id(), request.recordKey())
            == null
        && ++count > MAX_REQUESTS) {
      count -= byKey.pollFirstEntry().getValue().size();
    }
    isEmpty = count == 0;
  }

  synchronized void remove(Operation.CompareAndSet request) {
    Map<Long, RecordKey> ofKey = byKey.get(keyOf(request));
    if (ofKey != null && ofKey.remove(request.id()) != null) {
      isEmpty = --count == 0;
      byKey.remove(keyOf(request), Map.of());
    }
  }

  private static MapKey keyOf(Operation operation) {
    return new MapKey(operation.namespace(), operation.key());
  }

  /**
   * Returns the requests to settle before {@code operation} runs, by ID. A plain write wins in any
   * case.
   */
  Map<Long, RecordKey> before(Operation operation) {
    if (isEmpty || operation instanceof Operation.Write) {
      return Map.of();
    }
    Map<Long, RecordKey> open = new HashMap<>();
    if (operation instanceof Operation.Batch batch) {
      batch.parts().forEach(part -> open.putAll(before(part)));
      return open;
    }
    synchronized (this) {
      open.putAll(byKey.getOrDefault(keyOf(operation), Map.of()));
    }
    if (operation instanceof Operation.CompareAndSet repeated) {
      open.remove(repeated.id());
    }
    return open;
  }
}
