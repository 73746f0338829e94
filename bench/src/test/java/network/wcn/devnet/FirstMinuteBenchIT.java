package network.wcn.devnet;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import network.wcn.bench.BenchCommand;
import network.wcn.bench.load.Callers;
import network.wcn.bench.load.LoadSettings;
import network.wcn.bench.load.LoadStatistics;
import network.wcn.bench.load.ResourceUse;
import network.wcn.bench.load.ServerLinks;
import network.wcn.bench.storage.ProcessMemory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Starts 15 servers with the Java options of the packages, and prints their speed, CPU time and
 * memory from their start on: under a load without maps, then with maps, then idle.
 *
 * <p>Takes four minutes. {@code JAVA_OPTS} tries other options.
 */
class FirstMinuteBenchIT {
  private static final int CALLERS = 100;
  private static final Duration WINDOW = Duration.ofSeconds(15);
  private static final int WINDOWS_WITHOUT_MAPS = 6;
  private static final int WINDOWS_WITH_MAPS = 2;
  private static final Duration IDLE = Duration.ofSeconds(60);

  @TempDir private Path directory = Path.of("");
  private TestDevnet network;
  private List<ProcessHandle> nodes;
  private List<ProcessHandle> databases;

  @BeforeEach
  void start() {
    System.setProperty(ServerCommand.JVM_PROPERTY, ServerCommand.PACKAGED_JVM);
    network = new TestDevnet(directory, "--chain", "raft");
    nodes = processes(name -> !name.isDatabase());
    databases = processes(ServerName::isDatabase);
  }

  @AfterEach
  void stop() {
    System.clearProperty(ServerCommand.JVM_PROPERTY);
    network.close();
  }

  private List<ProcessHandle> processes(Predicate<ServerName> wanted) {
    Map<ServerName, ProcessHandle> running =
        new ServerProcesses(network.devnet().network()).running();
    return network.file().servers().stream()
        .map(DevnetFile.NamedServer::name)
        .filter(wanted)
        .map(running::get)
        .toList();
  }

  @Test
  void newServersGiveNoWrongAnswer() throws Exception {
    System.out.printf(
        "%-16s %7s %7s %12s %12s  %s%n",
        "", "ops/s", "p99, ms", "nodes, µs/op", "dbs, µs/op", "memory");
    System.out.printf("%-58s  %s%n", "ready", memory());
    try (ServerLinks links = BenchCommand.connect(directory.resolve(DevnetFile.NAME))) {
      measure("no maps", 0, WINDOWS_WITHOUT_MAPS, links);
      measure("half maps", 50, WINDOWS_WITH_MAPS, links);
    }
    Thread.sleep(IDLE);
    System.out.printf("%-58s  %s%n", "idle for " + IDLE.toSeconds() + " s", memory());
  }

  private void measure(String load, int mapPercent, int windows, ServerLinks links)
      throws IOException, InterruptedException {
    Callers callers =
        new Callers(
            CALLERS,
            network.file().clientNamespaces().getFirst(),
            new LoadSettings(25, 100, 100, 1_024, 80, mapPercent, true, mapPercent));
    LoadStatistics _ = callers.fill(links, true, mapPercent > 0);
    for (int window = 1; window <= windows; window++) {
      ResourceUse nodesBefore = ResourceUse.of(nodes);
      ResourceUse databasesBefore = ResourceUse.of(databases);
      LoadStatistics figures = new LoadStatistics();
      long began = System.nanoTime();
      callers.run(
          CALLERS,
          links,
          figures,
          Optional.empty(),
          () -> System.nanoTime() - began < WINDOW.toNanos());
      double served = figures.servedCount();
      System.out.printf(
          Locale.ROOT,
          "%-10s %3d s %7.0f %7.0f %12.0f %12.0f  %s %s%n",
          load,
          window * WINDOW.toSeconds(),
          served * 1e9 / (System.nanoTime() - began),
          figures.millisAt(99),
          ResourceUse.of(nodes).cpuMicrosSince(nodesBefore) / served,
          ResourceUse.of(databases).cpuMicrosSince(databasesBefore) / served,
          memory(),
          figures.errors().isEmpty() ? "" : figures.errors());
      assertEquals(List.of(), figures.wrongAnswers());
    }
  }

  /** Returns the resident memory of all servers, and of an average one of each kind. */
  private String memory() throws IOException {
    long ofNodes = residentMegabytes(nodes);
    long ofDatabases = residentMegabytes(databases);
    return "%d MB (a node %d, a database %d)"
        .formatted(ofNodes + ofDatabases, ofNodes / nodes.size(), ofDatabases / databases.size());
  }

  private static long residentMegabytes(List<ProcessHandle> processes) throws IOException {
    long bytes = 0;
    for (ProcessHandle process : processes) {
      bytes += ProcessMemory.resident(process);
    }
    return bytes / 1_000_000;
  }
}
