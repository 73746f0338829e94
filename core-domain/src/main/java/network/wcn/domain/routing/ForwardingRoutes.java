package network.wcn.domain.routing;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The routes of a caller that may ask other operators to forward a call. All its calls share one
 * {@link ForwarderChoice}; an implementation adds only the locking that its threads need.
 *
 * @param <N> a connection to a node
 */
public interface ForwardingRoutes<N> extends Routes<N> {
  /** Returns the slots that have an operator. */
  IntStream slots();

  /** Returns false if calls to {@code replica} must not be forwarded. */
  default boolean mayForwardTo(int replica) {
    return true;
  }

  /** Calls {@link ForwarderChoice#choose}. */
  Optional<Integer> chooseForwarder(int replica, List<Integer> candidates, long nowNanos);

  /** Calls {@link ForwarderChoice#onSuccess}. */
  void forwarderWorked(int replica, int forwarder);

  /** Calls {@link ForwarderChoice#onFailure}. */
  void forwarderFailed(int replica, int forwarder, long nowNanos);
}
