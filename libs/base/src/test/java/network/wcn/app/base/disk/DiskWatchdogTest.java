package network.wcn.app.base.disk;

import static network.wcn.harness.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import network.wcn.app.base.http.Readiness;
import network.wcn.app.base.http.Unready;
import network.wcn.app.base.metrics.PrometheusMetrics;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.port.time.Ticker;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskWatchdogTest {
  private final AtomicLong nanos = new AtomicLong();
  private final Readiness readiness = new Readiness();
  private final PrometheusMetrics metrics = new PrometheusMetrics(Ticker.system());
  private final DiskWatchdog watchdog = new DiskWatchdog(readiness, metrics, nanos::get);

  DiskWatchdogTest() {
    readiness.set(Unready.STARTING, false);
  }

  /** Lets time pass, and returns why the server is not ready then. */
  private List<Unready> reasonsAfter(int seconds) {
    for (int i = 0; i < seconds; i++) {
      nanos.addAndGet(Duration.ofSeconds(1).toNanos());
      watchdog.check();
    }
    return readiness.reasons();
  }

  @Test
  void aCallThatHangsMakesNotReadyThenNotLiveAndBothEndWithIt() {
    boolean wasLive =
        watchdog.timed(
            "a write",
            () -> {
              assertEquals(List.of(), reasonsAfter(14));
              assertEquals(List.of(Unready.DISK_STALLED), reasonsAfter(1));
              assertTrue(watchdog.isLive());
              assertEquals(List.of(Unready.DISK_STALLED), reasonsAfter(45));
              assertTrue(metrics.text().contains("wcn_disk_oldest_call_seconds 60\n"));
              return watchdog.isLive();
            });

    assertFalse(wasLive);
    assertEquals(List.of(), reasonsAfter(1));
    assertTrue(watchdog.isLive());
    assertTrue(metrics.text().contains("wcn_disk_stalls 1\n"));
  }

  @Test
  void callsThatReturnDoNotHideOneThatHangs() {
    List<Unready> reasons =
        watchdog.timed(
            "a write",
            () -> {
              assertEquals(List.of(), watchdog.timed("a read", () -> reasonsAfter(10)));
              return watchdog.timed("a read", () -> reasonsAfter(10));
            });

    assertEquals(List.of(Unready.DISK_STALLED), reasons);
  }

  @Test
  void aPauseOfTheWholeProcessIsNoStall() {
    List<Unready> reasons =
        watchdog.timed(
            "a write",
            () -> {
              nanos.addAndGet(Duration.ofMinutes(5).toNanos());
              watchdog.check();
              return readiness.reasons();
            });

    assertEquals(List.of(), reasons);
  }

  @Test
  void aCallThatFailsIsNoStall(@TempDir Path directory) {
    assertThrows(
        NumberFormatException.class, () -> watchdog.timed("a read", () -> Long.parseLong("")));
    watchdog.probe(directory.resolve("missing"));

    assertEquals(List.of(), reasonsAfter(100));
  }

  @Test
  void aProbeLeavesNoFile(@TempDir Path directory) throws IOException {
    watchdog.probe(directory);

    assertEquals(List.of(), FileTree.namesIn(directory));
  }

  @Test
  void theMetricsPageAnswersWithTheLastValuesWhileAGaugeHangs() {
    CompletableFuture<Long> disk = new CompletableFuture<>();
    AtomicLong readings = new AtomicLong();
    new DiskGauges(metrics).gauge("free", () -> readings.incrementAndGet() == 1 ? 7 : disk.join());
    await().until(() -> metrics.text().contains("free 7\n"));

    assertTrue(metrics.text().contains("free 7\n"));
    assertTrue(metrics.text().contains("free 7\n"));
    assertTrue(readings.get() <= 2, "no second thread waits for the disk");

    disk.complete(8L);
    await().until(() -> metrics.text().contains("free 8\n"));
  }
}
