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
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.transfer.ShardTransfer.Purpose;

/**
 * Decides which shards are copied next, from whom, and when a shard has arrived.
 *
 * <p>In a migration the operator that is replaced is asked first, and is enough. If it keeps
 * failing, its shards come from a majority of the others.
 *
 * <p>In a refill a shard has arrived when a majority of the other replicas have sent all of it: one
 * of them holds any acknowledged write. Without such a majority it has arrived when every other
 * replica has sent what it has, also those that have lost data themselves. An operator that is
 * silent or refuses may hold the only copy, and is {@linkplain #awaited awaited} without a time
 * limit. The others are read meanwhile, so that a release gives up only what that one alone holds.
 *
 * <p>Where one operator is not enough, a copy asks all that answer, so that {@link ShardCopy} has
 * their votes on old values.
 *
 * <p>A refill first probes each operator: one that holds no record need not be asked for thousands
 * of empty ranges. This also lets a new network start in which some operators run the reference,
 * whose nodes send nothing outside a migration: see {@link Finding#UNWRITTEN}.
 *
 * <p>Deterministic: the time goes in, probes and copies come out. Not safe for use by several
 * threads.
 */
public final class TransferSchedule {
  private static final long SECOND = 1_000_000_000L;

  /** Limits memory: a vote keeps an entry for each old value of its shards. */
  private static final int MAX_SHARDS_IN_VOTES = ShardId.COUNT / 32;

  private final int maxCopies;
  private final Deque<TransferTask> waiting = new ArrayDeque<>();

  /** Tasks without an available source; checked again once a second. */
  private final List<TransferTask> held = new ArrayList<>();

  private final Map<Integer, Running> inFlight = new HashMap<>();
  private final TransferSources sources;
  private ShardSet complete = ShardSet.EMPTY;
  private final int shardCount;
  private int completeShards;
  private int attempts;
  private long lookAgainNanos;

  /** Whether a source has changed since the held tasks were checked. */
  private boolean hasNews;

  private boolean isBlocked;

  /**
   * Makes a schedule of which nothing is done, and that copies without probing.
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
    plan.forEach(transfer -> waiting.add(new TransferTask(transfer, sources::get)));
  }

  /** Returns a schedule that copies from an operator only once a probe has found data there. */
  public static TransferSchedule ofRefill(Collection<ShardTransfer> plan, int maxCopies) {
    return new TransferSchedule(plan, maxCopies, TransferSources.toProbe(plan));
  }

  /** The question whether the operator of slot {@code source} holds any record of some shards. */
  public record Probe(ShardSet shards, int source) {}

  /** The answer to a probe. */
  public enum Finding {
    /** Its database is complete, and holds no client's record in these shards. */
    EMPTY,
    /**
     * It refuses to send shards, but its database has counted no write since it started. That
     * counts as empty in a network that has never had a migration, and in which no probe has found
     * data.
     */
    UNWRITTEN,
    HOLDS_DATA
  }

  /**
   * A transfer to be copied from the operators of the slots {@code sources}, one after another, as
   * {@link ShardCopy} says. There are no sources if a majority is known to be empty.
   *
   * @param isPartial whether its one source sends what it has, even if its database is incomplete
   */
  public record Attempt(int id, ShardTransfer transfer, List<Integer> sources, boolean isPartial) {
    public Attempt {
      sources = List.copyOf(sources);
    }

    /** Makes an attempt whose sources have to be complete. */
    public Attempt(int id, ShardTransfer transfer, List<Integer> sources) {
      this(id, transfer, sources, false);
    }

    public ShardSet shards() {
      return transfer.shards();
    }

    /** Returns one of the shards. They all have the same replicas, if there are any sources. */
    public ShardId anyShard() {
      return transfer.ranges().getFirst().first();
    }

    /** Returns the sources that send only their verified records: those after the replaced one. */
    List<Integer> witnesses() {
      boolean isFromReplaced = transfer.replaced().stream().anyMatch(sources::contains);
      return isFromReplaced ? sources.subList(1, sources.size()) : List.of();
    }
  }

  private record Running(TransferTask task, List<Integer> sources, boolean isPartial) {}

  /** Why an operator did not send shards. */
  public enum Miss {
    /** It does not answer, or its database fails. */
    FAILED,
    /** It refused. Nodes of the reference do so for ever, unless a migration runs. */
    REFUSED,
    /** Its database is being refilled, too, and may hold a part of them. */
    LACKS_THEM,
    /** The same, but a probe has found no record of them there. */
    HAS_NOTHING,
    /** It sent what cannot be stored, and would do so again. */
    UNUSABLE;

    /** Returns what it means that an operator refuses to send shards. */
    public static Miss of(Refusal refusal) {
      if (refusal.kind() == Refusal.Kind.REFILLING) {
        return LACKS_THEM;
      }
      return refusal.code() == Refusal.Code.KEYSPACE_VERSION_MISMATCH ? REFUSED : FAILED;
    }
  }

  /**
   * What has come from an operator.
   *
   * @param shards that it has sent
   * @param problem why its latest copy failed, if it did
   */
  public record Sent(int shards, Optional<String> problem) {}

  /** Returns the probes that are due; each must be reported as probed or missed. */
  public List<Probe> nextProbes(long nowNanos) {
    return sources.nextProbes(nowNanos);
  }

  /** A probe was answered. */
  public void probed(Probe probe, Finding finding) {
    sources.probed(probe, finding);
    hasNews = true;
    isBlocked = false;
    if (finding == Finding.HOLDS_DATA) {
      lookAgain();
    }
  }

  /** A probe failed; it is repeated after a pause. */
  public void probeMissed(Probe probe, String why, Miss miss, long nowNanos) {
    hasNews |= sources.probeMissed(probe, why, miss, nowNanos);
  }

