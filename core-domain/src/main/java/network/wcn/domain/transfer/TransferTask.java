package network.wcn.domain.transfer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.replica.Loss;
import network.wcn.domain.transfer.ShardTransfer.Purpose;

/**
 * Chooses the sources for one transfer of a {@link TransferSchedule}, until the transfer is
 * complete.
 *
 * <p>In order of preference, it copies from the replaced operator, from a majority of complete
 * replicas or, in a rebuild, from each replica in turn (a <em>partial</em> copy). A <em>sweep</em>
 * copies nothing, and only removes old values from the local database.
 */
final class TransferTask {
  final ShardTransfer transfer;
  private final IntFunction<TransferSource> sources;
  private final LossSurvey losses;

  /** Operators that sent records which cannot be stored. */
  private final Set<Integer> unusableSlots = new HashSet<>();

  /** Operators that have sent what they have, in a partial copy. */
  private final Set<Integer> readSlots = new HashSet<>();

  /** The losses that the other replicas had reported when {@link #readSlots} was last cleared. */
  private List<Optional<Loss>> knownLosses = List.of();

  /** The last poll that began before all replicas were read; empty while any is unread. */
  private OptionalLong lastPollBeforeAllRead = OptionalLong.empty();

  TransferTask(ShardTransfer transfer, IntFunction<TransferSource> sources, LossSurvey losses) {
    this.transfer = transfer;
    this.sources = sources;
    this.losses = losses;
  }

  /** Returns one task for the shards of several that {@linkplain #needsOnlySweep need a sweep}. */
  static TransferTask merged(List<TransferTask> tasks) {
    TransferTask first = tasks.getFirst();
    ShardSet shards =
        ShardSet.EMPTY.with(
            tasks.stream().flatMap(task -> task.transfer.ranges().stream()).toList());
    return new TransferTask(
        new ShardTransfer(shards.ranges(), OptionalInt.empty(), first.transfer.others()),
        first.sources,
        first.losses);
  }

  /**
   * Returns whether a majority of complete replicas has recently reported that it holds nothing.
   * Any old value in the local database was then deleted.
   */
  boolean needsOnlySweep(long nowNanos) {
    return countSources(slot -> sources.apply(slot).lacksAllOldValues(nowNanos))
        >= transfer.majority();
  }

  /** Returns whether a majority holds nothing, or our database turns out to need no rebuild. */
  boolean needsNoCopy(long nowNanos) {
    return areEnough(List.of(), nowNanos) || losses.wasAwayWithMajority(transfer);
  }

  /** Returns the replicas that may hold records which have not been copied yet. */
  private List<Integer> unread() {
    return transfer.othersAndJoiners().stream()
        .filter(slot -> !readSlots.contains(slot) && mayHoldRecords(slot))
        .toList();
  }

  /** A probe that has found nothing may be older than a restore. */
  private boolean mayHoldRecords(int slot) {
    return (!sources.apply(slot).isEmpty() && !sources.apply(slot).isLostAndEmpty())
        || losses.latestLoss(slot).filter(loss -> loss.cause() == Loss.Cause.RESTORED).isPresent();
  }

  /** Returns the sources of the next copy, which is partial unless they are complete. */
  Choice choose(long nowNanos) {
    List<Integer> complete = sourcesToAsk(nowNanos);
    if (!complete.isEmpty() || transfer.purpose() != Purpose.REFILL || isWorthWaiting(nowNanos)) {
      lastPollBeforeAllRead = OptionalLong.empty();
      return new Choice(complete, /* isPartial= */ false);
    }
    followLosses();
    return new Choice(partialSource(nowNanos).stream().toList(), /* isPartial= */ true);
  }

  /** The sources of a copy; none if the task has to wait. */
  record Choice(List<Integer> slots, boolean isPartial) {}

  /** Reads all replicas again if one of them has replaced its records, as a restore does. */
  private void followLosses() {
    losses.request(transfer.othersAndJoiners());
    List<Optional<Loss>> latest =
        transfer.othersAndJoiners().stream().map(losses::latestLoss).toList();
    if (!latest.equals(knownLosses)) {
      knownLosses = latest;
      readSlots.clear();
    }
    lastPollBeforeAllRead =
        unread().isEmpty()
            ? OptionalLong.of(lastPollBeforeAllRead.orElse(losses.lastPollId()))
            : OptionalLong.empty();
  }

  private Optional<Integer> partialSource(long nowNanos) {
    return unread().stream()
        .filter(slot -> !unusableSlots.contains(slot))
        .filter(slot ->
            sources.apply(slot).mayBeAsked(nowNanos) || sources.apply(slot).hasLostItsData())
        .findFirst();
  }

  /**
   * Returns whether a rebuild may end with the records that all replicas together hold. A joiner's
   * loss does not count, because each of its writes also went to a majority of the old replicas.
   */
  boolean mayEndWithoutMajority() {
    return hasReadAllWithoutMajority()
        && losses.withUnacceptedLoss(transfer.others()).isEmpty()
        && losses.inheritLosses(transfer.others());
  }

