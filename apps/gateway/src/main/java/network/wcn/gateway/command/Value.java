package network.wcn.gateway.command;

import network.wcn.domain.Bytes;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.record.Expiration;

/**
 * What a string or field holds, and when it ends.
 *
 * @param endUnixMillis {@link #NEVER} or more if the application has set no TTL. What exceeds that
 *     is the end of the default TTL, so such a value still compares as outliving all others
 */
record Value(Bytes bytes, long endUnixMillis) {
  /** The end of what has no lifetime. */
  static final long NEVER = Expiration.NEVER.unixMillis();

  static Value of(LiveRecord record) {
    return new Value(record.value(), endOf(record.expiration()));
  }

  /** Returns the end of a value that has no TTL of its own, but is removed at this time. */
  static long imposed(long unixMillis) {
    return unixMillis >= NEVER ? NEVER : NEVER + unixMillis;
  }

  static long endOf(Expiration expiration) {
    return expiration.isDefault() ? imposed(expiration.unixMillis()) : expiration.unixMillis();
  }

  static Expiration expirationOf(long end) {
    return end > NEVER
        ? Expiration.ofDefault(Math.ceilDiv(end - NEVER, 1000))
        : Expiration.ofUnixMillis(end);
  }

  /** Returns the end of a field, which cannot outlive its hash. */
  static long within(long end, long endOfHash) {
    return endOfHash == NEVER ? end : Math.min(end, endOfHash);
  }
}
