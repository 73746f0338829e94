package network.wcn.domain.atomic.coordination;

import com.dynatrace.hash4j.hashing.Hashing;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import network.wcn.domain.Bytes;
import network.wcn.domain.atomic.log.KeyLog;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.operation.Turn;
import network.wcn.domain.quorum.ReadPlan;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.coordination.CoordinationContext;
import network.wcn.domain.replication.coordination.ParentCoordination;
import network.wcn.domain.replication.coordination.PendingCalls;

/**
 * A CASPaxos proposer. {@link KeyCoordination} supplies the log, and decides what to propose.
 *
 * <p>The proposer collects promises from a quorum, lets the subclass examine them, and has a quorum
 * accept the proposal, which is then <em>chosen</em>. Writes that a quorum lacks are committed
 * afterwards. When a higher ballot interferes, the proposer backs off and starts again. It also
 * waits while another client has the {@link Turn}. If there is only one replica, that replica is
 * first asked to run all steps itself.
 *
 * <p>The invariant is that chosen logs form a single chain. Each proposal is derived from the
 * accepted log with the highest ballot in a quorum of promises, and that quorum overlaps the quorum
 * of every log chosen with a lower ballot. An outcome is reported only after its log is chosen. If
 * the proposer fails while its proposal may still be chosen, it reports an unknown outcome.
 *
 * <pre>
 *  (Delegating) ─▶ Preparing ─▶ (Examining) ─▶ Accepting ─▶ (Committing) ─▶ answer
 *                    ▲   │ outbid, or not its turn  │ outbid
 *                    │   ▼                          │
 *                   Waiting ◀───────────────────────┘
 * </pre>
 *
 * <p>Replicas with full disks promise, but refuse to accept a new value. Others may have accepted
 * it, and a later proposer could then choose it. So the proposer withdraws the request before it
 * reports the failure: with a higher ballot, it has a quorum accept a log without the request.
 *
 * <pre>
 *  Accepting ─▶ PreparingWithdrawal ─▶ AcceptingWithdrawal ─▶ "the disk is full"
 * </pre>
 *
 * @see "docs/internals/atomic-keys.md"
 */
abstract class Proposer extends ParentCoordination {
  /** After this many ballots the request fails, and the client tries another node. */
  private static final int MAX_BALLOTS = 24;

  /** How many times the backoff may double. */
  private static final int MAX_DOUBLINGS = 6;

  /**
   * The shortest backoff is the hedge delay divided by this number. That gives about the duration
   * of one ballot.
   */
  private static final int BALLOTS_PER_HEDGE_DELAY = 8;

  /**
   * How many times a waiting request checks whether another client's turn has ended. The number is
   * low, because each prepare request can disturb the client whose turn it is.
   */
  private static final int CHECKS_PER_TURN = 5;

  /** After this many pauses, a request gets a {@linkplain #headStart head start}. */
  private static final int PAUSES_BEFORE_HEAD_START = 3;

  /** Keeps the head starts of many competitors from adding up to a ballot far in the future. */
  private static final long MAX_HEAD_START_MICROS = 1_000_000;

  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  /** Negative, because the timer of a ballot round has the round's number as its ID. */
  private static final int BACKOFF_TIMER_ID = -1;

  private sealed interface State {}

  private record Waiting() implements State {}

  /** The only replica has been asked to decide the request by itself. */
  private record Delegating() implements State {}

  private record Preparing(BallotRound votes) implements State {}

  /** A quorum has promised, and the subclass makes further calls. */
  private record Examining(
      BiConsumer<PendingCalls.Pending, ReplicaReply> onReply, IntConsumer onWake)
      implements State {}

  private record Accepting(BallotRound votes, Runnable whenChosen) implements State {}

  /**
   * The prepare phase of a withdrawal. Only the promises of replicas that have not accepted the
   * request count.
   */
  private record PreparingWithdrawal(BallotRound votes) implements State {}

  private record AcceptingWithdrawal(BallotRound votes) implements State {}

  private final long jitterSeed;
  private final RecordVersion firstBallot;
  private Duration waitedForTurn = Duration.ZERO;
  private State state = new Waiting();
  private RecordVersion ballot;
  private int ballotCount;
  private int pauseCount;

  /** Whether the current ballot is the first one, or follows a pause. */
  private boolean isFirstOrAfterPause = true;

