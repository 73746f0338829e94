package network.wcn.arch;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import network.wcn.harness.Extended;
import network.wcn.harness.IfChanged;
import network.wcn.tck.process.ChildProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the tests of the Prometheus alerts that operators get in {@code ops/}. */
@Extended
@IfChanged("ops")
class AlertsTest {
  @Tag("database-uptime")
  @Tag("alerts")
  @Test
  void anOperatorWithoutItsDatabaseIsDownAndAnAlertSaysSoAfterAQuarterOfAnHour() throws Exception {
    assumeTrue(ChildProcess.isOnPath("promtool"), "needs promtool, of Prometheus");
    ChildProcess.run(new ProcessBuilder("promtool", "test", "rules", "../ops/alerts.test.yml"));
  }
}
