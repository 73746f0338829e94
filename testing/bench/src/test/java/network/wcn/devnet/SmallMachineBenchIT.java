package network.wcn.devnet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import network.wcn.bench.compare.Machines;
import network.wcn.client.Records;
import network.wcn.client.WcnClient;
import network.wcn.domain.Bytes;
import network.wcn.domain.replication.admission.RequestLimits;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends the largest legal requests to gateway, relay and QUIC at once, while one small machine
 * grows to three and is backed up. Requests may be rejected, but every machine must stay within its
 * budget.
 */
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class SmallMachineBenchIT {
  private static final int CALLERS_PER_KIND = Integer.getInteger("wcn.callers", 8);
  private static final int RECORDS = Integer.getInteger("wcn.records", 16);
  private static final int KEY_BYTES = 4;
  private static final Bytes VALUE =
      SmallMachines.incompressible(
          Integer.getInteger("wcn.bytes", RequestLimits.MAX_COMPARE_AND_SET_BYTES - KEY_BYTES));
  private static final String MESSAGE = "m".repeat(1 << 20);
  private static final Duration TTL = Duration.ofHours(1);
  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final String DONE = "done";

  private final Map<String, Integer> outcomes = new ConcurrentSkipListMap<>();
  private final Map<Integer, Long> peakAnonymousKib = new TreeMap<>();
  private volatile boolean isOver;

  @Test
  void machinesStayWithinTheirBudget(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
      throws Exception {
    try (ExecutorService threads = Executors.newCachedThreadPool();
        SmallMachines machines = new SmallMachines(directory, 1)) {
      machines.start();
      try (WcnClient client = machines.connect()) {
        Records records = client.records();
        IntStream.range(0, RECORDS).forEach(index -> records.set(key(index), VALUE, TTL));
        List<Future<?>> callers = startLoad(threads, machines, records);
        Future<?> backup =
            threads.submit(
                () -> machines.run("backup", directory.resolve("backup.wcn").toString()));
        Future<?> growth =
            threads.submit(() -> machines.run("add", Machines.host(1), Machines.host(2)));
        machines.startNext();
        machines.startNext();
        watch(machines, List.of(growth, backup));
        isOver = true;
        watch(machines, callers);
        for (int index = 0; index < RECORDS; index++) {
          assertEquals(VALUE, records.get(key(index)).orElseThrow().value());
        }
        report(machines);
      } finally {
        isOver = true;
        outcomes.forEach((outcome, count) -> System.out.printf("%6d %s%n", count, outcome));
      }
    }
  }

  private List<Future<?>> startLoad(
      ExecutorService threads, SmallMachines machines, Records records) {
    Map<String, Callable<String>> kinds =
        Map.of(
            "gateway SET", () -> machines.redis(Bytes.utf8("SET"), anyKey(), VALUE),
            "gateway GET", () -> machines.redis(Bytes.utf8("GET"), anyKey()),
            "QUIC set", () -> set(records, anyKey(), VALUE),
            "QUIC get", () -> records.get(anyKey()).map(_ -> DONE).orElseThrow(),
            "relay publish", () -> publish(machines.relayUrl()),
            "small gateway SET",
                () -> machines.redis(Bytes.utf8("SET"), Bytes.utf8("small"), anyKey()));
    List<Future<?>> callers = new ArrayList<>();
    for (int caller = 0; caller < CALLERS_PER_KIND; caller++) {
      kinds.forEach((kind, request) -> callers.add(threads.submit(() -> repeat(kind, request))));
    }
    return callers;
  }

  private void repeat(String kind, Callable<String> request) {
    while (!isOver) {
      String outcome;
      try {
        outcome = request.call();
      } catch (Exception | AssertionError rejected) {
        outcome = String.valueOf(rejected.getMessage());
      }
      outcomes.merge(
          "%s: %.120s".formatted(kind, outcome.replaceAll("\\d+", "N")), 1, Integer::sum);
      LockSupport.parkNanos(PAUSE.toNanos());
    }
  }

  private static String set(Records records, Bytes key, Bytes value) {
    records.set(key, value, TTL);
    return DONE;
  }

  private static String publish(String url) throws IOException, InterruptedException {
    try (RelayPeer peer = new RelayPeer(url)) {
      peer.publish(SmallMachines.incompressible(32).toHex(), MESSAGE);
      peer.awaitAnswer();
      return DONE;
    }
  }

  private static Bytes key(int index) {
    return Bytes.utf8("%04d".formatted(index));
  }

  private static Bytes anyKey() {
    return key(ThreadLocalRandom.current().nextInt(RECORDS));
  }

  /** Samples the machines' memory until all tasks have succeeded. */
  private void watch(SmallMachines machines, List<Future<?>> tasks) throws Exception {
    for (Future<?> task : tasks) {
      while (!task.isDone()) {
        for (int machine = 0; machine < machines.processes().size(); machine++) {

          peakAnonymousKib.merge(machine, machines.status(machine, "RssAnon"), Math::max);
        }
        LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
      }
      task.get();
    }
  }

  private void report(SmallMachines machines) throws IOException {
    for (int machine : peakAnonymousKib.keySet()) {
      System.out.printf(
          "machine %d: peak %d MiB anonymous, %d MiB with mapped files; %.0f messages rejected%n",
          machine + 1,
          peakAnonymousKib.getOrDefault(machine, 0L) >> 10,
          machines.status(machine, "VmHWM") >> 10,
          machines.metric(machine, "wcn_process_memory_rejections"));
    }
    assertThat(Collections.max(peakAnonymousKib.values()) >> 10)
        .isLessThan(SmallMachines.MEMORY_MIB);
  }
}
