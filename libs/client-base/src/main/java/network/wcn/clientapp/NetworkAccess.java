package network.wcn.clientapp;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import network.wcn.app.base.environment.Environment;
import network.wcn.app.base.environment.SettingType;
import network.wcn.app.base.input.InputException;
import network.wcn.client.ClientConfig;
import network.wcn.client.ClientNode;
import network.wcn.client.OperationException;
import network.wcn.client.WcnClient;
import network.wcn.client.WcnClientBuilder;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.wire.identity.SecretKey;

/**
 * The settings with which a server connects to the network as a client.
 *
 * @param nodes the bootstrap nodes, each as {@code <peer ID>@<host>:<port>}
 * @param clusterKey lets the client discover and follow all nodes
 */
public record NetworkAccess(
    List<String> nodes,
    SecretKey key,
    Optional<ClusterKey> clusterKey,
    boolean makesDirectCalls,
    boolean sharesSignatures,
    Duration operationTimeout,
    NamespaceChoice namespace) {
  private static final String CONFIG = "WCN_CONFIG";
  private static final String NODES = "WCN_NODES";
  private static final String KEY = "WCN_CLIENT_SECRET_KEY";
  private static final String CLUSTER_KEY = "WCN_CLUSTER_SMART_CONTRACT_ENCRYPTION_KEY";
  private static final String DIRECT_CALLS = "WCN_DIRECT_CALLS";
  private static final SettingType<String> NODE =
      SettingType.nonSecret("PEER_ID@HOST:PORT", "", NetworkAccess::checkedNode);

  public NetworkAccess {
    nodes = List.copyOf(nodes);
  }

  /** Reads the settings; problems are noted in {@code in}. */
  public static NetworkAccess read(Environment in) {
    Optional<Path> path =
        in.optional(
            CONFIG,
            SettingType.PATH,
            "path of a `client.json`; the following variables override its fields");
    Optional<ClientConfig> file = path.flatMap(named -> config(in, named));
    Optional<List<String>> nodes =
        in.optional(NODES, SettingType.listOf(NODE), "bootstrap nodes; one is enough")
            .or(() -> file.map(own -> own.nodes().stream().map(ClientNode::toString).toList()));
    Optional<SecretKey> key =
        in.optional(
                KEY,
                SettingType.SECRET_KEY,
                "the client's key, whose peer ID an operator has listed")
            .or(() -> file.map(ClientConfig::secretKey));
    Optional<ClusterKey> clusterKey =
        in.optional(
                CLUSTER_KEY,
                SettingType.CLUSTER_KEY,
                "the cluster key, which lets the server discover and use all nodes")
            .or(() -> file.flatMap(ClientConfig::clusterKey));
    Optional<NamespaceChoice> namespace =
        NamespaceChoice.read(in).or(() -> file.flatMap(NamespaceChoice::of));
    // If the file is unreadable, do not also report its settings as missing.
    if (path.isEmpty() || file.isPresent()) {
      require(in, NODES, nodes, NODE.expected() + ", or " + CONFIG);
      require(in, KEY, key, SettingType.SECRET_KEY.expected() + ", or " + CONFIG);
      require(in, "WCN_NAMESPACE", namespace, "a namespace, or WCN_PRIVATE_NAMESPACE_KEY");
    }
    boolean isDirect =
        in.optional(
            DIRECT_CALLS, SettingType.FLAG, "false", "call the replicas without a coordinator");
    if (isDirect && clusterKey.isEmpty()) {
      in.problem(DIRECT_CALLS, "needs the cluster key", CLUSTER_KEY);
    }
    if (namespace.orElse(null) instanceof NamespaceChoice.Verified
        && (clusterKey.isEmpty() || nodes.orElse(List.of()).size() < 2)) {
      in.problem(
          "WCN_VERIFIED_NAMESPACE_KEY",
          "needs the cluster key and nodes of several operators",
          CLUSTER_KEY + ", and three or more in WCN_NODES");
    }
    boolean sharesSignatures =
        in.optional(
            "WCN_SHARED_SIGNATURES",
            SettingType.FLAG,
            "false",
            "concurrent writes to a verified namespace share a signature");
    int timeoutMillis =
        in.optional(
            "WCN_OPERATION_TIMEOUT_MS",
            SettingType.integer(1, 600_000),
            "10000",
            "timeout of one operation, including retries");
    return new NetworkAccess(
        nodes.orElse(List.of()),
        key.orElseGet(SettingType.SECRET_KEY.placeholder()),
        clusterKey,
        isDirect,
        sharesSignatures,
        Duration.ofMillis(timeoutMillis),
        namespace.orElseGet(
            () -> new NamespaceChoice.OfOperator(NamespaceChoice.NAMESPACE.placeholder().get())));
  }

  private static Optional<ClientConfig> config(Environment in, Path file) {
    in.addSecretFile(file);
    try {
      return Optional.of(ClientConfig.read(file));
    } catch (UncheckedIOException e) {
      IOException cause = Objects.requireNonNull(e.getCause());
      in.problem(CONFIG, "cannot be read: " + InputException.describe(cause), "a client.json");
    } catch (IllegalArgumentException e) {
      in.problem(CONFIG, String.valueOf(e.getMessage()), "a client.json");
    }
    return Optional.empty();
  }

  private static void require(Environment in, String name, Optional<?> value, String expected) {
    if (value.isEmpty()) {
      in.problem(name, "is not set", expected);
    }
  }

  /** Validates a node's syntax with the client builder, which does no DNS lookup. */
  private static String checkedNode(String text) {
    WcnClientBuilder _ = WcnClient.builder().bootstrap(text);
    return text;
  }

  /**
   * Connects to the network.
   *
   * @throws OperationException if no node accepts the client
   */
  public WcnClient connect() {
    return builder().connect();
  }

  /** Returns a builder with these settings. */
  public WcnClientBuilder builder() {
    WcnClientBuilder builder =
        WcnClient.builder()
            .secretKey(key)
            .bootstrap(nodes.toArray(String[]::new))
            .directCalls(makesDirectCalls)
            .sharedSignatures(sharesSignatures)
            .operationTimeout(operationTimeout);
    clusterKey.ifPresent(builder::clusterKey);
    return builder;
  }
}
