package network.wcn.domain.transfer;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import network.wcn.domain.Backoff;
import network.wcn.domain.InvariantException;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.DataMark;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.domain.release.NetworkReleases;
import network.wcn.domain.repair.RepairReply;
import network.wcn.domain.transfer.MigrationStatus.Phase;
import network.wcn.domain.transfer.TransferRecord.Stage;
import network.wcn.domain.transfer.TransferSchedule.FailureKind;
import network.wcn.domain.transfer.TransferSchedule.Finding;

/**
 * Drives one operator's part of a migration or rebuild. It decides which shards to copy from other
 * operators, and when to report completion to the contract.
 *
 * <p>{@link MigrationState} lists the states and their legal transitions. The next state is derived
 * from the cluster view, the operator's {@link TransferRecord} and the time. Progress is stored in
 * the database, so after a crash this node or another one resumes in the same state.
 *
 * <p>In every state, the driver tells the database which shards have arrived, and asks it which are
 * still missing. It drops shards only with a {@link ViewConfirmation}.
 *
 * <p>This class is deterministic and does no I/O. The caller runs the effects that {@link #next}
 * returns, and reports their results through the other methods. All times and intervals are in
 * nanoseconds. Not thread-safe.
 *
 * @see "docs/internals/keyspace.md#time-rules-of-a-keyspace-change"
 */
public final class MigrationDriver {
  private static final long SECOND_NANOS = 1_000_000_000L;

  /** How often progress is saved. */
  static final long SAVE_INTERVAL = 5 * SECOND_NANOS;

  /**
   * How long to wait after claiming the work before checking whether another node has claimed it
   * too.
   */
  static final long CLAIM_RECHECK_DELAY = 2 * SECOND_NANOS;

  /** How often the database is asked whether it has lost data. */
  static final long CHECK_INTERVAL = 10 * SECOND_NANOS;

  /**
   * The delay between deleting stale shards and copying them. By then, any write that the deletion
   * removed has either reached the source replicas or will never be acknowledged.
   */
  static final long DELAY_AFTER_CLEANING = 5 * SECOND_NANOS;

  /** How long the shards that an operator gave up are kept. */
  static final long GIVEN_UP_RETENTION = 3_600 * SECOND_NANOS;

  private static final long MAX_BACKOFF_NANOS = 60 * SECOND_NANOS;
  private static final Backoff BACKOFF =
      new Backoff(Duration.ofSeconds(1), Duration.ofNanos(MAX_BACKOFF_NANOS));

  /** How many shards are copied at once where the network sets no limit. */
  private static final int MAX_MIGRATION_COPIES = 64;

  private static final String LOSS_PROBLEM =
      "too few replicas are complete; restore those that have lost data, or accept the loss with wcn db release";

  private final TransferState progress;
  private final ViewConfirmation confirmation = new ViewConfirmation();
  private final boolean hasSigningKey;
  private final Function<ClusterView, OptionalInt> ownSlot;
  private final ShardSet scope;
  private Optional<ClusterView> view = Optional.empty();
  private MigrationState state = MigrationState.LOADING;
  private boolean isClockWrong;

  /** The step in progress, whose result has not been reported yet. */
  private Optional<MigrationEffect.Step> pendingStep = Optional.empty();

  private long nextCheckAt = Long.MIN_VALUE;

  /** How many shards the database refused to read when it was last asked. */
  private int unreadableShardCount = ShardId.COUNT;

  /** The shard assignment last sent to the database, which may not have acknowledged it yet. */
  private Optional<Assignment> announced = Optional.empty();

  private long loadedAt;
  private long lastCallAt;
  private Optional<TransferSchedule> schedule = Optional.empty();

  /** Counts the schedules, so that a late report on an earlier one is ignored. */
  private int scheduleId;

  private int previouslyCopiedCount;
  private long nextStepAt = Long.MIN_VALUE;
  private int consecutiveFailures;
  private Optional<String> problem = Optional.empty();