  /** Whether a replica may have accepted the client's request, so that a failure is ambiguous. */
  private boolean hasProposed;

  /**
   * Whether the only replica may still decide the delegated request. A higher ballot cannot cancel
   * that request.
   */
  private boolean isDelegatedOutcomeUnknown;

  /** The replicas that had no room for the proposal. If there are any, it is being withdrawn. */
  private Set<Integer> diskFullReplicas = Set.of();

  Proposer(CoordinationContext context, RecordVersion firstBallot, long jitterSeed) {
    super(context);
    this.firstBallot = firstBallot;
    this.ballot = firstBallot;
    this.jitterSeed = jitterSeed;
  }

  /**
   * Returns the request that lets a record's only replica decide by itself, or empty if it cannot.
   */
  abstract Optional<ReplicaRequest> localRequest();

  abstract ReplicaRequest prepareRequest();

  /**
   * Called once a quorum has promised. Must continue, now or later, with {@link #propose}, {@link
   * #deferForTurn} or {@link #refuse}.
   */
  abstract void onPromised(BallotRound promises);

  /** Returns whether this proposer decides a client's write, whose outcome can be unknown. */
  abstract boolean isForClient();

  /** Returns whether an acceptor's state shows that it has not accepted the request. */
  abstract boolean lacksRequest(ReplicaMetadata.Promise promise);

  /** Returns an accept request that proposes the latest of these logs again, unchanged. */
  abstract ReplicaRequest acceptUnchanged(BallotRound promises);

  final RecordVersion ballot() {
    return KeyLog.ballotFrom(ballot);
  }

  @Override
  protected final void askFirst() {
    Optional<ReplicaRequest> local =
        context.quorum().replicas().size() > 1 ? Optional.empty() : localRequest();
    if (local.isEmpty()) {
      prepare();
      return;
    }
    state = new Delegating();
    isDelegatedOutcomeUnknown = true;
    calls.askAll(context.quorum().replicas(), calls.newRound(), local.get());
  }

  private void onDelegated(ReplicaReply reply) {
    if (reply
        instanceof
        ReplicaReply.Answered(StorageResponse.Succeeded(Answer.Decided decided, var unused))) {
      calls.answer(StorageResponse.of(decided));
      return;
    }
    if (reply.isRefused(Refusal.Kind.DISK_FULL)) {
      isDelegatedOutcomeUnknown = false;
      refuse(Refusal.diskFull());
      return;
    }
    isDelegatedOutcomeUnknown =
        switch (reply) {
          case ReplicaReply.Failed(var reason) -> reason != ReplicaReply.Reason.UNREACHABLE;
          case ReplicaReply.Answered(StorageResponse.Refused(var refusal)) ->
              refusal.kind() != Refusal.Kind.DECLINED;
          case ReplicaReply.Answered unused -> false;
        };
    prepare();
  }

  private void prepare() {
    if (++ballotCount > MAX_BALLOTS) {
      refuse(Refusal.internal("too many concurrent conditional writes to this key; retry later"));
      return;
    }
    if (!diskFullReplicas.isEmpty()) {
      prepareWithdrawal();
      return;
    }
    ReadPlan plan = context.plan();
    state = new Preparing(askForVotes(prepareRequest(), plan.order().subList(0, plan.first())));
  }

  private BallotRound askForVotes(ReplicaRequest step, Collection<Integer> first) {
    BallotRound votes = new BallotRound(calls, step);
    votes.begin(first);
    return votes;
  }

  @Override
  protected final void onReply(PendingCalls.Pending call, ReplicaReply reply) {
    if (nested.onReply(call, reply) || calls.isAnswered()) {
      return;
    }
    switch (state) {
      case Delegating unused -> onDelegated(reply);
      case Preparing(BallotRound votes) -> {
        if (countVote(votes, call, reply)) {
          onPromised(votes);
        }
      }
      case Examining examining -> examining.onReply.accept(call, reply);
      case Accepting(BallotRound votes, Runnable whenChosen) -> {
        if (countVote(votes, call, reply)) {
          whenChosen.run();
        }
      }
      case PreparingWithdrawal(BallotRound votes) -> {
        if (countVote(votes, call, reply)) {
          proposeWithdrawal(votes);
        }
      }
      case AcceptingWithdrawal(BallotRound votes) -> {
        if (countVote(votes, call, reply)) {
          hasProposed = false;
          refuse(Refusal.diskFull());
        }
      }
      case Waiting unused -> {}
    }
  }

