package network.wcn.bench.counts;

import com.sun.tools.attach.AttachNotSupportedException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.wcn.app.base.metrics.PrometheusText;
import network.wcn.bench.compare.Machines;
import network.wcn.bench.compare.Workspace;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.tck.process.ChildProcess;
import network.wcn.tck.process.TestPorts;

/**
 * Real machines, and one caller of the first gateway. With one caller, no operation shares a packet
 * or a sync with another, so the counts hardly depend on timing. They include the servers'
 * background work.
 */
final class CountedNetwork implements AutoCloseable {
  /** The first gateway's port, relative to the base port of {@code wcn network init}. */
  private static final int GATEWAY_OFFSET = 41;

  /**
   * Servers cache RocksDB's statistics for a second, so the load between two readings must run for
   * longer than that.
   */
  private static final Duration MIN_LOAD_TIME = Duration.ofMillis(1_100);

  /** Background scans allocate megabytes in bursts. The median of short windows leaves them out. */
  private static final int WINDOW_OPERATIONS = 100;

  private static final int ROUND_SAMPLES = 9;

  /** The work of all machines for one operation. The last four are calls of RocksDB. */
  record Counts(
      double allocatedBytes,
      double wakeUps,
      double committerMicros,
      double remoteCalls,
      double lookups,
      double seeks,
      double writes,
      double syncs) {}

  private final Workspace place;
  private final CountedCaller caller = new CountedCaller();
  private final List<CountedServer> servers = new ArrayList<>();

  CountedNetwork(Workspace place) {
    this.place = place;
  }

  void start(int count) throws IOException, InterruptedException, AttachNotSupportedException {
    int basePort = TestPorts.reserve(TestPorts.MAX_COUNT);
    Machines machines = Machines.create(place, count, basePort, "--gateway");
    for (int machine = 0; machine < count; machine++) {
      machines.startMachine(
          machine,
          variables -> {
            variables.put("EVENT_LOOPS", "1");
            variables.put("ROCKSDB_ENABLE_METRICS", "true");
            variables.put("JDK_JAVA_OPTIONS", "-Djava.rmi.server.hostname=127.0.0.1");
          });
    }
    machines.awaitReady();
    List<ProcessHandle> processes = machines.processes();
    for (int machine = 0; machine < count; machine++) {
      servers.add(
          new CountedServer(processes.get(machine).pid(), Machines.metricsPort(basePort, machine)));
    }
    String _ = place.awaitPort(Machines.host(0), basePort + GATEWAY_OFFSET, processes);
    caller.connect(basePort + GATEWAY_OFFSET);
  }

  /** Sends pipelines of the commands, so that the JIT compiles their code. */
  void warmUp(List<CountedCommand> commands, Duration time) throws IOException {
    for (CountedCommand command : commands) {
      caller.prepare(command, command.usualValueBytes);
    }
    Deadline end = Deadline.after(Ticker.system(), time);
    while (!end.hasPassed(Ticker.system())) {
      for (CountedCommand command : commands) {
        caller.send(command, command.usualValueBytes, CountedCommand.KEYS);
        for (int i = 0; i < 20; i++) {
          caller.send(command, command.usualValueBytes, 1);
        }
      }
    }
  }

