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
import network.wcn.bench.load.LoadClient;
import network.wcn.port.storage.engine.FileTree;

/**
 * Starts one contender after another with empty data, gives each the same loads, and prints what it
 * measures. After a failure the contender's logs stay.
 */
public final class Comparison {
  static final int REPLICAS = 5;

  /**
   * Connects to a network of ours or of the reference, by its client's file.
   *
   * @param library with the Java client library
   * @param streamPerCall as the reference's client: any node, and a stream for each call
   */
  public record Clients(
      Function<Path, LoadClient> library, Function<Path, LoadClient> streamPerCall) {}

  /**
   * Where and with which programs the contenders run.
   *
   * @param directory gets a new folder for their data
   * @param etcd name or path of etcd's program
   * @param reference folder of the reference's programs
   */
  public record Setup(Path directory, int basePort, String etcd, Optional<Path> reference) {}

  private final Setup setup;
  private final Schedule schedule;
  private final Clients clients;
  private final Output output;
  private final List<Row> rows = new ArrayList<>();

  public Comparison(Setup setup, Schedule schedule, Clients clients, Output output) {
    this.setup = setup;
    this.schedule = schedule;
    this.clients = clients;
    this.output = output;
  }

  /** Measures and prints all rows. */
  public void run(List<Contender> contenders) throws IOException, InterruptedException {
    Path directory =
        Files.createTempDirectory(Files.createDirectories(setup.directory()), "compare-");
    JsonObject report = new JsonObject().put("cores", Runtime.getRuntime().availableProcessors());
    if (contenders.contains(Contender.ETCD)) {
      report.put("etcd", prepareEtcd(directory));
    }
    long seconds =
        contenders.stream()
            .flatMap(each -> schedule.roundsOf(each).stream())
            .mapToLong(Schedule.Round::seconds)
            .sum();
    output.note("The loads take %d s. Nothing else should run meanwhile.".formatted(seconds));
    output.printText(Row.HEADER);
    for (Contender contender : contenders) {
      Path own = directory.resolve(contender.toString());
      measure(contender, own);
      FileTree.remove(own);
    }
    FileTree.remove(directory);
    output.answer(
        "\n" + new Table(rows), report.put("rows", rows.stream().map(Row::json).toList()));
  }

  /** Returns etcd's version. What is missing shows now, and not after the other contenders. */
  private String prepareEtcd(Path directory) throws IOException, InterruptedException {
    try (Workplace place = new Workplace(directory);
        ProgressLine.Ticking _ = showing("building the load generator for etcd")) {
      String version =
          place.run(new ProcessBuilder(setup.etcd(), "--version")).lines().findFirst().orElse("");
      output.printText(version);
      EtcdStore.buildGenerator(place);
      return version;
    } catch (IOException e) {
      throw new CommandException(
          "to measure etcd, put etcd (or name it with --etcd) and Go on PATH; or leave it out with"
              + " --stores server,separate. "
              + e.getMessage(),
          e);
    }
  }

  private void measure(Contender contender, Path directory)
      throws IOException, InterruptedException {
    List<Schedule.Round> rounds = schedule.roundsOf(contender);
    if (rounds.isEmpty()) {
      output.note(contender + " takes none of these loads.");
      return;
    }
    try (Workplace place = new Workplace(directory);
        Store store = start(contender, place)) {
      Meter meter = new Meter(contender, store, place);
      for (Schedule.Round round : rounds) {
        String task =
            "%s, %s: %d s of load".formatted(contender, round.measured().load(), round.seconds());
        try (ProgressLine.Ticking _ = showing(task)) {
          rows.add(meter.measure(round));
        }
        output.printText(rows.getLast().text());
      }
    }
  }

  private Store start(Contender contender, Workplace place)
      throws IOException, InterruptedException {
    try (ProgressLine.Ticking _ = showing(contender + ": starting")) {
      return switch (contender) {
        case SERVER -> WcnStore.startServers(place, setup.basePort(), clients);
        case SEPARATE -> WcnStore.startDevnet(place, Optional.empty(), setup.basePort(), clients);
        case REFERENCE -> WcnStore.startDevnet(place, setup.reference(), setup.basePort(), clients);
        case ETCD -> EtcdStore.start(place, setup.etcd(), setup.basePort());
      };
    }
  }

  private ProgressLine.Ticking showing(String task) {
    return output.progress().ticking(seconds -> task + " [" + seconds + " s]");
  }
}
