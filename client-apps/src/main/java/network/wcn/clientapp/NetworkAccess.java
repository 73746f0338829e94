package network.wcn.clientapp;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import network.wcn.app.base.environment.Environment;
import network.wcn.app.base.environment.SettingType;
import network.wcn.client.OperationException;
import network.wcn.client.WcnClient;
import network.wcn.client.WcnClientBuilder;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.wire.identity.SecretKey;

/**
 * The settings with which a server reaches the network as a client.
 *
 * @param nodes to begin with, each as {@code <peer ID>@<host>:<port>}
 * @param clusterKey lets the client find and follow all nodes
 */
public record NetworkAccess(
    List<String> nodes,
    SecretKey key,
    Optional<ClusterKey> clusterKey,
    boolean makesDirectCalls,
    Duration operationTimeout,
    NamespaceChoice namespace) {
  private static final String CLUSTER_KEY = "WCN_CLUSTER_SMART_CONTRACT_ENCRYPTION_KEY";
  private static final String DIRECT_CALLS = "WCN_DIRECT_CALLS";
  private static final SettingType<String> NODE =
      SettingType.open("PEER_ID@HOST:PORT", "", NetworkAccess::checkedNode);

  public NetworkAccess {
    nodes = List.copyOf(nodes);
  }

  /** Reads the settings; problems are noted in {@code in}. */
  public static NetworkAccess read(Environment in) {
    List<String> nodes =
        in.required("WCN_NODES", SettingType.listOf(NODE), "nodes to begin with; one is enough");
    SecretKey key =
        in.required(
            "WCN_CLIENT_SECRET_KEY",
            SettingType.SECRET_KEY,
            "the client's key, whose peer ID an operator has listed");
    Optional<ClusterKey> clusterKey =
        in.optional(CLUSTER_KEY, SettingType.CLUSTER_KEY, "lets the server find and use all nodes");
    Optional<NamespaceChoice> namespace = NamespaceChoice.read(in);
    if (namespace.isEmpty()) {
      in.problem("WCN_NAMESPACE", "is not set", "a namespace, or WCN_PRIVATE_NAMESPACE_KEY");
    }
    boolean isDirect =
        in.optional(
            DIRECT_CALLS, SettingType.FLAG, "false", "call the replicas without a coordinator");
    if (isDirect && clusterKey.isEmpty()) {
      in.problem(DIRECT_CALLS, "needs the cluster key", CLUSTER_KEY);
    }
    int timeoutMillis =
        in.optional(
            "WCN_OPERATION_TIMEOUT_MS",
            SettingType.integer(1, 600_000),
            "10000",
            "time for one operation, retries included");
    return new NetworkAccess(
        nodes,
        key,
        clusterKey,
        isDirect,
        Duration.ofMillis(timeoutMillis),
        namespace.orElseGet(
            () -> new NamespaceChoice.OfOperator(NamespaceChoice.NAMESPACE.placeholder().get())));
  }

  /** The builder checks the form, and looks no name up. */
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
    WcnClientBuilder builder =
        WcnClient.builder()
            .secretKey(key)
            .bootstrap(nodes.toArray(String[]::new))
            .directCalls(makesDirectCalls)
            .operationTimeout(operationTimeout);
    clusterKey.ifPresent(builder::clusterKey);
    return builder.connect();
  }
}
