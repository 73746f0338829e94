package network.wcn.app.network;

import static network.wcn.harness.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjIntConsumer;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import network.wcn.app.network.folder.NetworkDirectory;
import network.wcn.app.network.health.MachineHealth;
import network.wcn.app.network.plan.NetworkPlan;
import network.wcn.app.network.running.NetworkStatus;
import network.wcn.client.OperationException;
import network.wcn.client.Records;
import network.wcn.client.WcnClient;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.tck.process.TestPorts;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes three machines through fill, delete, backup, restore and replace within a memory limit, and
 * prints what each step costs. {@code -Dwcn.megabytes} sets the amount of data, which needs five
 * times as much disk space, and {@code -Dwcn.memory} the limit in MiB. Logs are in {@code target}.
 */
@EnabledIfSystemProperty(named = "wcn.long", matches = "true")
class LargeNetworkIT {
  private static final int VALUE_BYTES = 40_000;
  private static final int RECORDS =
      Integer.getInteger("wcn.megabytes", 500) * (1_000_000 / VALUE_BYTES);
  private static final int MEMORY_MEBIBYTES = Integer.getInteger("wcn.memory", 1024);
  private static final int CALLERS = 16;
  private static final List<String> HOSTS = List.of("127.0.0.1", "127.0.0.2", "127.0.0.3");

  private final String newNetwork =
      "--host "
          + String.join(",", HOSTS)
          + " --base-port "
          + TestPorts.reserve(TestPorts.MAX_COUNT);
  private final MeteredProcesses processes = new MeteredProcesses(MEMORY_MEBIBYTES);
  private final Map<String, Process> running = new HashMap<>();
  private final Map<String, Long> peakMebibytes = new LinkedHashMap<>();
  private final List<Path> logs = new ArrayList<>();
  private final Path root;
  private final Path network;

  LargeNetworkIT(@TempDir Path root) {
    this.root = root;
    this.network = root.resolve("net");
  }

  @Test
  @Timeout(value = 3, unit = TimeUnit.HOURS)
  void allDataSurvivesWithinTheMemoryLimit() throws Throwable {
    try (processes) {
      String _ = Commands.wcn("network init %s --out %s", newNetwork, network).done();
      for (String host : HOSTS) {
        start(host);
      }
      awaitHealthy();
      String _ =
          Commands.wcn(
                  "admin settings set --migration-rx-bandwidth 0 --migration-tx-bandwidth 0 --yes --config %s/owner/network.json",
                  network)
              .done();
      step(
          "fill",
          () ->
              forEachKey(
                  (records, key) -> records.set("key:" + key, value(key), Records.UNLIMITED)));
      step("delete", () -> forEachKey(LargeNetworkIT::deleteIfChosen));
      step("backup", () -> run("network backup %s/all.wcn --dir %s".formatted(root, network)));
      loseAllMachines();
      step(
          "restore",
          () ->
              run(
                  "network restore %1$s/all.wcn --key-file %1$s/owner.key --key-space none --grant client %2$s --out %3$s"
                      .formatted(root, newNetwork, network)));
      Files.delete(root.resolve("all.wcn"));
      step("load", this::load);
      step("replace", () -> replace(HOSTS.getLast()));
      kill(HOSTS.getFirst()); // Now every read needs the new machine.
      step("read", () -> forEachKey(LargeNetworkIT::check));
    }
    assertThat(peakMebibytes)
        .allSatisfy((_, peak) -> assertThat(peak).isLessThan(MEMORY_MEBIBYTES));
  }

