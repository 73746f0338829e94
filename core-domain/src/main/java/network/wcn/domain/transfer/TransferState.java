package network.wcn.domain.transfer;

import java.util.Optional;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.membership.tracking.ChainHead;
import network.wcn.domain.transfer.TransferRecord.Stage;

/**
 * What {@link MigrationDriver} knows of its operator's progress: which node holds the lease, which
 * shards have been copied, and which are missing. It caches the database's {@link TransferRecord}.
 */
final class TransferState {
  /** If the driving node has not saved the record for this long, another node takes over. */
  private static final long LEASE_NANOS = 30_000_000_000L;

  /** Twice the maximum lag at which a chain provider may still confirm a view. */
  private static final long MAX_PROVIDER_LAG_NANOS = 2 * ChainHead.MAX_AGE_SECONDS * 1_000_000_000L;

  private final PeerId self;
  private Optional<Stage> stage = Optional.empty();

  /** The record as it was loaded, plus the changes that will be saved next. */
  private Optional<TransferRecord> record = Optional.empty();

  /** The missing shards that the operator has to hold, once they are known. */
  private Optional<MissingShards> missing = Optional.empty();

  /** Missing shards that need no rebuild, as long as the assignment is {@link #exemptUnder}. */
  private ShardSet exempt = ShardSet.EMPTY;

  private Optional<Assignment> exemptUnder = Optional.empty();

  /** Whether a chain reorganisation has undone a later stage, so that the record may be too new. */
  private boolean isStageUndone;

  /**
   * Whether the record was saved while the clocks were ahead. The lease then has to be claimed
   * again.
   */
  private boolean isFromFuture;

  private boolean isLoaded;
  private boolean isUnsaved;

  TransferState(PeerId self) {
    this.self = self;
  }

  /** Sets the migration's stage, and returns whether it has changed. */
  boolean enterStage(Stage next) {
    if (stage.equals(Optional.of(next))) {
      return false;
    }
    isStageUndone = stage.filter(before -> before.isAfter(next)).isPresent();
    stage = Optional.of(next);
    isLoaded = false;
    isUnsaved = false;
    return true;
  }

  boolean isMigrating() {
    return stage.filter(Stage::isRunning).isPresent();
  }

  /** Returns whether the record was read, and need not be read again. */
  boolean isLoaded() {
    return isLoaded;
  }

  /**
   * Handles the record that was read from the database, and returns whether it replaces the cached
   * one. Otherwise the cached one is kept, because it may have unsaved progress. Dropping shards
   * may also remove the stored record.
   */
  boolean onLoaded(Optional<TransferRecord> stored, long now) {
    boolean isCacheCurrent =
        isLoaded && stored.map(this::matchesCachedRecord).orElse(isUnsaved || record.isEmpty());
    if (!isCacheCurrent) {
      record = stored.map(loaded -> loaded.resumedAt(now));
      isFromFuture = stored.filter(loaded -> loaded.savedAt() - now > LEASE_NANOS).isPresent();
      isUnsaved = false;
    }
    isLoaded = true;
    return !isCacheCurrent;
  }

  /**
   * Returns whether {@code stored} is the cached record, or a later one of this node whose save was
   * acknowledged late.
   */
  private boolean matchesCachedRecord(TransferRecord stored) {
    return record
        .filter(cached -> cached.driver().equals(stored.driver()))
        .map(cached -> stored.savedAt() - cached.savedAt())
        .filter(nanosLater -> nanosLater == 0 || (nanosLater > 0 && stored.driver().equals(self)))
        .isPresent();
  }

  /** Marks the record as to be read again. */
  void requestReload() {
    isLoaded = false;
  }

  /** Returns the record, which exists if {@link #isOurs}. */
  TransferRecord record() {
    return record.orElseThrow();
  }

  Optional<MissingShards> missing() {
    return missing;
  }

  boolean isRebuilding() {
    return missing.filter(cached -> !cached.shards().isEmpty()).isPresent();
  }

  void setMissing(MissingShards missingShards) {
    missing = Optional.of(missingShards);
  }

  /**
   * Handles the database's missing shards, and returns whether the rebuild has to be planned again.
   */
  boolean onMissingShards(MissingShards answer, OperatorShards shards) {
    ShardSet needed = shards.toRebuild(answer);
    boolean needsReplanning =
        missing
            .filter(cached ->
                cached.since() == answer.since()
                    && needed.without(cached.shards()).isEmpty()
                    // A database that was forced online no longer needs the planned copies.
                    && needed.isEmpty() == cached.shards().isEmpty())
            .isEmpty();
    missing = Optional.of(new MissingShards(answer.since(), needed));
    exempt = answer.shards().without(needed);
    exemptUnder = Optional.of(shards.assignment());
    return needsReplanning;
  }

