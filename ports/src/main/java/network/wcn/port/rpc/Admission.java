package network.wcn.port.rpc;

import java.util.Optional;

/** A server's answer to a peer that connects: accepted, with the limits that hold, or rejected. */
public sealed interface Admission {
  /** The peer may not call this API; every API uses the same code for this. */
  Admission UNAUTHORIZED = new Rejected(1);

  /** Accepts a peer as a node if it is known as one, and otherwise rejects it. */
  static Admission ofNode(boolean isKnown) {
    return isKnown ? new Accepted(PeerClass.NODE) : UNAUTHORIZED;
  }

  /**
   * The peer is accepted.
   *
   * @param peerClass the class whose budget the peer's calls use
   * @param handler an optional handler for this connection alone, which can hold per-connection
   *     state. If empty, the service handles the calls
   */
  record Accepted(PeerClass peerClass, Optional<CallHandler> handler) implements Admission {
    /** Accepts a peer whose calls the service handles itself. */
    public Accepted(PeerClass peerClass) {
      this(peerClass, Optional.empty());
    }
  }

  /** The peer is rejected. {@code reason} is an API-specific code, 0 to 255. */
  record Rejected(int reason) implements Admission {}
}
