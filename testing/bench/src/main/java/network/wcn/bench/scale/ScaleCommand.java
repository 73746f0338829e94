package network.wcn.bench.scale;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.base.command.Output;
import network.wcn.bench.compare.MeasurementSeries;
import network.wcn.bench.compare.Workspace;
import network.wcn.devnet.ProjectDirectory;
import network.wcn.domain.keyspace.Keyspace;
import network.wcn.port.storage.engine.FileTree;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code wcn bench scale}: measures what an operation costs in networks of several sizes. */
@Command(
    name = "scale",
    description = {
      "Measures what an operation costs in networks of several sizes.",
      "One wcn server gets the traffic of such a network from lightweight simulated"
          + " peers. The defaults take about ten minutes; wcn bench capacity reads the output of --json."
    },
    mixinStandardHelpOptions = true,
    footer = {"", "Exit status: 0 success, 1 failure, 2 usage error."})
public final class ScaleCommand implements Callable<Integer> {
  private static final int MAX_SECONDS = 3_600;
  private static final int MAX_RATE = 1_000_000;

  /**
   * The minimum warm-up rate with simulated peers, because the JIT compiler optimizes only code
   * that runs often.
   */
  private static final int WARM_UP_RATE = 2_000;

  private static final int WARM_UP_ROUNDS = 3;
  private static final Duration LEAD_IN = Duration.ofSeconds(2);

  @Mixin private Output output = new Output();

  @Option(
      names = "--machines",
      split = ",",
      paramLabel = "N",
      description = "Network sizes to measure (default ${DEFAULT-VALUE}).")
  private List<Integer> sizes = List.of(5, 24, 256);

  @Option(
      names = "--rate",
      split = ",",
      paramLabel = "OPS",
      description =
          "Operations per second that each machine coordinates (default ${DEFAULT-VALUE}). Prints one row per value.")
  private List<Integer> rates = List.of(500, 2_000);

  @Option(
      names = "--loads",
      split = ",",
      paramLabel = "NAME",
      description = "Workloads to run, from: ${COMPLETION-CANDIDATES} (default ${DEFAULT-VALUE}).")
  private List<Workload> workloads = List.of(Workload.values());

  @Option(
      names = "--any-coordinator",
      description =
          "Send requests to any node, as the reference implementation's clients do,"
              + " instead of to a replica of the key.")
  private boolean asksAnyNode;

