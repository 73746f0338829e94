package network.wcn.app.base.lifecycle;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.function.Consumer;
import network.wcn.app.base.http.HealthRoutes;
import network.wcn.app.base.metrics.PrometheusMetrics;
import network.wcn.port.time.Ticker;
import network.wcn.tck.process.ChildProcess;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Runs a server whose standard error nobody reads. */
class StalledLogTest {
  @TempDir Path directory; // set by JUnit

  /** Logs more than pipe and queue hold, and then prints its metrics' line about that. */
  static final class Talkative {
    public static void main(String[] arguments) {
      ServerProcess.run((lifecycle, readiness) -> {
        PrometheusMetrics metrics = new PrometheusMetrics(Ticker.system());
        HealthRoutes.of(metrics, readiness, () -> true);
        for (int line = 0; line < 100; line++) {
          LoggerFactory.getLogger(Talkative.class).error("x".repeat(100_000));
        }
        metrics
            .text()
            .lines()
            .filter(line -> line.startsWith("wcn_log"))
            .forEach(System.out::println);
        if (arguments[0].equals("starting")) {
          lifecycle.awaitClosed();
        }
      });
    }
  }

  private int statusAfter(String state, Consumer<Process> event) throws Exception {
    ProcessBuilder command = ChildProcess.java(Talkative.class, state);
    command.environment().remove("LOG_LEVEL");
    command.environment().put("LOCKDOWN_FILE", directory.resolve("new/lockdown").toString());
    Process server = command.start();
    try {
      String counted = String.valueOf(server.inputReader(StandardCharsets.UTF_8).readLine());
      assertTrue(counted.matches("wcn_log_dropped_lines_total [1-9][0-9]"), counted);
      event.accept(server);
      return server.waitFor();
    } finally {
      server.destroyForcibly();
    }
  }

  @Test
  void itGoesOnCountsDroppedLinesAndEndsAtSigterm() throws Exception {
    assertEquals(0, statusAfter("serving", server -> server.toHandle().destroy()));
  }

  @Test
  void itEndsAtALockdownEvenWhileItStarts() throws Exception {
    Lockdown lockdown = new Lockdown(directory.resolve("new/lockdown"));

    assertEquals(86, statusAfter("starting", _ -> assertDoesNotThrow(() -> lockdown.begin("now"))));
  }
}
