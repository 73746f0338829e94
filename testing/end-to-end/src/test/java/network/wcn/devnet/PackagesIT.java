package network.wcn.devnet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import network.wcn.tck.process.ChildProcess;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Checks what {@code ./wcn package} makes: an operator joins a network, containers serve, and a
 * second build gives the same.
 */
@EnabledIfSystemProperty(named = "wcn.long", matches = "true")
class PackagesIT {
  /** The scripts' exit status if a program that they need is missing. */
  private static final int TOOL_IS_MISSING = 69;

  private static ChildProcess secondBuild;

  /** A build keeps only one core busy, so both run at once. */
  @BeforeAll
  static void makePackages() throws Exception {
    secondBuild = start("build-again");
    ChildProcess.run(
        new ProcessBuilder(ProjectDirectory.root().resolve("wcn").toString(), "package"));
  }

  /** The script removes its copy only if it runs to its end. */
  @AfterAll
  static void awaitSecondBuild() throws InterruptedException {
    int _ = secondBuild.awaitExit();
    secondBuild.close();
  }

  private static ChildProcess start(String script) throws Exception {
    String path = ProjectDirectory.root().resolve("packaging/checks").resolve(script).toString();
    return ChildProcess.start(new ProcessBuilder(path));
  }

  private static void assertSucceeds(ChildProcess script) throws Exception {
    int status = script.awaitExit();
    String told = String.join("\n", script.lines());
    boolean couldNotBegin = status == TOOL_IS_MISSING && script.lines().size() == 1;
    assumeFalse(couldNotBegin, told);
    assertEquals(0, status, told);
  }

  private static void run(String script) throws Exception {
    try (ChildProcess process = start(script)) {
      assertSucceeds(process);
    }
  }

  private static void runAsRoot(String script) throws Exception {
    assumeTrue(
        System.getProperty("user.name").equals("root"), "it starts containers, which takes root");
    run(script);
  }

  @Tag("rolling-upgrade")
  @Test
  void anOperatorJoinsUpgradesAndLeavesByThePageForTheFirstHour() throws Exception {
    runAsRoot("first-hour");
  }

  @Test
  void threeHostsMakeANetworkThatIsMendedAndGrowsByItsPage() throws Exception {
    runAsRoot("three-hosts");
  }

  @Tag("container-user")
  @Test
  void everyImageAndComposeFileServesUnderPodman() throws Exception {
    runAsRoot("containers");
  }

  @Test
  void buildingAgainElsewhereGivesEqualBytes() throws Exception {
    assertSucceeds(secondBuild);
  }
}
