package network.wcn.domain.replication.paxos;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.KeyChange;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.KeySnapshot;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordReader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.Retention;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.KeyView;
import network.wcn.domain.replication.RequestTrailer;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.admission.RequestLimits;

/**
 * Decides an atomic update of a key: checks its condition, and gives its writes their versions.
 *
 * @param log the latest log, whose writes a quorum has stored
 * @param view the records that the condition selects, with digests as values, at {@code
 *     viewUnixMillis}
 * @param nowUnixMillis the replicas' time
 * @see "docs/internals/atomic-keys.md#updates"
 */
public record KeyDecision(
    Operation.UpdateKey request,
    KeyLog log,
    KeyView view,
    long viewUnixMillis,
    long nowUnixMillis) {
  /**
   * How far a tombstone that cancels failed writes is backdated. Clients correct their clocks if
   * those are half a second off, so a later plain write wins.
   */
  private static final long CANCELLING_LAG_MICROS = 1_000_000;

  /** After this time, replicas have stored the result of a range write in the fields. */
  private static final long MAX_SWEEP_SECONDS = 3_600;

  /** A log to propose, and the response once it is chosen and its writes are committed. */
  public record Proposal(KeyLog log, StorageResponse response) {}

  /**
   * Returns the time at which replicas evaluate expiry for {@code request}: the time that the
   * request has assumed, clamped to the range that a correct clock allows.
   */
  public static long viewUnixMillis(Operation.UpdateKey request, long nowUnixSeconds) {
    return Math.clamp(
        request.condition().unixMillis(),
        (nowUnixSeconds - RequestLimits.MAX_COMPARE_AND_SET_AGE_SECONDS) * 1_000,
        (nowUnixSeconds + Retention.LEEWAY_SECONDS) * 1_000);
  }

  /**
   * Returns the records that replicas must return for {@code request}. A quota check also needs the
   * sizes of values.
   */
  public static KeySelection selectionFor(Operation.UpdateKey request) {
    KeySelection selection = request.condition().selection();
    return request.refusalOfGrowth().isPresent() ? selection.withValues(true) : selection;
  }

  /** Decides on a store that has no other replica and no concurrent requests. */
  public static Proposal alone(
      Operation.UpdateKey request, KeyLog log, RecordReader records, long nowUnixMillis) {
    long millis = viewUnixMillis(request, nowUnixMillis / 1_000);
    KeyView view =
        new KeyViewReader(
                selectionFor(request),
                RequestTrailer.Detail.HEADERS,
                millis / 1_000,
                millis,
                Integer.MAX_VALUE)
            .read(records, Long.MAX_VALUE)
            .orElseThrow();
    return new KeyDecision(request, log, view, millis, nowUnixMillis).decide();
  }

  /** Evaluates the request, or returns its earlier outcome if it is a retry. */
  public Proposal decide() {
    Optional<Answer.Decided> earlier = log.earlierAnswer(request.id());
    if (earlier.isPresent()) {
      return new Proposal(log.withoutWrites(), StorageResponse.of(earlier.get()));
    }
    KeySnapshot snapshot = view.snapshot(viewUnixMillis / 1_000);
    if (request.change().isEmpty()
        || request.condition().unixMillis() != viewUnixMillis
        || !request.condition().holdsFor(snapshot, nowUnixMillis)) {
      return new Proposal(log.afterConflict(request), StorageResponse.of(Answer.Decided.CONFLICT));
    }
    Optional<Refusal> overQuota =
        request.refusalOfGrowth().filter(unused -> needsMoreSpace(snapshot));
    if (overQuota.isPresent()) {
      return new Proposal(log.afterConflict(request), StorageResponse.of(overQuota.get()));
    }
    KeyLog next = log.afterWrites(request, writes());
    return new Proposal(next, StorageResponse.of(next.outcomes().getLast().answer()));
  }

  /**
   * Returns whether the update needs more space. A header counts only if its map is not known to
   * exist.
   */
  private boolean needsMoreSpace(KeySnapshot snapshot) {
    List<RecordKey> keys = request.condition().selection().named();
    long grownBytes = 0;
    for (int i = 0; i < keys.size(); i++) {
      long keyBytes = keys.get(i).sizeBytes() + 1L;
      long before =
          snapshot.named().get(i).map(old -> keyBytes + KeySnapshot.sizeOf(old.value())).orElse(0L);
      grownBytes +=
          switch (request.change().named().get(i).orElse(null)) {
            case KeyChange.Put put -> keyBytes + put.value().size() - before;
            case KeyChange.Delete unused -> -before;
            case KeyChange.Expire unused -> 0;
            case null -> 0;
          };
    }
    // The first named record is the key's single record, and the others are fields.
    boolean hasMap =
        view.header().isPresent()
            || !snapshot.leading().isEmpty()
            || snapshot.named().stream().skip(1).anyMatch(Optional::isPresent);
    return grownBytes > 0 || (request.change().header().isPresent() && !hasMap);
  }

  private Map<RecordKey, StoredRecord> writes() {
    KeySelection selection = request.condition().selection();
    Map<RecordKey, StoredRecord> writes = new LinkedHashMap<>();
    MapHeader header =
        request
            .change()
            .header()
            .map(this::editedHeader)
            .orElseGet(() -> MapHeader.of(view.header()));
    if (request.change().header().isPresent()) {
      writes.put(
          MapHeader.keyOf(selection.key()),
          header.toRecord(versionAfter(view.header(), header.rangeVersion())));
    }
    List<RecordKey> keys = selection.named();
    for (int i = 0; i < keys.size(); i++) {
      RecordKey key = keys.get(i);
      Optional<StoredRecord> current = view.named().get(i);
      RecordVersion rangeFloor =
          key instanceof RecordKey.Field ? header.rangeVersion() : RecordVersion.NONE;
      request
          .change()
          .named()
          .get(i)
          .ifPresent(edit -> writes.put(key, writeOf(edit, current, rangeFloor)));
    }
    return writes;
  }

  /**
   * Returns the record to store for an edit. Its version is above {@code rangeFloor}, the version
   * of the map's latest range write, so that the range write does not apply to it.
   */
  private StoredRecord writeOf(
      KeyChange.Edit edit, Optional<StoredRecord> current, RecordVersion rangeFloor) {
    RecordVersion next = versionAfter(current, rangeFloor);
    RecordVersion requested = request.id().time();
    return switch (edit) {
      case KeyChange.Expire(Expiration expiration) -> StoredRecord.bareExpiration(expiration, next);
      case KeyChange.Delete(boolean cancelsFailedWrites) when cancelsFailedWrites ->
          StoredRecord.tombstone(
              new RecordVersion(
                  Math.max(next.micros(), requested.micros() - CANCELLING_LAG_MICROS)));
      case KeyChange.Delete unused ->
          belowDelayedWrites(StoredRecord.tombstone(next), current, rangeFloor);
      case KeyChange.Put(Bytes value, Expiration expiration) ->
          belowDelayedWrites(StoredRecord.value(value, expiration, next), current, rangeFloor);
    };
  }

  /**
   * Lowers the payload version as a compare-and-set does, so that the write does not hide a delayed
   * plain write that a TTL change has overtaken.
   */
  private StoredRecord belowDelayedWrites(
      StoredRecord write, Optional<StoredRecord> current, RecordVersion rangeFloor) {
    return current
        .map(StoredRecord::header)
        .filter(old ->
            old.payloadVersion().isAfter(rangeFloor)
                && DecisionLog.hasRecentTtlChange(old, nowUnixMillis / 1_000))
        .map(old -> DecisionLog.directlyAfterValueOf(old, write, request.id().time()))
        .orElse(write);
  }

  private RecordVersion versionAfter(Optional<StoredRecord> current, RecordVersion rangeFloor) {
    long currentMicros = current.map(record -> record.header().version().micros()).orElse(0L);
    return DecisionLog.nextVersion(
        Math.max(currentMicros, rangeFloor.micros()), request.id().time());
  }

  private MapHeader editedHeader(KeyChange.HeaderEdit edit) {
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
    Predicate<MapHeader.TtlChange> mayAwaitSweep =
        earlier ->
            !earlier.target().isPast(now)
                && earlier.version().unixSeconds() + MAX_SWEEP_SECONDS > now;
    return old.ttlChange()
        .filter(earlier ->
            from.isExplicit() || (!old.expiration().isExplicit() && mayAwaitSweep.test(earlier)))
        .map(earlier ->
            new MapHeader.TtlChange(version, target, earlier.since(), earlier.original()))
        .orElseGet(() -> new MapHeader.TtlChange(version, target, version, from));
  }

  /** Returns a version above those of all fields, unless a plain writer's clock is ahead. */
  private RecordVersion rangeVersion(MapHeader old) {
    Stream<RecordVersion> fieldVersions =
        Stream.concat(
            view.named().stream().skip(1).flatMap(Optional::stream).map(f -> f.header().version()),
            view.leading().stream().map(entry -> entry.record().version()));
    RecordVersion now = new RecordVersion(nowUnixMillis * 1_000);
    long highest =
        Stream.concat(
                fieldVersions,
                Stream.of(request.id().time(), now, log.latest(), old.rangeVersion()))
            .mapToLong(RecordVersion::micros)
            .max()
            .orElseThrow();
    return new RecordVersion(highest + 1);
  }
}
