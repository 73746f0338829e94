package network.wcn.domain.transfer;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.repair.RepairReply;
import network.wcn.domain.transfer.ShardTransfer.Purpose;

/**
 * Decides which shards are copied next, from which operators, and when a shard is complete.
 *
 * <p>In a migration, the replaced operator is tried first, and is enough as a source. If it keeps
 * failing, its shards come from a majority of the other replicas.
 *
 * <p>In a rebuild, a shard is complete when a majority of its replicas, not counting this one, have
 * sent all of it: every acknowledged write is on one of them. Without such a majority, every other
 * replica sends what it has, including those that have lost data themselves, and the {@link
 * LossSurvey} decides whether that is enough. An operator that is unreachable or refuses may hold
 * the only copy, and is {@linkplain #awaitedSlots awaited} without a time limit. The others are
 * read meanwhile, so that forcing the database online loses only what that operator alone holds.
 *
 * <p>If a single source is not enough, a copy reads all reachable replicas, so that {@link
 * ShardCopy} can find a majority in compatible mode.
 *
 * <p>A rebuild first probes each operator, so that an empty one is not asked for thousands of empty
 * ranges. This also lets a new network start in which some operators run the reference, whose nodes
 * send nothing outside a migration: see {@link Finding#UNWRITTEN}.
 *
 * <p>This class is deterministic and does no I/O: the caller passes in the time, and runs the
 * probes and copies that it returns. Not thread-safe.
 */
public final class TransferSchedule {
  private static final long RETRY_INTERVAL_NANOS = 1_000_000_000L;

  /** Limits memory: a copy from several sources keeps an entry for each old value of its shards. */
  private static final int MAX_MULTI_SOURCE_SHARDS = ShardId.COUNT / 32;

  private final int maxCopies;
  private final Deque<TransferTask> waiting = new ArrayDeque<>();

  /** Tasks without an available source, which are retried once a second. */
  private final List<TransferTask> deferred = new ArrayList<>();

  private final Map<Integer, Running> inFlight = new HashMap<>();
  private final TransferSources sources;
  private final LossSurvey losses = new LossSurvey();
  private ShardSet newlyCompleted = ShardSet.EMPTY;
  private final int shardCount;
  private int completeShardCount;
  private int lastAttemptId;
  private long nextRetryNanos;

  /** Whether a source has changed since the deferred tasks were last tried. */
  private boolean hasSourceChanged;

  private boolean isBlocked;

  /**
   * Creates a schedule that copies without probing first.
   *
   * @param maxCopies how many copies may run at the same time
   * @throws IllegalArgumentException if {@code maxCopies} is less than 1
   */
  public TransferSchedule(Collection<ShardTransfer> plan, int maxCopies) {
    this(plan, maxCopies, TransferSources.unprobed(plan));
  }

  private TransferSchedule(Collection<ShardTransfer> plan, int maxCopies, TransferSources sources) {
    if (maxCopies < 1) {
      throw new IllegalArgumentException("at least 1 copy has to run, got " + maxCopies);
    }
    this.maxCopies = maxCopies;
    this.shardCount = plan.stream().mapToInt(ShardTransfer::count).sum();
    this.sources = sources;
    plan.forEach(transfer -> waiting.add(new TransferTask(transfer, sources::get, losses)));
  }

  /** Returns a schedule that copies from an operator only once a probe has found data there. */
  public static TransferSchedule ofRebuild(Collection<ShardTransfer> plan, int maxCopies) {
    return new TransferSchedule(plan, maxCopies, TransferSources.toProbe(plan));
  }

  /**
   * A request that asks whether the operator in slot {@code source} holds any record of some
   * shards.
   */
  public record Probe(ShardSet shards, int source) {}

  /** The result of a probe. */
  public enum Finding {
    /** The operator's database is complete, and holds no client's record in these shards. */
    EMPTY,
    /**
     * The operator refuses to send shards, but its database has counted no write since it started.
     * That counts as empty if the network has never had a migration, and no probe has found data.
     */
    UNWRITTEN,
    HOLDS_DATA
  }

  /**
   * One attempt to copy a transfer from the slots in {@code sources}, one after another, as {@link
   * ShardCopy} directs. There are no sources if a majority is known to be empty.
   *
   * @param isPartial whether the single source sends what it has, even if its database is
   *     incomplete
   * @param emptySlots the operators that are known to hold nothing
   */
  public record Attempt(
      int id,
      ShardTransfer transfer,
      List<Integer> sources,
      boolean isPartial,
      List<Integer> emptySlots) {
    public Attempt {
      sources = List.copyOf(sources);
      emptySlots = List.copyOf(emptySlots);
    }

    /** Creates an attempt whose sources have to be complete. */
    public Attempt(int id, ShardTransfer transfer, List<Integer> sources) {
      this(id, transfer, sources, /* isPartial= */ false, List.of());
    }

    public ShardSet shards() {
      return transfer.shards();
    }

    /** Returns one of the shards. They all have the same replicas, if there are any sources. */
    public ShardId anyShard() {
      return transfer.ranges().getFirst().first();
    }

    /**
     * Returns the sources that send only records of verified namespaces: those after the replaced
     * operator.
     */
    List<Integer> witnesses() {
      boolean isFromReplaced = transfer.replaced().stream().anyMatch(sources::contains);
      return isFromReplaced ? sources.subList(1, sources.size()) : List.of();
    }
  }

