package network.wcn.domain.api;

/**
 * The remote calls with which clients learn the network's nodes and settings (the view) from a
 * node, and follow changes. So clients need no access to the chain.
 */
public final class ClusterMethod {
  public static final RpcMethod GET_CLUSTER_VIEW = RpcMethod.unary(0, "GetClusterView");
  public static final RpcMethod GET_EVENT_STREAM = RpcMethod.stream(1, "GetEventStream");

  /** Our extension; other nodes end the call without a reply. */
  public static final RpcMethod GET_FEATURES = RpcMethod.unary(2, "GetFeatures");

  /** The feature of a node that can serve from a keyspace with a placement. */
  public static final String PLACEMENT_FEATURE = "placement";

  private ClusterMethod() {}
}
