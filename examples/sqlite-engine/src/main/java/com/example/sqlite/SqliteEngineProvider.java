package com.example.sqlite;

import network.wcn.engine.KeyValueEngine;
import network.wcn.engine.KeyValueStore;
import network.wcn.port.backup.EngineSettings;
import network.wcn.port.backup.StoreEngineProvider;
import network.wcn.port.storage.engine.StoreFormat;

/** Lets a server use SQLite with {@code STORAGE_BACKEND=sqlite}. */
public final class SqliteEngineProvider implements StoreEngineProvider {
  @Override
  public String name() {
    return "sqlite";
  }

  @Override
  public Maker read(EngineSettings settings) {
    int cacheKib =
        settings.optional(
            "SQLITE_CACHE_KIB", "the cache of each connection, in KiB", 2_048, Integer::parseInt);
    if (cacheKib < 1) {
      settings.problem("SQLITE_CACHE_KIB", "is " + cacheKib, "a positive number");
    }
    KeyValueStore.Opener opener =
        (directory, readOnly) -> new SqliteStore(directory, readOnly, cacheKib);
    return (keepHistory, clock, _) ->
        new KeyValueEngine(new StoreFormat(name(), 1), opener, keepHistory, clock);
  }
}
