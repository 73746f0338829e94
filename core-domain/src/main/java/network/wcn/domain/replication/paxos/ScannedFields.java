package network.wcn.domain.replication.paxos;

import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.record.FieldFilter;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.ReplicaMetadata;

/**
 * What the replicas of a quorum have found for a {@link FieldFilter}.
 *
 * @param highest a version that no acknowledged write of a field exceeds. If there are more names,
 *     this holds only for a filter that {@linkplain FieldFilter#selectsAll selects all}
 * @param hasMoreNames whether the filter selects more fields than one update rewrites
 */
public record ScannedFields(
    FieldFilter filter, RecordVersion highest, List<Bytes> names, boolean hasMoreNames) {
  public ScannedFields {
    names = List.copyOf(names);
  }

  /** Returns the result before the first answer. */
  public static ScannedFields none(FieldFilter filter) {
    return new ScannedFields(filter, RecordVersion.NONE, List.of(), /* hasMoreNames= */ false);
  }

  /** Adds a replica's answer. */
  public ScannedFields and(ReplicaMetadata.OfFields answer) {
    return new ScannedFields(
            filter,
            Collections.max(List.of(highest, answer.highest())),
            Stream.concat(names.stream(), answer.names().stream()).distinct().toList(),
            hasMoreNames || answer.hasMoreNames())
        .limitedTo(KeySelection.MAX_MAP_FIELDS);
  }

  /** Returns as many names as one update can have beside those of {@code selection}. */
  public ScannedFields fitting(KeySelection selection) {
    long total = Stream.concat(selection.fields().stream(), names.stream()).distinct().count();
    return total <= KeySelection.MAX_NAMED_FIELDS
        ? this
        : limitedTo(KeySelection.MAX_NAMED_FIELDS - selection.fields().size());
  }

  /** Returns whether fields have to be rewritten first, and the update has no room for any. */
  public boolean isStuck() {
    return !needsRest() && names.isEmpty();
  }

  private ScannedFields limitedTo(int count) {
    return names.size() <= count
        ? this
        : new ScannedFields(filter, highest, names.subList(0, count), /* hasMoreNames= */ true);
  }

  /** Returns whether the rest of the map has to be scanned too. */
  public boolean needsRest() {
    return !hasMoreNames || filter.selectsAll();
  }

  /** Returns {@code selection} and the fields that must be read before they are rewritten. */
  public KeySelection addedTo(KeySelection selection) {
    // A delete of the map treats all fields alike, whatever they hold.
    Stream<Bytes> added = filter.selectsAll() ? Stream.empty() : names.stream();
    return new KeySelection(
        selection.key(),
        Stream.concat(selection.fields().stream(), added).distinct().toList(),
        selection.hasValues(),
        selection.leadingCount(),
        selection.probes());
  }
}