  /**
   * Creates a driver that has not seen a cluster view yet.
   *
   * @param self this node
   * @param hasSigningKey whether this node has the operator's signing key. Only such a node takes
   *     part in migrations and removes shards
   * @param ownSlot finds the slot of this node's operator in a view
   * @param scope all shards, except in tests of small networks
   */
  public MigrationDriver(
      PeerId self,
      boolean hasSigningKey,
      Function<ClusterView, OptionalInt> ownSlot,
      ShardSet scope) {
    this.progress = new TransferState(self);
    this.hasSigningKey = hasSigningKey;
    this.ownSlot = ownSlot;
    this.scope = scope;
  }

  /** Schedules a rebuild of shards that the operator's database has lost. */
  public void requestRebuild(MissingShards lost) {
    progress.setMissing(lost);
  }

  /**
   * Records whether the node's clock is wrong. While it is, the driver only checks for lost data.
   */
  public void onClockChecked(boolean isWrong) {
    isClockWrong = isWrong;
  }

  /** Updates the driver with the latest cluster view. */
  public void follow(ClusterView newest) {
    view = Optional.of(newest);
    if (progress.enterStage(Stage.of(newest.contract()))) {
      schedule = Optional.empty();
      nextStepAt = Long.MIN_VALUE;
      consecutiveFailures = 0;
      problem = Optional.empty();
    }
  }

  /**
   * Returns the effects to run now. Call it after reporting a result, and once a second.
   *
   * @throws InvariantException if the driver would make an illegal transition
   */
  public List<MigrationEffect> next(long nowUnixNanos) {
    boolean wasClockSetBack =
        nowUnixNanos < lastCallAt - SECOND_NANOS
            || Math.max(nextStepAt, nextCheckAt) > nowUnixNanos + MAX_BACKOFF_NANOS;
    if (wasClockSetBack) {
      // Times that were planned before the clock was set back now lie too far in the future.
      nextStepAt = Long.MIN_VALUE;
      nextCheckAt = Long.MIN_VALUE;
      schedule = Optional.empty();
      progress.requestReload();
    }
    lastCallAt = nowUnixNanos;
    OptionalInt slot = slot();
    if (slot.isEmpty()) {
      return List.of();
    }
    OperatorShards ownShards = new OperatorShards(view.orElseThrow(), slot.getAsInt(), scope);
    List<MigrationEffect> effects = new ArrayList<>();
    if (pendingStep.isEmpty() && nowUnixNanos >= Math.min(nextStepAt, nextCheckAt)) {
      pendingStep = nextStep(ownShards, nowUnixNanos);
      pendingStep.ifPresent(effects::add);
    }
    ContractView contract = view.orElseThrow().contract();
    long version = contract.keyspaceVersion();

    if (advance(nowUnixNanos) == MigrationState.COPYING) {
      for (TransferSchedule.Probe probe : currentSchedule().nextProbes(nowUnixNanos)) {
        boolean mayBeNewNetwork =
            ReferenceCallCounts.mayBeNewNetwork(contract)
                && !DataMark.mayHaveHadData(contract, slot.getAsInt());
        effects.add(new MigrationEffect.Probe(scheduleId, probe, version, mayBeNewNetwork));
      }
      currentSchedule()
          .next(nowUnixNanos)
          .forEach(attempt -> effects.add(new MigrationEffect.Copy(scheduleId, attempt, version)));
      currentSchedule()
          .nextPolls(nowUnixNanos)
          .forEach(poll -> effects.add(new MigrationEffect.Poll(scheduleId, poll)));
    }
    boolean needsConfirmation =
        state == MigrationState.CLEANING
            || awaitsFinalStart()
            || progress.hasExemptShards()
            || progress.isBehind()
            || !isAnnounced(ownShards);
    if (needsConfirmation && confirmation.beginCheck(ownShards, nowUnixNanos)) {
      effects.add(new MigrationEffect.ConfirmView());
    }
    return List.copyOf(effects);
  }

  private boolean awaitsFinalStart() {
    return state == MigrationState.REPORTING
        && !confirmation.isFinal(Stage.of(view.orElseThrow().contract()));
  }

  private boolean isAnnounced(OperatorShards ownShards) {
    return announced.equals(Optional.of(ownShards.assignment()));
  }

