package network.wcn.devnet;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import network.wcn.anvil.NpmPackages;
import network.wcn.cli.Main;
import network.wcn.tck.process.ChildProcess;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the tests of {@code examples/relay}: WalletConnect's JavaScript SDK in Node.js and in
 * Chromium, on a devnet with two relays. All of it runs in a network namespace that has only
 * loopback, because the SDK's defaults name public servers.
 */
@EnabledIfSystemProperty(named = "wcn.long", matches = "true")
class RelaySdkIT {
  private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
  private static final Path EXAMPLE = ROOT.resolve("examples/relay");
  private static final String ONLY_LOOPBACK =
      """
      ip link set lo up
      export CHROMIUM=$(command -v chromium || command -v chromium-browser)
      exec node --test-force-exit test/relay.test.mjs
      """;

  @TempDir private Path copy = Path.of("");

  @BeforeEach
  void copyTheExample() throws IOException {
    NpmPackages.copyInstalled(ROOT, EXAMPLE, copy);
  }

  @Test
  void theTypesOfTheExampleAreRight() throws IOException, InterruptedException {
    ChildProcess.run(
        new ProcessBuilder("node", "node_modules/typescript/bin/tsc").directory(copy.toFile()));
  }

  @Test
  void theSdkPairsAndSignsInABrowserAndWhileServersAreKilled()
      throws IOException, InterruptedException {
    ProcessBuilder tests =
        new ProcessBuilder("unshare", "--net", "--map-root-user", "sh", "-ec", ONLY_LOOPBACK)
            .directory(copy.toFile());
    ProcessBuilder wcn = ChildProcess.java(Main.class);
    PackedServers.applyTo(wcn);
    tests.environment().put("WCN", new ObjectMapper().writeValueAsString(wcn.command()));

    try (ChildProcess run = ChildProcess.start(tests)) {
      int status = run.awaitExit();
      run.lines().forEach(System.out::println);
      assertEquals(0, status, String.join("\n", run.lines()));
    }
  }
}
