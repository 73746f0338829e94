package network.wcn.app.node.service.membership;

import java.util.OptionalInt;
import network.wcn.domain.Payload;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.routing.Routes;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.time.Deadline;

/** Finds the link to an operator by its slot, which is how the keyspace identifies replicas. */
public interface OperatorLinks extends Routes<RpcLink> {
  /** Returns the link to the operator of {@code slot}; it has no nodes if the slot is empty. */
  @Override
  OperatorLink operator(int slot);

  /** Returns the slot of this node's own operator, if it is known. */
  @Override
  OptionalInt ownSlot();

  /** Calls the replica in {@code slot} by any available route. Never blocks. */
  default void call(
      int slot,
      RpcMethod method,
      Payload request,
      Deadline deadline,
      OperatorLink.Listener listener) {
    operator(slot).call(method, request, deadline, listener);
  }

  /** Returns whether {@link #call} gets through to an operator, directly or not. */
  default boolean reaches(int slot) {
    return operator(slot).isReachable() || isReachedByForwarder(slot);
  }

  /** Returns whether {@link #call} gets through to an operator that is not connected. */
  default boolean isReachedByForwarder(int slot) {
    return false;
  }
}
