package network.wcn.client;

import java.time.Duration;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.Expiration;

/** What an {@linkplain RecordHandle#update update} does with a record. */
public sealed interface Change {
  /** Leaves the record unchanged. */
  Change NONE = new None();

  /** Deletes the record. */
  Change DELETE = new Delete();

  /** See {@link #NONE}. */
  record None() implements Change {}

  /** See {@link #DELETE}. */
  record Delete() implements Change {}

  /** Stores a value that expires after {@code ttl}. */
  record Set(Bytes value, Duration ttl) implements Change {}

  /** Stores a value with an expiration, such as the one that the record had. */
  record SetUntil(Bytes value, Expiration expiration) implements Change {}
}
