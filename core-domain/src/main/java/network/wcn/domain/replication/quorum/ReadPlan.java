package network.wcn.domain.replication.quorum;

import java.time.Duration;
import java.util.List;

/**
 * Says which replicas a read asks first, and when the others too: usually a quorum is enough.
 *
 * @param order the replicas, nearest first; that one sends the data, the others versions or hashes
 * @param first how many of them are asked at once. The others are asked if these differ, fail or
 *     are slow
 * @param hedgeDelay how long these may take until the others are asked, too
 */
public record ReadPlan(List<Integer> order, int first, Duration hedgeDelay) {
  /** Every so many reads ask all: that shows which replicas are fast, and which lag. */
  private static final int FULL_READ_INTERVAL = 16;

  /**
   * Checks the plan.
   *
   * @throws IllegalArgumentException if it asks nobody at once, or more replicas than there are
   */
  public ReadPlan {
    order = List.copyOf(order);
    if (first < 1 || first > order.size()) {
      throw new IllegalArgumentException("a read cannot ask " + first + " of replicas " + order);
    }
  }

  /** Returns the plan of a node's next read; {@code turn} counts its reads. */
  public static ReadPlan of(List<Integer> order, int turn, Duration hedgeDelay) {
    return turn % FULL_READ_INTERVAL == 0
        ? ofAll(order)
        : new ReadPlan(order, MajorityQuorum.majorityOf(order.size()), hedgeDelay);
  }

  /** Returns a plan to ask all replicas at once. */
  public static ReadPlan ofAll(List<Integer> order) {
    return new ReadPlan(order, order.size(), Duration.ZERO);
  }
}
