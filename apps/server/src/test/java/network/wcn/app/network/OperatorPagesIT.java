package network.wcn.app.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import network.wcn.tck.process.TestPorts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands of the pages for operators of a private network. The steps that need packages,
 * systemd or a chain are run by the scripts in {@code packaging/checks}, which need root.
 */
@EnabledIfSystemProperty(named = "wcn.long", matches = "true")
@Timeout(1200)
class OperatorPagesIT {
  /** Five machines need more consecutive ports than {@link TestPorts} reserves. */
  private static final int BASE_PORT = 29_400;

  @TempDir private Path directory;

  @Test
  void aValueSurvivesEveryProcedureForThreeMachines() throws IOException {
    try (PageFollower owner = new PageFollower(directory, BASE_PORT)) {
      owner.follow("deploy/three-machines.md", "Start");
      owner.follow("deploy/three-machines.md", "Clients");
      assertThat(owner.follow("operate/monitoring.md", "Check a private network"))
          .doesNotContain("shop");
      assertThat(owner.follow("operate/repair.md", "Repair everything now"))
          .contains("The repair is complete.");
      owner.follow("operate/keys.md", "The owner's directory");
      owner.follow("operate/upgrade.md", "Upgrade a private network", ".deb");
      owner.follow("operate/repair.md", "After a restart or a partition");

      owner.network("net").lose(2);
      owner.follow("operate/machines.md", "Replace a machine");
      assertThat(owner.follow("operate/machines.md", "Add machines")).contains("5 replicas");
      assertThat(owner.follow("operate/machines.md", "Remove a machine")).contains("3 replicas");

      owner.follow("operate/backup.md", "Back up");
      owner.network("net").stopAll();
      assertThat(owner.follow("operate/backup.md", "Restore").strip()).endsWith("hello");
    }
  }

  @Test
  void aSingleMachineGrowsAndGetsAChildNetworkAndAQuota() throws IOException {
    try (PageFollower owner = new PageFollower(directory, TestPorts.reserve(TestPorts.MAX_COUNT))) {
      startSingleMachine(owner, "net");
      assertThat(owner.follow("deploy/single-machine.md", "Grow to three machines", "network move"))
          .contains("3 machines");

      startSingleMachine(owner, "europe");
      assertThat(owner.follow("deploy/key-spaces.md", "Register a namespace", "wcn admin"))
          .contains("eu: ");

      owner.follow("operate/usage.md", "Limit a client");
      assertThat(owner.follow("operate/usage.md", "See who uses the network", "wcn node"))
          .contains("QUOTA");
    }
  }

  private static void startSingleMachine(PageFollower owner, String name) {
    owner.run("wcn network init --host 10.0.0.1 --out " + name);
    owner.network(name).start(1);
    owner.run("wcn network status --wait --dir " + name);
  }
}