  /** Returns the operators that count as sources without being read, because they hold nothing. */
  List<Integer> emptySlots(long nowNanos) {
    return transfer.others().stream()
        .filter(slot -> sources.apply(slot).lacksAllOldValues(nowNanos))
        .toList();
  }

  /**
   * Returns whether all replicas were read, and have confirmed afterwards that too few of them are
   * complete. A replica may have lost its records just before it was read.
   */
  private boolean hasReadAllWithoutMajority() {
    return lastPollBeforeAllRead.isPresent()
        && losses.haveAnsweredAfter(transfer.othersAndJoiners(), lastPollBeforeAllRead.getAsLong())
        && countSources(losses::isComplete) < transfer.sourcesNeeded();
  }

  /** Returns the operators that are still to be read, or else those that do not answer. */
  List<Integer> awaited() {
    return unread().isEmpty()
        ? transfer.othersAndJoiners().stream().filter(losses::isSilent).toList()
        : unread();
  }

  /** Returns the replicas whose owners have to accept a loss, if nothing else is awaited. */
  List<Integer> lost() {
    return hasReadAllWithoutMajority() && awaited().isEmpty()
        ? losses.withUnacceptedLoss(transfer.others())
        : List.of();
  }

  void markRead(int slot) {
    readSlots.add(slot);
  }

  /** Returns whether a rebuild has copied all that it can reach. */
  boolean isStuck() {
    return unread().isEmpty()
        ? lastPollBeforeAllRead.isPresent()
        : unread().stream()
            .allMatch(slot -> unusableSlots.contains(slot) || sources.apply(slot).isUnavailable());
  }

  private boolean isWorthWaiting(long nowNanos) {
    return countSources(slot ->
        !unusableSlots.contains(slot) && sources.apply(slot).isWorthWaitingFor(nowNanos))
        > 0;
  }

  /**
   * Returns sources that together have every acknowledged write of the shards; empty if too few are
   * available.
   */
  List<Integer> sourcesToAsk(long nowNanos) {
    if (transfer.replaced().isPresent()
        && !unusableSlots.contains(transfer.replaced().getAsInt())) {
      int slot = transfer.replaced().getAsInt();
      if (sources.apply(slot).mayBeAsked(nowNanos)) {
        return withWitnesses(slot, nowNanos);
      }
      if (!sources.apply(slot).isGivenUp()) {
        return List.of();
      }
    }
    List<Integer> usable =
        transfer.others().stream().filter(slot -> !unusableSlots.contains(slot)).toList();
    if (usable.size() < transfer.sourcesNeeded() && transfer.purpose() != Purpose.REFILL) {
      // Retry the unusable sources, because a migration cannot finish without them.
      unusableSlots.clear();
      return List.of();
    }
    if (isWorthWaiting(nowNanos)) {
      return List.of();
    }
    // A failure aborts the whole copy, so start with the sources that are most likely to fail.
    List<Integer> available =
        usable.stream()
            .filter(slot -> sources.apply(slot).mayBeAsked(nowNanos))
            .sorted(Comparator.comparing(slot -> !sources.apply(slot).hasFailed()))
            .toList();
    return areEnough(available, nowNanos) ? available : List.of();
  }

  /** Returns the replaced operator and then its witnesses; empty while too few are available. */
  private List<Integer> withWitnesses(int replaced, long nowNanos) {
    if (countSources(slot -> !unusableSlots.contains(slot)) < transfer.witnesses()) {
      // Retry the unusable sources, because a migration cannot finish without them.
      unusableSlots.clear();
    }
    List<Integer> asked = new ArrayList<>(List.of(replaced));
    transfer.others().stream()
        .filter(slot -> !unusableSlots.contains(slot) && sources.apply(slot).mayBeAsked(nowNanos))
        .sorted(Comparator.comparing(slot -> sources.apply(slot).hasFailed()))
        .limit(transfer.witnesses())
        .forEach(asked::add);
    return asked.size() > transfer.witnesses() ? asked : List.of();
  }

  private boolean areEnough(List<Integer> asked, long nowNanos) {
    return countSources(slot -> asked.contains(slot) || sources.apply(slot).countsAsRead(nowNanos))
        >= transfer.sourcesNeeded();
  }

  void markUnusable(int slot) {
    unusableSlots.add(slot);
  }

  /** Returns whether too many operators refuse to send the shards, or send what cannot be used. */
  boolean isBlocked() {
    IntPredicate mayHoldData = slot -> !sources.apply(slot).isEmpty();
    int refusingCount =
        countSources(
            mayHoldData.and(
                slot -> unusableSlots.contains(slot) || sources.apply(slot).keepsRefusing()));
    int lostCount = countSources(mayHoldData.and(slot -> sources.apply(slot).hasLostItsData()));
    return transfer.purpose() == Purpose.REFILL
        && refusingCount > 0
        && transfer.others().size() - refusingCount - lostCount < transfer.sourcesNeeded();
  }

  private int countSources(IntPredicate isCounted) {
    return (int) transfer.others().stream().filter(isCounted::test).count();
  }
}
