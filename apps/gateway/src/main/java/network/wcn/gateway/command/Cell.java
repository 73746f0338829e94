package network.wcn.gateway.command;

import java.util.Optional;
import java.util.function.Function;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.Expiration;

/** One string, or one field of a hash. A write with an expiration in the past deletes it. */
sealed interface Cell permits StoredCell, Draft {
  Optional<Value> get();

  default Optional<Bytes> bytes() {
    return get().map(Value::bytes);
  }

  /** Returns when it expires, without reading its value. */
  Optional<Expiration> expiration();

  /**
   * Returns whether it exists, so that the next write replaces it even if its writer's clock is
   * ahead.
   */
  boolean findsToChange();

  void set(Value value);

  /** Changes its expiration, if it exists. */
  void expire(Expiration expiration);

  void delete();

  /** Runs {@code steps} as one, with a conditional write. They may be run several times. */
  <T> T atomically(Function<Draft, T> steps);
}