  private OptionalInt slot() {
    return view.map(ownSlot).orElseGet(OptionalInt::empty);
  }

  private MigrationState advance(long now) {
    state = state.moveTo(dueState(now));
    return state;
  }

  /** Returns the state that the driver should be in. The first matching condition decides. */
  private MigrationState dueState(long now) {
    if (isClockWrong) {
      return MigrationState.SUSPENDED;
    }
    if (!progress.isLoaded()) {
      return MigrationState.LOADING;
    }
    if (progress.isBehind()
        || progress.otherDriver(now).isPresent()
        || (progress.isMigrating() && !hasSigningKey)) {
      return MigrationState.STANDING_BY;
    }
    if (!progress.isOurs()) {
      return MigrationState.CLAIMING;
    }
    TransferRecord record = progress.record();
    if (hasSigningKey
        && !record.isClean()
        && (progress.isMigrating() || isRemovalDue(record, now))) {
      return MigrationState.CLEANING;
    }
    if (shards().isCopying() && currentSchedule().isComplete() && now >= copyStart()) {
      return MigrationState.REPORTING;
    }
    if (!shards().isCopying() && !progress.isRebuilding()) {
      return MigrationState.IDLE;
    }
    boolean maySourcesSend = progress.isMigrating() ? now >= copyStart() : isRebuildAccepted(now);
    return maySourcesSend ? MigrationState.COPYING : MigrationState.WAITING;
  }

  /**
   * Returns whether to drop the shards that moved away. Dropping waits until the keyspace change is
   * in a block that is safe from chain reorganization. That may take hours, so a rebuild goes
   * first.
   */
  private boolean isRemovalDue(TransferRecord record, long now) {
    return now - record.since() >= GIVEN_UP_RETENTION
        && !(progress.isRebuilding() && confirmation.awaitsSafeBlock());
  }

  private Optional<MigrationEffect.Step> nextStep(OperatorShards ownShards, long now) {
    boolean isConfirmed = confirmation.covers(ownShards, now);
    if (isConfirmed && !isAnnounced(ownShards)) {
      announced = Optional.of(ownShards.assignment());
      return Optional.of(new MigrationEffect.Announce(ownShards.toAnnounce()));
    }
    boolean wasRebuilding = progress.isRebuilding();
    progress.markCopied(schedule.map(TransferSchedule::takeComplete).orElse(ShardSet.EMPTY));
    boolean hasRebuildEnded = wasRebuilding && !progress.isRebuilding();
    if (now >= nextCheckAt || hasRebuildEnded) {
      return Optional.of(new MigrationEffect.Check(progress.toReport(ownShards, isConfirmed)));
    }
    return switch (advance(now)) {
      case SUSPENDED -> Optional.empty();
      case LOADING -> Optional.of(new MigrationEffect.Load());
      case STANDING_BY -> {
        progress.requestReload();
        nextStepAt = now + SAVE_INTERVAL;
        yield Optional.empty();
      }
      case CLAIMING -> save(now);
      case CLEANING ->
          isConfirmed && !confirmation.awaitsSafeBlock()
              ? ifRecordIsFresh(new MigrationEffect.DropShards(ownShards.removal()), now)
              : Optional.empty();
      case WAITING, COPYING -> keepLease(now);
      case REPORTING ->
          awaitsFinalStart()
              ? keepLease(now)
              : Optional.of(
                  new MigrationEffect.Complete(
                      progress.record().stage().migration(), ownShards.arrival()));
      case IDLE -> progress.isUnsaved() ? save(now) : Optional.empty();
    };
  }

  private Optional<MigrationEffect.Step> keepLease(long now) {
    boolean isLeaseDue = now - progress.record().savedAt() >= SAVE_INTERVAL;
    return progress.isUnsaved() || isLeaseDue ? save(now) : Optional.empty();
  }

  private Optional<MigrationEffect.Step> save(long now) {
    return ifRecordIsFresh(new MigrationEffect.Save(progress.toSave(shards(), now)), now);
  }

