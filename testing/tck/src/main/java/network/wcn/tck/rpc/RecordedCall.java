package network.wcn.tck.rpc;

import network.wcn.domain.Bytes;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.port.rpc.InboundCall;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.time.Deadline;
import network.wcn.wire.storage.StorageCodec;
import org.opentest4j.AssertionFailedError;

/** An RPC call that a test hands to a service without a network. It records how the call ended. */
public record RecordedCall(
    PeerId peer, RpcMethod method, Bytes request, Deadline deadline, RecordedOutcome outcome)
    implements InboundCall {

  public RecordedCall(PeerId peer, RpcMethod method, Bytes request, Deadline deadline) {
    this(peer, method, request, deadline, new RecordedOutcome());
  }

  public static RecordedCall of(PeerId peer, StorageRequest request, Deadline deadline) {
    return new RecordedCall(
        peer,
        StorageCodec.method(request.operation()),
        StorageCodec.encodeRequest(request),
        deadline);
  }

  @Override
  public void answer(Bytes response) {
    outcome.answered(response);
  }

  @Override
  public void fail() {
    outcome.failed(
        new LinkException(LinkException.Kind.STREAM_FINISHED, "ended without an answer"));
  }

  /** Returns the response; fails the test if the call did not end once, with an answer. */
  public StorageResponse response() {
    StorageResponse response = StorageCodec.decodeResponse(method, outcome.answer());
    if (outcome.times() != 1) {
      throw new AssertionFailedError("the call ended " + outcome.times() + " times");
    }
    return response;
  }
}
