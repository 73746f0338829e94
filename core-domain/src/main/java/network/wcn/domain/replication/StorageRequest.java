package network.wcn.domain.replication;

import java.util.Optional;
import java.util.OptionalLong;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.StoredRecord;

/**
 * A read or write request to a node or database. Nodes add their keyspace version, so that a node
 * whose keyspace has other replicas can refuse the request.
 *
 * @param keyspaceVersion the caller's keyspace version, unsigned 64 bits; clients send none
 * @param trailer an extension of the reference's format, which only this implementation sends
 */
public record StorageRequest(
    Operation operation, OptionalLong keyspaceVersion, Optional<RequestTrailer> trailer) {

  public static StorageRequest ofClient(Operation operation) {
    return new StorageRequest(operation, OptionalLong.empty(), Optional.empty());
  }

  /**
   * Returns the record that replicas merge into what they hold. A repair has separate versions for
   * the value and the expiration.
   *
   * @return nothing for a read, and for a write of version 0, which never takes effect
   */
  public Optional<StoredRecord> incoming() {
    return switch (ReplicaMessages.fromWire(this).orElse(null)) {
      case ReplicaRequest.Write write -> write.incoming();
      case ReplicaRequest.Repair repair -> Optional.of(repair.record());
      case null, default -> Optional.empty();
    };
  }

  /** Returns whether this is an {@link Operation.Extension}, or a step of one. */
  public boolean isExtension() {
    return operation instanceof Operation.Extension;
  }
}