  /**
   * Returns {@code change} if the transfer record is fresh, and otherwise a step that reloads it.
   * Another node may have seen a later migration since the record was read.
   */
  private Optional<MigrationEffect.Step> ifRecordIsFresh(MigrationEffect.Step change, long now) {
    return Optional.of(
        Math.abs(now - loadedAt) <= SECOND_NANOS ? change : new MigrationEffect.Load());
  }

  private OperatorShards shards() {
    return new OperatorShards(view.orElseThrow(), slot().orElseThrow(), scope);
  }

  /** Returns whether other replicas serve a rebuild now. They refuse for a while after an abort. */
  private boolean isRebuildAccepted(long now) {
    ClusterView newest = view.orElseThrow();
    return newest.schedule().acceptsRefill(newest.contract().keyspaceVersion(), now);
  }

  private long copyStart() {
    long byContract = view.orElseThrow().schedule().copyStartUnixNanos().orElse(Long.MAX_VALUE);
    return Math.max(byContract, progress.record().since() + DELAY_AFTER_CLEANING);
  }

  /** Returns the schedule of the remaining copies, and creates it on first use. */
  private TransferSchedule currentSchedule() {
    if (schedule.isEmpty()) {
      ShardSet alreadyCopied = shards().isCopying() ? progress.record().copied() : ShardSet.EMPTY;
      ShardSet lost = progress.missing().orElse(MissingShards.NONE).shards();
      List<ShardTransfer> plan = shards().toCopy(lost, alreadyCopied, progress.record().since());
      schedule =
          Optional.of(
              progress.isMigrating()
                  ? new TransferSchedule(plan, maxCopies(MAX_MIGRATION_COPIES))
                  : TransferSchedule.ofRebuild(
                      plan, maxCopies(ShardTransfer.MAX_CONCURRENT_REBUILDS)));
      scheduleId++;
      previouslyCopiedCount = alreadyCopied.count();
    }
    return schedule.orElseThrow();
  }

  private int maxCopies(int ownLimit) {
    int networkLimit = view.orElseThrow().settings().migrationConcurrency();
    return networkLimit == 0 ? ownLimit : Math.min(networkLimit, ownLimit);
  }

  /** Reports which shards the database is missing. */
  public void missingShardsChecked(MissingShards answer, long nowUnixNanos) {
    if (!finishStep(MigrationEffect.Check.class) || slot().isEmpty()) {
      return;
    }
    if (progress.onMissingShards(answer, shards())) {
      // The database has lost its data since the last check, including the transfer record.
      progress.requestReload();
      schedule = Optional.empty();
    }

    unreadableShardCount = answer.shards().count();
    nextCheckAt = nowUnixNanos + (answer.shards().isEmpty() ? CHECK_INTERVAL : SECOND_NANOS);
  }

  /** Reports the result of {@link MigrationEffect.ConfirmView}. */
  public void viewChecked(ViewEvidence evidence, long nowUnixNanos) {
    confirmation.endCheck(
        evidence, slot().isPresent() ? Optional.of(shards()) : Optional.empty(), nowUnixNanos);
    if (slot().isPresent() && confirmation.covers(shards(), nowUnixNanos)) {
      progress.onViewConfirmed(nowUnixNanos);
    }
    if (consecutiveFailures == 0) {
      nextCheckAt = Long.MIN_VALUE; // Reporting the missing shards may depend on this result.
    }
  }

  /** Reports that the database knows which shards it holds and expects. */
  public void announced() {
    if (finishStep(MigrationEffect.Announce.class)) {
      nextCheckAt = Long.MIN_VALUE; // The database may now need a rebuild.
    }
  }

  /** Reports that the transfer record was read. {@code storedRecord} is empty if there is none. */
  public void recordLoaded(Optional<TransferRecord> storedRecord, long nowUnixNanos) {
    if (finishStep(MigrationEffect.Load.class)) {
      loadedAt = nowUnixNanos;
      // Delay the next check, so that the pending step uses this record while it is fresh.
      nextCheckAt = Math.max(nextCheckAt, nowUnixNanos + SECOND_NANOS);
      if (progress.onLoaded(storedRecord, nowUnixNanos)) {
        state = state.moveTo(MigrationState.LOADING);
        // Plan the copies again, because another node may have dropped shards that this node has
        // copied.
        schedule = Optional.empty();
      }
    }
  }

