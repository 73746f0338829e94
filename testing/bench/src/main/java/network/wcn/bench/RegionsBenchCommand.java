package network.wcn.bench;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.base.command.Output;
import network.wcn.bench.load.AtomicCallers;
import network.wcn.bench.load.Callers;
import network.wcn.bench.load.JavaClient;
import network.wcn.bench.load.LoadSettings;
import network.wcn.bench.load.LoadStatistics;
import network.wcn.bench.load.OperationKind;
import network.wcn.cli.file.NetworkFile;
import network.wcn.devnet.CallerRegions;
import network.wcn.devnet.DevnetFile;
import network.wcn.devnet.PhysicalLimit;
import network.wcn.devnet.Region;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code wcn bench regions}: measures client latency in each region of a devnet. */
@Command(
    name = "regions",
    description = {
      "Measures reads and writes of the Java client from each region of a devnet, through a "
          + "coordinator and with direct calls, and checks every answer.",
      "In native mode, it also measures a lock and an atomic write of a field.",
      "The \"limit\" column is the lowest possible latency of a quorum: the round trip to the"
          + " nearest majority of a key's replicas."
    },
    mixinStandardHelpOptions = true,
    footer = {"", "Exit status: 0 success, 1 failed or a wrong answer, 2 usage error."})
final class RegionsBenchCommand implements Callable<Integer> {
  private static final String COLUMNS = "%-7s %-12s %-11s %8s %8s %8s %9s %7s %7s";
  private static final int RECORDS_PER_CALLER = 8;
  private static final int VALUE_BYTES = 1_024;

  /** Gives the client time to find its nearest nodes. */
  private static final Duration WARM_UP = Duration.ofSeconds(3);

  @Mixin private Output output = new Output();

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "The network's devnet.json (default: WCN_CONFIG, then the default devnet).")
  private Optional<Path> config = Optional.empty();

  @Option(
      names = {"-c", "--callers"},
      paramLabel = "N",
      defaultValue = "4",
      description = "Number of concurrent callers (default ${DEFAULT-VALUE}).")
  private int callerCount;

  @Option(
      names = "--duration",
      paramLabel = "SECONDS",
      defaultValue = "10",
      description = "How long to measure each row (default ${DEFAULT-VALUE}).")
  private int seconds;

  @Option(names = "--nearest", description = "Measure nearest reads in place of direct calls.")
  private boolean isNearest;

  private record Row(
      Region region, Route route, String kind, Duration limit, LoadStatistics figures) {
    String text() {
      double median = figures.percentileMillis(50);
      return COLUMNS.formatted(
              region,
              route,
              kind,
              limit.toMillis(),
              String.format(Locale.ROOT, "%.1f", median),
              String.format(Locale.ROOT, "%.1f", figures.percentileMillis(99)),
              String.format(Locale.ROOT, "%.2f", median / limit.toMillis()),
              figures.servedCount(),
              figures.errorCount())
          + figures.problems();
    }

    JsonObject json() {
      return new JsonObject()
          .put("region", region)
          .put("route", route)
          .put("operation", kind)
          .put("limit_ms", limit.toMillis())
          .put("p50_ms", figures.percentileMillis(50))
          .put("p99_ms", figures.percentileMillis(99))
          .put("operations", figures.servedCount())
          .put("errors", figures.errors())
          .put("wrong_answers", figures.wrongCount());
    }
  }

  @Override
  public Integer call() throws InterruptedException {
    if (!output.command().parent().commandLine().getParseResult().matchedOptions().isEmpty()) {
      throw output.wrongUsage("options go after \"regions\"");
    }
    output.requireRange("--callers", callerCount, 1, 10_000);
    output.requireRange("--duration", seconds, 1, 86_400);
    Path file = config.orElseGet(NetworkFile::defaultPath).toAbsolutePath();
    DevnetFile network = DevnetFile.read(file);
    if (network.regions().isEmpty()) {
      throw new CommandException(
          "this network has no regions; start one with wcn devnet --regions eu,us,ap --replicas 3");
    }
    PhysicalLimit limit = PhysicalLimit.of(network);
    output.printText(
        COLUMNS.formatted(
            "client",
            "route",
            "operation",
            "limit ms",
            "p50 ms",
            "p99 ms",
            "p50/limit",
            "count",
            "errors"));
    List<Row> rows = new ArrayList<>();
    for (Region region : network.regions()) {
      try (CallerRegions.RegionOverride _ =
          CallerRegions.overrideRegion(file.resolveSibling(""), region)) {
        for (Route route : List.of(Route.COORDINATOR, isNearest ? Route.NEAREST : Route.DIRECT)) {
          rows.addAll(measure(file, region, route, limit.from(region)));
        }
      }
    }
    if (output.isJson()) {
      output.answer(new JsonObject().put("rows", rows.stream().map(Row::json).toList()));
    }
    return rows.stream().allMatch(row -> row.figures().wrongCount() == 0)
        ? ExitStatus.DONE
        : ExitStatus.FAILED;
  }

  private List<Row> measure(Path file, Region region, Route route, Duration limit)
      throws InterruptedException {
    LoadSettings settings =
        new LoadSettings(
            RECORDS_PER_CALLER, 1, 1, VALUE_BYTES, 50, 0, true, System.currentTimeMillis());
    Callers callers =
        new Callers(callerCount, DevnetFile.read(file).clientNamespaces().getFirst(), settings);
    List<Row> rows = new ArrayList<>();
    try (JavaClient client = route.connect(file)) {
      LoadStatistics figures = callers.fill(client, true, false);
      callers.runFor(WARM_UP, callerCount, client, figures, Optional.of(OperationKind.GET));
      figures.resetLatencies();
      for (OperationKind kind : List.of(OperationKind.GET, OperationKind.SET)) {
        callers.runFor(
            Duration.ofSeconds(seconds), callerCount, client, figures, Optional.of(kind));
        rows.add(new Row(region, route, kind.toString(), limit, figures));
        output.printText(rows.getLast().text());
        figures = new LoadStatistics();
      }
      if (route == Route.COORDINATOR) {
        rows.addAll(measureUpdates(client, region, limit));
      }
    }
    return rows;
  }

  /** Measures atomic updates, which always go through a coordinator. */
  private List<Row> measureUpdates(JavaClient client, Region region, Duration limit)
      throws InterruptedException {
    AtomicCallers callers = new AtomicCallers(client, callerCount);
    if (!callers.isSupported()) {
      output.note("To measure atomic updates too, first run: wcn admin release finalize");
      return List.of();
    }
    Duration duration = Duration.ofSeconds(seconds);
    Row lock = new Row(region, Route.COORDINATOR, "lock", limit, callers.takeLocks(duration));
    output.printText(lock.text());
    Row field =
        new Row(region, Route.COORDINATOR, "atomic_hset", limit, callers.setFields(duration));
    output.printText(field.text());
    return List.of(lock, field);
  }
}
