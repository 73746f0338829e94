package network.wcn.client.internal.routing;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import network.wcn.client.ClientNode;
import network.wcn.domain.Payload;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.client.ClientCall;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.storage.ClientRequest;
import network.wcn.wire.storage.StorageCodec;
import network.wcn.wire.storage.StoragePayloads;

/**
 * An operation in flight, kept until its reply arrives so that it can be retried. Every attempt
 * sends the same payload.
 *
 * @param namespaceKey the key of the operation's namespace, if that is private
 * @param call chooses the node and the time of each attempt; used only under the lock of {@link
 *     Dispatcher}
 */
record PendingOperation(
    Operation operation,
    Optional<SecretKey> namespaceKey,
    RpcMethod method,
    Payload request,
    ClientCall<ClientNode> call,
    CompletableFuture<Answer> outcome,
    AtomicLong wakeAtNanos) {
  /** The node does not support this operation. Retried, because another node may support it. */
  static final Refusal UNSUPPORTED_OPERATION =
      Refusal.internal(
          "conditional writes and listing need nodes of wcn-java; these run the reference");

  static PendingOperation of(
      ClientRequest request, Optional<SecretKey> namespaceKey, ClientCall<ClientNode> call) {
    return new PendingOperation(
        request.operation(),
        namespaceKey,
        StorageCodec.method(request.operation()),
        StoragePayloads.of(request),
        call,
        new CompletableFuture<>(),
        new AtomicLong(call.deadlineNanos()));
  }

  /**
   * Decodes a node's response. A node that does not support an extension replies to the plain read
   * that carries it; such a reply is turned into a refusal.
   */
  StorageResponse decode(Payload response) {
    StorageResponse decoded = StoragePayloads.readResponse(operation, response);
    return operation instanceof Operation.Extension
            && decoded
                instanceof StorageResponse.Succeeded(Answer.Expires unused, var unusedMetadata)
        ? StorageResponse.of(
            operation instanceof Operation.OfKey
                ? Refusal.Kind.NO_ATOMIC_KEYS.refusal()
                : UNSUPPORTED_OPERATION)
        : decoded;
  }

  /** Uses identity, so that sets need not hash the operation's value. */
  @Override
  public boolean equals(Object other) {
    return this == other;
  }

  @Override
  public int hashCode() {
    return System.identityHashCode(this);
  }

  boolean isDue(long nowNanos) {
    return nowNanos - wakeAtNanos.get() >= 0;
  }
}
