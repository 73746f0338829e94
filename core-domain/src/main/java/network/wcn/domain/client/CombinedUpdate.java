package network.wcn.domain.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Condition;
import network.wcn.domain.operation.CountedTtls;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.ReplicaMetadata;

/**
 * Applies a client's queued updates of one record in order, so that one compare-and-set stores them
 * all. Each update sees the result of the one before it. An update that throws changes nothing, and
 * fails alone.
 *
 * <p>Records are in their stored, possibly encrypted, form. If there is a write, the outcomes are
 * valid only once it has succeeded.
 */
public final class CombinedUpdate {
  private static final int NO_CHANGE = -1;

  private final List<Outcome> outcomes;
  private final Optional<LiveRecord> finalRecord;
  private final int lastChangeIndex;
  private final CountedTtls ttls;

  /**
   * One update.
   *
   * @param expected if present, {@code function} changes only a record of this version and ignores
   *     its value, so the record need not be read
   * @param needsOwnVersion whether its write must not be combined with later updates
   * @param isOptimistic whether the function may run on a guess, and needs to know if the key is a
   *     map
   */
  public record Step(
      UpdateFunction function,
      Optional<RecordVersion> expected,
      boolean needsOwnVersion,
      boolean isOptimistic) {}

  /** Computes a record's next state, without side effects. */
  @FunctionalInterface
  public interface UpdateFunction {
    /**
     * Returns {@code stored} to change nothing, empty to delete, or a new record without a version.
     *
     * @param isMap whether the record is absent and its key holds a map
     * @param ttls takes the new expiration, if that stands for a TTL
     */
    Optional<LiveRecord> apply(
        Optional<LiveRecord> stored, boolean isMap, CountedTtls.Collector ttls);
  }

  /** The result of one step. */
  public sealed interface Outcome {}

  /** The step's function returned {@code after} for {@code before}. */
  public record Applied(Optional<LiveRecord> before, Optional<LiveRecord> after)
      implements Outcome {}

  /** The step's function threw {@code cause}. */
  public record Failed(Throwable cause) implements Outcome {}

  private CombinedUpdate(
      List<Outcome> outcomes,
      Optional<LiveRecord> finalRecord,
      int lastChangeIndex,
      CountedTtls ttls) {
    this.ttls = ttls;
    this.outcomes = List.copyOf(outcomes);
    this.finalRecord = finalRecord;
    this.lastChangeIndex = lastChangeIndex;
  }

  /**
   * Runs {@code steps} on {@code stored}, and stops after the first change that needs its own
   * version.
   */
  public static CombinedUpdate of(List<Step> steps, Optional<LiveRecord> stored, boolean isMap) {
    List<Outcome> outcomes = new ArrayList<>();
    Optional<LiveRecord> current = stored;
    int lastChangeIndex = NO_CHANGE;
    CountedTtls.Collector ttls = new CountedTtls.Collector();
    for (Step step : steps) {
      Outcome outcome = run(step, current, isMap, ttls);
      outcomes.add(outcome);
      if (outcome instanceof Applied applied && !applied.after().equals(current)) {
        current = applied.after();
        lastChangeIndex = outcomes.size() - 1;
        if (step.needsOwnVersion()) {
          break;
        }
      }
    }
    return new CombinedUpdate(outcomes, current, lastChangeIndex, ttls.toTtls());
  }

  private static Outcome run(
      Step step, Optional<LiveRecord> before, boolean isMap, CountedTtls.Collector ttls) {
    try {
      return new Applied(before, step.function().apply(before, isMap && before.isEmpty(), ttls));
    } catch (Throwable failure) {
      // Even an Error must reach the step's caller, and leave the other steps running.
      return new Failed(failure);
    }
  }

  /**
   * Returns the condition that the record still has the version and value of {@code read}, or is
   * still absent.
   */
  public static Condition unchangedSince(Optional<LiveRecord> read) {
    return read.map(record ->
            new Condition(record.version(), Optional.of(ReplicaMetadata.hash(record.value()))))
        .orElse(Condition.ABSENT);
  }

  /** Returns whether any step changed the record, even if a later one undid the change. */
  public boolean needsWrite() {
    return lastChangeIndex != NO_CHANGE;
  }

  /** Returns the record after the last step, or empty if it is then absent. */
  public Optional<LiveRecord> finalRecord() {
    return finalRecord;
  }

  public CountedTtls ttls() {
    return ttls;
  }

  /** Returns one outcome for each step that ran. The remaining steps need another write. */
  public List<Outcome> outcomes() {
    return outcomes;
  }

  /**
   * Returns this update after its {@linkplain #needsWrite write} has succeeded. Only the last step
   * that changed the record gets the version, because the records of earlier steps were never
   * stored.
   */
  public CombinedUpdate writtenAs(Answer.Decided applied) {
    Optional<LiveRecord> stored = finalRecord.map(record -> ttls.storedAs(applied, record));
    Applied lastChange = (Applied) outcomes.get(lastChangeIndex);
    List<Outcome> written = new ArrayList<>(outcomes);
    written.set(lastChangeIndex, new Applied(lastChange.before(), stored));
    return new CombinedUpdate(written, stored, lastChangeIndex, ttls);
  }
}
