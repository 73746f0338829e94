package network.wcn.domain.repair;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import network.wcn.domain.keyspace.ShardSet;

/**
 * The node's side of repair: checks in with the database, and runs {@linkplain RepairSession
 * sessions} while it holds the database's lease. Not thread-safe.
 *
 * <pre>
 * state       status from the database               next state
 * any         another node leads                     Following
 * Following   this node leads                        Leading, from the database's history
 * Leading     this node leads, in a new generation   Leading, from the database's history
 * Leading     this node leads, as before             Leading
 * </pre>
 *
 * <p>{@link RepairLeader} chooses the sessions, and {@link PeerRepair} has the states of each.
 */
public final class RepairDriver {
  private sealed interface State {}

  /** Runs no session, and repeats the progress that the database has reported. */
  private record Following(RepairProgress progress) implements State {}

  private record Leading(RepairLeader leader) implements State {}

  private final long id;
  private final Neighbours neighbours;
  private State state = new Following(RepairProgress.NONE);

  /** As of the latest check-in. */
  private List<Integer> reachablePeers = List.of();

  private boolean isViewConfirmed;
  private boolean isTurnOfShards;

  /**
   * Creates a driver, which has to be replaced when the neighbours change.
   *
   * @param id distinguishes this node from the operator's other nodes
   */
  public RepairDriver(long id, Neighbours neighbours) {
    this.id = id;
    this.neighbours = neighbours;
  }

  public Neighbours neighbours() {
    return neighbours;
  }

  public boolean isViewConfirmed() {
    return isViewConfirmed;
  }

  /**
   * Notes that the view has been confirmed. Until then this node repairs nothing, because an
   * outdated view may lack a peer that GC has to wait for.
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
    return new RepairRequest.CheckIn(
        id,
        isViewConfirmed && !isClockWrong && neighbours.haveAnyQuorum(isReachable),
        leader().map(RepairLeader::generation).orElse(0L),
        leader().map(RepairLeader::history),
        switch (state) {
          case Following following -> following.progress;
          case Leading leading -> leading.leader.progress();
        },
        Optional.empty(),
        new RepairRequest.MissedUpdate(
            missed, leader().map(leader -> leader.fetchedMark(reachablePeers)).orElse(0L)));
  }

  private Optional<RepairLeader> leader() {
    return state instanceof Leading leading ? Optional.of(leading.leader) : Optional.empty();
  }

  /** Handles the database's reply to {@link #checkIn}. */
  public void onStatus(RepairReply.Status status, long nowUnixSeconds) {
    if (!status.isCallerLeader()) {
      state = new Following(status.progress());
      return;
    }
    RepairLeader leader =
        leader()
            .filter(current -> current.generation() == status.generation())
            .orElseGet(() -> new RepairLeader(neighbours, status));
    state = new Leading(leader);
    leader.onStatus(status, nowUnixSeconds);
    leader.updateCaughtUp(reachablePeers);
  }

  /** Returns the session that should make a step now, if any. */
  public Optional<RepairSession> next(
      IntPredicate isReachable, long nowUnixSeconds, long nowNanos) {
    Optional<RepairSession> ofShards =
        leader().flatMap(leader -> leader.nextOfShards(isReachable, nowNanos));
    Optional<RepairSession> full =
        leader().flatMap(leader -> leader.nextFull(isReachable, nowUnixSeconds, nowNanos));
    isTurnOfShards = !isTurnOfShards;
    return isTurnOfShards ? ofShards.or(() -> full) : full.or(() -> ofShards);
  }

  /** Handles the result of a step, and returns how long to pause before the next one. */
  public Duration onStep(
      RepairSession session,
      RepairSession.Step step,
      Duration took,
      long nowUnixSeconds,
      long nowNanos) {
    if (!(state instanceof Leading(RepairLeader leader))) {
      return Duration.ZERO;
    }
    Duration pause = leader.onStep(session, step, took, nowUnixSeconds, nowNanos);
    leader.updateCaughtUp(reachablePeers);
    return pause;
  }

  /** Returns why the latest attempt with a peer has failed, if it has. */
  public Optional<String> problem(int slot) {
    return leader().flatMap(leader -> leader.problem(slot));
  }
}
