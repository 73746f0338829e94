package network.wcn.domain.repair;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import network.wcn.domain.Backoff;
import network.wcn.domain.keyspace.ShardSet;

/**
 * The node's side of repair: decides when to run a {@link RepairSession} with which peer, and turns
 * the results into the database's {@link RepairHistory}.
 *
 * <p>Only the node that holds the database's lease runs sessions. It reports the history with each
 * check-in, and starts over from the database's copy when it loses the lease or the {@linkplain
 * DatabaseGc generation} changes.
 *
 * <p>A database that may have missed writes is compared with all peers at full speed. After that,
 * each peer is due every 12 hours, and sessions use a fifth of one thread. The session that has
 * taken the least time goes next, so a slow or Byzantine peer cannot hold up the others.
 *
 * <p>The sessions of {@link ShardCatchUp} take turns with these, and always pause, because the
 * writes may have been missed under overload.
 *
 * <p>Not thread-safe.
 */
public final class RepairDriver {
  /** Unless a repair is urgent, pause for four times the duration of each step. */
  private static final int PAUSE_FACTOR = 4;

  private static final Duration MAX_PAUSE = Duration.ofSeconds(5);
  private static final Duration URGENT_RETRY = Duration.ofSeconds(1);
  private static final Duration RETRY = Duration.ofSeconds(10);

  /**
   * The backoff before a session that has left differences is repeated, which costs another full
   * scan.
   */
  static final Backoff RESCAN_BACKOFF = new Backoff(Duration.ofSeconds(5), Duration.ofHours(1));

  static final String INCOMPLETE_FETCH = "some records could not be stored or read from a quorum";

  /**
   * The reports about an outage arrive as the peers reconnect. For this many check-ins after a
   * comparison has begun, they restart it, which is cheaper than reading their shards again
   * afterwards.
   */
  private static final int RECONNECT_CHECK_INS = 5;

  private final long id;
  private final Neighbours neighbours;
  private final Map<Integer, PeerAttempts> attemptsByPeer = new TreeMap<>();

  /** The database's latest status, present only while this node is the leader. */
  private Optional<RepairReply.Status> lease = Optional.empty();

  private RepairHistory history = RepairHistory.EMPTY;
  private RepairProgress progress = RepairProgress.NONE;
  private List<Integer> reachablePeers = List.of();
  private boolean isViewConfirmed;
  private ShardCatchUp shardCatchUp;
  private boolean isTurnOfShards;
  private long checkInsAsLeader;

  /** The attempts to repair with one peer, until one succeeds. */
  private static final class PeerAttempts {
    Optional<RepairSession> session = Optional.empty();
    Optional<String> problem = Optional.empty();
    long notBeforeNanos = Long.MIN_VALUE;
    long spentNanos;
    int scans;
    int unansweredCalls;
  }

  /**
   * Creates a driver, which has to be replaced when the neighbours change.
   *
   * @param id distinguishes this node from the operator's other nodes
   */
  public RepairDriver(long id, Neighbours neighbours) {
    this.id = id;
    this.neighbours = neighbours;
    this.shardCatchUp = new ShardCatchUp(neighbours);
  }

  public Neighbours neighbours() {
    return neighbours;
  }

  public boolean isViewConfirmed() {
    return isViewConfirmed;
  }

  /**
   * Notes that a current block or a majority has confirmed the view. Until then this node repairs
   * nothing, because an outdated view may lack a peer that GC has to wait for.
   */
  public void onViewConfirmed() {
    isViewConfirmed = true;
  }

  /**
   * Returns what to send to our database now. Call this every second, with the shards of {@link
   * PeerReports#nextDelivery}.
   */
  public RepairRequest.CheckIn checkIn(
      IntPredicate isReachable, boolean isClockWrong, ShardSet missed) {
    reachablePeers = neighbours.slots().stream().filter(isReachable::test).toList();
    long fetchedMark =
        lease.map(status -> shardCatchUp.fetchedMark(status.missed(), this::areEnough)).orElse(0L);
    return new RepairRequest.CheckIn(
        id,
        isViewConfirmed && !isClockWrong && neighbours.haveAnyQuorum(isReachable),
        generation(),
        lease.map(unused -> history),
        progress,
        Optional.empty(),
        new RepairRequest.MissedUpdate(missed, fetchedMark));
  }

