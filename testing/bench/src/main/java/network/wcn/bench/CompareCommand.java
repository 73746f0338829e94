package network.wcn.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.app.base.command.Output;
import network.wcn.bench.compare.Cassandra;
import network.wcn.bench.compare.Comparison;
import network.wcn.bench.compare.Contender;
import network.wcn.bench.compare.Load;
import network.wcn.bench.compare.Schedule;
import network.wcn.bench.load.JavaClient;
import network.wcn.cli.file.NetworkFile;
import network.wcn.devnet.ProjectDirectory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code wcn bench compare}: measures the table of {@code docs/reference/performance.md}. */
@Command(
    name = "compare",
    description = {
      "Compares wcn server, separate node and database processes, and etcd. Starts a"
          + " five-member cluster of each on this machine in turn, and measures it cold and"
          + " warm under the same workloads.",
      "With --stores, also compares the gateway of one machine with Valkey and Kvrocks, and of three with Cassandra.",
      "The WCN servers run with the Java options of the packages. The defaults take about 30 minutes."
    },
    mixinStandardHelpOptions = true,
    footer = {"", "Exit status: 0 success, 1 failure, 2 usage error."})
final class CompareCommand implements Callable<Integer> {
  private static final int MAX_SECONDS = 3_600;

  @Mixin private Output output = new Output();

  @Option(
      names = "--stores",
      split = ",",
      paramLabel = "NAME",
      description =
          "What to measure, of: ${COMPLETION-CANDIDATES} (default: server, separate, etcd, and the reference with"
              + " --reference).")
  private List<Contender> stores = List.of();

  @Option(
      names = "--loads",
      split = ",",
      paramLabel = "NAME",
      description = "Workloads to run, from: ${COMPLETION-CANDIDATES} (default: all).")
  private List<Load> loads = List.of();

  @Option(
      names = "--first-minute",
      paramLabel = "SECONDS",
      defaultValue = "60",
      description = "How long to measure new servers (default ${DEFAULT-VALUE}).")
  private int firstMinute;

  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      defaultValue = "240",
      description =
          "How long to warm up the WCN servers with all workloads (default ${DEFAULT-VALUE}).")
  private int warmUp;

  @Option(
      names = "--lead-in",
      paramLabel = "SECONDS",
      defaultValue = "10",
      description =
          "How long each further load runs before it is measured (default ${DEFAULT-VALUE}).")
  private int leadIn;

  @Option(
      names = "--duration",
      paramLabel = "SECONDS",
      defaultValue = "30",
      description = "How long to measure each workload (default ${DEFAULT-VALUE}).")
  private int duration;

  @Option(
      names = "--rounds",
      paramLabel = "N",
      defaultValue = "3",
      description =
          "Divide that time into N rounds, and report their median and range (default ${DEFAULT-VALUE}).")
  private int rounds;

  @Option(
      names = "--valkey",
      paramLabel = "PROGRAM",
      defaultValue = "valkey-server",
      description = "The Valkey server (default: the one on PATH).")
  private String valkey = "";

  @Option(
      names = "--kvrocks",
      paramLabel = "PROGRAM",
      defaultValue = "kvrocks",
      description = "The Kvrocks server (default: the one on PATH).")
  private String kvrocks = "";

  @Option(
      names = "--cassandra",
      paramLabel = "DIR",
      description = "The lib directory of Cassandra 5.")
  private Optional<Path> cassandra = Optional.empty();

  @Option(
      names = "--cassandra-java",
      paramLabel = "PROGRAM",
      defaultValue = "java",
      description = "Java 17, for Cassandra (default: the one on PATH).")
  private String cassandraJava = "";

  @Option(
      names = "--etcd",
      paramLabel = "PROGRAM",
      defaultValue = "etcd",
      description =
          "The etcd executable (default: the one on PATH). Its load generator requires Go.")
  private String etcd = "";

  @Option(
      names = "--reference",
      paramLabel = "DIR",
      description =
          "Also measure the reference implementation, using wcn_node and wcn_db from this directory.")
  private Optional<Path> reference = Optional.empty();

  @Option(
      names = "--dir",
      paramLabel = "DIR",
      description = "Where to make a temporary directory for the data (default: .build).")
  private Optional<Path> directory = Optional.empty();

  @Option(
      names = "--base-port",
      paramLabel = "PORT",
      defaultValue = "23000",
      description = "The first of the 500 ports to use (default ${DEFAULT-VALUE}).")
  private int basePort;

  @Override
  public Integer call() throws InterruptedException {
    output.requireRange("--base-port", basePort, 1_024, 65_000);
    output.requireRange("--rounds", rounds, 1, 100);
    Schedule schedule =
        new Schedule(
            loads.isEmpty() ? List.of(Load.values()) : loads,
            seconds("--first-minute", firstMinute, 1),
            seconds("--warm-up", warmUp, 0),
            seconds("--lead-in", leadIn, 0),
            seconds("--duration", duration, 1),
            rounds);
    Comparison.Setup setup =
        new Comparison.Setup(
            directory.orElseGet(ProjectDirectory::buildDirectory).toAbsolutePath(),
            basePort,
            etcd,
            valkey,
            kvrocks,
            cassandra.map(jars -> new Cassandra(jars.toAbsolutePath(), cassandraJava)),
            reference.map(this::checkedReference));
    Comparison.Clients clients =
        new Comparison.Clients(CompareCommand::connectLibrary, BenchCommand::connect);
    Comparison comparison = new Comparison(setup, schedule, clients, output);
    try {
      comparison.run(contenders());
    } catch (IOException e) {
      throw new CommandException("cannot measure: " + e, e);
    }
    return comparison.hasFailures() ? ExitStatus.FAILED : ExitStatus.DONE;
  }

  private static JavaClient connectLibrary(Path file) {
    return NetworkFile.read(file)
        .clientConfig()
        .map(Route.COORDINATOR::connect)
        .orElseGet(() -> Route.COORDINATOR.connect(file));
  }

  private Duration seconds(String option, int value, int min) {
    output.requireRange(option, value, min, MAX_SECONDS);
    return Duration.ofSeconds(value);
  }

  private Path checkedReference(Path folder) {
    for (String program : List.of("wcn_node", "wcn_db")) {
      if (!Files.isExecutable(folder.resolve(program))) {
        throw output.wrongUsage("--reference: there is no program " + folder.resolve(program));
      }
    }
    return folder.toAbsolutePath();
  }

  private List<Contender> contenders() {
    if (!stores.contains(Contender.CASSANDRA)) {
      output.warnUnused("--cassandra", "unless --stores names cassandra");
    } else if (cassandra.isEmpty()) {
      throw output.wrongUsage("to measure Cassandra, name its lib directory with --cassandra");
    }
    if (stores.isEmpty()) {
      return Stream.of(Contender.SERVER, Contender.SEPARATE, Contender.ETCD, Contender.REFERENCE)
          .filter(each -> each != Contender.REFERENCE || reference.isPresent())
          .toList();
    }
    if (!stores.contains(Contender.REFERENCE)) {
      output.warnUnused("--reference", "unless --stores names the reference");
    } else if (reference.isEmpty()) {
      throw output.wrongUsage("to measure the reference, name its directory with --reference");
    }
    return stores.stream().distinct().toList();
  }
}
