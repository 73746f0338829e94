package network.wcn.app.base.wiring;

import network.wcn.port.metrics.Metrics;
import network.wcn.port.rpc.RpcTransport;

/** Adds to a server's transport, for example a way to another server of the same process. */
@FunctionalInterface
public interface TransportExtension {
  /** Leaves the transport as it is. */
  TransportExtension NONE = (transport, _) -> transport;

  /** Returns what the server uses in place of {@code transport}, and closes with it. */
  RpcTransport extend(RpcTransport transport, Metrics metrics);
}
