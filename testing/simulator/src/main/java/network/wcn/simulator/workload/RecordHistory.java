package network.wcn.simulator.workload;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;

/**
 * Remembers the states that one record can have, and which of them were acknowledged or read.
 *
 * <p>A state is a write that a client has sent, alone or with one later TTL change. A read's
 * <em>floor</em> is the result of {@link #known()} when the read began. The read may return any
 * state that does not rank below its floor.
 */
final class RecordHistory {
  /** Does not use {@link StoredRecord#merge}, so that bugs in that method are detected. */
  private static final Comparator<StoredRecord> RANK =
      Comparator.comparing((StoredRecord record) -> record.header().payloadVersion())
          .thenComparing(record -> record.header().kind() == PayloadKind.TOMBSTONE)
          .thenComparing(record -> record.header().version())
          .thenComparing(record -> record.header().expiration(), Comparator.reverseOrder())
          .thenComparing(StoredRecord::payload);

  private final Set<StoredRecord> states = new LinkedHashSet<>();
  private final List<RecordHeader> ttlChanges = new ArrayList<>();

  /** The highest state that was acknowledged or read. */
  private Optional<StoredRecord> known = Optional.empty();

  /** All values that {@link #known} has had, the latest last. */
  private final List<StoredRecord> knownStates = new ArrayList<>();

  /** Records a value or a delete, which may take effect from this moment on. */
  void issue(StoredRecord write) {
    states.add(write);
    // A TTL change that is still in flight may find this value.
    ttlChanges.forEach(change -> changed(write, change).ifPresent(states::add));
  }

  /** Records a TTL change, which can find only a value that may be live when it begins. */
  void issueTtlChange(RecordHeader change, Optional<StoredRecord> floor, History.Window begin) {
    ttlChanges.add(change);
    List<StoredRecord> live =
        statesFrom(floor).filter(state -> state.isLive(begin.from())).toList();
    live.forEach(state -> changed(state, change).ifPresent(states::add));
  }

  private static Optional<StoredRecord> changed(StoredRecord state, RecordHeader change) {
    RecordVersion ofValue = state.header().payloadVersion();
    return state.header().kind() != PayloadKind.VALUE || ofValue.isAfter(change.version())
        ? Optional.empty()
        : Optional.of(
            new StoredRecord(
                new RecordHeader(PayloadKind.VALUE, ofValue, change.expiration(), change.version()),
                state.payload()));
  }

  void acknowledge(StoredRecord state) {
    known = Stream.concat(known.stream(), Stream.of(state)).max(RANK);
    knownStates.add(known.orElseThrow());
  }

  /**
   * Records an acknowledged TTL change, which has found {@code floor} or a later live state. A
   * value that has won a tie by its expiration may rank below {@code floor} once both are changed.
   */
  void acknowledgeTtlChange(RecordHeader change, StoredRecord floor) {
    if (change.version().isAfter(floor.header().version())) {
      statesFrom(Optional.of(floor))
          .flatMap(state -> changed(state, change).stream())
          .min(RANK)
          .ifPresent(this::acknowledge);
    }
  }

  /** Resets {@link #known} to the latest known state that one of {@code stored} includes. */
  void keepOnly(List<StoredRecord> stored) {
    knownStates.removeIf(state ->
        stored.stream()
            .noneMatch(one ->
                one.header().includes(state.header())
                    && (one.payload().isEmpty() || RANK.compare(one, state) >= 0)));
    known = knownStates.reversed().stream().findFirst();
  }

  /** Returns the oldest state that a read which begins now may return. */
  Optional<StoredRecord> known() {
    return known;
  }

  private Stream<StoredRecord> statesFrom(Optional<StoredRecord> floor) {
    return states.stream()
        .filter(state -> floor.isEmpty() || RANK.compare(state, floor.get()) >= 0);
  }

  boolean mayBeDead(Optional<StoredRecord> floor, History.Window window) {
    return floor.isEmpty() || statesFrom(floor).anyMatch(state -> !state.isLive(window.to()));
  }

  boolean mayBeLive(Optional<StoredRecord> floor, History.Window window) {
    return statesFrom(floor).anyMatch(state -> state.isLive(window.from()));
  }

  /** Returns whether a read may find a live record with the expiration {@code seen}. */
  boolean mayExpire(Expiration seen, Optional<StoredRecord> floor, History.Window window) {
    return statesFrom(floor)
        .anyMatch(state -> state.header().expiration().equals(seen) && state.isLive(window.from()));
  }

  /** Returns the lowest state from {@code floor} on that a read shows as {@code seen}. */
  Optional<StoredRecord> stateOf(
      LiveRecord seen, Optional<StoredRecord> floor, History.Window window) {
    return statesFrom(floor)
        .filter(state -> LiveRecord.of(state, window.from()).equals(Optional.of(seen)))
        .min(RANK);
  }

  /**
   * Returns the state that a read shows in compatible mode. Versions do not count there, because a
   * vote gives the majority's value the version after that of an outvoted copy.
   */
  Optional<StoredRecord> stateWithContentOf(LiveRecord seen, Optional<StoredRecord> floor) {
    return statesFrom(floor)
        .filter(state ->
            state.payload().equals(seen.value())
                && state.header().expiration().equals(seen.expiration()))
        .min(RANK);
  }

  /** Returns whether a write has had this value, and a write or a TTL change this expiration. */
  boolean wasWritten(LiveRecord seen) {
    return states.stream().anyMatch(state -> state.payload().equals(seen.value()))
        && hasHad(seen.expiration());
  }

  boolean hasHad(Expiration expiration) {
    return Stream.concat(states.stream().map(StoredRecord::header), ttlChanges.stream())
        .anyMatch(header -> header.expiration().equals(expiration));
  }
}
