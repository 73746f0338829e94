package network.wcn.domain.operation;

import network.wcn.domain.record.RecordVersion;

/**
 * Identifies one attempt to update a key, in all of its retries. A client has at most one attempt
 * per key in flight, so replicas remember only each client's latest outcome.
 *
 * @param client the client's random ID
 * @param sequence increases with each attempt of that client. An attempt cancels all earlier ones
 *     that have not been decided
 * @param time when the attempt began
 */
public record UpdateId(long client, long sequence, RecordVersion time) {
  /**
   * Where a client's sequence numbers begin. Nodes of 0.8.0 refuse these while they would still
   * write map headers of format 1.
   */
  public static final long FIRST_SEQUENCE = 1L << 48;

  public UpdateId {
    if (time.isNone()) {
      throw new IllegalArgumentException("an update needs a time");
    }
  }
}
