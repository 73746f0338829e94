package network.wcn.bench.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.wcn.bench.load.AtomicCallers;
import network.wcn.bench.load.JavaClient;
import network.wcn.bench.load.LoadClient;
import network.wcn.bench.load.SharedKeyCallers;
import network.wcn.cli.file.NetworkFile;
import network.wcn.devnet.Devnet;
import network.wcn.devnet.DevnetFile;
import network.wcn.domain.identity.Namespace;

/** A network of Java or reference servers, started with the same commands that a user would run. */
final class WcnStore implements Store {
  /** The timeout after which the reference's client retries a call on another node. */
  private static final Duration REFERENCE_CALL_TIMEOUT = Duration.ofSeconds(2);

  private final List<ProcessHandle> processes;
  private final Namespace namespace;
  private final JavaClient library;
  private final LoadClient streamPerCall;

  private WcnStore(List<ProcessHandle> processes, Path config, Comparison.Clients clients) {
    this.processes = List.copyOf(processes);
    this.namespace = NetworkFile.read(config).firstNamespace().orElse(Namespace.SHARED);
    this.library = clients.library().apply(config);
    this.streamPerCall = clients.streamPerCall().apply(config);
  }

  /**
   * Starts a devnet of the reference's executables if their directory is given, otherwise of Java
   * servers.
   */
  static Store startDevnet(
      Workspace place, Optional<Path> reference, int basePort, Comparison.Clients clients)
      throws IOException, InterruptedException {
    Path directory = place.resolve("devnet");
    Path config = directory.resolve(DevnetFile.NAME);
    Devnet devnet = new Devnet(directory);
    place.adopt(() -> Files.exists(config) ? devnet.processes() : List.of());
    ProcessBuilder start =
        place.wcn(
            "devnet",
            "--detach",
            "--dir=" + directory,
            "--base-port=" + basePort,
            reference.map(folder -> "--reference=" + folder).orElse("--chain=raft"));
    start.environment().put("WCN_JVM", "packaged");
    String _ = place.run(start);
    List<ProcessHandle> servers = new ArrayList<>(devnet.databaseProcesses());
    servers.addAll(devnet.nodeProcesses());
    return new WcnStore(servers, config, clients);
  }

  /** Makes a network of machines on loopback addresses, and starts {@code wcn server} for each. */
  static Store startServers(Workspace place, int basePort, Comparison.Clients clients)
      throws IOException, InterruptedException {
    Machines machines = Machines.start(place, Comparison.REPLICAS, basePort);
    return new WcnStore(machines.processes(), machines.clientFile(), clients);
  }

  @Override
  public List<ProcessHandle> processes() {
    return processes;
  }

  @Override
  public Outcome fill(Load load) throws InterruptedException {
    SharedKeyCallers callers = new SharedKeyCallers(load.mix(), namespace);
    long beganNanos = System.nanoTime();
    return Outcome.of(callers.fill(load.hasMaps() ? streamPerCall : library), beganNanos);
  }

  @Override
  public Outcome run(Load load, Duration duration) throws InterruptedException {
    if (load.isLocks()) {
      long beganNanos = System.nanoTime();
      return Outcome.of(new AtomicCallers(library, load.callers()).takeLocks(duration), beganNanos);
    }
    SharedKeyCallers callers = new SharedKeyCallers(load.mix(), namespace);
    LoadClient client =
        load.hasMaps() ? streamPerCall.withCallTimeout(REFERENCE_CALL_TIMEOUT) : library;
    long beganNanos = System.nanoTime();
    return Outcome.of(callers.run(client, load.callers(), duration), beganNanos);
  }

  @Override
  public void close() {
    library.close();
    streamPerCall.close();
  }
}
