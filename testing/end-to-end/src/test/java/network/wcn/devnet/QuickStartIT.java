package network.wcn.devnet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import network.wcn.harness.Extended;
import network.wcn.tck.process.ChildProcess;
import network.wcn.tck.process.TestPorts;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the README's first commands through {@code ./wcn}, in a copy of the sources that the
 * launcher has never built. Outside the long tier, that build reuses the compiled classes. Only the
 * ports and the home directory differ, since a developer may be using the defaults.
 */
@Extended
@Timeout(900)
class QuickStartIT {
  @TempDir static Path checkout;

  @BeforeAll
  static void copySourcesAndBuild() throws Exception {
    String archive = "cd '" + ProjectDirectory.root() + "' && tar -c";
    String _ = run("(" + archive + " --exclude={target,.build,.git,node_modules} .) | tar -x");
    if (!Boolean.getBoolean("wcn.long")) {
      String _ = run("(" + archive + " {*,*/*}/target/classes) | tar -x");
      Files.writeString(checkout.resolve(".mvn/maven.config"), "-Dmaven.main.skip=true");
    }
    assertThat(run("./wcn --version")).contains("compiling").doesNotContain("start slowly");
  }

  @Test
  void aSingleMachineStoresAndReturnsAValue() throws Exception {
    List<String> commands =
        readmeCommands().stream().filter(line -> line.contains("~/wcn-data")).toList();
    assertThat(commands.getFirst()).startsWith("./wcn server --single");
    int port = TestPorts.reserve(TestPorts.MAX_COUNT);
    ProcessBuilder start = bash(commands.getFirst() + " --base-port " + port);
    String gatewayPort = Integer.toString(TestPorts.reserve());
    start.environment().put("GATEWAY_PORT", gatewayPort);

    try (ChildProcess server = ChildProcess.start(start)) {
      var _ = server.awaitLine(Pattern.compile("Serving.*" + gatewayPort));

      assertThat(run(commands.subList(1, commands.size()))).endsWith("hello");
      assertThat(server.terminate()).isZero();
    }
  }

  @Test
  @EnabledIfSystemProperty(named = "wcn.long", matches = "true")
  void aDevnetReturnsAValueAfterADatabaseIsKilled() throws Exception {
    List<String> commands = readmeCommands();
    int start = commands.indexOf("./wcn devnet --detach");
    int stop = commands.indexOf("./wcn devnet stop");

    try {
      String _ =
          run(commands.get(start) + " --base-port " + TestPorts.reserve(TestPorts.MAX_COUNT));

      assertThat(run(commands.subList(start + 1, stop))).endsWith("hello");
    } finally {
      String _ = run(commands.get(stop));
    }
  }

  private static List<String> readmeCommands() throws IOException {
    return Files.readAllLines(checkout.resolve("README.md")).stream()
        .filter(line -> line.startsWith("./wcn "))
        .map(line -> line.replaceFirst(" +#.*", ""))
        .toList();
  }

  private static List<String> run(List<String> commands) throws Exception {
    return run(String.join("\n", commands)).lines().toList();
  }

  /** Returns the output of a script, which must succeed. */
  private static String run(String script) throws Exception {
    try (ChildProcess process = ChildProcess.start(bash(script))) {
      int status = process.awaitExit();
      String output = String.join("\n", process.lines());
      assertThat(status).as("%s%n%s", script, output).isZero();
      return output;
    }
  }

  /** The copy uses the tools of this build, and installs none. */
  private static ProcessBuilder bash(String script) {
    ProcessBuilder bash =
        new ProcessBuilder("bash", "-ec", script.replace("~/", "./")).directory(checkout.toFile());
    bash.environment().put("JAVA_HOME", System.getProperty("java.home"));
    bash.environment().put("MAVEN_HOME", System.getProperty("wcn.maven.home"));
    bash.environment().put("WCN_INSTALL", "no");
    return bash;
  }
}
