package network.wcn.devnet;

import network.wcn.tck.process.ChildProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Checks what {@code ./wcn package} has made: an operator joins a network, containers serve, and a
 * second build gives the same.
 *
 * <p>Needs root, and half an hour: {@code ./wcn test -Dwcn.long=true}.
 */
@EnabledIfSystemProperty(named = "wcn.long", matches = "true")
class PackagesIT {
  private static void run(String script) throws Exception {
    ChildProcess.run(
        new ProcessBuilder(
            ProjectDirectory.root().resolve("packaging").resolve(script).toString()));
  }

  @Tag("rolling-upgrade")
  @Test
  void anOperatorJoinsUpgradesAndLeavesByThePageForTheFirstHour() throws Exception {
    run("first-hour");
  }

  @Test
  void threeHostsMakeANetworkThatIsMendedAndGrowsByItsPage() throws Exception {
    run("three-hosts");
  }

  @Tag("container-user")
  @Test
  void theContainersOfAnOperatorServe() throws Exception {
    run("containers");
  }

  @Test
  void buildingAgainElsewhereGivesEqualBytes() throws Exception {
    run("build-again");
  }
}
