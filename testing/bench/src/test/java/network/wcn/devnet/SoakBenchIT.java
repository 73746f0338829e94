package network.wcn.devnet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import network.wcn.client.Records;
import network.wcn.client.WcnClient;
import network.wcn.domain.Bytes;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Writes new keys with short TTLs to three small machines for {@code -Dwcn.minutes}, and checks
 * that heap, native memory, threads and open files do not grow. The first third of the time is
 * warm-up, in which code is compiled and caches fill; the last third is compared with the second.
 */
@Timeout(value = 7, unit = TimeUnit.DAYS)
class SoakBenchIT {
  private static final Duration DURATION = Duration.ofMinutes(Long.getLong("wcn.minutes", 60));
  private static final int WRITES_PER_SECOND = Integer.getInteger("wcn.rate", 40);
  private static final int MACHINES = 3;
  private static final int SAMPLES = 30;
  private static final int VALUE_BYTES = 2048;
  private static final Duration TTL = Duration.ofSeconds(30);
  private static final double TOLERANCE = 1.05;
  private static final List<String> COLUMNS =
      List.of("heap MiB", "anon. MiB", "threads", "open files");

  private final LongAdder written = new LongAdder();
  private final LongAdder failed = new LongAdder();

  @Test
  void nothingGrows(@TempDir Path directory) throws Exception {
    List<List<Long>> samples = new ArrayList<>();
    try (SmallMachines machines = new SmallMachines(directory, MACHINES)) {
      machines.start();
      try (WcnClient client = machines.connect()) {
        System.out.println("Sums of all machines, after a garbage collection: " + COLUMNS);
        while (samples.size() < SAMPLES) {
          Deadline end = Deadline.after(Ticker.system(), DURATION.dividedBy(SAMPLES));
          while (!end.hasPassed(Ticker.system())) {
            writeForASecond(machines, client.records());
          }
          samples.add(sample(machines));
          System.out.printf(
              "%2d of %d: %s after %s writes; %s failed%n",
              samples.size(), SAMPLES, samples.getLast(), written, failed);
        }
      }
    }
    assertThat(failed.sum()).isLessThan(written.sum() / 100);
    for (int column = 0; column < COLUMNS.size(); column++) {
      double before = mean(samples.subList(SAMPLES / 3, 2 * SAMPLES / 3), column);
      double after = mean(samples.subList(2 * SAMPLES / 3, SAMPLES), column);
      System.out.printf("%s: %.1f, then %.1f%n", COLUMNS.get(column), before, after);
      assertThat(after).as(COLUMNS.get(column)).isLessThan(TOLERANCE * before);
    }
  }

  /** Two writes open a connection to the gateway or relay; the others use the client library. */
  private void writeForASecond(SmallMachines machines, Records records)
      throws InterruptedException {
    Deadline end = Deadline.after(Ticker.system(), Duration.ofSeconds(1));
    List<Callable<?>> writes = new ArrayList<>();
    writes.add(() ->
        assertThat(machines.redis(Bytes.utf8("SETEX"), newKey(), Bytes.utf8("5"), newValue()))
            .isEqualTo("+OK"));
    writes.add(() -> {
      try (RelayPeer peer = new RelayPeer(machines.relayUrl())) {
        peer.publish(newKey().toHex(), newKey().toHex());
        peer.awaitAnswer();
        return true;
      }
    });
    while (writes.size() < WRITES_PER_SECOND) {
      writes.add(Executors.callable(() -> records.set(newKey(), newValue(), TTL)));
      writes.add(Executors.callable(() -> records.hset(newKey(), newKey(), newValue(), TTL)));
    }
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<?> write : writes.stream().map(threads::submit).toList()) {
        try {
          write.get();
          written.increment();
        } catch (ExecutionException _) {
          failed.increment();
        }
      }
    }
    while (!end.hasPassed(Ticker.system())) {
      LockSupport.parkNanos(end.remainingNanos(Ticker.system()));
    }
  }

  private static Bytes newKey() {
    return SmallMachines.incompressible(32);
  }

  private static Bytes newValue() {
    return SmallMachines.incompressible(VALUE_BYTES);
  }

  private static List<Long> sample(SmallMachines machines)
      throws IOException, InterruptedException {
    ServerMemory memory = ServerMemory.of(machines.processes());
    long anonymousKib = 0;
    long threads = 0;
    for (int machine = 0; machine < MACHINES; machine++) {
      anonymousKib += machines.status(machine, "RssAnon");
      threads += machines.status(machine, "Threads");
    }
    return List.of(memory.heapMib(), anonymousKib >> 10, threads, memory.openFiles());
  }

  private static double mean(List<List<Long>> samples, int column) {
    return samples.stream().mapToLong(sample -> sample.get(column)).average().orElseThrow();
  }
}
