package network.wcn.arch;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;
import network.wcn.tck.process.ChildProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the tests of the Prometheus alerts that operators get in {@code ops/}. */
class AlertsTest {
  @Tag("database-uptime")
  @Tag("alerts")
  @Test
  void anOperatorWithoutItsDatabaseIsDownAndAnAlertSaysSoAfterAQuarterOfAnHour() throws Exception {
    assumeTrue(isOnPath("promtool"), "needs promtool, of Prometheus");
    ChildProcess.run(new ProcessBuilder("promtool", "test", "rules", "../ops/alerts.test.yml"));
  }

  private static boolean isOnPath(String program) {
    return Stream.of(Objects.requireNonNull(System.getenv("PATH")).split(":", -1))
        .anyMatch(directory -> Files.isExecutable(Path.of(directory, program)));
  }
}
