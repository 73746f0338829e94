package network.wcn.port.rpc;

import network.wcn.domain.Bytes;
import network.wcn.domain.Payload;
import network.wcn.domain.api.RpcMethod;
import network.wcn.port.time.Deadline;

/** An {@link RpcLink} that passes a request on as it is, encoded or not. */
public interface PayloadLink extends RpcLink {
  @Override
  void call(RpcMethod method, Payload request, Deadline deadline, CallOutcome outcome);

  @Override
  default void call(RpcMethod method, Bytes request, Deadline deadline, CallOutcome outcome) {
    call(method, (Payload) request, deadline, outcome);
  }
}
