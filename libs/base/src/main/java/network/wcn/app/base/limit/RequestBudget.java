package network.wcn.app.base.limit;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import network.wcn.port.time.Ticker;

/**
 * Protects a server from callers that send too many requests within some time.
 *
 * <p>The window slides. resilience4j's rate limiter has fixed windows, which let twice the limit
 * pass around their boundary.
 *
 * <p>Remembers at most 10,000 callers; beyond that the one that was seen first is forgotten. Safe
 * for use by many threads.
 */
public final class RequestBudget<C> {
  private static final int MAX_CALLERS = 10_000;

  private final int maxRequests;
  private final Duration window;
  private final Ticker ticker;

  @GuardedBy("this")
  private final Map<C, Deque<Long>> seen = new LinkedHashMap<>();

  public RequestBudget(int maxRequests, Duration window, Ticker ticker) {
    this.maxRequests = maxRequests;
    this.window = window;
    this.ticker = ticker;
  }

  /** Returns whether {@code caller} may send one more request, and counts it then. */
  public boolean take(C caller) {
    return take(caller, 1);
  }

  /**
   * Returns whether {@code caller} may send a request that counts as several, and counts it then.
   */
  public synchronized boolean take(C caller, int count) {
    long now = ticker.nanos();
    Deque<Long> times = seen.computeIfAbsent(caller, _ -> new ArrayDeque<>());
    while (!times.isEmpty() && now - times.getFirst() >= window.toNanos()) {
      times.removeFirst();
    }
    if (seen.size() > MAX_CALLERS) {
      seen.remove(seen.keySet().iterator().next());
    }
    if (times.size() + count > maxRequests) {
      return false;
    }
    times.addAll(Collections.nCopies(count, now));
    return true;
  }
}
