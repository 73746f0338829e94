package network.wcn.app.db.store;

import java.util.function.Supplier;
import network.wcn.port.storage.StoreException;

/**
 * Lets {@code StoreWatch} refuse writes to a full disk, time calls, and learn of failures and
 * restores.
 */
public interface StoreListener {
  StoreListener NONE = new StoreListener() {};

  default void restoring(boolean holds) {}

  default void replaced() {}

  /** A batch is about to be written; a {@link StoreException} refuses it. */
  default void writing() {}

  /** Runs a call that is short on a healthy disk; {@code what} names it, such as "a write". */
  default <T> T timed(String what, Supplier<T> call) {
    return call.get();
  }

  default void failed(StoreException fault) {}
}
