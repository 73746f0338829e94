package network.wcn.relay.rules;

/** The token bucket of one connection. It holds the requests of ten seconds. */
public final class RateLimit {
  private static final int BURST_SECONDS = 10;

  private final int perSecond;
  private double tokens;
  private long filledAtNanos;

  /** Makes a full bucket; times are those of a monotonic clock. */
  public RateLimit(int perSecond, long nowNanos) {
    this.perSecond = perSecond;
    this.tokens = (double) perSecond * BURST_SECONDS;
    this.filledAtNanos = nowNanos;
  }

  /** Returns whether a request may run. A batch may overdraw the bucket, so that any can pass. */
  public boolean tryTake(int cost, long nowNanos) {
    double earned = (nowNanos - filledAtNanos) / 1e9 * perSecond;
    tokens = Math.min(tokens + earned, (double) perSecond * BURST_SECONDS);
    filledAtNanos = nowNanos;
    if (tokens < 1) {
      return false;
    }
    tokens -= cost;
    return true;
  }
}
