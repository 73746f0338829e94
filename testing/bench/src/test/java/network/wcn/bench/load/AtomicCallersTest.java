package network.wcn.bench.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.time.Duration;
import network.wcn.client.InMemoryNetwork;
import network.wcn.domain.identity.Namespace;
import org.junit.jupiter.api.Test;

class AtomicCallersTest {
  private final InMemoryNetwork network = new InMemoryNetwork();

  @Test
  void eachCallerTakesANewLockAndOverwritesAStoredField() throws InterruptedException {
    try (JavaClient client = new JavaClient(network.connect(), Namespace.SHARED)) {
      AtomicCallers callers = new AtomicCallers(client, 3);

      assertEquals(3, callers.takeLocks(Duration.ZERO).servedCount());
      assertEquals(3, callers.setFields(Duration.ZERO).servedCount());
      assertEquals(3, client.records().keys("lock-").count());
    }
  }

  @Test
  void aNetworkWithoutAtomicKeysIsRecognized() {
    network.setAtomicKeys(false);
    try (JavaClient client = new JavaClient(network.connect(), Namespace.SHARED)) {
      assertFalse(new AtomicCallers(client, 1).isSupported());
    }
  }
}