  /** Counts a vote, and returns whether a quorum has granted the ballot. */
  private boolean countVote(BallotRound votes, PendingCalls.Pending call, ReplicaReply reply) {
    if (call.round() == votes.round()) {
      switch (votes.onReply(call.replica(), reply)) {
        case BallotRound.Result.Granted unused -> {
          return true;
        }
        case BallotRound.Result.Outbid(RecordVersion higher) -> retryAbove(higher);
        case BallotRound.Result.Failed(Refusal refusal) -> onRoundFailed(votes, refusal);
        case BallotRound.Result.Open unused -> {}
      }
    }
    return false;
  }

  private void onRoundFailed(BallotRound votes, Refusal refusal) {
    if (state instanceof Accepting && !votes.diskFullReplicas().isEmpty()) {
      diskFullReplicas = votes.diskFullReplicas();
      prepareAgain();
    } else {
      // Report a full disk even if another replica failed for a different reason, because that
      // error makes a read fall back to KeyReadWithoutBallot.
      boolean lacksRoom =
          !diskFullReplicas.isEmpty() || (!isForClient() && !votes.diskFullReplicas().isEmpty());
      refuse(lacksRoom ? Refusal.diskFull() : refusal);
    }
  }

  /**
   * Starts the withdrawal at the replicas whose disks are full, because the others may also have
   * accepted the values of competing proposers.
   */
  private void prepareWithdrawal() {
    BallotRound votes = new BallotRound(calls, prepareRequest(), this::lacksRequest);
    state = new PreparingWithdrawal(votes);
    votes.begin(diskFullReplicas);
  }

  /** Proposes the highest log unchanged. Once it is chosen, no log of a lower ballot can be. */
  private void proposeWithdrawal(BallotRound promises) {
    state =
        new AcceptingWithdrawal(
            askForVotes(acceptUnchanged(promises), promises.promises().keySet()));
  }

  /** Ignores the replies to earlier rounds, while nested steps run. */
  final void awaitSteps() {
    examine((unused, ignored) -> {}, unused -> {});
  }

  /** Routes replies and timers to the subclass until it moves to the next state. */
  final void examine(BiConsumer<PendingCalls.Pending, ReplicaReply> onReply, IntConsumer onWake) {
    state = new Examining(onReply, onWake);
  }

  /**
   * Schedules a retry and returns true if the request has not yet waited for {@code delay} in
   * total.
   */
  final boolean deferForTurn(Duration delay) {
    if (delay.compareTo(waitedForTurn) <= 0) {
      return false;
    }
    Duration pause = delay.dividedBy(CHECKS_PER_TURN);
    waitedForTurn = waitedForTurn.plus(pause);
    retryAbove(ballot(), pause);
    return true;
  }

  /**
   * Waits for a turn of the maximum length, and then prepares again. Its holder may need all that
   * time for one ballot, which any prepare request would outbid. So this only reads the log.
   *
   * @param hasEnded tests the encoded log that {@code replica} has at {@code logKey}
   * @return false if the request has waited long enough, and has to go on now
   */
  final boolean pollUntil(int round, int replica, RecordKey logKey, Predicate<Bytes> hasEnded) {
    if (waitedForTurn.toMillis() >= Turn.MAX_HOLD_MILLIS) {
      return false;
    }
    waitedForTurn = waitedForTurn.plus(POLL_INTERVAL);
    examine(
        (call, reply) -> {
          if (call.round() == round
              && reply
                  instanceof
                  ReplicaReply.Answered(
                      StorageResponse.Succeeded(Answer.Found(var log), var unused))
              && log.stream().allMatch(found -> hasEnded.test(found.value()))) {
            prepareAfterWaiting();
          }
        },
        timerId -> {
          if (timerId == round && !pollUntil(round, replica, logKey, hasEnded)) {
            prepareAfterWaiting();
          }
        });
    calls.ask(replica, round, calls.plainRequest(new Operation.Get(logKey)));
    calls.wakeAfter(round, POLL_INTERVAL);
    return true;
  }

  private void prepareAfterWaiting() {
    prepareAgain();
    isFirstOrAfterPause = true;
  }