  private record Running(TransferTask task, List<Integer> sources, boolean isPartial) {}

  /** Why an operator did not send shards. */
  public enum FailureKind {
    /** The operator is unreachable, or its database fails. */
    FAILED,
    /** The operator refused. Nodes of the reference always do, unless a migration runs. */
    REFUSED,
    /** The operator's database is being rebuilt too, and may hold a part of the shards. */
    LACKS_SHARDS,
    /** Like {@link #LACKS_SHARDS}, but a probe has found no record of the shards there. */
    HAS_NOTHING,
    /** The operator sent records that cannot be stored, and would do so again. */
    UNUSABLE;

    /** Classifies the refusal of a request for shards. */
    public static FailureKind of(Refusal refusal) {
      if (refusal.kind() == Refusal.Kind.REFILLING) {
        return LACKS_SHARDS;
      }
      return refusal.code() == Refusal.Code.KEYSPACE_VERSION_MISMATCH ? REFUSED : FAILED;
    }
  }

  /**
   * The progress of the copies from one operator.
   *
   * @param shards how many shards it has sent
   * @param problem why its latest copy failed, if it did
   */
  public record SourceProgress(int shards, Optional<String> problem) {}

  /**
   * Returns the probes that are due. Report each result to {@link #probeSucceeded} or {@link
   * #probeFailed}.
   */
  public List<Probe> nextProbes(long nowNanos) {
    return sources.nextProbes(nowNanos);
  }

  /** Reports the result of a probe. */
  public void probeSucceeded(Probe probe, Finding finding) {
    sources.probeSucceeded(probe, finding);
    hasSourceChanged = true;
    isBlocked = false;
    if (finding == Finding.HOLDS_DATA) {
      retryDeferred();
    }
  }

  /** Reports that a probe failed. It is retried with backoff. */
  public void probeFailed(Probe probe, String reason, FailureKind failureKind, long nowNanos) {
    hasSourceChanged |= sources.probeFailed(probe, reason, failureKind, nowNanos);
  }

  /** Returns the polls that are due. Report each result to {@link #pollEnded}. */
  List<LossSurvey.Poll> nextPolls(long nowNanos) {
    return losses.nextPolls(nowNanos);
  }

  /** Reports the result of a poll; see {@link LossSurvey#onReply}. */
  void pollEnded(LossSurvey.Poll poll, RepairReply reply, boolean mayHaveHadData) {
    losses.onReply(poll, reply, mayHaveHadData);
    hasSourceChanged = true;
    if (sources.stream().findAny().isEmpty()) {
      retryDeferred(); // A single machine has no other answer to wait for.
    }
  }

  /**
   * Returns the copies to start now. Report each result to {@link #copySucceeded(int)}, {@link
   * #copyFailed} or {@link #copyPostponed}.
   */
  public List<Attempt> next(long nowNanos) {
    if (nowNanos - nextRetryNanos >= 0) {
      nextRetryNanos = nowNanos + RETRY_INTERVAL_NANOS;
      if (hasSourceChanged
          || sources.stream().anyMatch(candidate -> candidate.mayBeAsked(nowNanos))) {
        retryDeferred();
      }
    }
    List<Attempt> newAttempts = new ArrayList<>();
    List<TransferTask> toSweep = new ArrayList<>();
    while (inFlight.size() < maxCopies
        && !waiting.isEmpty()
        && multiSourceShardCount() < MAX_MULTI_SOURCE_SHARDS) {
      TransferTask task = waiting.remove();
      if (task.needsOnlySweep(nowNanos)) {
        toSweep.add(task);
        continue;
      }
      if (task.needsNoCopy(nowNanos)) {
        complete(task);
        continue;
      }
      TransferTask.Choice choice = task.choose(nowNanos);
      if (!choice.slots().isEmpty()) {
        newAttempts.add(begin(task, choice.slots(), choice.isPartial(), task.emptySlots(nowNanos)));
      } else if (task.mayEndWithoutMajority()) {
        complete(task);
      } else {
        deferred.add(task);
        isBlocked = isBlocked || task.isBlocked();
      }
    }
    if (!toSweep.isEmpty()) {
      List<Integer> emptySlots =
          toSweep.stream().flatMap(task -> task.emptySlots(nowNanos).stream()).distinct().toList();
      newAttempts.add(
          begin(TransferTask.merged(toSweep), List.of(), /* isPartial= */ false, emptySlots));
    }
    return newAttempts;
  }

  private Attempt begin(
      TransferTask task, List<Integer> sourceSlots, boolean isPartial, List<Integer> emptySlots) {
    sourceSlots.forEach(slot -> source(slot).beginCopy());
    inFlight.put(++lastAttemptId, new Running(task, sourceSlots, isPartial));
    return new Attempt(lastAttemptId, task.transfer, sourceSlots, isPartial, emptySlots);
  }

