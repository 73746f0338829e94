package network.wcn.gateway.store;

import java.util.Optional;
import java.util.function.Function;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.Expiration;

/** One string, or one field of a hash. A write with an expiration in the past deletes it. */
public sealed interface Cell permits StoredCell, DraftCell, PerRecordDraft {
  Optional<Value> get();

  default Optional<Bytes> bytes() {
    return get().map(Value::bytes);
  }

  /** Returns the expiration without reading the value, or empty if the cell does not exist. */
  Optional<Expiration> expiration();

  /**
   * Returns whether the cell exists. This also reads its version, so that the next write replaces
   * it even if its writer's clock was ahead.
   */
  boolean existsForUpdate();

  /** In an atomic step, returns whether this string is absent because its key has another type. */
  boolean isOfOtherType();

  /** Returns whether {@link #set} replaces a hash or set of the same name. */
  default boolean replacesOtherType() {
    return false;
  }

  void set(Value value);

  /**
   * Stores {@code bytes} and keeps the current expiration, or uses {@code ifNew} for a new cell.
   */
  default void replace(Bytes bytes, Expiration ifNew) {
    set(new Value(bytes, expiration().orElse(ifNew)));
  }

  /** Changes its expiration, if it exists. */
  void expire(Expiration expiration);

  void delete();

  /** Deletes the cell, and returns its previous value. */
  default Optional<Bytes> take() {
    Optional<Bytes> taken = bytes();
    delete();
    return taken;
  }

  /** Runs {@code steps} atomically on an in-memory copy of the cell. They may be retried. */
  <T> T atomically(Function<Cell, T> steps);
}
