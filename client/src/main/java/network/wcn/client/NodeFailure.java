package network.wcn.client;

import java.net.PortUnreachableException;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.stream.Stream;
import network.wcn.domain.identity.PeerId;
import network.wcn.port.rpc.LinkException;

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

  /**
   * Explains the last failure of a link.
   *
   * @param fault empty if the first attempt to connect has not ended yet
   * @param client the client's peer ID, if it is known
   */
  static NodeFailure of(ClientNode node, Optional<LinkException> fault, Optional<PeerId> client) {
    if (fault.isEmpty() || fault.get().kind() == LinkException.Kind.TIMEOUT) {
      return new NodeFailure(
          node, Reason.UNREACHABLE, "no answer; check the address, and that UDP gets through");
    }
    if (hasCause(fault.get(), UnknownHostException.class)) {
      return unknownHost(node);
    }
    String detail = detail(fault.get());
    return switch (fault.get().kind()) {
      case REJECTED ->
          new NodeFailure(
              node,
              Reason.CLIENT_NOT_LISTED,
              "the node refused this client (%s); an operator must authorize %s"
                  .formatted(detail, client.map(id -> "its peer ID " + id).orElse("its peer ID")));
      case WRONG_PEER_ID, EXTRACT_PEER_ID ->
          new NodeFailure(node, Reason.WRONG_PEER_ID, "wrong peer ID: the server " + detail);
      case UNKNOWN_API, UNSUPPORTED_PROTOCOL, UNKNOWN_STATUS ->
          new NodeFailure(
              node, Reason.WRONG_SERVICE, "not the primary port of a node: the server " + detail);
      default ->
          new NodeFailure(
              node,
              Reason.UNREACHABLE,
              hasCause(fault.get(), PortUnreachableException.class)
                  ? "nothing listens at that UDP port"
                  : detail);
    };
  }

  static NodeFailure unknownHost(ClientNode node) {
    return new NodeFailure(node, Reason.UNKNOWN_HOST, "the host name cannot be resolved");
  }

  /** Returns the transport's words without the link's target, which the node names already. */
  private static String detail(LinkException fault) {
    return String.valueOf(fault.getMessage()).replaceFirst("^.*@\\S+:\\d+ \\([^)]*\\):? ", "");
  }

  private static boolean hasCause(Throwable fault, Class<? extends Throwable> type) {
    return Stream.iterate(fault, cause -> cause != null, Throwable::getCause)
        .anyMatch(type::isInstance);
  }

  /** Returns whether a server answered, so that waiting for it longer would not help. */
  boolean isRefusal() {
    return reason != Reason.UNREACHABLE && reason != Reason.UNKNOWN_HOST;
  }

  @Override
  public String toString() {
    return node + ": " + message;
  }
}