  /** Reports that the transfer record is on disk. */
  public void recordSaved(long nowUnixNanos) {
    if (pendingStep.orElse(null) instanceof MigrationEffect.Save(TransferRecord written)
        && finishStep(MigrationEffect.Save.class)
        && progress.onSaved(written)
        && !isOnlyNodeRebuilding(written.driver())) {
      nextStepAt = nowUnixNanos + CLAIM_RECHECK_DELAY;
    }
  }

  /**
   * Returns whether {@code node} has no rival for a rebuild, because it is the only node that its
   * operator lists.
   */
  private boolean isOnlyNodeRebuilding(PeerId node) {
    List<PeerId> listed =
        slot().stream()
            .boxed()
            .flatMap(slot -> view.orElseThrow().nodes(slot).stream())
            .map(NodeEndpoint::peerId)
            .distinct()
            .toList();
    return progress.isRebuilding() && !progress.isMigrating() && listed.equals(List.of(node));
  }

  /** Reports that the database has deleted the requested shards. */
  public void shardsDropped(long nowUnixNanos) {
    if (finishStep(MigrationEffect.DropShards.class)) {
      progress.markCleaned(nowUnixNanos);
    }
  }

  /**
   * Reports that the contract has accepted this operator's completion. A later view will show it.
   */
  public void completionAccepted(long nowUnixNanos) {
    if (finishStep(MigrationEffect.Complete.class)) {
      nextStepAt = nowUnixNanos + MAX_BACKOFF_NANOS;
    }
  }

  /**
   * Ends the step in progress as a success. Returns false, and changes nothing, if no step of this
   * kind is in progress.
   */
  private boolean finishStep(Class<? extends MigrationEffect.Step> kind) {
    if (pendingStep.filter(kind::isInstance).isEmpty()) {
      return false;
    }
    pendingStep = Optional.empty();
    consecutiveFailures = 0;
    problem = Optional.empty();
    return true;
  }

  /** Reports that a step failed. It is retried with backoff. */
  public void stepFailed(String reason, long nowUnixNanos) {
    if (pendingStep.orElse(null) instanceof MigrationEffect.Announce) {
      announced = Optional.empty();
    }
    pendingStep = Optional.empty();
    problem = Optional.of(reason);
    nextStepAt = nowUnixNanos + BACKOFF.after(++consecutiveFailures).toNanos();
    long checkInterval = unreadableShardCount == 0 ? CHECK_INTERVAL : SECOND_NANOS;
    nextCheckAt = Math.max(nextCheckAt, Math.min(nextStepAt, nowUnixNanos + checkInterval));
  }

  /** Reports the result of a probe. */
  public void probeSucceeded(MigrationEffect.Probe probe, Finding finding) {

    scheduleOf(probe).ifPresent(current -> current.probeSucceeded(probe.probe(), finding));
  }

  /** Reports that a probe failed. It is retried after a pause. */
  public void probeFailed(
      MigrationEffect.Probe probe, String reason, FailureKind failureKind, long nowUnixNanos) {

    scheduleOf(probe)
        .ifPresent(
            current -> current.probeFailed(probe.probe(), reason, failureKind, nowUnixNanos));
  }

  /** Reports the result of a poll. */
  public void pollEnded(MigrationEffect.Poll poll, RepairReply reply) {
    OptionalInt slot = poll.poll().source().isPresent() ? poll.poll().source() : slot();
    boolean mayHaveHadData =
        slot.isEmpty() || DataMark.mayHaveHadData(view.orElseThrow().contract(), slot.getAsInt());
    RepairReply meant = reply.under(NetworkReleases.of(view.orElseThrow()));
    scheduleOf(poll).ifPresent(current -> current.pollEnded(poll.poll(), meant, mayHaveHadData));
  }

