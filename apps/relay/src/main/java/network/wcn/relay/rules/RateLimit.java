package network.wcn.relay.rules;

import network.wcn.domain.overload.TokenBucket;

/** A token bucket that holds the requests of ten seconds. */
public final class RateLimit {
  private static final int BURST_SECONDS = 10;

  private final int perSecond;
  private final TokenBucket bucket;

  /** Makes a full bucket; times are those of a monotonic clock. */
  public RateLimit(int perSecond, long nowNanos) {
    this.perSecond = perSecond;
    this.bucket = new TokenBucket(nowNanos);
  }

  /** Returns whether a request may run. A batch may overdraw the bucket, so that any can pass. */
  public boolean tryTake(int cost, long nowNanos) {
    return bucket.tryTake(cost, perSecond, (long) perSecond * BURST_SECONDS, nowNanos);
  }
}