  @Option(
      names = "--real",
      description = "Run every machine as a process. Give a low --rate; there is no migration.")
  private boolean isReal;

  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      description = "Warm-up time before each size is measured (default ${DEFAULT-VALUE}).")
  private int warmUpSeconds = 120;

  @Option(
      names = "--duration",
      paramLabel = "SECONDS",
      description = "How long to measure each row (default ${DEFAULT-VALUE}).")
  private int seconds = 10;

  @Option(
      names = "--base-port",
      paramLabel = "PORT",
      description = "First port of the first machine (default ${DEFAULT-VALUE}).")
  private int basePort = 24_100;

  @Option(
      names = "--dir",
      paramLabel = "DIR",
      description =
          "Where data and logs go, in a new directory that stays after a failure (default: .build).")
  private Optional<Path> directory = Optional.empty();

  private final List<JsonObject> rows = new ArrayList<>();

  @Override
  public Integer call() throws IOException, InterruptedException {
    sizes.forEach(size ->
        output.requireRange("--machines", size, Keyspace.MIN_OPERATORS, Keyspace.MAX_OPERATORS));
    rates.forEach(rate -> output.requireRange("--rate", rate, 1, MAX_RATE));
    output.requireRange("--warm-up", warmUpSeconds, 0, MAX_SECONDS);
    output.requireRange("--duration", seconds, 1, MAX_SECONDS);
    show(
        "%8s %-10s %7s %9s %9s %7s %9s %11s %8s"
            .formatted(
                "machines",
                "load",
                "ops/s",
                "calls",
                "packets",
                "syncs",
                "CPU µs",
                "compiling %",
                "missed %"));
    Path parent = Files.createDirectories(directory.orElseGet(ProjectDirectory::buildDirectory));
    Path runDirectory = Files.createTempDirectory(parent, "scale-");
    MeasurementSeries series = new MeasurementSeries(output);
    for (int size : sizes) {
      series.run(
          size + " machines",
          runDirectory.resolve(String.valueOf(size)),
          folder -> measure(size, folder));
    }
    show("Figures are for one operation, and in the rows \"idle\" for one second of one machine.");
    if (output.isJson()) {
      output.answer(series.errorFields().put("rows", rows));
    }
    if (series.hasFailures()) {
      return ExitStatus.FAILED;
    }
    FileTree.remove(runDirectory);
    return ExitStatus.DONE;
  }

  private void measure(int size, Path folder) throws IOException, InterruptedException {
    output.note(
        "Starting a network of "
            + size
            + " machines, and warming it up for "
            + warmUpSeconds
            + " s");
    try (Workspace place = new Workspace(folder);
        Scene scene =
            isReal
                ? RealNetwork.start(place, size, basePort, !asksAnyNode)
                : PeerNetwork.start(place, size, basePort, !asksAnyNode)) {
      warmUp(scene);
      for (Workload workload : workloads) {
        for (int rate : rates) {
          measure(scene, size, workload.toString(), workload, rate);
        }
      }
      LockSupport.parkNanos(LEAD_IN.toNanos());
      Usage idle =
          Usage.during(
              scene.machines(), () -> LockSupport.parkNanos(Duration.ofSeconds(seconds).toNanos()));
      report(size, "idle", 0, idle, 0);
      if (scene.tryStartMigration()) {
        measure(scene, size, "migration", workloads.getFirst(), rates.getFirst());
      }
    }
  }

  private void warmUp(Scene scene) {
    int rate = isReal ? Collections.max(rates) : Math.max(WARM_UP_RATE, Collections.max(rates));
    Duration turn =
        Duration.ofSeconds(warmUpSeconds).dividedBy((long) WARM_UP_ROUNDS * workloads.size());
    for (int round = 0; round < WARM_UP_ROUNDS; round++) {
      workloads.forEach(workload -> scene.load(new Arrivals(), workload, rate, turn));
    }
  }

  private void measure(Scene scene, int size, String name, Workload workload, int rate)
      throws IOException {
    scene.load(new Arrivals(), workload, rate, LEAD_IN);
    Arrivals arrivals = new Arrivals();
    Usage usage =
        Usage.during(
            scene.machines(),
            () -> scene.load(arrivals, workload, rate, Duration.ofSeconds(seconds)));
    report(size, name, rate, usage, arrivals.missedShare());
  }

  private void report(int size, String load, int rate, Usage usage, double missedShare) {
    double served = Math.max(1, rate * (1 - missedShare));
    double compiling =
        100 * usage.compilerMicros() / Math.max(1, usage.compilerMicros() + usage.cpuMicros());
    rows.add(
        new JsonObject()
            .put("machines", size)
            .put("load", load)
            .put("operations_per_second", rate)
            .put("calls", usage.calls() / served)
            .put("packets", usage.packets() / served)
            .put("syncs", usage.syncs() / served)
            .put("cpu_us", usage.cpuMicros() / served)
            .put("compiling_percent", compiling)
            .put("missed_percent", 100 * missedShare));
    show(
        String.format(
            Locale.ROOT,
            "%8d %-10s %7d %9.2f %9.2f %7.2f %9.0f %11.0f %8.1f",
            size,
            load,
            rate,
            usage.calls() / served,
            usage.packets() / served,
            usage.syncs() / served,
            usage.cpuMicros() / served,
            compiling,
            100 * missedShare));
  }

  /** Prints a table row. With {@code --json}, it goes to standard error as progress. */
  private void show(String line) {
    if (output.isJson()) {
      output.note(line);
    } else {
      output.line(line);
    }
  }
}
