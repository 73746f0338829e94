package network.wcn.domain.repair;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.replication.StorageResponse;

/**
 * The writes that a node could not pass on to its own database, and sends again when the database
 * is back (hinted handoff).
 *
 * <p>Full repair cannot fetch missed writes from the reference implementation, which offers no way
 * to list them. But coordinators keep sending writes to an operator's nodes while its database is
 * down. A hint is such a write, so delivering it is the same as a delayed message: the highest
 * version wins. The queue is in memory, so hints reduce the missed writes but prove nothing.
 *
 * <p>Not thread-safe.
 *
 * @param <W> the form in which a write is kept
 * @see "docs/deploy/mixed-networks.md#missed-writes"
 */
public final class HintQueue<W> {
  /** Far below the tombstone TTL of a day, so that a hint cannot undo a later delete. */
  public static final Duration MAX_AGE = Duration.ofHours(3);

  private final long maxBytes;
  private final Runnable onDropped;
  private final Deque<Hint<W>> hints = new ArrayDeque<>();
  private long sizeBytes;

  /** A write, and the time at which the database missed it, by a monotonic clock. */
  public record Hint<W>(W write, long sizeBytes, long missedNanos) {}

  /**
   * Creates an empty queue. {@code onDropped} runs for each hint that is dropped for its age or for
   * lack of room.
   */
  public HintQueue(long maxBytes, Runnable onDropped) {
    this.maxBytes = maxBytes;
    this.onDropped = onDropped;
  }

  /** Returns whether to keep hints for a database that has given this reply to a check-in. */
  public static boolean isNeeded(RepairReply reply) {
    return reply instanceof RepairReply.Status status && status.history().referencePeerCount() > 0;
  }

  /**
   * Returns whether a database has refused a write only for now, as it does while it shuts down.
   */
  public static boolean isTemporary(StorageResponse response) {
    return response instanceof StorageResponse.Refused(Refusal refusal) && refusal.isNetwork();
  }

  /**
   * Returns whether to deliver hints to a database that has given this reply. That is never so for
   * a database of the reference, which may have dropped the tombstone of a later delete.
   */
  public static boolean mayDeliver(RepairReply reply) {
    return reply instanceof RepairReply.Status status
        && (status.health() == DatabaseGc.Health.OK
            || status.health() == DatabaseGc.Health.INCOMPLETE);
  }

  /**
   * Adds a new hint, or one that could not be delivered. A full queue drops those that were added
   * first, since later writes may have replaced them.
   */
  public void add(Hint<W> hint) {
    hints.addLast(hint);
    sizeBytes += hint.sizeBytes();
    while (sizeBytes > maxBytes) {
      sizeBytes -= hints.removeFirst().sizeBytes();
      onDropped.run();
    }
  }

  /** Removes and returns up to {@code maxCount} hints to deliver, and drops expired ones. */
  public List<Hint<W>> take(int maxCount, long nowNanos) {
    List<Hint<W>> taken = new ArrayList<>();
    while (taken.size() < maxCount && !hints.isEmpty()) {
      Hint<W> hint = hints.removeFirst();
      sizeBytes -= hint.sizeBytes();
      if (nowNanos - hint.missedNanos() <= MAX_AGE.toNanos()) {
        taken.add(hint);
      } else {
        onDropped.run();
      }
    }
    return taken;
  }

  public int count() {
    return hints.size();
  }
}
