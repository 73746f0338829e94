package com.example.sqlite;

import network.wcn.tck.storage.EngineProviderSuite;

/** Runs every storage test of the kit. */
class SqliteEngineTest extends EngineProviderSuite {
  SqliteEngineTest() {
    super(SqliteEngineProvider.class);
  }
}
