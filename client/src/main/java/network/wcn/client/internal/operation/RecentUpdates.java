package network.wcn.client.internal.operation;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.RecordKey;
import org.jspecify.annotations.Nullable;

/**
 * Caches, for each recently updated record, its last state and the ID of the decision to
 * acknowledge with the next update. The client guesses the record's current state from the last
 * one.
 *
 * <p>The cache is direct-mapped: each key hashes to one slot, and may evict another key. Losing an
 * entry only costs speed. Thread-safe.
 */
final class RecentUpdates {
  /** The limit for a key, and also for a value. */
  private static final int MAX_BYTES = 256;

  private static final int MAX_CONFIDENCE = 16;

  /** The approximate cost of a wrong guess, as a multiple of what a correct one saves. */
  private static final int WRONG_GUESS_COST = 3;

  private record Entry(
      RecordKey key, Optional<LiveRecord> state, boolean hasState, long acknowledgedId) {}

  private final AtomicReferenceArray<@Nullable Entry> entries;
  private final AtomicInteger confidenceInAbsent = new AtomicInteger(MAX_CONFIDENCE);
  private final AtomicInteger confidenceInUnchanged = new AtomicInteger(MAX_CONFIDENCE);

  RecentUpdates(int slots) {
    this.entries = new AtomicReferenceArray<>(slots);
  }

  private int slotOf(RecordKey key) {
    return Math.floorMod(key.hashCode(), entries.length());
  }

  private Optional<Entry> find(RecordKey key) {
    return Optional.ofNullable(entries.get(slotOf(key))).filter(entry -> entry.key.equals(key));
  }

  /** See {@link Operation.Update#acknowledgedId}. */
  long acknowledgedId(RecordKey key) {
    return find(key).map(Entry::acknowledgedId).orElse(0L);
  }

  void put(RecordKey key, Optional<LiveRecord> state, long acknowledgedId) {
    if (key.sizeBytes() <= MAX_BYTES) {
      Optional<LiveRecord> small = state.filter(record -> record.value().size() <= MAX_BYTES);
      entries.set(slotOf(key), new Entry(key, small, small.equals(state), acknowledgedId));
    }
  }

  /**
   * Applies a plain write of this client, unless that would evict another key's pending
   * acknowledgment.
   */
  void onPlainWrite(Operation.Write write) {

    RecordKey key = write.recordKey();
    Entry old = entries.get(slotOf(key));
    if (old != null && old.acknowledgedId != 0 && !old.key.equals(key)) {
      return;
    }
    switch (write) {
      case Operation.Set set ->
          put(
              key,
              Optional.of(new LiveRecord(set.value(), set.expiration(), set.version())),
              acknowledgedId(key));
      case Operation.Del unused -> put(key, Optional.empty(), acknowledgedId(key));
      case Operation.SetExp change ->
          find(key)
              .flatMap(Entry::state)
              .ifPresent(last ->
                  put(
                      key,
                      Optional.of(
                          new LiveRecord(last.value(), change.expiration(), change.version())),
                      acknowledgedId(key)));
    }
  }

  /** Returns the record's likely state. One that this client has not seen is taken to be absent. */
  Optional<LiveRecord> guess(RecordKey key, long nowUnixMillis) {

    return find(key)
        .flatMap(Entry::state)
        .filter(last -> last.expiration().unixMillis() > nowUnixMillis);
  }

  /**
   * Returns whether guesses of this kind have recently been correct often enough to skip the read.
   */
  boolean trusts(RecordKey key, Optional<LiveRecord> guess) {
    return confidenceIn(guess).get() > 0 && find(key).map(Entry::hasState).orElse(true);
  }

  void recordOutcome(Optional<LiveRecord> guess, boolean wasRight) {
    var unused =
        confidenceIn(guess)
            .updateAndGet(old ->
                Math.clamp(
                    old + (wasRight ? 1L : -WRONG_GUESS_COST), -MAX_CONFIDENCE, MAX_CONFIDENCE));
  }

  private AtomicInteger confidenceIn(Optional<LiveRecord> guess) {
    return guess.isEmpty() ? confidenceInAbsent : confidenceInUnchanged;
  }
}
