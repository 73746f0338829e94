package network.wcn.domain.draft;

import java.time.Duration;
import network.wcn.domain.record.TimeToLive;

/** Thrown if an update would store a record for longer than the network's maximum TTL. */
public final class TtlTooLongException extends IllegalArgumentException {
  private static final long serialVersionUID = 1;

  TtlTooLongException(Duration maxTtl) {
    super("the maximum TTL is " + TimeToLive.describe(maxTtl));
  }
}
