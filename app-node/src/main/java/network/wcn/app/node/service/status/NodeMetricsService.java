package network.wcn.app.node.service.status;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import network.wcn.app.base.metrics.PrometheusMetrics;
import network.wcn.app.node.service.instance.ListedAddressGuard;
import network.wcn.app.node.service.membership.NodeInspector;
import network.wcn.app.node.service.membership.ViewSource;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.MetricsMethod;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.usage.UsageReport;
import network.wcn.port.rpc.Admission;
import network.wcn.port.rpc.InboundCall;
import network.wcn.port.rpc.PeerClass;
import network.wcn.port.rpc.RpcService;
import network.wcn.port.time.WallClock;
import network.wcn.wire.json.ApiError;
import network.wcn.wire.json.ApiResult;
import network.wcn.wire.json.MetricsJson;
import network.wcn.wire.storage.UsageCodec;

/**
 * Serves the metrics API, which lets any node show the whole network. Reports the metrics of this
 * node and its database, the operator's progress in a migration, and whether this node can reach
 * the caller. A listed client may request only what an oracle needs: usage and owners.
 *
 * @see "docs/internals/protocol.md#metrics-api"
 */
public final class NodeMetricsService implements RpcService {
  private static final Set<String> TARGETS_OPEN_TO_CLIENTS =
      Set.of(MetricsJson.USAGE, MetricsJson.OWNERS);

  private final ViewSource views;
  private final PrometheusMetrics metrics;
  private final NodeInspector inspector;
  private final StatusPage status;
  private final Supplier<String> owners;
  private final Supplier<UsageReport> namespaces;
  private final ListedAddressGuard listedAddress;
  private final WallClock clock;

  @GuardedBy("this")
  private CompletableFuture<ApiResult<String>> usage =
      CompletableFuture.completedFuture(new ApiResult.Ok<>(""));

  @GuardedBy("this")
  private long usageRequestedAtSeconds = Long.MIN_VALUE;

  public NodeMetricsService(
      ViewSource views,
      PrometheusMetrics metrics,
      NodeInspector inspector,
      StatusPage status,
      Supplier<String> owners,
      Supplier<UsageReport> namespaces,
      ListedAddressGuard listedAddress,
      WallClock clock) {
    this.listedAddress = listedAddress;
    this.views = views;
    this.metrics = metrics;
    this.inspector = inspector;
    this.status = status;
    this.owners = owners;
    this.namespaces = namespaces;
    this.clock = clock;
  }

  @Override
  public Api api() {
    return Api.METRICS;
  }

  @Override
  public Duration timeLimit(RpcMethod method) {
    return Duration.ofSeconds(5);
  }

  @Override
  public Admission admit(PeerId peer, InetAddress address) {
    listedAddress.onConnection(peer, address);
    ClusterView view = views.view();
    return !view.isNode(peer) && view.isClient(peer)
        ? new Admission.Accepted(PeerClass.CLIENT)
        : Admission.ofNode(view.isNode(peer));
  }

  @Override
  public void serve(InboundCall call) {
    if (call.method().equals(MetricsMethod.GET_METRICS)) {
      serveMetrics(call);
    } else if (views.view().isNode(call.peer())) {
      call.answer(UsageCodec.encodeReport(namespaces.get()));
    } else {
      call.fail();
    }
  }

  private void serveMetrics(InboundCall call) {
    String target = MetricsJson.REQUEST.decodeRequest(call.request());
    if (!TARGETS_OPEN_TO_CLIENTS.contains(target) && !views.view().isNode(call.peer())) {
      call.fail();
      return;
    }
    switch (target) {
      case MetricsJson.NODE -> answer(call, new ApiResult.Ok<>(metrics.textForPeers()));
      case MetricsJson.MIGRATION ->
          answer(call, new ApiResult.Ok<>(status.ownProgressJson().toString()));
      case MetricsJson.OWNERS -> answer(call, new ApiResult.Ok<>(owners.get()));
      case MetricsJson.DATABASE -> answerAsync(call, () -> inspector.askDatabase(call.deadline()));
      case MetricsJson.USAGE -> answerAsync(call, usage()::join);
      case MetricsJson.CALLER ->
          answerAsync(call, () -> new ApiResult.Ok<>(describeCaller(call.peer())));
      case String request when request.startsWith(MetricsJson.DATABASE_RUN) ->
          answer(call, new ApiResult.Ok<>(listedAddress.answer(call.peer(), request)));
      default ->
          answer(
              call,
              new ApiResult.Err<>(
                  new ApiError(
                      ApiError.NOT_FOUND,
                      Optional.of(
                          "the metrics target must be \"node\" or \"db\", got \""
                              + target
                              + "\""))));
    }
  }

  /** Returns the database's usage, requesting it at most once a second. */
  private synchronized CompletableFuture<ApiResult<String>> usage() {
    if (usage.isDone() && usageRequestedAtSeconds != clock.unixSeconds()) {
      usageRequestedAtSeconds = clock.unixSeconds();
      usage =
          CompletableFuture.supplyAsync(
              inspector::askUsage, Thread.ofVirtual().name("usage")::start);
    }
    return usage;
  }

  /**
   * Reports what the caller cannot check itself: which of its ports are unreachable from here, and
   * this node's time.
   */
  private String describeCaller(PeerId caller) {
    ObjectNode description = JsonNodeFactory.instance.objectNode();
    inspector.closedPorts(views.view(), caller).forEach(description.putArray("closed_ports")::add);
    return description.put("unix_seconds", clock.unixSeconds()).toString();
  }

  private static void answerAsync(InboundCall call, Supplier<ApiResult<String>> result) {
    Thread.ofVirtual().name("metrics").start(() -> answer(call, result.get()));
  }

  private static void answer(InboundCall call, ApiResult<String> result) {
    call.answer(MetricsJson.RESPONSE.encode(result));
  }
}