  /**
   * Returns whether reported shards need no fetch from further peers. That takes a majority, unless
   * the database had to catch up without one, beside reference peers.
   */
  private boolean areEnough(IntPredicate isFetched) {
    if (neighbours.haveQuorum(isFetched)) {
      return true;
    }
    IntPredicate isSettled = isFetched.or(slot -> history.peer(slot).isReference());
    return !hasFetchedFromMajority()
        && neighbours.haveQuorum(isSettled)
        && reachablePeers.stream().allMatch(isSettled::test);
  }

  /** Handles the database's reply to {@link #checkIn}. */
  public void onStatus(RepairReply.Status status, long nowUnixSeconds) {
    if (!status.isCallerLeader() || status.generation() != generation()) {
      attemptsByPeer.clear();
      history = status.history();
      progress = status.progress();
      shardCatchUp = new ShardCatchUp(neighbours);
      checkInsAsLeader = 0;
    }
    if (++checkInsAsLeader <= RECONNECT_CHECK_INS) {
      attemptsByPeer
          .values()
          .forEach(attempts ->
              attempts.session =
                  attempts.session.filter(
                      session -> session.missedMark() == status.missed().mark()));
    }
    shardCatchUp.onStatus(status);
    lease = Optional.of(status).filter(RepairReply.Status::isCallerLeader);
    history = history.validFor(neighbours, nowUnixSeconds);
    updateCaughtUp();
  }

  private long generation() {
    return lease.map(RepairReply.Status::generation).orElse(0L);
  }

  /**
   * Marks the database as caught up once it has fetched from a majority, itself included. Every
   * acknowledged write is on a majority, and any two majorities overlap.
   *
   * <p>Reference peers, which do not support full repair, send nothing. If they are needed for that
   * majority, every reachable peer must be done instead.
   */
  private void updateCaughtUp() {
    if (lease.isEmpty() || history.caughtUpGeneration() == generation()) {
      return;
    }
    if (hasFetchedFromMajority()
        || (neighbours.haveQuorum(this::isDone)
            && reachablePeers.stream().allMatch(this::isDone))) {
      history = history.withCaughtUp(generation());
    }
  }

  private boolean hasFetchedFromMajority() {
    return neighbours.haveQuorum(slot -> isDone(slot) && !history.peer(slot).isReference());
  }

  private boolean isDone(int slot) {
    return history.peer(slot).isDoneIn(generation());
  }

  /** Returns the session that should make a step now, if any. */
  public Optional<RepairSession> next(
      IntPredicate isReachable, long nowUnixSeconds, long nowNanos) {
    IntPredicate isAvailable =
        isReachable.and(slot -> !isUrgent(slot) && !history.peer(slot).isReference());
    Optional<RepairSession> ofShards =
        lease.flatMap(status -> shardCatchUp.next(status, isAvailable, nowNanos));
    Optional<RepairSession> full = nextFull(isReachable, nowUnixSeconds, nowNanos);
    isTurnOfShards = !isTurnOfShards;
    return isTurnOfShards ? ofShards.or(() -> full) : full.or(() -> ofShards);
  }

  private Optional<RepairSession> nextFull(
      IntPredicate isReachable, long nowUnixSeconds, long nowNanos) {
    return lease.flatMap(status ->
        neighbours.slots().stream()
            .filter(slot -> isDue(slot, nowUnixSeconds) && isReachable.test(slot))
            .filter(slot -> attemptsWith(slot).notBeforeNanos <= nowNanos)
            .min(Comparator.comparingLong(slot -> attemptsWith(slot).spentNanos))
            .flatMap(slot -> sessionWith(slot, status)));
  }

  private Optional<RepairSession> sessionWith(int slot, RepairReply.Status status) {
    PeerAttempts attempts = attemptsWith(slot);
    if (attempts.session.filter(RepairSession::hasBegun).isEmpty()) {
      attempts.session =
          Optional.of(new RepairSession(neighbours, slot, neighbours.shards(), status, history));
    }
    return attempts.session;
  }

  private PeerAttempts attemptsWith(int slot) {
    return attemptsByPeer.computeIfAbsent(slot, unused -> new PeerAttempts());
  }

  private boolean isDue(int slot, long nowUnixSeconds) {
    RepairHistory.Peer peer = history.peer(slot);
    long period = peer.isReference() ? ReferenceGc.PROBE_SECONDS : RepairHistory.PERIOD_SECONDS;
    return isUrgent(slot) || nowUnixSeconds >= peer.syncedSeconds() + period;
  }

