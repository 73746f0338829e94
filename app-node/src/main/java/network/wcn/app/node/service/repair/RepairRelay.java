package network.wcn.app.node.service.repair;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import network.wcn.app.base.limit.TransferPace;
import network.wcn.app.node.service.membership.OperatorLinks;
import network.wcn.app.node.service.membership.ViewSource;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.repair.RepairReply;
import network.wcn.domain.repair.RepairRequest;
import network.wcn.domain.repair.RepairRights;
import network.wcn.port.rpc.CallHandler;
import network.wcn.port.rpc.InboundCall;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import network.wcn.wire.onchain.PrivateSettings;
import network.wcn.wire.storage.RepairCodec;

/**
 * Relays other operators' repair requests to our database, if {@link RepairRights} allows them.
 * Each operator may run one scan at a time, and replies count against the migration bandwidth
 * limit.
 */
public final class RepairRelay implements CallHandler {
  private final ViewSource views;
  private final OperatorLinks replicas;
  private final RpcLink database;
  private final MissedWriteExchange missedWrites;
  private final TransferPace pace;
  private final WallClock clock;
  private final Ticker ticker;
  private final Set<List<Integer>> scanningOperators = ConcurrentHashMap.newKeySet();

  public RepairRelay(
      ViewSource views,
      OperatorLinks replicas,
      RpcLink database,
      MissedWriteExchange missedWrites,
      TransferPace pace,
      WallClock clock,
      Ticker ticker) {
    this.views = views;
    this.replicas = replicas;
    this.database = database;
    this.missedWrites = missedWrites;
    this.pace = pace;
    this.clock = clock;
    this.ticker = ticker;
  }

  @Override
  public Duration timeLimit(RpcMethod method) {
    return RepairCalls.TIMEOUT;
  }

  @Override
  public void serve(InboundCall call) {
    RepairRequest request = RepairCodec.decodeRequest(call.request());
    Thread.startVirtualThread(() -> call.answer(answer(call, request)));
  }

  private Bytes answer(InboundCall call, RepairRequest request) {
    ClusterView view = views.view();
    Optional<String> refusal =
        RepairRights.refusal(
            request,
            view,
            call.peer(),
            replicas.ownSlot().orElse(-1),
            PrivateSettings.in(view.contract()).hasPlan(),
            replicas::reaches,
            clock.unixSeconds());
    if (refusal.isPresent()) {
      return RepairCodec.encodeReply(new RepairReply.Failed(refusal.get()));
    }
    if (request instanceof RepairRequest.GetMissed missed) {
      return RepairCodec.encodeReply(missedWrites.report(missed, view));
    }
    if (!(request instanceof RepairRequest.Hash || request instanceof RepairRequest.Read)) {
      return RepairCodec.encodeReply(RepairCalls.ask(database, request, ticker));
    }
    List<Integer> caller = view.slotsOfNode(call.peer());
    if (!scanningOperators.add(caller)) {
      return RepairCodec.encodeReply(new RepairReply.Failed("it is busy with an earlier request"));
    }
    try {
      RepairReply reply = RepairCalls.ask(database, request, ticker);
      Bytes encoded = RepairCodec.encodeReply(reply);
      boolean isInTime =
          !(reply instanceof RepairReply.Rows)
              || pace.await(encoded.size(), () -> !call.deadline().hasPassed(ticker));
      return isInTime
          ? encoded
          : RepairCodec.encodeReply(new RepairReply.Failed("the migration bandwidth is used up"));
    } finally {
      scanningOperators.remove(caller);
    }
  }
}
