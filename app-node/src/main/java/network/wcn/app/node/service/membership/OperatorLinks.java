package network.wcn.app.node.service.membership;

import java.util.OptionalInt;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.routing.Routes;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.time.Deadline;

/** Finds the connections to an operator by its slot, by which the keyspace names replicas. */
public interface OperatorLinks extends Routes<RpcLink> {
  /** Returns the link to the operator of {@code slot}; it has no nodes if the slot is empty. */
  @Override
  OperatorLink operator(int slot);

  /** Returns the slot of this node's own operator, if the view tells. */
  @Override
  OptionalInt ownSlot();

  /**
   * Makes an operation's call to the replica of {@code slot}, by any way there is. Never blocks.
   */
  default void call(
      int slot,
      RpcMethod method,
      Bytes request,
      Deadline deadline,
      OperatorLink.Listener listener) {
    operator(slot).call(method, request, deadline, listener);
  }

  /** Returns whether the operator lists nodes that do not count for it. */
  default boolean listsForeignNodes(int slot) {
    return false;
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
