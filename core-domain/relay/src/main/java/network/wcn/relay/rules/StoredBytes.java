package network.wcn.relay.rules;

import java.util.NavigableMap;
import java.util.TreeMap;

/** Counts the stored bytes of one account that have not expired yet. */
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

  /** Adds bytes. The expiry is rounded up to a minute or an hour, to keep the map small. */
  void add(long bytes, long lifetimeSeconds, long nowSeconds) {
    long step = lifetimeSeconds <= HOUR_SECONDS ? MINUTE_SECONDS : HOUR_SECONDS;
    byExpiry.merge(Math.ceilDiv(nowSeconds + lifetimeSeconds, step) * step, bytes, Long::sum);
    total += bytes;
  }
}