  /** Returns what is to be copied now; each must be reported as copied or missed. */
  public List<Attempt> next(long nowNanos) {
    if (nowNanos - lookAgainNanos >= 0) {
      lookAgainNanos = nowNanos + SECOND;
      if (hasNews || sources.stream().anyMatch(one -> one.mayBeAsked(nowNanos))) {
        lookAgain();
      }
    }
    List<Attempt> begun = new ArrayList<>();
    List<TransferTask> toSweep = new ArrayList<>();
    while (inFlight.size() < maxCopies
        && !waiting.isEmpty()
        && shardsInVotes() < MAX_SHARDS_IN_VOTES) {
      TransferTask task = waiting.remove();
      if (task.needsOnlySweep(nowNanos)) {
        toSweep.add(task);
        continue;
      }
      if (task.needsNoCopy()) {
        complete(task);
        continue;
      }
      List<Integer> whole = task.sourcesToAsk(nowNanos);
      boolean isPartial = whole.isEmpty();
      List<Integer> asked = isPartial ? task.partialSource(nowNanos).stream().toList() : whole;
      if (asked.isEmpty()) {
        held.add(task);
        isBlocked = isBlocked || task.isBlocked();
        continue;
      }
      begun.add(begin(task, asked, isPartial));
    }
    if (!toSweep.isEmpty()) {
      begun.add(begin(TransferTask.merged(toSweep), List.of(), false));
    }
    return begun;
  }

  private Attempt begin(TransferTask task, List<Integer> asked, boolean isPartial) {
    asked.forEach(slot -> source(slot).beginCopy());
    inFlight.put(++attempts, new Running(task, asked, isPartial));
    return new Attempt(attempts, task.transfer, asked, isPartial);
  }

  /** Returns how many shards are being copied from more than one operator. */
  private int shardsInVotes() {
    return inFlight.values().stream()
        .filter(running -> running.sources.size() > 1)
        .mapToInt(running -> running.task.transfer.count())
        .sum();
  }

  private void lookAgain() {
    waiting.addAll(held);
    held.clear();
    hasNews = false;
  }

  private TransferSource source(int slot) {
    return sources.get(slot);
  }

  private void complete(TransferTask task) {
    complete = complete.with(task.transfer.ranges());
    completeShards += task.transfer.count();
  }

  private Optional<Running> end(int id) {
    Optional<Running> ended = Optional.ofNullable(inFlight.remove(id));
    ended.ifPresent(running -> running.sources.forEach(slot -> source(slot).endCopy()));
    return ended;
  }

  /** All passes of a copy are complete, and what they stored is on our disk. */
  public void copied(int id) {
    end(id).ifPresent(this::copied);
  }

  private void copied(Running running) {
    for (int slot : running.sources) {
      TransferSource source = source(slot);
      source.sent(running.task.transfer.count());
      // A partial copy does not show that a database is complete again.
      if (running.isPartial && source.hasLostItsData()) {
        continue;
      }
      if (source.hasFailed()) {
        isBlocked = false;
        lookAgain();
      }
      source.recover();
    }
    if (running.isPartial) {
      running.task.markRead(running.sources.getFirst());
      waiting.addFirst(running.task);
    } else {
      complete(running.task);
    }
  }

  /** A copy failed because of the operator of slot {@code failed}; those before it answered. */
  public void missed(int id, int failed, String why, Miss miss, long nowNanos) {
    end(id)
        .ifPresent(running -> {
          running.sources.stream()
              .takeWhile(slot -> slot != failed)
              .forEach(slot -> source(slot).recover());
          // A database of an early release refuses even a partial copy.
          boolean refusesParts = running.isPartial && miss == Miss.LACKS_THEM;
          source(failed).copyMissed(why, refusesParts ? Miss.FAILED : miss, nowNanos);
          if (miss == Miss.UNUSABLE) {
            running.task.markUnusable(failed);
          }
          hasNews = true;
          waiting.addFirst(running.task);
        });
  }

  /**
   * A copy failed through no fault of the operators that were asked. Their earlier failures are
   * cleared, or a disk that stays full would let them add up until the operators count as away.
   */
  public void postponed(int id) {
    end(id)
        .ifPresent(running -> {
          running.sources.stream()
              .map(this::source)
              .filter(source -> !source.hasLostItsData())
              .forEach(TransferSource::recover);
          held.add(running.task);
        });
  }

  /**
   * Returns whether waiting will not help: too many operators refuse to send some shard, or send
   * what cannot be stored. They are asked again all the same.
   */
  public boolean isBlocked() {
    return isBlocked && !isComplete();
  }

  /**
   * Returns the slots of the operators without which a refill cannot end; none while anything can
   * still be copied from others.
   */
  public SortedSet<Integer> awaited() {
    SortedSet<Integer> awaited = new TreeSet<>();
    List<TransferTask> running = inFlight.values().stream().map(Running::task).toList();
    for (Collection<TransferTask> tasks : List.of(running, waiting, held)) {
      for (TransferTask task : tasks) {
        if (task.transfer.purpose() == Purpose.REFILL) {
          if (!task.isStuck()) {
            return new TreeSet<>();
          }
          awaited.addAll(task.unread());
        }
      }
    }
    return awaited;
  }

  public boolean isComplete() {
    return completeShards == shardCount;
  }

  public int shardCount() {
    return shardCount;
  }

  public int completeCount() {
    return completeShards;
  }

  /** Returns the shards that have come since the last call. */
  public ShardSet takeComplete() {
    ShardSet taken = complete;
    complete = ShardSet.EMPTY;
    return taken;
  }

  /** Returns what has come from each operator that can be asked, by slot. */
  public SortedMap<Integer, Sent> sources() {
    return sources.report();
  }
}
