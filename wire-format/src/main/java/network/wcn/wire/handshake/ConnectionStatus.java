package network.wcn.wire.handshake;

import network.wcn.domain.Checks;

/**
 * A server's answer to a new connection: accepted, or why not.
 *
 * @see "docs/internals/protocol.md#preamble"
 */
public sealed interface ConnectionStatus {
  int SIZE_BYTES = 4;

  /** Reads the number on the wire; every number has a meaning. */
  static ConnectionStatus of(int code) {
    return switch (code) {
      case 0 -> new Accepted();
      case -1 -> new UnsupportedProtocol();
      case -2 -> new UnknownApi();
      case -3 -> new Unauthorized();
      default ->
          code <= Rejected.FIRST_CODE && code >= Rejected.FIRST_CODE - Rejected.MAX_REASON
              ? new Rejected(Rejected.FIRST_CODE - code)
              : new Undefined(code);
    };
  }

  /** Returns the number on the wire. */
  default int code() {
    return switch (this) {
      case Accepted _ -> 0;
      case UnsupportedProtocol _ -> -1;
      case UnknownApi _ -> -2;
      case Unauthorized _ -> -3;
      case Rejected(int reason) -> Rejected.FIRST_CODE - reason;
      case Undefined(int number) -> number;
    };
  }

  record Accepted() implements ConnectionStatus {}

  record UnsupportedProtocol() implements ConnectionStatus {}

  record UnknownApi() implements ConnectionStatus {}

  /** The peer may not connect; read but never written, for the network has no other use of it. */
  record Unauthorized() implements ConnectionStatus {}

  /** The API refused the peer, for a reason of its own, 0 to 255. */
  record Rejected(int reason) implements ConnectionStatus {
    private static final int FIRST_CODE = -1000;
    private static final int MAX_REASON = 255;

    /**
     * Checks the reason.
     *
     * @throws IllegalArgumentException if it is not 0 to 255
     */
    public Rejected {
      Checks.range("a reason", reason, MAX_REASON);
    }
  }

  /** A number without a meaning, taken as a refusal. */
  record Undefined(int number) implements ConnectionStatus {}
}
