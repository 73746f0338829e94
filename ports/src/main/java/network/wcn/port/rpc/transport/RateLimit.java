package network.wcn.port.rpc.transport;

import network.wcn.domain.overload.TokenBucket;

/** Limits how often a peer may do something, such as opening streams, to a number per second. */
public final class RateLimit {
  private final TokenBucket bucket;

  public RateLimit(long nowNanos) {
    bucket = new TokenBucket(nowNanos);
  }

  /** Counts one more; false, and not counted, if that is too often. */
  public boolean take(long nowNanos, int perSecond) {
    return bucket.tryTake(1, perSecond, perSecond, nowNanos);
  }

  /** Returns when it was last asked. */
  public long lastNanos() {
    return bucket.lastNanos();
  }
}
