package network.wcn.wire.storage;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.Payload;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.api.StorageMethod;

/**
 * Classifies the error responses of the twelve storage operations for metrics, without decoding
 * them fully.
 */
public final class ErrorResponses {
  private static final int ERR = 1;

  /** Indexed by error code. The names match the label {@code kind} of the reference's metrics. */
  private static final List<String> KINDS =
      List.of("Internal", "Unauthorized", "KeyspaceVersionMismatch");

  private ErrorResponses() {}

  /** Returns the name of the error in {@code payload}, or empty if it is not an error. */
  public static Optional<String> kindOf(RpcMethod method, Payload payload) {
    // Refusals are always encoded; see StoragePayloads.
    if (!(payload instanceof Bytes response)
        || response.size() < 2
        || response.at(0) != ERR
        || !StorageMethod.OPERATIONS.contains(method)) {
      return Optional.empty();
    }
    int code = Byte.toUnsignedInt(response.at(1));
    return Optional.of(code < KINDS.size() ? KINDS.get(code) : "Unknown");
  }
}
