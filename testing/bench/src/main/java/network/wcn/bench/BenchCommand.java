package network.wcn.bench;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.TopLevelCommand;
import network.wcn.bench.load.Callers;
import network.wcn.bench.load.LoadClient;
import network.wcn.bench.load.ServerLinks;
import network.wcn.bench.scale.ScaleCommand;
import network.wcn.cli.file.NetworkFile;
import network.wcn.client.ClientConfig;
import network.wcn.devnet.Devnet;
import network.wcn.devnet.DevnetFile;
import network.wcn.domain.api.Api;
import network.wcn.domain.identity.Namespace;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.LinkTarget;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code wcn bench}: measures how fast a test network on this machine (a devnet) is. */
@Command(
    name = "bench",
    description = {
      "Measures the throughput and latency of a network.",
      "By default it connects to every node, and chooses a node and opens a stream for"
          + " each call. Prints one row for each number of callers."
    },
    mixinStandardHelpOptions = true,
    subcommands = {
      CompareCommand.class,
      RegionsBenchCommand.class,
      ScaleCommand.class,
      CapacityCommand.class
    },
    footer = {"", "Exit status: 0 success, 1 failed or a wrong answer, 2 usage error."})
public final class BenchCommand implements Callable<Integer>, TopLevelCommand {
  @Mixin private LoadOptions load = new LoadOptions();

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = {
        "The network's devnet.json (default: WCN_CONFIG, then the default devnet), or a"
            + " client.json, which implies --java-client.",
        "Repeat it to measure several networks alternately, for example to compare two builds."
      })
  private List<Path> configs = List.of();

  @Option(
      names = "--java-client",
      description = "Use the Java client library, with its node selection and retries.")
  private boolean usesLibrary;

  @Option(names = "--direct", description = "Let the Java client library call the replicas itself.")
  private boolean isDirect;

  @Option(
      names = "--namespace",
      split = ",",
      paramLabel = "KIND",
      converter = NamespaceKind.Name.class,
      description =
          "Use a new namespace, private or verified, through the Java client library. If"
              + " you pass both kinds, they are measured alternately.")
  private List<NamespaceKind> kinds = List.of();

  @Override
  public Integer call() throws InterruptedException {
    List<Path> files = configs.isEmpty() ? List.of(NetworkFile.defaultPath()) : configs;
    if (usesLibrary || isDirect || !kinds.isEmpty()) {
      load.warnUnused("--timeout", "with the Java client library");
    }
    List<LoadTarget> targets = new ArrayList<>();
    try {
      for (Path file : files) {
        if (kinds.isEmpty()) {
          targets.add(prepareTarget(file));
        }
        for (NamespaceKind kind : kinds) {
          targets.add(prepareTarget(file, kind));
        }
      }
      return load.measure(targets);
    } finally {
      targets.forEach(target -> target.links().close());
    }
  }

  private static Path directoryOf(Path file) {
    return Optional.ofNullable(file.toAbsolutePath().getParent()).orElseThrow();
  }

  /** Connects to the network that {@code file} describes, and preloads the benchmark's records. */
  private LoadTarget prepareTarget(Path file) throws InterruptedException {
    Optional<ClientConfig> config = NetworkFile.read(file).clientConfig();
    if (config.isPresent()) {
      return prepareTarget(file, config.get());
    }
    DevnetFile network = DevnetFile.read(file);
    Callers callers = load.callers(network.clientNamespaces().getFirst(), true);
    LoadClient links = connectClient(file);
    load.fill(callers, links);
    Path directory = directoryOf(file);
    Devnet devnet = new Devnet(directory);
    return new LoadTarget(
        String.valueOf(directory.getFileName()),
        links,
        callers,
        devnet::nodeProcesses,
        devnet::databaseProcesses);
  }

  /**
   * Connects through a {@code client.json} and preloads the records. The servers may be remote, so
   * their CPU time is not measured.
   */
  private LoadTarget prepareTarget(Path file, ClientConfig config) throws InterruptedException {
    Namespace namespace =
        config
            .namespaceKey()
            .map(key -> Namespace.ofKey(key.publicKey()))
            .or(config::namespace)
            .orElseThrow(() -> new CommandException(file + " names no namespace"));
    Callers callers = load.callers(namespace, true);
    LoadClient client = (isDirect ? Route.DIRECT : Route.COORDINATOR).connect(config);
    load.fill(callers, client);
    return new LoadTarget(
        String.valueOf(directoryOf(file).getFileName()), client, callers, List::of, List::of);
  }

  /**
   * Connects to a new namespace and preloads the records. The client ignores the callers'
   * namespace, and uses the new one.
   */
  private LoadTarget prepareTarget(Path file, NamespaceKind kind) throws InterruptedException {
    boolean isDevnet = NetworkFile.read(file).clientConfig().isEmpty();
    Callers callers = load.callers(Namespace.SHARED, true);
    LoadClient client = (isDirect ? Route.DIRECT : Route.COORDINATOR).connect(file, kind);
    load.fill(callers, client);
    if (!isDevnet) {
      return new LoadTarget(kind.toString(), client, callers, List::of, List::of);
    }
    Devnet devnet = new Devnet(directoryOf(file));
    return new LoadTarget(
        kind.toString(), client, callers, devnet::nodeProcesses, devnet::databaseProcesses);
  }

  private LoadClient connectClient(Path file) {
    if (isDirect) {
      return Route.DIRECT.connect(file);
    }
    return usesLibrary ? Route.COORDINATOR.connect(file) : connect(file);
  }

  /** Connects to every node of a {@code devnet.json} or {@code client.json}, as its client. */
  public static ServerLinks connect(Path file) {
    List<LinkTarget> nodes =
        NetworkFile.read(file).clientNodes().stream()
            .map(node -> new LinkTarget(node.peer(), node.address(), Api.COORDINATOR))
            .toList();
    try {
      return new ServerLinks(NetworkFile.read(file).clientKey().orElseThrow(), nodes, false);
    } catch (LinkException e) {
      throw new CommandException(e.getMessage() + "; \"wcn devnet status\" shows what is running");
    }
  }
}