  /** Returns whether no fetch from a peer has completed in this generation. */
  private boolean isUrgent(int slot) {
    return history.peer(slot).generation() != generation();
  }

  /** Handles the result of a step, and returns how long to pause before the next one. */
  public Duration onStep(
      RepairSession session,
      RepairSession.Step step,
      Duration took,
      long nowUnixSeconds,
      long nowNanos) {
    if (shardCatchUp.runs(session)) {
      shardCatchUp.onStep(session, step, took, nowNanos);
      if (step instanceof RepairSession.Step.Advanced(var stepProgress)) {
        progress = progress.plus(stepProgress);
      }
      return pauseAfter(took);
    }
    int slot = session.peer();
    PeerAttempts attempts = attemptsWith(slot);
    if (!attempts.session.equals(Optional.of(session))) {
      return Duration.ZERO; // The session has been replaced.
    }
    boolean wasUrgent = isUrgent(slot);
    long retryNanos = nowNanos + (wasUrgent ? URGENT_RETRY : RETRY).toNanos();
    attempts.spentNanos += took.toNanos();
    attempts.problem = Optional.empty();
    attempts.unansweredCalls =
        step instanceof RepairSession.Step.Unsupported ? attempts.unansweredCalls + 1 : 0;
    switch (step) {
      case RepairSession.Step.Voting unused -> {}
      case RepairSession.Step.Advanced(var stepProgress) -> progress = progress.plus(stepProgress);
      case RepairSession.Step.Failed(String reason) -> {
        attempts.problem = Optional.of(reason);
        attempts.notBeforeNanos = retryNanos;
      }
      case RepairSession.Step.Unsupported unused -> {
        attempts.notBeforeNanos = retryNanos;
        if (ReferenceGc.appliesToPeer(history.peer(slot), attempts.unansweredCalls)) {
          attemptsByPeer.remove(slot);
          recordResult(slot, RepairHistory.Peer.ofReference(generation(), nowUnixSeconds));
        }
      }
      case RepairSession.Step.Finished result -> {
        if (result.hasFetchedAll()) {
          shardCatchUp.onFetched(session);
        }
        finish(slot, result, nowNanos);
      }
    }
    return wasUrgent ? Duration.ZERO : pauseAfter(took);
  }

  private static Duration pauseAfter(Duration took) {
    return Collections.min(List.of(took.multipliedBy(PAUSE_FACTOR), MAX_PAUSE));
  }

  /**
   * Records a finished session. This is where the evidence for tombstone GC arises: the peer counts
   * as confirmed as of the session's start.
   */
  private void finish(int slot, RepairSession.Step.Finished result, long nowNanos) {
    RepairHistory.Peer before = history.peer(slot);
    long confirmedBefore = before.isReference() ? 0 : before.confirmedSeconds();
    boolean isConfirmed = result.isPeerConfirmed();
    history = history.withHeldBytes(result.heldBytes());
    recordResult(
        slot,
        new RepairHistory.Peer(
            result.hasFetchedAll() ? generation() : before.generation(),
            result.hasFetchedAll() ? result.startSeconds() : before.fetchedSeconds(),
            isConfirmed ? result.startSeconds() : confirmedBefore,
            isConfirmed && result.hasFetchedAll()
                ? Math.max(result.settledSeconds(), before.settledSeconds())
                : before.settledSeconds(),
            isConfirmed ? 0 : before.missedRounds(),
            /* isReference= */ false));
    if (result.hasFetchedAll() && isConfirmed) {
      attemptsByPeer.remove(slot);
      return;
    }
    PeerAttempts attempts = attemptsWith(slot);
    attempts.session = Optional.empty();
    attempts.problem =
        Optional.of(result.hasFetchedAll() ? "it has not caught up yet" : INCOMPLETE_FETCH);
    attempts.notBeforeNanos = nowNanos + RESCAN_BACKOFF.after(++attempts.scans).toNanos();
  }

  private void recordResult(int slot, RepairHistory.Peer result) {
    history = history.withResult(slot, result, neighbours);
    updateCaughtUp();
  }

  /** Returns why the latest attempt with a peer has failed, if it has. */
  public Optional<String> problem(int slot) {
    return Optional.ofNullable(attemptsByPeer.get(slot))
        .flatMap(attempts -> attempts.problem)
        .or(() -> shardCatchUp.problem(slot));
  }
}
