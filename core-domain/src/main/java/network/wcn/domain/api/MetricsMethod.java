package network.wcn.domain.api;

/**
 * The remote calls with which a node reads the metrics and usage of other nodes and of its
 * database.
 */
public final class MetricsMethod {
  public static final RpcMethod GET_METRICS = RpcMethod.unary(0, "GetMetrics");

  /** Our extension; the reference ends the call without an answer. */
  public static final RpcMethod GET_USAGE = RpcMethod.unary(1, "GetUsage");

  private MetricsMethod() {}
}
