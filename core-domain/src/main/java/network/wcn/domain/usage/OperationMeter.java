package network.wcn.domain.usage;

import java.util.Optional;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.overload.TokenBucket;

/**
 * Counts one namespace's operations at one node, and enforces that node's share of its rate limit.
 * Not thread-safe.
 *
 * <p>A node may use what the other nodes leave of the limit, and at least a share in proportion to
 * its demand. With a limit of 100 and demands of 300 and 100, two nodes admit 75 and 25 per second.
 */
public final class OperationMeter {
  /**
   * The cost of a whole operation. It is divisible by every number of replicas and every majority.
   */
  public static final int OPERATION_COST = 30;

  private static final double NANOS_PER_SECOND = 1e9;

  private final TokenBucket bucket;
  private long readCost;
  private long writeCost;
  private long rejectedCost;
  private long intervalStartNanos;
  private long costBeforeInterval;
  private long requestsPerSecond;

  public OperationMeter(long nowNanos) {
    this.bucket = new TokenBucket(nowNanos);
    this.intervalStartNanos = nowNanos;
  }

  /** Returns the cost of a direct call: a write goes to all replicas, a read to a majority. */
  public static int costAtReplica(Operation operation, int replicaCount) {
    return OPERATION_COST / (isWrite(operation) ? replicaCount : replicaCount / 2 + 1);
  }

  private static boolean isWrite(Operation operation) {
    return operation instanceof Operation.Write || operation.isConditional();
  }

  /**
   * Takes {@code cost} from this node's share of the limit, or returns why it cannot.
   *
   * @param demandElsewhere the requests per second at all other nodes
   */
  public Optional<Refusal> throttle(
      ClientQuota quota, int cost, long demandElsewhere, long nowNanos) {
    int limit = quota.maxOperationsPerSecond();
    double demand = Math.max(1, requestsPerSecond);
    double share =
        Math.max((double) limit - demandElsewhere, limit * demand / (demand + demandElsewhere));
    int costPerSecond = (int) Math.ceil(share * OPERATION_COST);
    // The bucket refills at this node's share, but its capacity is the whole limit. If the capacity
    // shrank with the share, an earlier burst would block requests for a long time.
    return bucket.tryTake(cost, costPerSecond, (long) limit * OPERATION_COST, nowNanos)
        ? Optional.empty()
        : Optional.of(
            Refusal.throttled(
                "rate limit exceeded: %s may run %d operations per second; slow down, or ask the network's owner to raise the limit"
                    .formatted(quota.name(), limit)));
  }

  public void count(Operation operation, int cost, boolean isRejected) {
    if (isRejected) {
      rejectedCost += cost;
    } else if (isWrite(operation)) {
      writeCost += cost;
    } else {
      readCost += cost;
    }
  }

  /**
   * Updates the requests per second, measured since the last call. The rate is rounded up, so it is
   * at least 1 if there was any request.
   */
  public void endInterval(long nowNanos) {
    long cost = readCost + writeCost + rejectedCost;
    double seconds = Math.max(1, (nowNanos - intervalStartNanos) / NANOS_PER_SECOND);
    requestsPerSecond = (long) Math.ceil((cost - costBeforeInterval) / seconds / OPERATION_COST);
    costBeforeInterval = cost;
    intervalStartNanos = nowNanos;
  }

  public NamespaceUsage usage() {
    return new NamespaceUsage(
        /* records= */ 0,
        /* bytes= */ 0,
        readCost / OPERATION_COST,
        writeCost / OPERATION_COST,
        rejectedCost / OPERATION_COST,
        requestsPerSecond);
  }
}
