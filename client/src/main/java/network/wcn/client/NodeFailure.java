package network.wcn.client;

/**
 * Why a client is not connected to a node.
 *
 * @param node the node that the client tried
 * @param reason the machine-readable cause
 * @param message a description of the cause and what to do about it
 * @see OperationException#nodeFailures
 */
public record NodeFailure(ClientNode node, Reason reason, String message) {
  /** The cause of a failed connection. */
  public enum Reason {
    /** The node's host name cannot be resolved. */
    UNKNOWN_HOST,
    /** Nothing listens at that port, or no answer came. */
    UNREACHABLE,
    /** The server at that address has a different peer ID. */
    WRONG_PEER_ID,
    /** The server does not serve clients at that port. */
    WRONG_SERVICE,
    /** The node refused the client: no operator lists its peer ID. */
    CLIENT_NOT_LISTED
  }

  @Override
  public String toString() {
    return node + ": " + message;
  }
}
