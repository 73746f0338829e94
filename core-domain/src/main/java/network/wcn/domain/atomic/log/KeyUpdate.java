package network.wcn.domain.atomic.log;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.wcn.domain.map.FieldFilter;
import network.wcn.domain.map.HeaderTtl;
import network.wcn.domain.map.MapHeader;
import network.wcn.domain.map.MapType;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.KeyChange;
import network.wcn.domain.operation.KeyCondition;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.KeySnapshot;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Turn;
import network.wcn.domain.operation.UpdateId;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.Retention;
import network.wcn.domain.replication.KeyView;
import network.wcn.domain.replication.ReplicaClocks;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.admission.RequestLimits;

/** Decides an atomic update of a key: checks its condition, and applies its change. */
public record KeyUpdate(Operation.UpdateKey request) implements KeyStep {
  /** A quota check also needs the sizes of values, and a replacement whether there is a map. */
  @Override
  public KeySelection selection() {
    KeySelection named = request.selection();
    KeySelection all =
        request.change().replacesKey()
            ? new KeySelection(
                named.key(),
                named.fields(),
                named.hasValues(),
                /* leadingCount= */ 0,
                /* probes= */ true)
            : named;
    return request.refusalOfGrowth().isPresent() ? all.withValues(true) : all;
  }

  /**
   * A replacement deletes the map that it finds, and not the one that its client has assumed. Any
   * update deletes a map of expired fields, or a clock correction would put them into its key.
   */
  private static Optional<KeyChange.HeaderEdit> headerEdit(KeyChange change, KeyState state) {
    KeyView view = state.view();
    if (!change.replacesKey()) {
      return view.hasOnlyExpiredFields()
          ? Optional.of(clearing(change, state.map().header()))
          : change.header();
    }
    boolean hasNoMap =
        view.end() == KeyView.End.END_OF_MAP
            && view.leading().isEmpty()
            && !view.hasExpiredFields()
            && !state.map().header().type().needsHeader()
            && state.map().ttl().isEmpty();
    return hasNoMap
        ? Optional.empty()
        : Optional.of(
            new KeyChange.HeaderEdit(
                MapType.HASH, Expiration.NEVER, /* clearsFields= */ true, Optional.empty()));
  }

  private static KeyChange.HeaderEdit clearing(KeyChange change, MapHeader stored) {
    return new KeyChange.HeaderEdit(
        change.header().map(KeyChange.HeaderEdit::type).orElse(stored.type()),
        change.header().map(KeyChange.HeaderEdit::expiration).orElse(stored.expiration()),
        /* clearsFields= */ true,
        Optional.empty());
  }

  /** Returns the time that the request has assumed, unless that is far off. */
  @Override
  public long viewUnixMillis(long nowUnixMillis) {
    return Math.clamp(
        request.condition().unixMillis(),
        nowUnixMillis - RequestLimits.MAX_COMPARE_AND_SET_AGE_SECONDS * 1_000,
        nowUnixMillis + Retention.LEEWAY_SECONDS * 1_000);
  }

  @Override
  public Optional<UpdateId> id() {
    return Optional.of(request.id());
  }

  @Override
  public Optional<Turn> turn() {
    return Optional.of(request.turn());
  }

  @Override
  public Optional<Operation> localRequest() {
    return request.refusalOfGrowth().isEmpty() ? Optional.of(request) : Optional.empty();
  }

  @Override
  public Optional<FieldFilter> filter(KeyState state) {
    return filterForChange(state).filter(unused -> refusal(state).isEmpty());
  }

  private Optional<FieldFilter> filterForChange(KeyState state) {
    Optional<KeyChange.HeaderEdit> edit = headerEdit(request.change(), state);
    if (edit.filter(KeyChange.HeaderEdit::clearsFields).isPresent()) {
      return Optional.of(new FieldFilter.All());
    }
    if (edit.filter(KeyChange.HeaderEdit::changesTtl).isPresent()) {
      return Optional.of(new FieldFilter.Inherited(state.map().ttl(), state.nowMillis() / 1_000));
    }
    // A first default TTL must not shorten any field.
    return request.change().defaultTtl().isPresent() && keptTtl(state).isEmpty()
        ? Optional.of(new FieldFilter.UpTo(RecordVersion.NONE))
        : Optional.empty();
  }

  /**
   * Returns the map's TTL, unless the request replaces the header and has no use for a default TTL.
   */
  private Optional<HeaderTtl> keptTtl(KeyState state) {
    return state
        .map()
        .ttl()
        .filter(ttl ->
            headerEdit(request.change(), state)
                .map(edit ->
                    ttl.expiration().isDefault()
                        && !edit.clearsFields()
                        && request.change().defaultTtl().isPresent())
                .orElse(true));
  }