  private void step(String name, Executable work) throws Throwable {
    var _ = processes.takeUse();
    long begunNanos = System.nanoTime();
    work.execute();
    MeteredProcesses.Use use = processes.takeUse();
    peakMebibytes.put(name, use.peakMebibytes());
    System.out.printf(
        "%-8s %5d s, %5d s of CPU time, peak RSS %4d MiB%n",
        name,
        TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begunNanos),
        use.cpuTime().toSeconds(),
        use.peakMebibytes());
  }

  private static byte[] value(int key) {
    byte[] value = new byte[VALUE_BYTES];
    new SplittableRandom(key).nextBytes(value);
    return value;
  }

  private static boolean isDeleted(int key) {
    return key % 5 == 0;
  }

  private static void deleteIfChosen(Records records, int key) {
    if (isDeleted(key)) {
      records.del("key:" + key);
    }
  }

  private static void check(Records records, int key) {
    assertEquals(
        isDeleted(key) ? Optional.empty() : Optional.of(Bytes.wrap(value(key))),
        records.get("key:" + key).map(LiveRecord::value));
  }

  private void forEachKey(ObjIntConsumer<Records> call) {
    try (WcnClient client = connect()) {
      Records records = client.records();
      int failures =
          IntStream.range(0, RECORDS)
              .boxed()
              .gather(
                  Gatherers.mapConcurrent(
                      CALLERS, key -> failuresOf(() -> call.accept(records, key))))
              .reduce(0, Integer::sum);
      System.out.println(failures + " calls were repeated");
    }
  }

  private WcnClient connect() {
    return await()
        .ignoreException(OperationException.class)
        .until(() -> WcnClient.connect(network.resolve("client.json")), _ -> true);
  }

  /** Repeats a call a few times, because it may time out on a busy computer. */
  private static int failuresOf(Runnable call) {
    for (int failures = 0; ; failures++) {
      try {
        call.run();
        return failures;
      } catch (OperationException e) {
        if (failures == 20) {
          throw e;
        }
      }
    }
  }

  private void loseAllMachines() throws IOException {
    HOSTS.forEach(this::kill);
    Files.copy(network.resolve("owner/owner.key"), root.resolve("owner.key"));
    FileTree.remove(network);
  }

  /** One machine loads at a time, which needs less disk space. */
  private void load() throws IOException {
    for (String host : HOSTS) {
      start(host);
      awaitWhileRunning().until(() -> Files.notExists(network.resolve(host, "records")));
    }
    awaitHealthy();
  }

  private void replace(String host) throws IOException {
    kill(host);
    FileTree.remove(network.resolve(host, "data"));
    String _ = Commands.wcn("network replace %s --no-wait --dir %s", host, network).done();
    start(host);
    awaitWhileRunning()
        .until(() ->
            MachineHealth.of(new NetworkDirectory(network).read().find(host).orElseThrow())
                .isReachable());
    String _ = Commands.wcn("network replace %s --dir %s", host, network).done();
    awaitHealthy();
  }

  /** Daily database backups are off, because they would run during some steps and not others. */
  private void start(String host) throws IOException {
    Path settings = network.resolve(host, "db.env");
    Files.writeString(settings, Files.readString(settings).replaceAll("(?m)^DUMP_DIR=.*$", ""));
    running.put(host, processes.server(network.resolve(host), nextLog()));
  }

  private void kill(String host) {
    Objects.requireNonNull(running.remove(host)).destroyForcibly().onExit().join();
  }

  private void run(String words) throws Exception {
    Path log = nextLog();
    assertEquals(0, processes.bulkCommand(words, log).waitFor(), "see " + log);
  }

  private Path nextLog() {
    logs.add(Path.of("target", "large-network-" + logs.size() + ".log"));
    return logs.getLast();
  }

  private void awaitHealthy() {
    NetworkPlan plan = new NetworkDirectory(network).read();
    awaitWhileRunning().until(() -> NetworkStatus.reasonNotReady(plan), Optional::isEmpty);
  }

  private ConditionFactory awaitWhileRunning() {
    return await()
        .atMost(Duration.ofHours(1))
        .pollInterval(Duration.ofSeconds(1))
        .failFast(() ->
            running.forEach((host, process) -> assertTrue(process.isAlive(), host + " has ended")));
  }
}
