package network.wcn.domain.replication.paxos;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.InheritedTtls;
import network.wcn.domain.operation.KeyChange;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.KeySnapshot;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.FieldFilter;
import network.wcn.domain.record.MapHeader;
import network.wcn.domain.record.MapState;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.Retention;
import network.wcn.domain.replication.KeyView;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.admission.RequestLimits;

/**
 * Decides an atomic update of a key: checks its condition, and gives its writes their versions.
 *
 * @param log the latest log, whose writes a quorum has stored
 * @param view the records that the condition selects, with digests as values, at {@code
 *     viewUnixMillis}. The fields that a scan has found may follow
 * @param nowUnixMillis the replicas' time
 * @see "docs/internals/atomic-keys.md#updates"
 */
public record KeyDecision(
    Operation.UpdateKey request, KeyLog log, KeyView view, long viewUnixMillis, long nowUnixMillis)
    implements KeyStep {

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

  @Override
  public Optional<FieldFilter> filter() {
    Optional<KeyChange.HeaderEdit> edit =
        request.change().header().filter(KeyDecision::concernsAllFields);
    if (edit.isEmpty() || withoutWrites().isPresent()) {
      return Optional.empty();
    }
    MapState map = MapState.of(view.header()).at(nowUnixMillis);
    MapHeader header = map.scanHeader(edit.get().replacedExpiration().orElse(Expiration.NEVER));
    long second = viewUnixMillis / 1_000;
    return Optional.of(
        edit.get().clearsFields()
            ? new FieldFilter(header, FieldFilter.ALL_VERSIONS, 0, second)
            : new FieldFilter(
                header,
                RecordVersion.NONE,
                edit.get().expiration().unixSeconds(),
                edit.get().expiration().isDefault(),
                second));
  }

  private static boolean concernsAllFields(KeyChange.HeaderEdit edit) {
    return edit.clearsFields() || edit.replacedExpiration().isPresent();
  }

  @Override
  public Proposal decide(Optional<ScannedFields> found) {
    return withoutWrites().orElseGet(() -> apply(found));
  }

  /** Returns the earlier outcome of a retry, or why the request cannot be applied. */
  private Optional<Proposal> withoutWrites() {
    Optional<Answer.Decided> earlier = log.earlierAnswer(request.id());
    if (earlier.isPresent()) {
      return Optional.of(new Proposal(log.withoutWrites(), StorageResponse.of(earlier.get())));
    }
    int namedCount = 1 + request.selection().fields().size();
    KeySnapshot snapshot =
        new KeyView(
                view.header(),
                view.named().subList(0, namedCount),
                view.leading(),
                view.end(),
                view.skippedHash())
            .snapshotAt(viewUnixMillis);
    // A time that the replicas have not reached would let the client's clock expire a record.
    if (request.change().isEmpty()
        || request.condition().unixMillis() != viewUnixMillis
        || viewUnixMillis > nowUnixMillis
        || !request.condition().holdsFor(InheritedTtls.markedIn(snapshot), nowUnixMillis)) {
      return Optional.of(
          new Proposal(log.afterConflict(request), StorageResponse.of(Answer.Decided.CONFLICT)));
    }
    return request
        .refusalOfGrowth()
        .filter(unused -> needsMoreSpace(snapshot))
        .map(overQuota -> new Proposal(log.afterConflict(request), StorageResponse.of(overQuota)));
  }

  private Proposal apply(Optional<ScannedFields> found) {
    RecordVersion requested = request.id().time();
    KeySelection selection =
        found.isPresent() ? found.get().addedTo(request.selection()) : request.selection();
    KeyWrites writes = new KeyWrites(selection, view, requested, nowUnixMillis);
    Optional<KeyChange.HeaderEdit> header = request.change().header();
    if (found.isPresent() && !found.get().needsRest()) {
      writes.prepareExpire(header.orElseThrow(), found.get());
      return new Proposal(log.withWrites(writes.toRecords(), requested), Optional.empty());
    }
    if (header.isPresent()) {
      editHeader(writes, header.get(), found);
    }
    List<Optional<KeyChange.Edit>> edits = request.change().named();
    if (edits.getFirst().isEmpty()) {
      writes.deleteJustExpiredSingle();
    }
    for (int i = 0; i < edits.size(); i++) {
      if (edits.get(i).isPresent()) {
        writes.edit(i, edits.get(i).get());
      }
    }
    KeyLog next = log.afterWrites(request, writes.toRecords());
    return new Proposal(next, StorageResponse.of(next.outcomes().getLast().answer()));
  }

  private void editHeader(
      KeyWrites writes, KeyChange.HeaderEdit edit, Optional<ScannedFields> found) {
    if (found.isPresent() && edit.clearsFields()) {
      writes.clear(edit, found.get());
    } else if (found.isPresent()) {
      writes.expire(edit, found.get());
    } else {
      writes.editHeader(edit);
    }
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
}