  Counts count(CountedCommand command, int valueBytes, int minOperations) throws IOException {
    caller.prepare(command, valueBytes);
    int _ = run(command, valueBytes, CountedCommand.KEYS);
    List<PrometheusText> before = metrics();
    long committerNanosBefore = committerCpuNanos();
    Map<Path, Long> wakeUpsBefore = wakeUps();
    List<Long> bytesByWindow = new ArrayList<>();
    Deadline end = Deadline.after(Ticker.system(), MIN_LOAD_TIME);
    while (bytesByWindow.size() * WINDOW_OPERATIONS < minOperations
        || !end.hasPassed(Ticker.system())) {
      bytesByWindow.add(allocatedInWindow(command, valueBytes));
    }
    Collections.sort(bytesByWindow);
    double medianBytes = bytesByWindow.get(bytesByWindow.size() / 2).doubleValue();
    double operations = (double) bytesByWindow.size() * WINDOW_OPERATIONS;
    long wakeUps =
        wakeUps().entrySet().stream()
            .mapToLong(
                thread -> thread.getValue() - wakeUpsBefore.getOrDefault(thread.getKey(), 0L))
            .sum();
    List<PrometheusText> after = metrics();
    ToDoubleFunction<String> calls = name -> (sum(after, name) - sum(before, name)) / operations;
    return new Counts(
        medianBytes / WINDOW_OPERATIONS,
        wakeUps / operations,
        (committerCpuNanos() - committerNanosBefore) / 1e3 / operations,
        RemoteCalls.between(before, after).total() / operations,
        calls.applyAsDouble("wcn_rocksdb_number_keys_read"),
        calls.applyAsDouble("wcn_rocksdb_number_db_seek"),
        calls.applyAsDouble("wcn_rocksdb_write_self"),
        calls.applyAsDouble("wcn_rocksdb_wal_synced"));
  }

  /**
   * Returns the fewest rounds of several operations, because background calls only add to them.
   * Call it after {@link #count}.
   */
  double countRounds(CountedCommand command, int valueBytes) throws IOException {
    List<Double> rounds = new ArrayList<>();
    List<PrometheusText> before = metrics();
    while (rounds.size() < ROUND_SAMPLES) {
      caller.send(command, valueBytes, 1);
      List<PrometheusText> after = metrics();
      rounds.add(RemoteCalls.between(before, after).rounds());
      before = after;
    }
    return Collections.min(rounds);
  }

  private long allocatedInWindow(CountedCommand command, int valueBytes) throws IOException {
    long before = allocatedBytes();
    for (int i = 0; i < WINDOW_OPERATIONS; i++) {
      caller.send(command, valueBytes, 1);
    }
    return allocatedBytes() - before;
  }

  /** Counts the system calls per operation with strace, which slows the servers down. */
  double countSystemCalls(CountedCommand command, int minOperations)
      throws IOException, InterruptedException {
    caller.prepare(command, command.usualValueBytes);
    ProcessBuilder trace =
        new ProcessBuilder(
            "strace", "--follow-forks", "--summary-only", "--summary-columns=calls,name");
    servers.forEach(server -> trace.command().add("--attach=" + server.pid()));
    try (ChildProcess strace = ChildProcess.start(trace)) {
      Matcher _ = strace.awaitLine(Pattern.compile(servers.getLast().pid() + " attached"));
      int operations = run(command, command.usualValueBytes, minOperations);
      strace.handle().destroy();
      return Double.parseDouble(strace.awaitLine(Pattern.compile("(\\d+) total")).group(1))
          / operations;
    }
  }

  /** Sends one request at a time, and returns their number. */
  private int run(CountedCommand command, int valueBytes, int minOperations) throws IOException {
    Deadline end = Deadline.after(Ticker.system(), MIN_LOAD_TIME);
    int operations = 0;
    for (; operations < minOperations || !end.hasPassed(Ticker.system()); operations++) {
      caller.send(command, valueBytes, 1);
    }
    return operations;
  }

  private long committerCpuNanos() {
    return servers.stream().mapToLong(CountedServer::committerCpuNanos).sum();
  }

  private long allocatedBytes() {
    return servers.stream().mapToLong(CountedServer::allocatedBytes).sum();
  }

  private Map<Path, Long> wakeUps() throws IOException {
    Map<Path, Long> all = new HashMap<>();
    for (CountedServer server : servers) {
      all.putAll(server.wakeUpsByThread());
    }
    return all;
  }

  private List<PrometheusText> metrics() {
    return servers.stream().map(CountedServer::metrics).toList();
  }

  private static double sum(List<PrometheusText> pages, String name) {
    return pages.stream().mapToDouble(page -> page.values(name).findFirst().orElseThrow()).sum();
  }

  @Override
  public void close() throws IOException {
    try (place) {
      caller.close();
      for (CountedServer server : servers) {
        server.close();
      }
    }
  }
}
