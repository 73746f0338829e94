package network.wcn.app.db.switching;

import io.github.resilience4j.core.IntervalFunction;
import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import network.wcn.app.base.limit.TransferPace;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.switching.CopyProgress;
import network.wcn.domain.switching.CopyProgress.Phase;
import network.wcn.domain.switching.Difference;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.storage.Merge;
import network.wcn.port.time.WallClock;

/**
 * Copies one database into another, in three passes: a bulk copy while the source serves, a
 * catch-up once it is idle, and a final comparison. See {@link CopyProgress}.
 *
 * <p>A pass proceeds in steps, each of which covers a range of shards. Steps are idempotent, so a
 * failed step is retried, and a copy that was killed resumes from its last checkpoint. The source
 * is only read. Methods throw {@link CopyException}.
 */
public final class DatabaseCopy {
  private static final RangeMirror.Comparison MIRROR_COMPARISON =
      (_, source, copy, now) -> Difference.between(source, copy, now);
  private static final RangeMirror.Comparison DUAL_WRITE_COMPARISON =
      (_, source, copy, now) -> Difference.duringDualWrites(source, copy, now);

  private final CopySource source;
  private final CopyTarget target;
  private final Settings settings;
  private final Consumer<Status> listener;
  private final WallClock clock;
  private final Retry retry;

  /**
   * How a copy runs.
   *
   * @param shardsPerStep the size of the first step; a power of two, up to 65,536
   * @param firstRetryDelay the pause before a failed step is retried; it doubles each time
   * @param pace limits the bytes that are read from the source
   */
  public record Settings(int shardsPerStep, Duration firstRetryDelay, TransferPace pace) {
    private static final int MAX_ATTEMPTS = 7;

    /**
     * Checks the values.
     *
     * @throws IllegalArgumentException if the steps do not divide the shards
     */
    public Settings {
      if (shardsPerStep < 1 || ShardId.COUNT % shardsPerStep != 0) {
        throw new IllegalArgumentException("a step must divide 65536 shards, got " + shardsPerStep);
      }
    }

    /**
     * Returns the defaults: steps of about 200 MB in the largest databases, and retries for a
     * minute or more.
     */
    public static Settings of(TransferPace pace) {
      return new Settings(64, Duration.ofSeconds(1), pace);
    }
  }

  /**
   * The progress of a pass.
   *
   * @param pass its display name
   * @param firstShard the shard at which the pass was started or resumed
   * @param nextShard the first shard that is not done
   * @param counts the totals since {@code firstShard}
   */
  public record Status(String pass, int firstShard, int nextShard, CopyCounts counts) {
    static Status finished(CopyCounts counts) {
      return new Status("Finished", 0, ShardId.COUNT, counts);
    }
  }

  /** Prepares a copy. {@code listener} is called when a pass begins, and after every step. */
  public DatabaseCopy(
      CopySource source,
      CopyTarget target,
      Settings settings,
      Consumer<Status> listener,
      WallClock clock) {
    this.source = source;
    this.target = target;
    this.settings = settings;
    this.listener = listener;
    this.clock = clock;
    this.retry =
        Retry.of(
            "copy",
            RetryConfig.custom()
                .maxAttempts(Settings.MAX_ATTEMPTS)
                .intervalFunction(
                    IntervalFunction.ofExponentialBackoff(settings.firstRetryDelay(), 2))
                .retryOnException(DatabaseCopy::isTransient)
                .build());
  }

  static boolean isTransient(Throwable failure) {
    return failure instanceof LinkException
        || (failure instanceof CopyException e && e.kind() == CopyException.Kind.UNREACHABLE);
  }

  /** Copies a source that may be serving, and returns what was done. */
  public CopyCounts copyBulk() {
    return copy(Phase.BULK, "Copying", MIRROR_COMPARISON);
  }

  /**
   * Copies what has changed in an idle source, compares all records, and marks the copy as
   * complete.
   *
   * @return the records that were compared, and the changes of the catch-up
   */
  public CopyCounts finish() {
    CopyCounts changes = copy(Phase.CATCH_UP, "Catching up", MIRROR_COMPARISON);
    CopyCounts compared =
        compare(
            MIRROR_COMPARISON,
            "the source has changed since the catch-up, so something still writes to it. Stop all"
                + " of the operator's nodes, and run this again");
    markComplete();
    return summary(changes, compared);
  }

  /**
   * Saves the first checkpoint in the target, which has to be empty. Dual writes may start
   * afterwards.
   */
  void prepareForDualWrites() {
    saveCheckpoint(Phase.CATCH_UP, 0);
  }

