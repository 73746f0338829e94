package network.wcn.app.node.service;

import java.time.Duration;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.replication.ReplicaMessages;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.wire.storage.StorageCodec;

/** Sends a replica's requests to the operator's own database, for background work. */
public record DatabaseCalls(RpcLink database, Ticker ticker) {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /**
   * Blocks until the database responds.
   *
   * @throws network.wcn.port.rpc.LinkException if it does not
   */
  public StorageResponse call(ReplicaRequest request) throws InterruptedException {
    StorageRequest message = ReplicaMessages.toWire(request, /* keyspaceVersion= */ 0);
    RpcMethod method = StorageCodec.method(message.operation());
    Bytes response =
        database.callAndWait(
            method, StorageCodec.encodeRequest(message), Deadline.after(ticker, TIMEOUT));
    return StorageCodec.decodeResponse(method, response);
  }

  /** Returns a live record, or empty if there is none or the database refuses the read. */
  public Optional<LiveRecord> get(RecordKey key) throws InterruptedException {
    return call(new ReplicaRequest.Read(new Operation.Get(key), Optional.empty()))
            instanceof StorageResponse.Succeeded(Answer.Found(var found), _)
        ? found
        : Optional.empty();
  }
}
