package network.wcn.gateway.copy;

import java.util.function.Consumer;

/** Where a copy reads from. It tells the {@link CopyReport} about everything that it leaves out. */
public interface Source {
  /** Passes on all items, on the calling thread. */
  void read(Consumer<Item> consumer);

  /** Returns whether the TTL of a hash or set may be missing from some of its items. */
  default boolean mayOmitKeyTtls() {
    return false;
  }
}
