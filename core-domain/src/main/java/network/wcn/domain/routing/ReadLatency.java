package network.wcn.domain.routing;

import java.time.Duration;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.StorageResponse;

/**
 * The recent read latency of one replica, as moving averages for records and for maps. It decides
 * which replicas a read contacts first, and when it hedges. Thread-safe, but one of two concurrent
 * samples may be lost.
 */
public final class ReadLatency {
  /** About how many of the latest reads count. */
  private static final int SMOOTHING = 8;

  /** The latency charged for a refusal or failure, which is fast but forces a read elsewhere. */
  private static final long FAILURE_NANOS = 500_000_000;

  private static final long MIN_HEDGE_DELAY_NANOS = 20_000_000;
  private static final int HEDGE_DELAY_FACTOR = 3;

  /**
   * Caps the hedge delay, so that a few slow reads of large maps do not make reads of small maps
   * wait for a stalled replica.
   */
  private static final long MAX_MAP_HEDGE_DELAY_NANOS = 750_000_000;

  private volatile long recordNanos;
  private volatile long mapNanos;

  /** Returns a plain read that takes about as long as one round of an atomic step. */
  static Operation.Read comparableTo(Operation.OfKey atomic) {
    KeySelection selection = atomic.selection();
    return selection.leadingCount() > 1 && !atomic.isConditional()
        ? new Operation.HCard(selection.key())
        : new Operation.GetExp(selection.single());
  }

  /** Records the latency of a read. */
  void add(Operation.Read read, ReplicaReply reply, long tookNanos, long roundTripNanos) {
    boolean hasSucceeded = reply instanceof ReplicaReply.Answered(StorageResponse.Succeeded unused);
    long sample = hasSucceeded ? tookNanos : FAILURE_NANOS + 2 * roundTripNanos;
    if (read instanceof Operation.MapRead) {
      mapNanos = smoothed(mapNanos, sample);
    } else {
      recordNanos = smoothed(recordNanos, sample);
    }
  }

  private static long smoothed(long average, long sample) {
    return average + (sample - average) / SMOOTHING;
  }

  /** Returns how long the next read of a record is expected to take: at least the round trip. */
  long expectedNanos(long roundTripNanos) {
    return Math.max(recordNanos, roundTripNanos);
  }

  /**
   * Returns how long {@code read} waits for this replica until others are asked. Reads of maps get
   * a longer delay. They slow down most under load, which is also when extra requests do the most
   * harm.
   */
  Duration hedgeDelay(Operation.Read read, long roundTripNanos) {
    long nanos = hedgeDelayNanos(expectedNanos(roundTripNanos));
    if (read instanceof Operation.MapRead) {
      nanos = Math.max(nanos, Math.min(hedgeDelayNanos(mapNanos), MAX_MAP_HEDGE_DELAY_NANOS));
    }
    return Duration.ofNanos(nanos);
  }

  private static long hedgeDelayNanos(long latencyNanos) {
    return MIN_HEDGE_DELAY_NANOS + HEDGE_DELAY_FACTOR * latencyNanos;
  }
}
