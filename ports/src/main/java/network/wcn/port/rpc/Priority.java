package network.wcn.port.rpc;

/**
 * The priority of a socket's packets, so that bulk data does not delay clients' operations.
 *
 * @see "docs/internals/protocol.md#quic-and-tls"
 */
public enum Priority {
  /** Clients' operations. */
  HIGH,
  /** Bulk data and metrics. */
  LOW
}
