package network.wcn.app.node.service.membership;

import java.util.Objects;
import network.wcn.domain.Bytes;
import network.wcn.domain.Payload;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.routing.ReplicaCall;
import network.wcn.domain.routing.ReplicaCall.Step;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.PayloadOutcome;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.wire.storage.ForwardRequest;
import network.wcn.wire.storage.StorageCodec;
import org.jspecify.annotations.Nullable;

/**
 * Runs one {@link ReplicaCall} state machine: sends its requests, and feeds each reply or failure
 * back to it on the thread that delivers the result.
 */
public final class RunningCall implements PayloadOutcome {
  private static final Bytes NO_ROUTE =
      StorageCodec.encodeResponse(StorageResponse.of(Refusal.noRoute()));

  private final ReplicaCall<RpcLink> machine;
  private final @Nullable OperatorId replica;
  private final RpcMethod method;
  private final Payload request;
  private final OperatorLink.Listener listener;
  private final Ticker ticker;

  /**
   * @param replica identifies the replica to a forwarder; null for a call that is never forwarded
   */
  public RunningCall(
      ReplicaCall<RpcLink> machine,
      @Nullable OperatorId replica,
      RpcMethod method,
      Payload request,
      OperatorLink.Listener listener,
      Ticker ticker) {
    this.machine = machine;
    this.replica = replica;
    this.method = method;
    this.request = request;
    this.listener = listener;
    this.ticker = ticker;
  }

  /** Sends the first request. Never blocks. */
  public void begin() {
    carryOut(machine.begin(ticker.nanos()), null);
  }

  @Override
  public void answered(Payload response) {
    carryOut(machine.answered(response.equals(NO_ROUTE), ticker.nanos()), response);
  }

  @Override
  public void failed(LinkException fault) {
    carryOut(machine.failed(reasonOf(fault), ticker.nanos()), null);
  }

  private void carryOut(Step<RpcLink> step, @Nullable Payload response) {
    switch (step) {
      case Step.Send<RpcLink>(RpcLink node, boolean isForwarded, long deadlineNanos) ->
          send(node, isForwarded, new Deadline(deadlineNanos));
      case Step.Deliver<RpcLink> _ -> listener.answered(Objects.requireNonNull(response));
      case Step.Fail<RpcLink>(ReplicaReply.Reason reason) -> listener.failed(reason);
    }
  }

  private void send(RpcLink node, boolean isForwarded, Deadline deadline) {
    if (isForwarded) {
      Bytes payload =
          new ForwardRequest(Objects.requireNonNull(replica), method, request.encoded()).encode();
      node.call(StorageMethod.FORWARD, payload, deadline, this);
    } else {
      node.call(method, request, deadline, this);
    }
  }

  private static ReplicaReply.Reason reasonOf(LinkException fault) {
    return switch (fault.kind()) {
      case NOT_CONNECTED,
          CONNECT,
          WRONG_PEER_ID,
          EXTRACT_PEER_ID,
          REJECTED,
          UNSUPPORTED_PROTOCOL,
          UNKNOWN_API,
          UNKNOWN_STATUS,
          TOO_MANY_CALLS,
          BIND,
          CLOSED ->
          ReplicaReply.Reason.UNREACHABLE;
      case TIMEOUT -> ReplicaReply.Reason.TIMED_OUT;
      case CONNECTION, QUIC, STREAM_FINISHED, CODEC, IO -> ReplicaReply.Reason.BROKEN;
    };
  }
}