  /** Asks the replicas to accept a log, beginning with {@code first}. */
  final void propose(ReplicaRequest accept, Collection<Integer> first, Runnable whenChosen) {
    hasProposed = isForClient();
    state = new Accepting(askForVotes(accept, first), whenChosen);
  }

  /** Has a log accepted and committed at once, or runs {@code otherwise} with the same ballot. */
  final void proposeAndCommit(ThreeReplicaCommit attempt, Runnable whenStored, Runnable otherwise) {
    hasProposed = isForClient();
    awaitSteps();
    nested.begin(
        attempt,
        response -> (response instanceof StorageResponse.Succeeded ? whenStored : otherwise).run());
  }

  /** Grants a request that takes several steps the full number of ballots for the next one. */
  final void resetBallotCount() {
    ballotCount = 0;
  }

  /** Starts over after a pause. This does not count towards the limit of ballots. */
  final void repeatPrepareAfter(Duration pause) {
    ballotCount--;
    retryAbove(ballot(), pause);
  }

  /** Starts over at once, with the next ballot. */
  final void prepareAgain() {
    retryAbove(ballot(), Duration.ZERO);
  }

  /**
   * Retries with a higher ballot. If the first prepare, or the first after a pause, was outbid, our
   * ballot was probably just too old, and the retry is immediate. Otherwise a competing proposer
   * gets time to finish. Ballots are timestamps, so the pause is added to the new ballot.
   */
  private void retryAbove(RecordVersion higher) {
    boolean wasBallotStale = isFirstOrAfterPause && state instanceof Preparing;
    if (wasBallotStale) {
      retryAbove(headStart(higher), Duration.ZERO);
    } else {
      retryAbove(higher, nextPause());
    }
  }

  /**
   * Returns a ballot that is ahead of the clock, if the request keeps losing. Otherwise a steady
   * writer would starve it, because each new request begins with a newer timestamp.
   */
  private RecordVersion headStart(RecordVersion higher) {
    if (pauseCount < PAUSES_BEFORE_HEAD_START) {
      return higher;
    }
    long ahead =
        Math.min(
            higher.micros() + context.plan().hedgeDelay().toNanos() / 1_000,
            firstBallot.micros() + MAX_HEAD_START_MICROS);
    return new RecordVersion(Math.max(higher.micros(), ahead));
  }

  private void retryAbove(RecordVersion higher, Duration pause) {
    isFirstOrAfterPause = pause.isPositive();
    ballot = new RecordVersion(higher.micros() + 1 + pause.toNanos() / 1_000);
    if (pause.isZero()) {
      prepare();
    } else {
      state = new Waiting();
      calls.wakeAfter(BACKOFF_TIMER_ID, pause);
    }
  }

  /** Returns a backoff with jitter, which is derived from the request's random ID. */
  private Duration nextPause() {
    long shortestNanos =
        Math.max(1, context.plan().hedgeDelay().toNanos() / BALLOTS_PER_HEDGE_DELAY);
    long jitter = Hashing.xxh3_64().hashLongLongToLong(jitterSeed, ballot.micros());
    return Duration.ofNanos(
        shortestNanos
            + Math.floorMod(jitter, shortestNanos << Math.min(pauseCount++, MAX_DOUBLINGS)));
  }

  @Override
  protected final void wakeUp(int timerId) {
    if (nested.wakeUp(timerId) || calls.isAnswered()) {
      return;
    }
    switch (state) {
      case Waiting unused when timerId == BACKOFF_TIMER_ID -> prepare();
      case Preparing(BallotRound votes) when timerId == votes.round() -> votes.askAll();
      case Accepting accepting when timerId == accepting.votes.round() -> accepting.votes.askAll();
      case PreparingWithdrawal(BallotRound votes) when timerId == votes.round() -> votes.askAll();
      case AcceptingWithdrawal(BallotRound votes) when timerId == votes.round() -> votes.askAll();
      case Examining examining -> examining.onWake.accept(timerId);
      case Waiting unused -> {}
      case Delegating unused -> {}
      case Preparing unused -> {}
      case Accepting unused -> {}
      case PreparingWithdrawal unused -> {}
      case AcceptingWithdrawal unused -> {}
    }
  }

  @Override
  public final void refuse(Refusal refusal) {
    super.refuse(hasProposed || isDelegatedOutcomeUnknown ? refusal.withUnknownOutcome() : refusal);
  }
}
