package network.wcn.tck.example;

import network.wcn.tck.storage.StoreEngineSuite;

/** Checks that databases of the example engine can be opened, copied and examined. */
final class JournalEngineTest extends StoreEngineSuite {
  JournalEngineTest() {
    super(new JournalEngine(() -> 1_760_000_000L * 1_000_000));
  }
}
