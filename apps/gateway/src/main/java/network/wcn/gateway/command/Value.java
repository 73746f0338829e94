package network.wcn.gateway.command;

import network.wcn.domain.Bytes;
import network.wcn.domain.record.Expiration;

/** What a string or field holds, and when it ends. */
record Value(Bytes bytes, long endUnixMillis) {
  /** The end of what has no lifetime. */
  static final long NEVER = Expiration.NEVER.unixSeconds() * 1000;

  /** Returns the whole second at which the network ends a record at the latest. */
  static Expiration expirationOf(long endUnixMillis) {
    return new Expiration(Math.ceilDiv(endUnixMillis, 1000));
  }
}
