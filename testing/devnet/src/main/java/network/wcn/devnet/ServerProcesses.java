package network.wcn.devnet;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.input.InputException;

/** Starts and stops the processes of a devnet. */
final class ServerProcesses {
  private final NetworkDirectory network;

  @GuardedBy("this")
  private boolean halted;

  ServerProcesses(NetworkDirectory network) {
    this.network = network;
  }

  /** Prevents any further start. */
  synchronized void halt() {
    halted = true;
  }

  /** Starts a server, and appends its output to its log. */
  synchronized void start(ServerName name) {
    if (halted) {
      throw new CommandException("stopped while the network started");
    }
    try {
      pidFile(name).write(builder(name).start().toHandle());
    } catch (IOException e) {
      throw new CommandException("cannot start " + name + ": " + InputException.causeOf(e), e);
    }
  }

  /** Runs a subcommand of a Java server to completion, with that server's settings and log. */
  void run(ServerName name, String... arguments) {
    String what = "\"" + String.join(" ", arguments) + "\" for " + name;
    try {
      ProcessBuilder builder = builder(name);
      builder.command().addAll(List.of(arguments));
      if (builder.start().onExit().join().exitValue() != 0) {
        throw new CommandException(what + " failed; see " + log(network.read(), name));
      }
    } catch (IOException e) {
      throw new CommandException("cannot run " + what + ": " + InputException.causeOf(e), e);
    }
  }

  private ProcessBuilder builder(ServerName name) throws IOException {
    DevnetFile file = network.read();
    ServerCommand serverCommand = new ServerCommand(network.directory(), file);
    ReferenceServers reference = network.referenceServers();
    ProcessBuilder builder = new ProcessBuilder();
    builder.environment().keySet().removeIf(variable -> !isInheritable(variable));
    switch (reference.programOf(name)) {
      case JAVA ->
          builder
              .command(serverCommand.command(name))
              .environment()
              .putAll(serverCommand.environment(name));
      case REFERENCE ->
          builder
              .command(ServerCommand.command(reference.executable(name)))
              .environment()
              .putAll(serverCommand.settings(name, Program.REFERENCE));
    }
    return builder
        .directory(Files.createDirectories(home(file, name)).toFile())
        .redirectInput(new File("/dev/null"))
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(log(file, name).toFile()));
  }

  /**
   * Returns whether a variable may be inherited. Server settings must come only from the devnet.
   */
  private static boolean isInheritable(String variable) {
    return List.of(
            "PATH",
            "HOME",
            "LANG",
            "LC_ALL",
            "TZ",
            "TMPDIR",
            "USER",
            "LD_LIBRARY_PATH",
            "WCN_ANVIL",
            "ANVIL_IP_ADDR")
        .contains(variable);
  }

  static Path home(DevnetFile file, ServerName name) {
    return Path.of(name.isChain() ? file.chain().dir() : file.find(name).server().dir());
  }

  static Path log(DevnetFile file, ServerName name) {
    return home(file, name).resolve("server.log");
  }

  private PidFile pidFile(ServerName name) {
    return new PidFile(network.directory().resolve(name.toString()).resolve("server.pid"));
  }

  /**
   * Returns this network's running processes. They are found by their {@link PidFile}, or by the
   * marker on their command line.
   */
  Map<ServerName, ProcessHandle> running() {
    Pattern marker =
        Pattern.compile(Pattern.quote(ServerCommand.marker(network.directory())) + "(\\S+) ");
    Map<ServerName, ProcessHandle> running = new HashMap<>();
    for (ProcessHandle process : ProcessHandle.allProcesses().toList()) {
      Matcher found = marker.matcher(process.info().commandLine().orElse(""));
      if (found.find()) {
        running.put(ServerName.parse(found.group(1)), process);
      }
    }
    DevnetFile file = network.read();
    Stream.concat(file.chainNames().stream(), file.names().stream())
        .forEach(name -> pidFile(name).process().ifPresent(process -> running.put(name, process)));
    return running;
  }

  /** Kills servers, to simulate a crash. */
  void kill(List<ServerName> names) {
    List<ProcessHandle> processes = processesOf(names);
    processes.forEach(ServerProcesses::killTree);
    awaitExit(processes, Duration.ofSeconds(10));
  }

  private List<ProcessHandle> processesOf(List<ServerName> names) {
    Map<ServerName, ProcessHandle> running = running();
    return names.stream().filter(running::containsKey).map(running::get).toList();
  }

  /**
   * Sends SIGTERM to servers, and kills those that still run after the timeout. Returns how many
   * were killed.
   */
  int stop(List<ServerName> names, Duration timeout) {
    return terminate(processesOf(names), timeout);
  }

  /**
   * Records a running server as the old instance, so that another can take its name. Returns its
   * process ID.
   */
  long setAside(ServerName name) {
    ProcessHandle process = running().get(name);
    if (process == null) {
      throw new CommandException(name + " is not running");
    }
    oldPidFile(name)
        .process()
        .ifPresent(older -> {
          throw new CommandException("end the old " + name + " first: kill " + older.pid());
        });
    try {
      oldPidFile(name).write(process);
    } catch (IOException e) {
      throw new CommandException(
          "cannot note the old " + name + ": " + InputException.causeOf(e), e);
    }
    return process.pid();
  }

  /** Ends the servers that were set aside, as {@link #stop} does. */
  int stopSetAside(Duration timeout) {
    return terminate(
        network.read().names().stream()
            .flatMap(name -> oldPidFile(name).process().stream())
            .toList(),
        timeout);
  }

  private PidFile oldPidFile(ServerName name) {
    return new PidFile(network.directory().resolve(name.toString()).resolve("old-server.pid"));
  }

  private static int terminate(List<ProcessHandle> processes, Duration timeout) {
    processes.forEach(ProcessHandle::destroy);
    awaitExit(processes, timeout);
    List<ProcessHandle> stillAlive = processes.stream().filter(ProcessHandle::isAlive).toList();
    stillAlive.forEach(ServerProcesses::killTree);
    awaitExit(stillAlive, Duration.ofSeconds(10));
    return stillAlive.size();
  }

  /** Kills a process and its descendants, such as the chain process's anvil. */
  private static void killTree(ProcessHandle process) {
    List<ProcessHandle> children = process.descendants().toList();
    process.destroyForcibly();
    children.forEach(ProcessHandle::destroyForcibly);
  }

  private static void awaitExit(List<ProcessHandle> processes, Duration timeout) {
    long deadline = System.nanoTime() + timeout.toNanos();
    for (ProcessHandle process : processes) {
      try {
        process.onExit().get(Math.max(1, deadline - System.nanoTime()), TimeUnit.NANOSECONDS);
      } catch (TimeoutException _) {
        return;
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        return;
      } catch (ExecutionException e) {
        throw new IllegalStateException("cannot wait for process " + process.pid(), e);
      }
    }
  }
}