  boolean hasExemptShards() {
    return !exempt.isEmpty();
  }

  /**
   * Returns the shards to report as missing. Exempt shards are left out only with a confirmed view,
   * because the database then replies "not found" for them without having copied them.
   */
  MissingShards toReport(OperatorShards shards, boolean isViewConfirmed) {
    MissingShards cached = missing.orElse(MissingShards.NONE);
    return isViewConfirmed && exemptUnder.equals(Optional.of(shards.assignment()))
        ? cached
        : new MissingShards(cached.since(), cached.shards().with(exempt));
  }

  /** Records shards that have been copied. */
  void markCopied(ShardSet arrived) {
    if (!arrived.isEmpty()) {
      record = record.map(cached -> cached.withCopied(cached.copied().with(arrived)));
      missing = missing.map(cached -> cached.without(arrived));
    }
  }

  /** Records that the database has dropped the stale shards. */
  void markCleaned(long now) {
    if (isOurs()) {
      record = record.map(cached -> cached.cleaned(now));
      isUnsaved = true;
    }
  }

  /**
   * Returns whether another node of our operator has seen a later stage. This node's view is then
   * outdated, and it must not drop or copy anything.
   */
  boolean isBehind() {
    return !isStageUndone
        && record
            .filter(
                cached -> stage.filter(ownStage -> cached.stage().isAfter(ownStage)).isPresent())
            .isPresent();
  }

  /**
   * Handles the confirmation that this node's view is current. An old record may say that a
   * migration has ended although the view shows it running. In that case a chain reorganisation has
   * undone the end while this node was down.
   */
  void onViewConfirmed(long now) {
    isStageUndone |=
        isBehind()
            && record().stage().migration() == stage.orElseThrow().migration()
            && now - record().savedAt() > MAX_PROVIDER_LAG_NANOS;
  }

  /** Returns the other node of our operator that copies shards, if one does. */
  Optional<PeerId> otherDriver(long now) {
    return record
        .filter(cached -> needsOneDriver() && isOfThisStage(cached) && !isFromFuture)
        .filter(cached -> !cached.driver().equals(self) && now - cached.savedAt() < LEASE_NANOS)
        .map(TransferRecord::driver);
  }

  /**
   * Returns whether a lease is needed. Only one node may copy, but after a migration any signing
   * node may drop the given-up shards.
   */
  private boolean needsOneDriver() {
    return isMigrating() || isRebuilding();
  }

  private boolean isOfThisStage(TransferRecord cached) {
    return stage.equals(Optional.of(cached.stage()));
  }

  /**
   * Returns whether this node may do the work: the loaded record is of this stage, and names this
   * node unless no lease is needed.
   */
  boolean isOurs() {
    return isLoaded
        && !isFromFuture
        && record
            .filter(this::isOfThisStage)
            .filter(cached -> cached.driver().equals(self) || !needsOneDriver())
            .isPresent();
  }

  boolean isUnsaved() {
    return isUnsaved;
  }

  /** Returns the record to save, which claims or renews the lease. */
  TransferRecord toSave(OperatorShards shards, long now) {
    if (record.filter(this::isOfThisStage).isPresent()) {
      return record().savedBy(self, now);
    }
    Stage currentStage = stage.orElseThrow();
    // A reorganisation may undo the end of a migration. The shards that the operator held
    // then still count as copied.
    ShardSet alreadyCopied =
        currentStage.isRunning()
            ? record
                .filter(cached -> cached.stage().migration() == currentStage.migration())
                .map(TransferRecord::copied)
                .orElse(ShardSet.EMPTY)
            : shards.scope().filter(shards::isHeld);
    ShardSet stale = shards.toDrop().filter(shard -> !alreadyCopied.contains(shard));
    // If the migration has ended and there is no transfer record, mark the stage as clean, so that
    // no shards are dropped.
    boolean isClean = stale.isEmpty() || (!currentStage.isRunning() && record.isEmpty());
    return new TransferRecord(self, now, currentStage, isClean, now, alreadyCopied);
  }

  /** Records a successful save, and returns whether it has newly claimed the lease. */
  boolean onSaved(TransferRecord written) {
    boolean isClaim = !isOurs();
    record = Optional.of(written);
    isFromFuture = false;
    isUnsaved = false;
    // Another node may have claimed the lease concurrently, so reload to see who won.
    isLoaded &= !isClaim;
    return isClaim;
  }
}
