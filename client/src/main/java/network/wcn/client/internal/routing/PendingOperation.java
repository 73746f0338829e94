package network.wcn.client.internal.routing;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import network.wcn.client.ClientNode;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.client.ClientCall;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.storage.StorageCodec;

/**
 * An operation that a client has begun, kept until its answer comes so that it can be sent again.
 * It is encoded once: every attempt sends the same bytes.
 *
 * @param namespaceKey proves the operation's namespace, if that is a private one
 * @param call decides whom to ask and when; used only under the lock of {@link Dispatcher}
 */
record PendingOperation(
    Operation operation,
    Optional<SecretKey> namespaceKey,
    RpcMethod method,
    Bytes request,
    ClientCall<ClientNode> call,
    CompletableFuture<Answer> outcome,
    AtomicLong wakeAtNanos) {
  /** Another node may know them, so this is retried. */
  static final Refusal NOT_KNOWN =
      Refusal.internal(
          "conditional writes and listing need nodes of 0.5.0 or later; these run the reference or an earlier release");

  static PendingOperation of(
      Operation operation, Optional<SecretKey> namespaceKey, ClientCall<ClientNode> call) {
    return new PendingOperation(
        operation,
        namespaceKey,
        StorageCodec.method(operation),
        StorageCodec.encodeRequest(StorageRequest.ofClient(operation)),
        call,
        new CompletableFuture<>(),
        new AtomicLong(call.deadlineNanos()));
  }

  /**
   * Reads a node's response. One that does not know an extension answers the read that carries it.
   */
  StorageResponse decode(Bytes response) {
    if (operation instanceof Operation.Batch batch) {
      return StorageCodec.decodeResponse(batch, response);
    }
    StorageResponse decoded = StorageCodec.decodeResponse(method, response);
    return operation instanceof Operation.Extension
            && decoded instanceof StorageResponse.Succeeded(Answer.Expires _, _)
        ? StorageResponse.of(
            operation instanceof Operation.OfKey
                ? Refusal.Kind.NO_ATOMIC_KEYS.refusal()
                : NOT_KNOWN)
        : decoded;
  }

  /** No two are alike, so a set need not hash the value. */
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
