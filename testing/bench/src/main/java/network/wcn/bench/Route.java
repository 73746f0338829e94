package network.wcn.bench;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.function.Function;
import network.wcn.app.base.command.CommandException;
import network.wcn.bench.load.JavaClient;
import network.wcn.cli.file.NetworkFile;
import network.wcn.client.ClientConfig;
import network.wcn.client.ClientNode;
import network.wcn.client.OperationException;
import network.wcn.client.Records;
import network.wcn.client.WcnClient;
import network.wcn.client.WcnClientBuilder;
import network.wcn.devnet.DevnetFile;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.domain.identity.Namespace;

/** How the Java client reaches the replicas in a benchmark. */
enum Route {
  COORDINATOR,
  DIRECT,
  NEAREST;

  private static final Duration DIRECT_TIMEOUT = Duration.ofSeconds(10);

  /** Generous, because the servers may keep the machine busy while this JVM is still cold. */
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(30);

  /** Connects to the devnet of a {@code devnet.json}, as its client. */
  JavaClient connect(Path file) {
    Namespace namespace = DevnetFile.read(file).clientNamespaces().getFirst();
    return connect(
        builderForDevnet(file), client -> client.namespace(namespace), "wcn devnet status");
  }

  /** Connects to a new namespace, as the client of a {@code devnet.json} or {@code client.json}. */
  JavaClient connect(Path file, NamespaceKind kind) {
    return NetworkFile.read(file)
        .clientConfig()
        .map(config -> connect(builderForConfig(config), kind::open, "wcn network status"))
        .orElseGet(() -> connect(builderForDevnet(file), kind::open, "wcn devnet status"));
  }

  /** Connects as the client of a {@code client.json} that names a namespace. */
  JavaClient connect(ClientConfig config) {
    return connect(builderForConfig(config), WcnClient::records, "wcn network status");
  }

  private static WcnClientBuilder builderForDevnet(Path file) {
    DevnetFile network = DevnetFile.read(file);
    return WcnClient.builder()
        .secretKey(network.clientSecretKey())
        .clusterKey(ClusterKey.parse(network.encryptionKey()))
        .bootstrap(NetworkFile.read(file).clientNodes().toArray(ClientNode[]::new));
  }

  private WcnClientBuilder builderForConfig(ClientConfig config) {
    if (this == DIRECT && config.clusterKey().isEmpty()) {
      throw new CommandException("--direct needs a client.json with \"cluster_key\"");
    }
    return WcnClient.builder().config(config);
  }

  private JavaClient connect(
      WcnClientBuilder builder, Function<WcnClient, Records> records, String statusCommand) {
    String advice = "; \"" + statusCommand + "\" shows what is running";
    try {
      WcnClient client =
          builder.directCalls(this == DIRECT).connectTimeout(CONNECT_TIMEOUT).connect();
      Records namespace = records.apply(client);
      JavaClient opened = new JavaClient(client, this == NEAREST ? namespace.nearest() : namespace);
      if (this == DIRECT && !client.awaitDirectCalls(DIRECT_TIMEOUT)) {
        opened.close();
        throw new CommandException("most operators do not accept direct calls" + advice);
      }
      return opened;
    } catch (OperationException e) {
      throw new CommandException(e.getMessage() + advice, e);
    }
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
