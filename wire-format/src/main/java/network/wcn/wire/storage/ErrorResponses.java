package network.wcn.wire.storage;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.api.StorageMethod;

/** Tells error responses of the twelve operations from others without decoding them. */
public final class ErrorResponses {
  private static final int ERR = 1;

  /** By error code, as the label {@code kind} of the reference's metrics names them. */
  private static final List<String> KINDS =
      List.of("Internal", "Unauthorized", "KeyspaceVersionMismatch");

  private ErrorResponses() {}

  /** Returns the name of the error in {@code response}; nothing if it has none. */
  public static Optional<String> kindOf(RpcMethod method, Bytes response) {
    if (response.size() < 2
        || response.at(0) != ERR
        || !StorageMethod.OPERATIONS.contains(method)) {
      return Optional.empty();
    }
    int code = Byte.toUnsignedInt(response.at(1));
    return Optional.of(code < KINDS.size() ? KINDS.get(code) : "Unknown");
  }
}
