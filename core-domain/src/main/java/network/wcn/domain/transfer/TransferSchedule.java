package network.wcn.domain.transfer;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.transfer.TransferSource.State;

/**
 * Decides which shards are copied next, from whom, and when a shard has arrived.
 *
 * <p>In a migration the operator that is replaced is asked first, and is enough. If it keeps
 * failing, its shards come from a majority of the others.
 *
 * <p>In a refill a shard has arrived when a majority of the other replicas have sent it: one of
 * them holds any acknowledged write. Fewer are enough only if all the rest say that they have lost
 * their data, too, so that nobody has more. An operator that is silent or refuses may hold the only
 * copy, and is waited for without a time limit.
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
  private final SortedMap<Integer, TransferSource> sources = new TreeMap<>();

  /** What each operator that is probed could send. */
  private final SortedMap<Integer, ShardSet> toProbe = new TreeMap<>();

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
    this(plan, maxCopies, State.HOLDS_DATA);
  }

  private TransferSchedule(Collection<ShardTransfer> plan, int maxCopies, State ofSources) {
    if (maxCopies < 1) {
      throw new IllegalArgumentException("at least 1 copy has to run, got " + maxCopies);
    }
    this.maxCopies = maxCopies;
    this.shardCount = plan.stream().mapToInt(ShardTransfer::count).sum();
    for (ShardTransfer transfer : plan) {
      waiting.add(new TransferTask(transfer, this::source));
      Stream.concat(transfer.replaced().stream().boxed(), transfer.others().stream())
          .forEach(slot -> sources.computeIfAbsent(slot, _ -> new TransferSource(ofSources)));
    }
  }

  /** Returns a schedule that copies from an operator only once a probe has found data there. */
  public static TransferSchedule ofRefill(Collection<ShardTransfer> plan, int maxCopies) {
    TransferSchedule schedule = new TransferSchedule(plan, maxCopies, State.UNKNOWN);
    Map<Integer, List<ShardSet.Range>> ranges = new TreeMap<>();
    for (ShardTransfer transfer : plan) {
      for (int slot : transfer.others()) {
        ranges.computeIfAbsent(slot, _ -> new ArrayList<>()).addAll(transfer.ranges());
      }
    }
    ranges.forEach((slot, all) -> schedule.toProbe.put(slot, ShardSet.EMPTY.with(all)));
    return schedule;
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
   * {@link ShardCopy} says.
   */
  public record Attempt(int id, ShardTransfer transfer, List<Integer> sources) {
    public Attempt {
      sources = List.copyOf(sources);
    }

    public ShardSet shards() {
      return transfer.shards();
    }

    /** Returns the sources that send only their verified records: those after the replaced one. */
    List<Integer> witnesses() {
      boolean isFromReplaced = transfer.replaced().stream().anyMatch(sources::contains);
      return isFromReplaced ? sources.subList(1, sources.size()) : List.of();
    }
  }

  private record Running(TransferTask task, List<Integer> sources) {}

  /** Why an operator did not send shards. */
  public enum Miss {
    /** It does not answer, or its database fails. */
    FAILED,
    /** It refused. Nodes of the reference do so for ever, unless a migration runs. */
    REFUSED,
    /** Its database has lost them, too, and is being refilled. */
    LACKS_THEM,
    /** It sent what cannot be stored, and would do so again. */
    UNUSABLE;

    /** Returns what it means that an operator refuses to send shards. */
    public static Miss of(Refusal refusal) {
      if (refusal.equals(Refusal.refilling())) {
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
    List<Probe> begun = new ArrayList<>();
    toProbe.forEach((slot, shards) -> {
      if (source(slot).beginProbe(nowNanos)) {
        begun.add(new Probe(shards, slot));
      }
    });
    return begun;
  }

  /** A probe was answered. */
  public void probed(Probe probe, Finding finding) {
    source(probe.source())
        .found(
            switch (finding) {
              case EMPTY -> State.EMPTY;
              case UNWRITTEN -> State.UNWRITTEN;
              case HOLDS_DATA -> State.HOLDS_DATA;
            });
    markUnwritten();
    hasNews = true;
    isBlocked = false;
    if (finding == Finding.HOLDS_DATA) {
      lookAgain();
    }
  }

  /** A probe failed; it is repeated after a pause. */
  public void probeMissed(Probe probe, String why, Miss miss, long nowNanos) {
    TransferSource source = source(probe.source());
    boolean wasKnown = miss == Miss.LACKS_THEM ? source.hasLostItsData() : source.keepsRefusing();
    source.probeMissed(why, miss, nowNanos);
    hasNews |= !wasKnown && (source.hasLostItsData() || source.keepsRefusing());
    markUnwritten();
  }

  /** A database that has restarted has counted no write either: data elsewhere shows that. */
  private void markUnwritten() {
    boolean isDataKnown = sources.values().stream().anyMatch(one -> one.is(State.HOLDS_DATA));
    if (isDataKnown || sources.values().stream().allMatch(TransferSource::hasAnswered)) {
      for (TransferSource source : sources.values()) {
        if (source.is(State.UNWRITTEN)) {
          source.found(isDataKnown ? State.HOLDS_DATA : State.PRESUMED_EMPTY);
          hasNews = true;
        }
      }
    }
  }

  /** Returns what is to be copied now; each must be reported as copied or missed. */
  public List<Attempt> next(long nowNanos) {
    if (nowNanos - lookAgainNanos >= 0) {
      lookAgainNanos = nowNanos + SECOND;
      if (hasNews || sources.values().stream().anyMatch(one -> one.mayBeAsked(nowNanos))) {
        lookAgain();
      }
    }
    List<Attempt> begun = new ArrayList<>();
    while (inFlight.size() < maxCopies
        && !waiting.isEmpty()
        && shardsInVotes() < MAX_SHARDS_IN_VOTES) {
      TransferTask task = waiting.remove();
      if (task.needsNoCopy()) {
        complete(task);
        continue;
      }
      List<Integer> asked = task.sourcesToAsk(nowNanos);
      if (asked.isEmpty()) {
        held.add(task);
        isBlocked = isBlocked || task.isBlocked();
        continue;
      }
      asked.forEach(slot -> source(slot).beginCopy());
      inFlight.put(++attempts, new Running(task, asked));
      begun.add(new Attempt(attempts, task.transfer, asked));
    }
    return begun;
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
    return Objects.requireNonNull(sources.get(slot));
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
    end(id)
        .ifPresent(running -> {
          if (running.sources.stream().anyMatch(slot -> source(slot).hasFailed())) {
            isBlocked = false;
            lookAgain();
          }
          running.sources.forEach(slot -> source(slot).sent(running.task.transfer.count()));
          complete(running.task);
        });
  }

  /** A copy failed because of the operator of slot {@code failed}; those before it answered. */
  public void missed(int id, int failed, String why, Miss miss, long nowNanos) {
    end(id)
        .ifPresent(running -> {
          running.sources.stream()
              .takeWhile(slot -> slot != failed)
              .forEach(slot -> source(slot).recover());
          source(failed).copyMissed(why, miss, nowNanos);
          if (miss == Miss.UNUSABLE) {
            running.task.markUnusable(failed);
          }
          hasNews = true;
          waiting.addFirst(running.task);
        });
  }

  /** A copy failed through no fault of the operators that were asked. */
  public void postponed(int id) {
    end(id).map(Running::task).ifPresent(held::add);
  }

  /**
   * Returns whether waiting will not help: too many operators refuse to send some shard, or send
   * what cannot be stored. They are asked again all the same.
   */
  public boolean isBlocked() {
    return isBlocked && !isComplete();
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
    SortedMap<Integer, Sent> sent = new TreeMap<>();
    sources.forEach((slot, source) -> sent.put(slot, source.report()));
    return sent;
  }
}
