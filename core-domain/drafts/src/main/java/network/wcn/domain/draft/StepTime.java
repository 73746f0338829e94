package network.wcn.domain.draft;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.record.RecordKey;

/**
 * The time that one step of an atomic update sees, however often it runs. Runs may be on different
 * threads, but not concurrent.
 *
 * <p>The first run on a key takes the time, and later runs get the same, so that they choose the
 * same key, fields and branches. The exception is a step that was <em>overtaken</em>: a record has
 * changed since it took its time, or an earlier step on its draft has a later time. It takes a new
 * time, because it could otherwise find a stored time that is later than its own. Changes are found
 * by comparing values, since a version is not the time of its write.
 *
 * <p>Each {@code clock} returns microseconds since the Unix epoch, and more with each call.
 */
public final class StepTime {
  /**
   * A step that chooses its key or fields by the time needs another read for each new time. On a
   * busy key it could be overtaken during every read, so it keeps its time after this many.
   */
  public static final int MAX_TIMES = 16;

  /** The hash of each value that has been loaded since the time was taken; empty if absent. */
  private final Map<RecordKey, Optional<Integer>> seen = new HashMap<>();

  /** The keys in which a record that is not in {@code seen} counts as a change. */
  private final Set<Bytes> closedKeys = new HashSet<>();

  private int takenCount;
  private long unixMicros;

  /** Returns the time of a run that has no key yet. */
  public long withoutKey(LongSupplier clock) {
    if (takenCount == 0) {
      take(clock);
    }
    return unixMicros;
  }

  /** Returns whether the step has used a time that its first run on a key would replace. */
  public boolean isProvisional() {
    return takenCount > 0 && seen.isEmpty();
  }

  /** Returns the time of a run on one record. */
  public long on(RecordKey key, Optional<LiveRecord> record, LongSupplier clock) {
    observe(Map.of(key, record), /* isOvertaken= */ false, clock);
    return unixMicros;
  }

  /** Returns the time of a run on {@code draft}. Later steps on that draft get later times. */
  public long on(KeyDraft draft, LongSupplier clock) {
    draft.dependOnTime();
    long earliest = draft.lastStepUnixMicros + 1;
    observe(
        draft.reads.peekAll(), unixMicros < earliest, () -> Math.max(earliest, clock.getAsLong()));
    if (draft.reads.isWholeMapKnown()) {
      closedKeys.add(draft.reads.key().key());
    }
    draft.lastStepUnixMicros = Math.max(draft.lastStepUnixMicros, unixMicros);
    return unixMicros;
  }

  /** Notes that the step has waited outside its key's queue, so any unseen record may be new. */
  public void afterWait() {
    seen.keySet().forEach(record -> closedKeys.add(record.key()));
  }

  private void observe(
      Map<RecordKey, Optional<LiveRecord>> records, boolean isOvertaken, LongSupplier clock) {
    Map<RecordKey, Optional<Integer>> hashes = new HashMap<>();
    records.forEach((key, record) -> hashes.put(key, record.map(live -> live.value().hashCode())));
    if (takenCount < MAX_TIMES
        && (seen.isEmpty()
            || isOvertaken
            || hashes.entrySet().stream()
                .anyMatch(each -> isChange(each.getKey(), each.getValue())))) {
      take(clock);
    }
    seen.putAll(hashes);
  }

  private boolean isChange(RecordKey key, Optional<Integer> hash) {
    return seen.containsKey(key)
        ? !hash.equals(seen.get(key))
        : hash.isPresent() && closedKeys.contains(key.key());
  }

  private void take(LongSupplier clock) {
    takenCount++;
    unixMicros = clock.getAsLong();
    seen.clear();
    closedKeys.clear();
  }
}
