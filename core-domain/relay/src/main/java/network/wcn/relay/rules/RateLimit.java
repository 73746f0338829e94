package network.wcn.relay.rules;

import network.wcn.domain.overload.TokenBucket;

/** A token bucket that allows a burst of ten seconds' worth of requests. */
public final class RateLimit {
  private static final int BURST_SECONDS = 10;

  private final int perSecond;
  private final TokenBucket bucket;

  /** Creates a full bucket. Times come from a monotonic clock. */
  public RateLimit(int perSecond, long nowNanos) {
    this.perSecond = perSecond;
    this.bucket = new TokenBucket(nowNanos);
  }

  /**
   * Returns whether a request may run. A batch may overdraw the bucket, so that a batch of any size
   * can pass.
   */
  public boolean tryTake(int cost, long nowNanos) {
    return bucket.tryTake(cost, perSecond, (long) perSecond * BURST_SECONDS, nowNanos);
  }
}
