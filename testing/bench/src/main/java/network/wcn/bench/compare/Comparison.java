package network.wcn.bench.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.base.command.Output;
import network.wcn.app.base.command.ProgressLine;
import network.wcn.bench.load.JavaClient;
import network.wcn.bench.load.LoadClient;
import network.wcn.port.storage.engine.FileTree;

/**
 * Starts each contender in turn with empty data, runs the same workloads on each, and prints the
 * results. If a contender fails, its logs and earlier results are kept, and the others still run.
 */
public final class Comparison {
  static final int REPLICAS = 5;

  /**
   * Factories that connect to a Java or reference network, given its client configuration file.
   *
   * @param library connects with the Java client library
   * @param streamPerCall connects like the reference's client: to any node, with one stream per
   *     call
   */
  public record Clients(
      Function<Path, JavaClient> library, Function<Path, LoadClient> streamPerCall) {}

  /**
   * The directories and programs that the contenders use.
   *
   * @param directory the parent of the temporary data directory
   * @param etcd the name or path of the etcd executable
   * @param valkey the name or path of the Valkey server
   * @param kvrocks the name or path of the Kvrocks server
   * @param reference the directory with the reference's executables
   */
  public record Setup(
      Path directory,
      int basePort,
      String etcd,
      String valkey,
      String kvrocks,
      Optional<Cassandra> cassandra,
      Optional<Path> reference) {}

  /** Starts a contender's servers. */
  interface Starter {
    Store start(Contender contender, Workspace place) throws IOException, InterruptedException;
  }

  private final Setup setup;
  private final Schedule schedule;
  private final Clients clients;
  private final Output output;
  private final MeasurementSeries series;
  private final List<Row> rows = new ArrayList<>();

  public Comparison(Setup setup, Schedule schedule, Clients clients, Output output) {
    this.setup = setup;
    this.schedule = schedule;
    this.clients = clients;
    this.output = output;
    this.series = new MeasurementSeries(output);
  }

  /** Measures and prints all rows. */
  public void run(List<Contender> contenders) throws IOException, InterruptedException {
    run(contenders, this::start);
  }

  void run(List<Contender> contenders, Starter starter) throws IOException, InterruptedException {
    Path directory =
        Files.createTempDirectory(Files.createDirectories(setup.directory()), "compare-");
    JsonObject report = new JsonObject().put("cores", Runtime.getRuntime().availableProcessors());
    prepare(contenders, directory, report);
    long seconds =
        contenders.stream()
            .flatMap(each -> schedule.roundsOf(each).stream())
            .mapToLong(Schedule.Round::seconds)
            .sum();
    output.note("The loads take %d s. Nothing else should run meanwhile.".formatted(seconds));
    output.printText(Row.HEADER);
    for (Contender contender : contenders) {
      String name = contender.toString();
      series.run(name, directory.resolve(name), folder -> measure(contender, starter, folder));
    }
    if (!hasFailures()) {
      FileTree.remove(directory);
    }
    report.putAll(series.errorFields());
    output.answer(
        "\n" + new Table(rows), report.put("rows", rows.stream().map(Row::json).toList()));
  }

  /** Returns whether a contender could not be measured completely. */
  public boolean hasFailures() {
    return series.hasFailures();
  }

  /**
   * Reports the versions of the other stores and builds the load generator, so that a missing
   * program is noticed before the long run.
   */
  private void prepare(List<Contender> contenders, Path directory, JsonObject report)
      throws InterruptedException {
    try (Workspace place = new Workspace(directory);
        ProgressLine.Ticking _ = showProgress("building the load generator")) {
      if (contenders.contains(Contender.ETCD)) {
        report.put("etcd", printVersion(place, setup.etcd()));
      }
      if (contenders.contains(Contender.VALKEY)) {
        report.put("valkey", printVersion(place, setup.valkey()));
      }
      if (contenders.contains(Contender.KVROCKS)) {
        report.put("kvrocks", printVersion(place, setup.kvrocks()));
      }
      if (contenders.contains(Contender.CASSANDRA)) {
        Cassandra cassandra = setup.cassandra().orElseThrow();
        Path _ = cassandra.memoryAgent();
        report.put("cassandra_java", printVersion(place, cassandra.java()));
      }
      if (contenders.stream().anyMatch(Contender::hasGoClient)) {
        GoClientStore.buildGenerator(place);
      }
    } catch (IOException e) {
      throw new CommandException(
          "put Go and the other stores on PATH (or name them with --etcd, --valkey, --kvrocks and --cassandra); or leave them out with"
              + " --stores server,separate. "
              + e.getMessage(),
          e);
    }
  }

  private String printVersion(Workspace place, String program)
      throws IOException, InterruptedException {
    String version =
        place.run(new ProcessBuilder(program, "--version")).lines().findFirst().orElse("");
    output.printText(version);
    return version;
  }

  private void measure(Contender contender, Starter starter, Path directory)
      throws IOException, InterruptedException {
    List<Schedule.Round> rounds = schedule.roundsOf(contender);
    if (rounds.isEmpty()) {
      output.note(contender + " takes none of these loads.");
      return;
    }
    try (Workspace place = new Workspace(directory);
        Store store = starter.start(contender, place)) {
      Meter meter = new Meter(contender, store, place);
      for (Schedule.Round round : rounds) {
        String task =
            "%s, %s: %d s of load".formatted(contender, round.measured().load(), round.seconds());
        try (ProgressLine.Ticking _ = showProgress(task)) {
          rows.add(meter.measure(round, schedule.samples()));
        }
        output.printText(rows.getLast().text());
      }
    }
  }

  private Store start(Contender contender, Workspace place)
      throws IOException, InterruptedException {
    try (ProgressLine.Ticking _ = showProgress(contender + ": starting")) {
      return switch (contender) {
        case SERVER -> WcnStore.startServers(place, setup.basePort(), clients);
        case SEPARATE -> WcnStore.startDevnet(place, Optional.empty(), setup.basePort(), clients);
        case REFERENCE -> WcnStore.startDevnet(place, setup.reference(), setup.basePort(), clients);
        case ETCD -> new EtcdCluster(place, setup.etcd(), setup.basePort()).start();
        case GATEWAY_1 -> new RedisServers(place, setup.basePort()).startGateways(1);
        case GATEWAY_3 -> new RedisServers(place, setup.basePort()).startGateways(3);
        case VALKEY -> new RedisServers(place, setup.basePort()).startValkey(setup.valkey());
        case KVROCKS -> new RedisServers(place, setup.basePort()).startKvrocks(setup.kvrocks());
        case CASSANDRA -> setup.cassandra().orElseThrow().start(place, setup.basePort());
      };
    }
  }

  private ProgressLine.Ticking showProgress(String task) {
    return output.progress().ticking(seconds -> task + " [" + seconds + " s]");
  }
}
