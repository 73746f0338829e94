package network.wcn.domain.atomic.log;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.map.MapType;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Condition;
import network.wcn.domain.operation.KeyChange;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.KeySnapshot;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Turn;
import network.wcn.domain.operation.UpdateId;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.KeyView;
import network.wcn.domain.replication.RequestTrailer.Detail;

/** Decides a compare-and-set, which is an update of one record of its key. */
public record RecordUpdate(Operation.CompareAndSet request) implements KeyStep {
  /** Returns the selection that ends with {@code record}. */
  static KeySelection selectionOf(RecordKey record, boolean probes) {
    return new KeySelection(
        new MapKey(record.namespace(), record.key()),
        record instanceof RecordKey.Field field ? List.of(field.field()) : List.of(),
        /* hasValues= */ true,
        /* leadingCount= */ 0,
        probes);
  }

  static KeyChange.Edit editOf(Operation.Write write) {
    return switch (write) {
      case Operation.Set set -> new KeyChange.Put(set.value(), set.expiration());
      case Operation.SetExp change -> new KeyChange.Expire(change.expiration());
      case Operation.Del unused -> new KeyChange.Delete(/* cancelsFailedWrites= */ false);
    };
  }

  @Override
  public KeySelection selection() {
    return selectionOf(request.recordKey(), needsUnusedKey() || createsField());
  }

  private boolean needsUnusedKey() {
    return request.condition().equals(Condition.UNUSED)
        && request.recordKey() instanceof RecordKey.Single;
  }

  private boolean createsField() {
    return request.recordKey() instanceof RecordKey.Field
        && request.write() instanceof Operation.Set
        && (request.condition().version().isNone() || request.condition().equals(Condition.UNUSED));
  }

  @Override
  public Detail detail() {
    return Detail.DIGEST;
  }

  /** Each request has a random ID, and so counts as a client of its own. */
  @Override
  public Optional<UpdateId> id() {
    return Optional.of(new UpdateId(request.id(), /* sequence= */ 0, request.write().version()));
  }

  @Override
  public Optional<Turn> turn() {
    return Optional.of(request.turn());
  }

  @Override
  public Optional<Operation> localRequest() {
    return Optional.of(request);
  }

  @Override
  public Proposal decide(KeyState state, Optional<ScannedFields> found) {
    UpdateId id = id().orElseThrow();
    Optional<Answer.Decided> earlier =
        state.log().withHorizonAtLeast(state.horizon()).earlierAnswer(id);
    if (earlier.isPresent()) {
      return new Proposal(state.log().withoutWrites(), earlier.get());
    }
    KeySelection selection = selection();
    KeyWrites writes = new KeyWrites(selection, state);
    KeySnapshot now = state.view().snapshotAt(state.nowMillis());
    if (holds(now.named().getLast(), state.view())) {
      boolean isMapEmpty = now.isWholeMap() && now.leading().isEmpty();
      if (createsField() && isMapEmpty && now.header().expiration().isExplicit()) {
        // A map loses its TTL with its last field, also if that has expired.
        writes.setHeader(MapType.HASH, Optional.empty());
      }
      long start = state.startOf(request.ttls());
      RecordVersion written =
          writes.edit(
              selection.fields().size(), request.ttls().countFrom(start, editOf(request.write())));
      return withoutAcknowledged(writes.toLog()).applied(id, request.turn(), written, start);
    }
    KeyLog log = withoutAcknowledged(writes.toLog());
    RecordVersion expected = request.condition().version();
    // If the expected version has been replaced, a retry conflicts too, and needs no outcome.
    boolean isFinal =
        !expected.isNone()
            && state
                .view()
                .named()
                .getLast()
                .filter(record -> record.header().valueVersion().isAfter(expected))
                .isPresent();
    return new Proposal(
        isFinal
            ? log.withTurn(request.turn().claim(log.turn()))
            : log.afterConflict(id, request.turn()),
        Answer.Decided.CONFLICT);
  }

  /**
   * A late duplicate of the acknowledged request conflicts, because the version that it expects has
   * been replaced.
   */
  private KeyLog withoutAcknowledged(KeyLog log) {
    return request instanceof Operation.Update update && update.acknowledgedId() != 0
        ? log.withoutOutcomeOf(update.acknowledgedId())
        : log;
  }

  private boolean holds(Optional<LiveRecord> live, KeyView view) {
    Condition condition = request.condition();
    if (condition.equals(Condition.UNUSED)) {
      long requestedMillis = request.write().version().micros() / 1_000;
      return live.isEmpty()
          && view.named().getLast().stream()
              .noneMatch(record -> record.header().isLiveAtMillis(requestedMillis))
          && (!needsUnusedKey()
              || (view.end() == KeyView.End.END_OF_MAP && view.leading().isEmpty()));
    }
    return condition.holdsFor(live);
  }
}
