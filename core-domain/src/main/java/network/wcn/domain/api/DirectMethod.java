package network.wcn.domain.api;

import java.util.List;
import java.util.stream.Stream;

/**
 * The remote calls of clients that call replicas themselves: the twelve operations of {@link
 * StorageMethod}, and one more.
 *
 * @see "docs/internals/protocol.md#direct-api"
 */
public final class DirectMethod {
  /** Presents a client's token, if it has one, and asks for the node's time. */
  public static final RpcMethod HELLO = RpcMethod.unary(12, "Hello");

  static final List<RpcMethod> ALL =
      Stream.concat(StorageMethod.OPERATIONS.stream(), Stream.of(HELLO)).toList();

  private DirectMethod() {}
}
