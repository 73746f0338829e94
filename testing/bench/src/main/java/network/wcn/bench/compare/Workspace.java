package network.wcn.bench.compare;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.wcn.app.base.command.CommandException;
import network.wcn.devnet.ProjectDirectory;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;

/**
 * Owns the directory and the child processes of one contender. The processes are killed on close,
 * or when this JVM exits.
 */
public final class Workspace implements AutoCloseable {
  /** Batch scheduling, as in a devnet. It saves context switches when servers share cores. */
  private static final List<String> BATCH_SCHEDULING = List.of("chrt", "--batch", "0");

  private static final Duration START_TIMEOUT = Duration.ofMinutes(10);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  private final Path directory;
  private final Function<List<String>, ProcessBuilder> launcher;
  private final List<Supplier<List<ProcessHandle>>> processGroups = new CopyOnWriteArrayList<>();
  private final Thread shutdownHook = Thread.ofPlatform().unstarted(this::killAll);

  public Workspace(Path directory) throws IOException {
    this(directory, ProjectDirectory.root());
  }

  /**
   * Creates a workspace that runs the {@code wcn} script of another checkout, which must be built.
   */
  public Workspace(Path directory, Path checkout) throws IOException {
    this(
        directory,
        arguments -> {
          ProcessBuilder script = new ProcessBuilder(checkout.resolve("wcn").toString());
          script.command().addAll(arguments);
          return script;
        });
  }

  /**
   * Creates a workspace in which {@code launcher} makes the command for arguments of {@code wcn}.
   */
  public Workspace(Path directory, Function<List<String>, ProcessBuilder> launcher)
      throws IOException {
    this.launcher = launcher;
    this.directory = Files.createDirectories(directory);
    Runtime.getRuntime().addShutdownHook(shutdownHook);
  }

  Path resolve(String name) {
    return directory.resolve(name);
  }

  public ProcessBuilder wcn(String... arguments) {
    return launcher.apply(List.of(arguments));
  }

  /**
   * Registers detached processes to be killed on close. {@code detached} is evaluated only then.
   */
  void adopt(Supplier<List<ProcessHandle>> detached) {
    processGroups.add(detached);
  }

  /** Starts a server, whose output goes to the file {@code NAME.log}. */
  public ProcessHandle startServer(String name, ProcessBuilder command) throws IOException {
    command.command(Stream.concat(BATCH_SCHEDULING.stream(), command.command().stream()).toList());
    return start(command.redirectErrorStream(true).redirectOutput(resolve(name + ".log").toFile()))
        .toHandle();
  }

  /**
   * Runs a command to its end, and returns its standard output.
   *
   * @throws CommandException if it fails
   */
  public String run(ProcessBuilder command) throws IOException, InterruptedException {
    Path output = resolve("command.out");
    Path errors = resolve("command.log");
    if (start(command.redirectOutput(output.toFile()).redirectError(errors.toFile())).waitFor()
        != 0) {
      throw new CommandException(
          "%s failed:%n%s"
              .formatted(String.join(" ", command.command()), Files.readString(errors).strip()));
    }
    return Files.readString(output);
  }

  /**
   * Runs a command that waits for {@code servers}, until the command exits.
   *
   * @throws CommandException if one of the servers exits first
   */
  public void await(ProcessBuilder command, List<ProcessHandle> servers)
      throws IOException, InterruptedException {
    Process waiting =
        start(command.redirectErrorStream(true).redirectOutput(resolve("waiting.log").toFile()));
    while (!waiting.waitFor(Duration.ofSeconds(1))) {
      requireAlive(servers);
    }
  }

  /** Waits until one of {@code servers} accepts TCP connections, and returns {@code host:port}. */
  public String awaitPort(String host, int port, List<ProcessHandle> servers)
      throws InterruptedException {
    awaitStart(host + ":" + port, () -> isListening(host, port), servers);
    return host + ":" + port;
  }

  private static boolean isListening(String host, int port) {
    try (Socket _ = new Socket(host, port)) {
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  /**
   * Waits until a starting server responds at {@code address}.
   *
   * @throws CommandException if one of {@code servers} ends, or the start takes too long
   */
  void awaitStart(String address, BooleanSupplier responds, List<ProcessHandle> servers)
      throws InterruptedException {
    Deadline deadline = Deadline.after(Ticker.system(), START_TIMEOUT);
    while (!responds.getAsBoolean()) {
      requireAlive(servers);
      if (deadline.hasPassed(Ticker.system())) {
        throw new CommandException(
            "%s did not respond within %d minutes; the logs are in %s"
                .formatted(address, START_TIMEOUT.toMinutes(), directory));
      }
      Thread.sleep(POLL_INTERVAL);
    }
  }

  private Process start(ProcessBuilder command) throws IOException {
    Process process = command.start();
    processGroups.add(() -> List.of(process.toHandle()));
    return process;
  }

  /**
   * Checks that no server has ended.
   *
   * @throws CommandException if one has
   */
  void requireAlive(List<ProcessHandle> servers) {
    if (!servers.stream().allMatch(ProcessHandle::isAlive)) {
      throw new CommandException("a server has ended; its log is in " + directory);
    }
  }

  /** Kills the newest processes first, so that a command cannot start further servers meanwhile. */
  private void killAll() {
    for (Supplier<List<ProcessHandle>> group : processGroups.reversed()) {
      List<ProcessHandle> processes =
          group.get().stream()
              .filter(ProcessHandle::isAlive)
              .flatMap(process -> Stream.concat(Stream.of(process), process.descendants()))
              .toList();
      processes.forEach(ProcessHandle::destroyForcibly);
      processes.forEach(process -> process.onExit().join());
    }
  }

  @Override
  public void close() {
    killAll();
    try {
      Runtime.getRuntime().removeShutdownHook(shutdownHook);
    } catch (IllegalStateException _) {
      // The JVM is shutting down, and the hook is already running.
    }
  }
}
