package network.wcn.relay.rules;

import java.util.NavigableMap;
import java.util.TreeMap;

/** Counts the bytes that somebody has stored, until they expire. */
final class StoredBytes {
  private static final long MINUTE_SECONDS = 60;
  private static final long HOUR_SECONDS = 3_600;

  private final NavigableMap<Long, Long> byExpiry = new TreeMap<>();
  private long total;

  long total(long nowSeconds) {
    while (!byExpiry.isEmpty() && byExpiry.firstKey() <= nowSeconds) {
      total -= byExpiry.pollFirstEntry().getValue();
    }
    return total;
  }

  /** The expiry is rounded up, which keeps the entries few. */
  void add(long bytes, long lifetimeSeconds, long nowSeconds) {
    long step = lifetimeSeconds <= HOUR_SECONDS ? MINUTE_SECONDS : HOUR_SECONDS;
    byExpiry.merge(Math.ceilDiv(nowSeconds + lifetimeSeconds, step) * step, bytes, Long::sum);
    total += bytes;
  }
}