  /** Reports that all passes of a copy are complete, and its records are on disk. */
  public void copySucceeded(MigrationEffect.Copy copy) {
    scheduleOf(copy).ifPresent(current -> current.copySucceeded(copy.attempt().id()));
  }

  /**
   * Reports that a copy failed at the operator in slot {@code source}. Earlier sources succeeded.
   */
  public void copyFailed(
      MigrationEffect.Copy copy,
      int source,
      String reason,
      FailureKind failureKind,
      long nowUnixNanos) {
    scheduleOf(copy)
        .ifPresent(current ->
            current.copyFailed(copy.attempt().id(), source, reason, failureKind, nowUnixNanos));
  }

  /** Reports that a copy failed for a reason unrelated to its sources. */
  public void copyPostponed(MigrationEffect.Copy copy) {
    scheduleOf(copy).ifPresent(current -> current.copyPostponed(copy.attempt().id()));
  }

  /**
   * Returns whether the result of {@code copy} is still needed, which is false once the driver has
   * made a new schedule.
   */
  public boolean awaits(MigrationEffect.Copy copy) {
    return scheduleOf(copy).isPresent();
  }

  private Optional<TransferSchedule> scheduleOf(MigrationEffect.Scheduled effect) {
    return schedule.filter(unused -> effect.scheduleId() == scheduleId);
  }

  /** Returns the last known number of shards for which the database refuses reads. */
  private int missingCount() {
    if (view.isPresent() && slot().isEmpty()) {
      return 0;
    }
    // The database serves reads only after it is told that the last shard has arrived.
    return progress.isRebuilding()
        ? progress.missing().orElseThrow().shards().count()
        : unreadableShardCount;
  }

  /** Returns the operator's progress. */
  public MigrationStatus status(long nowUnixNanos) {
    Optional<PeerId> other = progress.otherDriver(nowUnixNanos);
    Optional<TransferSchedule> running =
        schedule.filter(unused -> state == MigrationState.COPYING && slot().isPresent());
    SortedSet<Integer> awaited =
        running.map(TransferSchedule::awaitedSlots).orElseGet(TreeSet::new);
    SortedSet<Integer> lost = running.map(TransferSchedule::lostSlots).orElseGet(TreeSet::new);
    if (lost.remove(LossSurvey.OWN)) {
      lost.add(slot().orElseThrow());
    }
    return new MigrationStatus(
        phase(nowUnixNanos, other.isPresent(), !awaited.isEmpty() || !lost.isEmpty()),
        missingCount(),
        schedule.map(current -> previouslyCopiedCount + current.shardCount()).orElse(0),
        schedule.map(current -> previouslyCopiedCount + current.completeCount()).orElse(0),
        schedule.map(TransferSchedule::completeCount).orElse(0),
        schedule.map(TransferSchedule::sources).orElseGet(TreeMap::new),
        awaited,
        lost,
        other,
        progress.isBehind()
            ? Optional.of("another node of this operator knows of a later migration")
            : problem
                .or(confirmation::problem)
                .or(this::safeBlockProblem)
                .or(() -> Optional.of(LOSS_PROBLEM).filter(unused -> !lost.isEmpty())));
  }

  private Optional<String> safeBlockProblem() {
    return awaitsFinalStart()
            || (state == MigrationState.CLEANING && confirmation.awaitsSafeBlock())
        ? Optional.of(ViewConfirmation.NOT_SAFE)
        : Optional.empty();
  }

  private Phase phase(long now, boolean isStandingBy, boolean awaitsOthers) {
    if (!progress.isMigrating() || !hasSigningKey) {
      if (!progress.isRebuilding()) {
        return Phase.IDLE;
      }
      return awaitsOthers || schedule.filter(TransferSchedule::isBlocked).isPresent()
          ? Phase.UNFILLED
          : Phase.REFILLING;
    }
    if (slot().isEmpty() || !shards().isCopying()) {
      return Phase.DONE;
    }
    if (isStandingBy) {
      return Phase.STANDING_BY;
    }
    return switch (dueState(now)) {
      case COPYING -> Phase.PULLING;
      case REPORTING -> Phase.REPORTING;
      default -> Phase.PREPARING;
    };
  }
}
