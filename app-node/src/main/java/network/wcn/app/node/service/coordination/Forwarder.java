package network.wcn.app.node.service.coordination;

import java.util.OptionalInt;
import javax.inject.Inject;
import javax.inject.Singleton;
import network.wcn.app.node.service.membership.OperatorLink;
import network.wcn.app.node.service.membership.OperatorLinks;
import network.wcn.app.node.service.membership.ViewSource;
import network.wcn.domain.Bytes;
import network.wcn.domain.Payload;
import network.wcn.domain.auth.NodeRights;
import network.wcn.domain.membership.KeyspaceSchedule;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.rpc.InboundCall;
import network.wcn.port.time.WallClock;
import network.wcn.wire.storage.ForwardRequest;
import network.wcn.wire.storage.StorageCodec;

/**
 * Forwards another node's operation to a replica that the node cannot reach. Uses only direct
 * connections, so a call is forwarded at most once. Thread-safe.
 *
 * @see "docs/internals/protocol.md#forwarding"
 */
@Singleton
public final class Forwarder {
  private static final Bytes NO_ROUTE =
      StorageCodec.encodeResponse(StorageResponse.of(Refusal.noRoute()));

  private final ViewSource views;
  private final OperatorLinks replicas;
  private final WallClock clock;
  private final Metrics.Counter forwarded;

  @Inject
  public Forwarder(ViewSource views, OperatorLinks replicas, WallClock clock, Metrics metrics) {
    this.views = views;
    this.replicas = replicas;
    this.clock = clock;
    this.forwarded = metrics.counter("wcn_node_forwarded_calls", "caller", "node");
  }

  void serve(InboundCall call) {
    ForwardRequest forward = ForwardRequest.decode(call.request());
    OptionalInt slot =
        NodeRights.slotToForwardTo(
            views.view(),
            call.peer(),
            forward.replica(),
            StorageCodec.summarize(forward.method(), forward.request()),
            KeyspaceSchedule.unixNanos(clock.unixMicros()));
    if (slot.isEmpty()) {
      call.answer(NO_ROUTE);
      return;
    }
    forwarded.increment();
    OperatorLink.Listener listener =
        new OperatorLink.Listener() {
          @Override
          public void answered(Payload response) {
            call.answer(response);
          }

          @Override
          public void failed(ReplicaReply.Reason reason) {
            call.answer(NO_ROUTE);
          }
        };
    replicas
        .operator(slot.getAsInt())
        .call(forward.method(), forward.request(), call.deadline(), listener);
  }
}
