package network.wcn.app.network;

import static network.wcn.harness.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.wcn.adapter.raft.ViewBackup;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.domain.Bytes;
import network.wcn.domain.membership.DataMark;
import network.wcn.tck.process.ChildProcess;
import network.wcn.tck.process.TestPorts;
import org.awaitility.core.ConditionFactory;

/**
 * A network of {@code wcn network init} whose machines are processes, with clocks that a test
 * moves. Machine N has the address 127.0.0.N.
 */
final class MachineProcesses implements AutoCloseable {
  private static final int NOT_FOUND = 3;

  private final Path directory;
  private final int count;
  private final String engine;
  private final Map<Integer, Process> running = new HashMap<>();
  private Duration ahead = Duration.ZERO;

  MachineProcesses(Path directory, int count, String engine) {
    this.directory = directory;
    this.count = count;
    this.engine = engine;
    String hosts =
        all().stream().map(machine -> "127.0.0." + machine).collect(Collectors.joining(","));
    String _ =
        Commands.wcn(
                "network init --host %s --out %s --base-port %d",
                hosts, directory, TestPorts.reserve(TestPorts.MAX_COUNT))
            .done();
  }

  List<Integer> all() {
    return IntStream.rangeClosed(1, count).boxed().toList();
  }

  private Path folder(int machine) {
    return directory.resolve("127.0.0." + machine);
  }

  Path database(int machine) {
    return folder(machine).resolve("data/db");
  }

  /** Lets time pass for all processes that start from now on. */
  void pass(Duration time) {
    ahead = ahead.plus(time);
  }

  private ProcessBuilder java(Class<?> main, String words) {
    ProcessBuilder command = ChildProcess.java(main, words.split(" ", -1));
    if (!ahead.isZero()) {
      command.command().addAll(0, List.of("faketime", "-m", "-f", "+" + ahead.toSeconds()));
    }
    command
        .environment()
        .putAll(
            Map.of(
                "FAKETIME_DONT_FAKE_MONOTONIC", "1",
                "FAKETIME_FORCE_MONOTONIC_FIX", "0",
                "NO_FAKE_STAT", "1",
                "EVENT_LOOPS", "1",
                "STORAGE_BACKEND", engine));
    return command;
  }

  void start(List<Integer> machines) throws IOException {
    for (int machine : machines) {
      File log = new File("target", "outage-" + directory.getFileName() + "-" + machine + ".log");
      running.put(
          machine,
          java(network.wcn.app.server.Main.class, "--dir " + folder(machine))
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.appendTo(log))
              .start());
    }
  }

  /** Ends machines by {@code kill -9}. If the server is a child of faketime, that ends with it. */
  void kill(List<Integer> machines) {
    List<Process> ending = machines.stream().map(running::remove).filter(Objects::nonNull).toList();
    ending.stream().map(MachineProcesses::serverOf).forEach(ProcessHandle::destroyForcibly);
    ending.forEach(process -> process.onExit().join());
  }

  /** Suspends a machine by {@code kill -STOP}, so that its peers get no error. */
  void suspend(int machine) throws IOException, InterruptedException {
    long pid = serverOf(Objects.requireNonNull(running.get(machine))).pid();
    ChildProcess.run(new ProcessBuilder("kill", "-STOP", Long.toString(pid)));
  }

  private static ProcessHandle serverOf(Process process) {
    return process.children().findAny().orElse(process.toHandle());
  }

  /**
   * Runs {@code wcn server db} with the folder and the clock of a machine, and returns its output.
   * Repeats it while the database is busy, as with a scheduled backup.
   */
  String db(int machine, String words) {
    return awaitWhileRunning()
        .until(() -> tryDb(machine, words), result -> result.status() != ExitStatus.BUSY)
        .done();
  }

  private Commands.Result tryDb(int machine, String words) throws IOException {
    Process command =
        java(network.wcn.app.server.Main.class, "--dir " + folder(machine) + " db " + words)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    String out = new String(command.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Commands.Result(command.onExit().join().exitValue(), out, "");
  }

  /** Waits until the network is healthy. Warnings, as about this computer's disk, may remain. */
  void awaitHealthy() {
    awaitWhileRunning()
        .until(
            () -> Commands.wcn("network status --dir %s", directory),
            result -> result.status() == 0);
  }

  /** Waits until the view remembers that every machine has had data. */
  void awaitDataMarks() {
    Path view = directory.resolve("owner/view");
    awaitWhileRunning()
        .until(() ->
            Commands.wcn("network pull --dir %s", directory).status() == 0
                && ViewBackup.decode(Bytes.wrap(Files.readAllBytes(view)))
                    .view()
                    .operatorSlots()
                    .stream()
                    .flatMap(Optional::stream)
                    .allMatch(entry -> DataMark.isIn(entry.data())));
  }

  /** Waits until {@code wcn network status} says that. */
  void awaitStatus(String wanted) {
    awaitStatus(Pattern.compile(wanted, Pattern.LITERAL));
  }

  void awaitStatus(Pattern wanted) {
    awaitWhileRunning()
        .until(
            () -> Commands.wcn("network status --dir %s", directory).out(), wanted.asPredicate());
  }

  /** Runs a command of {@code wcn client} until it succeeds or finds nothing. */
  Optional<String> client(String words) {
    Commands.Result result =
        awaitWhileRunning()
            .until(
                () -> tryClient(words),
                tried -> tried.status() == 0 || tried.status() == NOT_FOUND);
    return Optional.of(result.out().strip()).filter(_ -> result.status() == 0);
  }

  /** Runs a command of {@code wcn client} with the machines' clock, until it succeeds. */
  void clientOnMachine(String words) {
    ProcessBuilder command =
        java(
                network.wcn.cli.Main.class,
                "client " + words + " --config " + directory.resolve("client.json"))
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    awaitWhileRunning().until(() -> command.start().waitFor() == 0);
  }

  private ConditionFactory awaitWhileRunning() {
    return await()
        .atMost(Duration.ofMinutes(5))
        .pollInterval(Duration.ofMillis(500))
        .failFast(() ->
            running.forEach((machine, process) ->
                assertTrue(process.isAlive(), machine + " has ended; its log is in target")));
  }

  Commands.Result tryClient(String words) {
    return Commands.wcn("client %s --config %s", words, directory.resolve("client.json"));
  }

  @Override
  public void close() {
    kill(all());
  }
}
