package network.wcn.adapter.lmdb;

import network.wcn.tck.storage.StoreEngineSuite;

/** Checks that LMDB databases can be opened, copied and examined as those of every engine. */
final class LmdbStoreEngineTest extends StoreEngineSuite {
  LmdbStoreEngineTest() {
    super(new LmdbStoreEngine(LmdbSettings.DEFAULT, () -> 1_760_000_000L * 1_000_000));
  }
}
