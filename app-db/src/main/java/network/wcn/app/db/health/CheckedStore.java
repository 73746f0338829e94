package network.wcn.app.db.health;

import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import network.wcn.app.db.store.RestorableStore;
import network.wcn.port.storage.SpaceUse;

/** What {@link StoreHealth} asks of a store; see the methods of {@link RestorableStore}. */
record CheckedStore(
    Runnable checkBackground,
    Runnable probe,
    Runnable reopen,
    Supplier<SpaceUse> spaceUse,
    LongSupplier compactionBytes,
    Runnable reclaim) {
  /** How long opening again waits for running calls. */
  private static final Duration DRAIN = Duration.ofSeconds(10);

  static CheckedStore of(RestorableStore store) {
    return new CheckedStore(
        store::checkBackground,
        store::probe,
        () -> store.reopen(DRAIN),
        store::spaceUse,
        store::compactionBytes,
        store::reclaim);
  }
}
