package network.wcn.tck.example;

import network.wcn.harness.Extended;
import network.wcn.tck.storage.EngineProviderSuite;

/**
 * Runs the tests that every storage engine must pass, for the example engine and thus for the
 * engine kit.
 */
@Extended
final class JournalStoreIT extends EngineProviderSuite {
  JournalStoreIT() {
    super(JournalEngineProvider.class);
  }
}
