package network.wcn.app.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import network.wcn.client.WcnClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Starts three machines from what {@code wcn network init} has written. */
@Timeout(180)
@SuppressWarnings("NullAway.Init")
class NewNetworkIT {
  @TempDir private static Path directory;
  private static LocalMachines machines;

  @BeforeAll
  @Timeout(300)
  static void start() {
    machines = new LocalMachines(directory, 23_700);
    machines.start(3, 1, 2);
    String _ = machines.network("status --wait").done();
  }

  @AfterAll
  static void stop() {
    machines.close();
  }

  @Test
  void theLibraryReadsWhatTheCommandStored() {
    String _ = machines.client("client.json", "set greeting hello").done();

    try (WcnClient client = WcnClient.connect(directory.resolve("client.json"))) {
      assertEquals(Optional.of("hello"), client.records().getString("greeting"));
    }
  }

  @Test
  void doctorTriesEveryPath() {
    String findings = machines.network("doctor").done();

    assertEquals(
        6,
        findings
            .lines()
            .filter(line -> line.matches("OK +127\\S+ to .*UDP.*UDP.*TCP.*TCP.*"))
            .count(),
        findings);
  }

  @Test
  void aClientThatIsGrantedAgainHasANewKeyAndItsData() throws IOException {
    String _ = machines.network("grant shop").done();
    String _ = machines.network("status --wait").done();
    String _ = machines.client("clients/shop.json", "set basket full").done();
    Files.copy(directory.resolve("clients/shop.json"), directory.resolve("leaked.json"));

    String _ = machines.network("revoke shop").done();
    String _ = machines.network("grant shop").done();
    String _ = machines.network("status --wait").done();

    assertEquals("full", machines.client("clients/shop.json", "get basket").done().strip());
    assertEquals(1, machines.client("leaked.json", "get basket").status());
    assertEquals(3, machines.client("client.json", "get basket").status());
  }

  @Test
  void noneOfThreeMachinesIsRemovedAndOneThatRunsIsNotReplaced() {
    assertTrue(
        machines.network("remove 127.0.0.1").err().contains("a network needs three machines"));
    assertTrue(machines.network("replace 127.0.0.1 --with 127.0.0.9").err().contains("still runs"));
  }
}
