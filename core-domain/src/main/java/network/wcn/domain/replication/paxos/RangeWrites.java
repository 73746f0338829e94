package network.wcn.domain.replication.paxos;

import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import network.wcn.domain.operation.KeyChange;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapHeader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.KeyView;

/** Edits a header of format 1, in a network that has not finalized release 0.8.0. */
record RangeWrites(KeyView view, KeyLog log, RecordVersion requested, long nowUnixMillis) {
  /** After this time, replicas have stored the result of a range write in the fields. */
  private static final long MAX_SWEEP_SECONDS = 3_600;

  MapHeader editedHeader(KeyChange.HeaderEdit edit) {
    MapHeader old = MapHeader.of(view.header()).withoutOldRangeWrites(nowUnixMillis / 1_000);
    if (edit.clearsFields()) {
      return new MapHeader(edit.isSet(), edit.expiration(), rangeVersion(old), Optional.empty());
    }
    return new MapHeader(
        edit.isSet(),
        edit.expiration(),
        old.clearedAt(),
        edit.replacedExpiration()
            .map(replaced -> ttlChange(old, replaced, edit.expiration()))
            .or(old::ttlChange));
  }

  /**
   * Returns the range write for a TTL change. It is combined with the previous TTL change as long
   * as fields may still have their expirations from before that change.
   */
  private MapHeader.TtlChange ttlChange(MapHeader old, Expiration from, Expiration to) {
    RecordVersion version = rangeVersion(old);
    Expiration target = Expiration.ofDefault(to.unixSeconds());
    long now = nowUnixMillis / 1_000;
    // Replicas read this as a time, so it must not be ahead as the version can be.
    RecordVersion since =
        version.unixSeconds() > now ? new RecordVersion(nowUnixMillis * 1_000) : version;
    Predicate<MapHeader.TtlChange> mayAwaitSweep =
        earlier ->
            !earlier.target().isPast(now)
                && earlier.version().unixSeconds() + MAX_SWEEP_SECONDS > now;
    return old.ttlChange()
        .filter(earlier ->
            from.isExplicit() || (!old.expiration().isExplicit() && mayAwaitSweep.test(earlier)))
        .map(earlier ->
            new MapHeader.TtlChange(version, target, earlier.since(), earlier.original()))
        .orElseGet(() -> new MapHeader.TtlChange(version, target, since, from));
  }

  /** Returns a version above those of all fields, unless a plain writer's clock is ahead. */
  private RecordVersion rangeVersion(MapHeader old) {
    Stream<RecordVersion> fieldVersions =
        Stream.concat(
            view.named().stream().skip(1).flatMap(Optional::stream).map(f -> f.header().version()),
            view.leading().stream().map(entry -> entry.record().version()));
    RecordVersion now = new RecordVersion(nowUnixMillis * 1_000);
    long highest =
        Stream.concat(fieldVersions, Stream.of(requested, now, log.latest(), old.rangeVersion()))
            .mapToLong(RecordVersion::micros)
            .max()
            .orElseThrow();
    return new RecordVersion(highest + 1);
  }
}
