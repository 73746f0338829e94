package network.wcn.domain.routing;

import java.util.OptionalInt;

/**
 * A caller's connections to all operators, by the slots with which the keyspace names replicas.
 *
 * @param <N> a connection to a node
 */
public interface Routes<N> {
  OperatorRoute<N> operator(int slot);

  /** Returns the slot of the caller's own operator; a client has none. */
  OptionalInt ownSlot();
}
