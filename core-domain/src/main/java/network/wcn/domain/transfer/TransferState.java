package network.wcn.domain.transfer;

import java.util.Optional;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.transfer.TransferRecord.Stage;

/**
 * How far an operator's database is with a migration, for {@link MigrationDriver}: which node
 * copies shards, which shards have come, and which are missing.
 */
final class TransferState {
  /** After this time without a sign of the node that copies shards, another one takes over. */
  private static final long LEASE = 30_000_000_000L;

  private final PeerId self;
  private Optional<Stage> stage = Optional.empty();

  /** What the database says, and what will be saved next. */
  private Optional<TransferRecord> record = Optional.empty();

  /** What the database lacks of the shards that the operator has to hold, once it is known. */
  private Optional<MissingShards> missing = Optional.empty();

  /** What else the database lacks. The operator does not need it under {@link #exemptUnder}. */
  private ShardSet exempt = ShardSet.EMPTY;

  private Optional<Assignment> exemptUnder = Optional.empty();

  /** Whether the chain has taken back a later stage, so that the record may be too new. */
  private boolean isUndone;

  /** Whether the record was saved while the clocks were ahead. It has to be claimed again. */
  private boolean isFromFuture;

  private boolean isLoaded;
  private boolean isUnsaved;

  TransferState(PeerId self) {
    this.self = self;
  }

  /** Notes the migration's stage, and returns whether it is a new one. */
  boolean enter(Stage now) {
    if (stage.equals(Optional.of(now))) {
      return false;
    }
    isUndone = stage.filter(before -> before.isAfter(now)).isPresent();
    stage = Optional.of(now);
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
   * Notes what the database says, and returns whether that is new. If not, this node may know more:
   * what it has done since. Forgetting shards may also remove the record.
   */
  boolean loaded(Optional<TransferRecord> found, long now) {
    boolean isNew = !isLoaded || !found.map(this::isKnown).orElse(isUnsaved || record.isEmpty());
    if (isNew) {
      record = found;
      isFromFuture = found.filter(known -> known.savedAt() - now > LEASE).isPresent();
      isUnsaved = false;
    }
    isLoaded = true;
    return isNew;
  }

  /** A later record of this node is known, too: the database has stored it, but answered late. */
  private boolean isKnown(TransferRecord found) {
    return record
        .filter(known -> known.driver().equals(found.driver()))
        .map(known -> found.savedAt() - known.savedAt())
        .filter(later -> later == 0 || (later > 0 && found.driver().equals(self)))
        .isPresent();
  }

  /** Has the record read again. */
  void reload() {
    isLoaded = false;
  }

  /** Returns the record; there is one if the work is ours. */
  TransferRecord record() {
    return record.orElseThrow();
  }

  Optional<MissingShards> missing() {
    return missing;
  }

  boolean isRefilling() {
    return missing.filter(known -> !known.shards().isEmpty()).isPresent();
  }

  void miss(MissingShards now) {
    missing = Optional.of(now);
  }

  /** Notes what the database lacks, and returns whether the rebuild has to be planned again. */
  boolean checked(MissingShards answer, OperatorShards shards) {
    ShardSet needed = shards.toRefill(answer);
    boolean isNews =
        missing
            .filter(known ->
                known.since() == answer.since() && needed.without(known.shards()).isEmpty())
            .isEmpty();
    missing = Optional.of(new MissingShards(answer.since(), needed));
    exempt = answer.shards().without(needed);
    exemptUnder = Optional.of(shards.assignment());
    return isNews;
  }

  boolean hasExemptShards() {
    return !exempt.isEmpty();
  }

  /**
   * Returns what to report as missing. The database answers "absent" for the shards that are left
   * out without a copy, so that takes a confirmed view.
   */
  MissingShards toReport(OperatorShards shards, boolean isViewConfirmed) {
    MissingShards known = missing.orElse(MissingShards.NONE);
    return isViewConfirmed && exemptUnder.equals(Optional.of(shards.assignment()))
        ? known
        : new MissingShards(known.since(), known.shards().with(exempt));
  }

  /** Notes shards that have come. */
  void copied(ShardSet come) {
    if (!come.isEmpty()) {
      record = record.map(known -> known.with(known.copied().with(come)));
      missing = missing.map(known -> known.without(come));
    }
  }

  /** Notes that the database holds nothing any more of the shards that it was to forget. */
  void cleaned(long now) {
    if (isOurs()) {
      record = record.map(known -> known.cleaned(now));
      isUnsaved = true;
    }
  }

  /**
   * Returns whether another node of our operator has seen a later stage. What this one knows of the
   * network is old: it must not remove or copy anything by that.
   */
  boolean isBehind() {
    return !isUndone
        && record
            .filter(known -> stage.filter(own -> known.stage().isAfter(own)).isPresent())
            .isPresent();
  }

  /** Returns the other node of our operator that copies shards, if one does. */
  Optional<PeerId> otherDriver(long now) {
    return record
        .filter(known -> needsOneDriver() && isOfThisStage(known) && !isFromFuture)
        .filter(known -> !known.driver().equals(self) && now - known.savedAt() < LEASE)
        .map(TransferRecord::driver);
  }

  /** After a migration any signing node may remove what was given up; one has to copy. */
  private boolean needsOneDriver() {
    return isMigrating() || isRefilling();
  }

  private boolean isOfThisStage(TransferRecord known) {
    return stage.equals(Optional.of(known.stage()));
  }

  /** Returns whether the work is ours, as the database says. */
  boolean isOurs() {
    return isLoaded
        && !isFromFuture
        && record
            .filter(this::isOfThisStage)
            .filter(known -> known.driver().equals(self) || !needsOneDriver())
            .isPresent();
  }

  boolean isUnsaved() {
    return isUnsaved;
  }

  /** Returns the record to save, with which the work becomes or stays ours. */
  TransferRecord toSave(OperatorShards shards, long now) {
    if (record.filter(this::isOfThisStage).isPresent()) {
      return record().savedBy(self, now);
    }
    Stage begun = stage.orElseThrow();
    // The chain may take the end of a migration back: what the operator held then still counts.
    ShardSet there =
        begun.isRunning()
            ? record
                .filter(known -> known.stage().migration() == begun.migration())
                .map(TransferRecord::copied)
                .orElse(ShardSet.EMPTY)
            : shards.scope().filter(shards::isHeld);
    ShardSet toForget = shards.toForget().filter(shard -> !there.contains(shard));
    // Without a record of the migration, nothing is removed after it.
    boolean isClean = toForget.isEmpty() || (!begun.isRunning() && record.isEmpty());
    return new TransferRecord(self, now, begun, isClean, now, there);
  }

  /** Notes what was saved, and returns whether the work was not ours before. */
  boolean saved(TransferRecord written) {
    boolean isClaim = !isOurs();
    record = Optional.of(written);
    isFromFuture = false;
    isUnsaved = false;
    // Another node may have claimed it at the same moment: the database knows who came last.
    isLoaded &= !isClaim;
    return isClaim;
  }
}
