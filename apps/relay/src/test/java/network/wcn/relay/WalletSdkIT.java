package network.wcn.relay;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import network.wcn.anvil.NpmPackages;
import network.wcn.client.InMemoryNetwork;
import network.wcn.clientapp.AppNetwork;
import network.wcn.harness.Extended;
import network.wcn.harness.IfChanged;
import network.wcn.tck.process.ChildProcess;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs WalletConnect's JavaScript SDK against a relay. Both are in a network namespace that has
 * only loopback, because the SDK's defaults name public servers.
 */
@IfChanged({"apps/relay/src/main", "core-domain/relay/src/main"})
@Extended
class WalletSdkIT {
  private static final List<String> ONLY_LOOPBACK =
      List.of(
          "unshare", "--net", "--map-root-user", "sh", "-ec", "ip link set lo up; \"$@\"", "sh");

  @Test
  @Timeout(600)
  void anAppPairsWithAWalletAndGetsASignature(@TempDir Path example)
      throws IOException, InterruptedException {
    assumeTrue(
        new ProcessBuilder(ONLY_LOOPBACK).start().waitFor() == 0,
        "this user cannot make a network namespace");
    Path root = Path.of(System.getProperty("wcn.root"));
    NpmPackages.copyInstalled(root, root.resolve("examples/relay"), example);
    ProcessBuilder scenario = ChildProcess.java(Scenario.class).directory(example.toFile());
    scenario.command().addAll(0, ONLY_LOOPBACK);

    ChildProcess.run(scenario);
  }

  static final class Scenario {
    void main() throws IOException, InterruptedException {
      try (TestRelay relay =
          new TestRelay(AppNetwork.offlineVariables(), _ -> new InMemoryNetwork().connect())) {
        ProcessBuilder test = new ProcessBuilder("node", "--test-force-exit", "test/sign.test.mjs");
        test.environment().put("RELAY", relay.url());
        ChildProcess.run(test);
      }
    }
  }
}
