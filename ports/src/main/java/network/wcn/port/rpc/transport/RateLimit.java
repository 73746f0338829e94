package network.wcn.port.rpc.transport;

import java.util.concurrent.TimeUnit;

/** Limits how often a peer may do something, such as opening streams, to a number per second. */
public final class RateLimit {
  private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

  private double spent;
  private long lastNanos;

  public RateLimit(long nowNanos) {
    lastNanos = nowNanos;
  }

  /** Counts one more; false, and not counted, if that is too often. */
  public boolean take(long nowNanos, int perSecond) {
    spent = Math.max(0, spent - (double) (nowNanos - lastNanos) / SECOND_NANOS * perSecond);
    lastNanos = nowNanos;
    if (spent + 1 > perSecond) {
      return false;
    }
    spent++;
    return true;
  }

  /** Returns when it was last asked. */
  public long lastNanos() {
    return lastNanos;
  }
}