  /**
   * Copies and compares all records during dual writes, when each write reaches the target first.
   *
   * @return as {@link #finish} does
   */
  CopyCounts copyDuringDualWrites() {
    CopyCounts changes = copy(Phase.CATCH_UP, "Copying", DUAL_WRITE_COMPARISON);
    CopyCounts compared =
        compare(
            this::confirmedDifference,
            "the old database has a write that the new one lacks, so a node still calls the"
                + " old one. Point all of the operator's nodes at the wcn-java database, and copy again");
    return summary(changes, compared);
  }

  /**
   * Rereads a record that differs, because the two cursors show different moments. The source is
   * read first, because writes reach the target first: any write seen in the source is then in the
   * target too.
   */
  private Difference confirmedDifference(
      RecordKey key,
      Optional<StoredRecord> sourceRecord,
      Optional<StoredRecord> targetRecord,
      long now) {
    Difference fromCursors = Difference.duringDualWrites(sourceRecord, targetRecord, now);
    return fromCursors.needsWrite()
        ? Difference.duringDualWrites(source.find(key), target.find(key), clock.unixSeconds())
        : fromCursors;
  }

  /** Lets the target serve in the place of the source. */
  void markComplete() {
    saveCheckpoint(Phase.COMPLETE, ShardId.COUNT);
  }

  private static CopyCounts summary(CopyCounts changes, CopyCounts compared) {
    return new CopyCounts(
        compared.records(),
        compared.bytes(),
        changes.copied(),
        changes.deleted(),
        compared.superseded());
  }

  private CopyCounts copy(Phase phase, String pass, RangeMirror.Comparison comparison) {
    int firstShard = readProgress().map(saved -> saved.firstShardOf(phase)).orElse(0);
    saveCheckpoint(phase, firstShard);
    CopyCounts counts = CopyCounts.NONE;
    listener.accept(new Status(pass, firstShard, firstShard, counts));
    for (CopyStep step = new CopyStep(firstShard, settings.shardsPerStep()); step.exists(); ) {
      CopyCounts stepCounts = runStep(step, comparison, target::write);
      counts = counts.plus(stepCounts);
      if (stepCounts.bytes() > 0 || step.end() == ShardId.COUNT) {
        saveCheckpoint(phase, step.end());
      }
      listener.accept(new Status(pass, firstShard, step.end(), counts));
      step = step.next(stepCounts.bytes());
    }
    return counts;
  }

  private CopyCounts compare(RangeMirror.Comparison comparison, String messageIfChanged) {
    String pass = "Comparing";
    CopyCounts counts = CopyCounts.NONE;
    listener.accept(new Status(pass, 0, 0, counts));
    for (CopyStep step = new CopyStep(0, settings.shardsPerStep()); step.exists(); ) {
      CopyCounts stepCounts = runStep(step, comparison, _ -> {});
      counts = counts.plus(stepCounts);
      if (counts.changes() > 0) {
        saveCheckpoint(Phase.CATCH_UP, 0);
        throw new CopyException(CopyException.Kind.SOURCE_CHANGED, messageIfChanged);
      }
      listener.accept(new Status(pass, 0, step.end(), counts));
      step = step.next(stepCounts.bytes());
    }
    return counts;
  }

  private CopyCounts runStep(
      CopyStep step, RangeMirror.Comparison comparison, Consumer<List<Merge>> corrections) {
    return retry.executeSupplier(() ->
        new RangeMirror(comparison, corrections, settings.pace(), clock.unixSeconds())
            .run(source, target, step.range()));
  }

  private void saveCheckpoint(Phase phase, int nextShard) {
    CopyProgress progress = new CopyProgress(phase, nextShard, clock.unixSeconds());
    retry.executeRunnable(() -> target.save(new Checkpoint(source.name(), progress)));
  }

  /**
   * Returns the progress of the copy, or empty for an empty target. Refuses any target that is
   * neither empty nor an unfinished copy of this source, because the copy deletes records that the
   * source lacks.
   */
  private Optional<CopyProgress> readProgress() {
    Optional<Checkpoint> checkpoint = retry.executeSupplier(target::checkpoint);
    if (checkpoint.isEmpty()) {
      if (!target.isEmpty()) {
        throw wrongTarget(target, "holds records, and is not a copy of " + source.name());
      }
    } else if (checkpoint.get().progress().isComplete()) {
      throw wrongTarget(target, "is a complete copy already, and may have served since");
    } else if (!checkpoint.get().source().equals(source.name())) {
      throw wrongTarget(
          target, "is a copy of " + checkpoint.get().source() + ", not of " + source.name());
    }
    return checkpoint.map(Checkpoint::progress);
  }

  static CopyException wrongTarget(CopyTarget target, String why) {
    return new CopyException(
        CopyException.Kind.WRONG_TARGET,
        target.name() + " " + why + ". Nothing was changed. A new copy needs an empty directory");
  }
}
