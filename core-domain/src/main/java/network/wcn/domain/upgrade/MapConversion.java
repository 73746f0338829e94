package network.wcn.domain.upgrade;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.KeyChange;
import network.wcn.domain.operation.KeySnapshot;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.FieldFilter;
import network.wcn.domain.record.MapHeader;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.MapState;
import network.wcn.domain.record.MapTtl;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.KeyView;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.paxos.KeyLog;
import network.wcn.domain.replication.paxos.KeyStep;
import network.wcn.domain.replication.paxos.KeyWrites;
import network.wcn.domain.replication.paxos.ScannedFields;

/**
 * The atomic update that moves a map's TTL into its header. The TTL comes from its {@link
 * TtlNotes}, or from a header of format 1. Either way the fields have copies of it, which the next
 * change of the TTL removes.
 *
 * <p>It always leaves a header, if only a tombstone, because notes do not count beside one.
 *
 * @param view the records of {@link TtlNotes#selection}
 * @param nowUnixMillis the replicas' time
 * @see "docs/internals/map-ttls.md#conversion"
 */
public record MapConversion(TtlNotes notes, KeyLog log, KeyView view, long nowUnixMillis)
    implements KeyStep {

  /** Returns the map that a stored record may need converted. */
  public static Optional<MapKey> candidateOf(
      RecordKey key, StoredRecord record, long nowUnixSeconds) {
    return MapHeader.mapOf(key)
        .filter(unused -> isOld(record, nowUnixSeconds))
        .or(() -> MapTtl.mapOfNote(key))
        .filter(unused -> record.isLive(nowUnixSeconds));
  }

  /** Returns whether a stored header has the format of a network that was finalized at 0.7.0. */
  public static boolean isOld(StoredRecord header, long nowUnixSeconds) {
    return header.isLive(nowUnixSeconds)
        && (RangeWrites.in(header).isPresent()
            || MapState.of(Optional.of(header))
                .forClients()
                .needsConversion(nowUnixSeconds * 1_000));
  }

  @Override
  public Optional<FieldFilter> filter() {
    long now = nowUnixMillis / 1_000;
    // The scan selects no field. It finds the highest version, up to which the TTL applies.
    return view.header().map(header -> isOld(header, now)).orElse(true)
        ? Optional.of(new FieldFilter(MapHeader.NONE, RecordVersion.NONE, 0, now))
        : Optional.empty();
  }

  @Override
  public Proposal decide(Optional<ScannedFields> found) {
    StorageResponse done = StorageResponse.of(Answer.Done.INSTANCE);
    if (found.isEmpty()) {
      return new Proposal(log.withoutWrites(), done);
    }
    RecordVersion now = new RecordVersion(nowUnixMillis * 1_000);
    KeySnapshot snapshot = view.snapshotAt(nowUnixMillis);
    KeyWrites writes = new KeyWrites(notes.selection(), view, now, nowUnixMillis);
    writes.convert(copiedTtl(snapshot), found.get());
    List<Bytes> names = notes.inexactFields();
    for (int i = 1; i <= names.size(); i++) {
      Optional<Expiration> stored = snapshot.named().get(i).map(LiveRecord::expiration);
      if (stored.isPresent()
          && !stored.get().isExact()
          && stored.get().equals(notes.ofFields().get(names.get(i - 1)))) {
        writes.edit(i, new KeyChange.Expire(Expiration.ofUnixMillis(stored.get().unixMillis())));
      }
    }
    return new Proposal(log.withWrites(writes.toRecords(), now), done);
  }

  /** A TTL that has passed is left out, because newer fields may have been written since. */
  private Expiration copiedTtl(KeySnapshot snapshot) {
    Expiration ttl =
        view.header().isEmpty()
            ? notes.ttlOf(snapshot.leading())
            : snapshot.header().hasHeaderTtl() ? Expiration.NEVER : snapshot.header().expiration();
    return ttl.unixMillis() > nowUnixMillis ? ttl : Expiration.NEVER;
  }
}