  /** Returns how many shards are being copied from more than one operator. */
  private int multiSourceShardCount() {
    return inFlight.values().stream()
        .filter(running -> running.sources.size() > 1)
        .mapToInt(running -> running.task.transfer.count())
        .sum();
  }

  private void retryDeferred() {
    waiting.addAll(deferred);
    deferred.clear();
    hasSourceChanged = false;
  }

  private TransferSource source(int slot) {
    return sources.get(slot);
  }

  private void complete(TransferTask task) {
    newlyCompleted = newlyCompleted.with(task.transfer.ranges());
    completeShardCount += task.transfer.count();
  }

  private Optional<Running> end(int id) {
    Optional<Running> ended = Optional.ofNullable(inFlight.remove(id));
    ended.ifPresent(running -> running.sources.forEach(slot -> source(slot).endCopy()));
    return ended;
  }

  /** Reports that all passes of a copy are complete, and its records are on our disk. */
  public void copySucceeded(int id) {
    end(id).ifPresent(this::copySucceeded);
  }

  private void copySucceeded(Running running) {
    for (int slot : running.sources) {
      TransferSource source = source(slot);
      source.addSentShards(running.task.transfer.count());
      // A partial copy does not show that a database is complete again.
      if (running.isPartial && source.hasLostItsData()) {
        continue;
      }
      if (source.hasFailed()) {
        isBlocked = false;
        retryDeferred();
      }
      source.clearFailures();
    }
    if (running.isPartial) {
      running.task.markRead(running.sources.getFirst());
      waiting.addFirst(running.task);
    } else {
      complete(running.task);
    }
  }

  /**
   * Reports that a copy failed at the operator in slot {@code failedSlot}. Earlier sources
   * succeeded.
   */
  public void copyFailed(
      int id, int failedSlot, String reason, FailureKind failureKind, long nowNanos) {
    end(id)
        .ifPresent(running -> {
          running.sources.stream()
              .takeWhile(slot -> slot != failedSlot)
              .forEach(slot -> source(slot).clearFailures());
          // A database of an early release refuses even a partial copy.
          boolean refusesPartialCopy = running.isPartial && failureKind == FailureKind.LACKS_SHARDS;
          source(failedSlot)
              .copyFailed(reason, refusesPartialCopy ? FailureKind.FAILED : failureKind, nowNanos);
          if (failureKind == FailureKind.UNUSABLE) {
            running.task.markUnusable(failedSlot);
          }
          hasSourceChanged = true;
          waiting.addFirst(running.task);
        });
  }

  /**
   * Reports that a copy failed for a reason unrelated to its sources. Their earlier failures are
   * cleared. Otherwise, while our disk stays full, those would add up until the sources count as
   * unavailable.
   */
  public void copyPostponed(int id) {
    end(id)
        .ifPresent(running -> {
          running.sources.stream()
              .map(this::source)
              .filter(source -> !source.hasLostItsData())
              .forEach(TransferSource::clearFailures);
          deferred.add(running.task);
        });
  }

  /**
   * Returns whether waiting will not help: too many operators refuse to send some shard, or send
   * records that cannot be stored. They are retried anyway.
   */
  public boolean isBlocked() {
    return isBlocked && !isComplete();
  }

  /**
   * Returns the slots of the operators without which a rebuild cannot finish. The result is empty
   * while anything can still be copied from others.
   */
  public SortedSet<Integer> awaitedSlots() {
    return onceStuck(TransferTask::awaited);
  }

  /**
   * Returns the slots of the operators whose loss a rebuild waits to be accepted, with {@link
   * LossSurvey#OWN} for ours. The result is empty while anything can still be copied.
   */
  SortedSet<Integer> lostSlots() {
    return onceStuck(TransferTask::lost);
  }

  private SortedSet<Integer> onceStuck(Function<TransferTask, List<Integer>> slotsOf) {
    SortedSet<Integer> slots = new TreeSet<>();
    List<TransferTask> running = inFlight.values().stream().map(Running::task).toList();
    for (Collection<TransferTask> tasks : List.of(running, waiting, deferred)) {
      for (TransferTask task : tasks) {
        if (task.transfer.purpose() == Purpose.REFILL) {
          if (!task.isStuck()) {
            return new TreeSet<>();
          }
          slots.addAll(slotsOf.apply(task));
        }
      }
    }
    return slots;
  }

  public boolean isComplete() {
    return completeShardCount == shardCount;
  }

  public int shardCount() {
    return shardCount;
  }

  public int completeCount() {
    return completeShardCount;
  }

  /** Returns the shards that were completed since the last call. */
  public ShardSet takeComplete() {
    ShardSet taken = newlyCompleted;
    newlyCompleted = ShardSet.EMPTY;
    return taken;
  }

  /** Returns the progress of each possible source, by slot. */
  public SortedMap<Integer, SourceProgress> sources() {
    return sources.report();
  }
}
