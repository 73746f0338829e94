package network.wcn.domain.replication;

import java.util.Optional;
import java.util.OptionalLong;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.StoredRecord;

/**
 * Asks a node or database to read or write. Nodes add their keyspace version, so that a node whose
 * keyspace has other replicas can refuse.
 *
 * @param operation what is asked
 * @param keyspaceVersion of the caller, unsigned 64 bits; absent from clients
 * @param trailer what our own nodes say beyond the reference implementation's format; absent from
 *     everyone else
 */
public record StorageRequest(
    Operation operation, OptionalLong keyspaceVersion, Optional<RequestTrailer> trailer) {

  public static StorageRequest ofClient(Operation operation) {
    return new StorageRequest(operation, OptionalLong.empty(), Optional.empty());
  }

  /**
   * Returns the record that replicas merge into what they hold: with both registers of a {@link
   * RequestTrailer.Repair} where there is one, otherwise as the operation alone tells. A repair
   * that contradicts its operation does not count, since other replicas only see the operation.
   *
   * @return nothing for a read, and for a write of version 0, which never takes effect
   */
  public Optional<StoredRecord> incoming() {
    return operation instanceof Operation.Write write
        ? write.incoming().map(this::withRepair)
        : Optional.empty();
  }

  /** Returns whether this is an {@link Operation.Extension}, or a step of one. */
  public boolean isExtension() {
    return operation instanceof Operation.Extension
        || trailer.orElse(null) instanceof RequestTrailer.Ballot;
  }

  private StoredRecord withRepair(StoredRecord told) {
    return trailer.orElse(null) instanceof RequestTrailer.Repair(RecordHeader header)
            && agree(told.header(), header)
        // On the wire, only the operation has the detail.
        ? new StoredRecord(header.withDetail(told.header().expiration().detail()), told.payload())
        : told;
  }

  /** Returns whether {@code repair} adds to {@code told} only what an operation cannot say. */
  private static boolean agree(RecordHeader told, RecordHeader repair) {
    return told.kind() == repair.kind()
        && told.expirationVersion().equals(repair.expirationVersion())
        && (told.kind() == PayloadKind.TOMBSTONE || told.expiration().equals(repair.expiration()));
  }
}
