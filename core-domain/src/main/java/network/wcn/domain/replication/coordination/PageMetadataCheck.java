package network.wcn.domain.replication.coordination;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.FieldOrder;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.RequestTrailer.Scope;

/**
 * Checks what a replica sends with a page, so that a broken replica cannot mislead a coordinator.
 */
final class PageMetadataCheck {
  private PageMetadataCheck() {}

  /**
   * Returns whether {@code metadata} is valid for a page after the scan's cursor, and its live
   * fields are exactly those of {@code page}.
   */
  static boolean isValid(
      ReplicaMetadata.OfPage metadata,
      MapPage page,
      Operation.HScan scan,
      Scope scope,
      long nowUnixSeconds) {
    long wanted = Math.max(1, Integer.toUnsignedLong(scan.count()));
    return page.entries().size() <= wanted
        && (!page.hasNext() || !metadata.fields().isEmpty())
        && isInOrder(metadata.fields(), scan.cursor())
        && matchesEntries(metadata.fields(), page.entries(), scope, nowUnixSeconds);
  }

  private static boolean isInOrder(
      List<ReplicaMetadata.FieldHeader> fields, Optional<Bytes> cursor) {
    Bytes previous = cursor.orElse(null);
    for (ReplicaMetadata.FieldHeader field : fields) {
      if (previous != null && FieldOrder.INSTANCE.compare(field.field(), previous) <= 0) {
        return false;
      }
      previous = field.field();
    }
    return true;
  }

  private static boolean matchesEntries(
      List<ReplicaMetadata.FieldHeader> fields,
      List<MapEntry> entries,
      Scope scope,
      long nowUnixSeconds) {
    int next = 0;
    for (ReplicaMetadata.FieldHeader field : fields) {
      if (field.header().isLive(nowUnixSeconds)) {
        if (next == entries.size() || !matchesEntry(field, entries.get(next++), nowUnixSeconds)) {
          return false;
        }
      } else if (!isValidDeadField(field, scope, nowUnixSeconds)) {
        return false;
      }
    }
    return next == entries.size();
  }

  /** Returns whether a deleted or expired field is reported as {@code scope} requires. */
  private static boolean isValidDeadField(
      ReplicaMetadata.FieldHeader field, Scope scope, long nowUnixSeconds) {
    boolean mayBeListed = scope == Scope.RETAINED || field.header().isRemembered(nowUnixSeconds);
    boolean needsPayload = scope.showsExpiredValues() && field.header().kind() == PayloadKind.VALUE;
    return mayBeListed && (!needsPayload || field.hiddenPayload().isPresent());
  }

  private static boolean matchesEntry(
      ReplicaMetadata.FieldHeader field, MapEntry entry, long nowUnixSeconds) {
    return field.field().equals(entry.field())
        && ReplicaState.isConsistent(field.header(), Optional.of(entry.record()), nowUnixSeconds);
  }
}
