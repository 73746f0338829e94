package network.wcn.app.oracle.service;

import static network.wcn.app.oracle.service.ForwardedAudits.call;
import static network.wcn.app.oracle.service.ForwardedAudits.proxy;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.verified.SignatureCheck;
import network.wcn.port.rpc.Admission;
import network.wcn.port.rpc.CallHandler;
import network.wcn.port.rpc.InboundCall;
import network.wcn.port.rpc.RpcService;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.rpc.ServerSettings;
import network.wcn.wire.storage.DirectCodec;
import network.wcn.wire.storage.StorageCodec;

/** Modifies a real node so that a test sees, and may answer, the operations for its database. */
public final class CheatingNode {
  private final Function<Operation, Optional<StorageResponse>> answers;

  /**
   * @param answers returns empty to let the real node serve the operation
   */
  CheatingNode(Function<Operation, Optional<StorageResponse>> answers) {
    this.answers = answers;
  }

  /**
   * Acknowledges the verified writes of one shard in {@code n} without storing them, and answers
   * their reads with {@code excuse}.
   */
  static CheatingNode droppingVerified(int n, StorageResponse excuse) {
    return new CheatingNode(operation ->
        operation.namespace().isVerified() && ShardId.of(operation.key()).index() % n == 0
            ? Optional.of(operation instanceof Operation.Set ? SignatureCheck.STORED : excuse)
            : Optional.empty());
  }

  /** Serves every operation, and shows the writes to {@code watcher}, which must not block. */
  public static CheatingNode watchingWrites(Consumer<Operation.Set> watcher) {
    return new CheatingNode(operation -> {
      if (operation instanceof Operation.Set write) {
        watcher.accept(write);
      }
      return Optional.empty();
    });
  }

  /** Returns the answer of a database that holds {@code tombstone} or nothing. */
  static StorageResponse missing(Optional<StoredRecord> tombstone) {
    return new StorageResponse.Succeeded(
        new Answer.Found(Optional.empty()),
        Optional.of(
            new ReplicaMetadata.OfRecord(tombstone.map(StoredRecord::header), Optional.empty())));
  }

  public RpcTransport around(RpcTransport real) {
    return proxy(
        RpcTransport.class,
        (_, method, arguments) ->
            method.getName().equals("serve")
                ? real.serve(
                    (ServerSettings) arguments[0],
                    ((List<?>) arguments[1])
                        .stream().map(service -> around((RpcService) service)).toList())
                : call(real, method, arguments));
  }

  private RpcService around(RpcService real) {
    return proxy(
        RpcService.class,
        (_, method, arguments) -> {
          Object result = call(real, method, arguments);
          return result instanceof Admission.Accepted(var peerClass, var handler)
              ? new Admission.Accepted(
                  peerClass, Optional.of(around(real.api(), handler.orElse(real))))
              : result;
        });
  }

  private CallHandler around(Api api, CallHandler real) {
    return proxy(
        CallHandler.class,
        (_, method, arguments) ->
            arguments != null
                    && arguments[0] instanceof InboundCall inbound
                    && intercepts(api, inbound)
                ? null
                : call(real, method, arguments));
  }

  private boolean intercepts(Api api, InboundCall inbound) {
    RpcMethod method = inbound.method();
    if (!List.of(Api.DIRECT, Api.REPLICA).contains(api)
        || !List.of(StorageMethod.GET, StorageMethod.HGET, StorageMethod.SET, StorageMethod.HSET)
            .contains(method)) {
      return false;
    }
    StorageRequest request =
        api == Api.DIRECT
            ? DirectCodec.decodeRequest(method, inbound.request()).request()
            : StorageCodec.decodeRequest(method, inbound.request());
    Optional<StorageResponse> answer = answers.apply(request.operation());
    answer.map(StorageCodec::encodeResponse).ifPresent(inbound::answer);
    return answer.isPresent();
  }
}