  @Override
  public Proposal decide(KeyState state, Optional<ScannedFields> found) {
    Optional<Proposal> refusal = refusal(state);
    if (refusal.isPresent()) {
      return refusal.get();
    }
    KeyWrites writes = new KeyWrites(request.selection(), state);
    if (found.isPresent() && InheritedExpirations.remove(found.get(), state.map(), writes)) {
      return new Proposal(writes.toLog(), Optional.empty());
    }
    long start = state.startOf(request.change().ttls());
    KeyChange change = request.change().countedFrom(start);
    editHeader(headerEdit(change, state), state, found, writes);
    List<Optional<KeyChange.Edit>> edits = change.named();
    for (int i = 0; i < edits.size(); i++) {
      if (edits.get(i).isPresent()) {
        writes.edit(i, edits.get(i).get());
      }
    }
    KeyLog log = writes.toLog();
    // An update that writes nothing needs a version too, because none stands for a conflict.
    return log.applied(
        request.id(),
        request.turn(),
        log.latest().isNone() ? state.earliest() : log.latest(),
        start);
  }

  private void editHeader(
      Optional<KeyChange.HeaderEdit> edit,
      KeyState state,
      Optional<ScannedFields> found,
      KeyWrites writes) {
    if (edit.isEmpty() && found.isEmpty()) {
      return;
    }
    boolean clears = edit.filter(KeyChange.HeaderEdit::clearsFields).isPresent();
    if (clears) {
      writes.clear(found.orElseThrow());
    }
    MapType type = edit.map(KeyChange.HeaderEdit::type).orElse(state.map().header().type());
    // The fields of a sorted set must expire together, whatever an earlier map has stored.
    Optional<Expiration> latestOfFields =
        found.filter(unused -> !clears && type != MapType.SORTED_SET).map(ScannedFields::latest);
    Optional<HeaderTtl> kept = keptTtl(state);
    RecordVersion highest =
        found
            .map(ScannedFields::highest)
            .orElse(RecordVersion.NONE)
            .max(kept.map(HeaderTtl::covers).orElse(RecordVersion.NONE));
    Optional<HeaderTtl> ttl =
        edit.map(KeyChange.HeaderEdit::expiration)
            .filter(Expiration::isExplicit)
            .map(expiration -> HeaderTtl.of(expiration, highest))
            .or(() ->
                request
                    .change()
                    .defaultTtl()
                    .flatMap(wanted ->
                        HeaderTtl.ofDefault(
                            Stream.of(
                                    Optional.of(wanted),
                                    kept.map(HeaderTtl::expiration),
                                    latestOfFields)
                                .flatMap(Optional::stream)
                                .max(Comparator.naturalOrder())
                                .orElseThrow(),
                            highest)));
    if (edit.isPresent() || ttl.isPresent()) {
      writes.setHeader(type, ttl);
    }
  }

  /** Returns the earlier outcome of a retry, or why the request cannot be applied. */
  private Optional<Proposal> refusal(KeyState state) {
    Optional<Answer.Decided> earlier = state.log().earlierAnswer(request.id());
    if (earlier.isPresent()) {
      return Optional.of(new Proposal(state.log().withoutWrites(), earlier.get()));
    }
    KeyCondition condition = request.condition();
    KeySnapshot now = state.snapshotAt(state.nowMillis());
    boolean holds =
        condition.after().isEmpty()
            && isAssumedTimeNear(state.time())
            && (request.change().replacesKey()
                || (condition.holdsFor(now)
                    && condition.holdsFor(state.snapshotAt(condition.unixMillis()))));
    Optional<StorageResponse> response =
        holds
            ? request
                .refusalOfGrowth()
                .filter(unused -> needsMoreSpace(state.view(), now))
                .map(StorageResponse::of)
            : Optional.of(StorageResponse.of(Answer.Decided.CONFLICT));
    return response.map(refused ->
        new Proposal(
            new KeyWrites(request.selection(), state)
                .toLog()
                .afterConflict(request.id(), request.turn()),
            refused));
  }

  /**
   * The request may have answered with the time left of a TTL. A time that it has read may be old,
   * because the command had begun by then.
   */
  private boolean isAssumedTimeNear(KeyTime time) {
    KeyCondition condition = request.condition();
    return condition.unixMillis() <= time.reachedMillis() + ReplicaClocks.SKEW_MILLIS
        && condition.isEstimateWithin(time.nowMillis(), time.reachedMillis());
  }

  /**
   * Returns whether the update needs more space. A header counts only if its map is not known to
   * exist.
   */
  private boolean needsMoreSpace(KeyView view, KeySnapshot snapshot) {
    List<RecordKey> keys = request.selection().named();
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
        view.header()
                .filter(header -> header.header().isLiveAtMillis(snapshot.unixMillis()))
                .isPresent()
            || !snapshot.leading().isEmpty()
            || snapshot.named().stream().skip(1).anyMatch(Optional::isPresent);
    return grownBytes > 0
        || (request.change().header().isPresent() && !request.change().replacesKey() && !hasMap);
  }
}
