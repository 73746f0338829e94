package network.wcn.domain.replication.coordination;

import com.dynatrace.hash4j.hashing.Hashing;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.operation.Turn;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.conditional.DecisionLog;
import network.wcn.domain.replication.conditional.DecisionLogFormat;
import network.wcn.domain.replication.conditional.LocalDecision;
import network.wcn.domain.replication.conditional.Observed;
import network.wcn.domain.replication.conditional.Overwrite;
import network.wcn.domain.replication.coordination.PendingCalls.Purpose;
import network.wcn.domain.replication.quorum.ReadPlan;

/**
 * Coordinates a compare-and-set or an {@link Overwrite}, in the role of a CASPaxos proposer.
 *
 * <p>It collects promises from a quorum, and reads the record if those replicas disagree. It then
 * evaluates the condition and has a quorum accept the new {@link DecisionLog}. If the log contains
 * a write that a quorum lacks, that write is stored before the client gets its response. When a
 * higher ballot interferes, the proposer backs off and starts again. It also waits while another
 * client has the {@link Turn}. A record's only replica is first asked for a {@link LocalDecision}.
 *
 * <pre>
 *  (Delegating) ─▶ Preparing ─▶ (Surveying) ─▶ (Reading) ─▶ Accepting ─▶ (Committing) ─▶ answer
 *                    ▲   │ outbid, or not its turn              │ outbid
 *                    │   ▼                                      │
 *                   Waiting ◀───────────────────────────────────┘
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
 * @see "docs/use/compare-and-set.md"
 */
final class ConditionalCoordination extends Coordination {
  /** After this many ballots the request fails, and the client tries another node. */
  private static final int MAX_BALLOTS = 24;

  /** How many times the backoff may double. */
  private static final int MAX_DOUBLINGS = 6;

  /** About how many ballots fit into the time after which a replica counts as slow. */
  private static final int BALLOTS_PER_HEDGE_DELAY = 8;

  /** Enough for a round trip to another continent. */
  private static final Duration SURVEY_TIMEOUT = Duration.ofMillis(300);

  /** Few, because each prepare request can disturb the client whose turn it is. */
  private static final int CHECKS_PER_TURN = 5;

  private static final int WAKE_RETRY = -1;

  private sealed interface State {}

  private record Waiting() implements State {}

  private record Preparing(BallotRound votes) implements State {}

  private record Delegating() implements State {}

  /**
   * A quorum has promised. The others are asked too, since a vote shows that a replica keeps two
   * versions.
   */
  private record Surveying(BallotRound votes, int wake) implements State {}

  /** The replicas that have promised hold different records. */
  private record Reading(MergedRecordRead read, ReferenceReplies inexact) implements State {}

  /** {@code uncommitted} is the proposal's write, or empty if a quorum already has it. */
  private record Accepting(BallotRound votes, Answer answer, Optional<StoredRecord> uncommitted)
      implements State {}

  private record Committing(int round, Answer answer, Set<Integer> holders, Set<Integer> full)
      implements State {}

  /** Only the promises of replicas that have not accepted the request count. */
  private record PreparingWithdrawal(BallotRound votes) implements State {}

  private record AcceptingWithdrawal(BallotRound votes) implements State {}

  /** Decides the request, given the log and the record that a quorum holds. */
  private interface Rule {
    DecisionLog.Proposal decide(DecisionLog log, Observed observed, long nowUnixSeconds);
  }

  private final Operation.Write write;
  private final long id;
  private final Rule rule;

  /** Empty for an overwrite. */
  private final Optional<Operation.CompareAndSet> request;

  private final boolean excludesReference;
  private Duration waitedForTurn = Duration.ZERO;
  private State state = new Waiting();
  private RecordVersion ballot;
  private int ballots;
  private int pauses;
  private boolean hasJustPaused = true;
  private boolean hasProposed;

  /** Whether the only replica may still decide the request itself. No ballot prevents that. */
  private boolean mayBeDecidedLocally;

  /** The replicas that had no room for the proposal. If there are any, it is being withdrawn. */
  private Set<Integer> fullReplicas = Set.of();

  ConditionalCoordination(
      Operation.CompareAndSet request, CoordinationContext context, boolean excludesReference) {
    super(context);
    this.write = request.write();
    this.id = request.id();
    this.rule = (log, observed, now) -> log.decide(request, observed, now);
    this.request = Optional.of(request);
    this.excludesReference = excludesReference;
    this.ballot = write.version();
  }

  ConditionalCoordination(Overwrite overwrite, CoordinationContext context) {
    super(context);
    this.write = overwrite.write();
    this.id = overwrite.id();
    this.rule = (log, observed, now) -> overwrite.decide(log, observed.digest(), now);
    this.request = Optional.empty();
    this.excludesReference = false;
    this.ballot = write.version();
  }

  @Override
  void askFirst() {
    if (request.isEmpty() || context.quorum().replicas().size() > 1) {
      prepare();
      return;
    }
    state = new Delegating();
    mayBeDecidedLocally = true;
    calls.askAll(
        context.quorum().replicas(),
        Purpose.QUERY,
        calls.newRound(),
        new ReplicaRequest.Decide(request.get(), context.nowUnixSeconds()));
  }

  private void onDelegated(ReplicaReply reply) {
    if (reply
        instanceof ReplicaReply.Answered(StorageResponse.Succeeded(Answer.Decided decided, _))) {
      calls.answer(StorageResponse.of(decided));
      return;
    }
    if (reply.isRefused(Refusal.Kind.DISK_FULL)) {
      mayBeDecidedLocally = false;
      refuse(Refusal.diskFull());
      return;
    }
    mayBeDecidedLocally =
        switch (reply) {
          case ReplicaReply.Failed(var reason) -> reason != ReplicaReply.Reason.UNREACHABLE;
          case ReplicaReply.Answered(StorageResponse.Refused(var refusal)) ->
              refusal.kind() != Refusal.Kind.DECLINED;
          case ReplicaReply.Answered _ -> false;
        };
    prepare();
  }

  private void prepare() {
    if (++ballots > MAX_BALLOTS) {
      refuse(
          Refusal.internal("too many concurrent conditional writes to this record; retry later"));
      return;
    }
    if (!fullReplicas.isEmpty()) {
      prepareWithdrawal(request.orElseThrow());
      return;
    }
    ReadPlan plan = context.plan();
    state =
        new Preparing(
            askForVotes(
                new ReplicaRequest.Prepare(write.recordKey(), ballot),
                plan.order().subList(0, plan.first())));
  }

  private BallotRound askForVotes(ReplicaRequest.Paxos step, Collection<Integer> first) {
    BallotRound votes = new BallotRound(calls, step);
    votes.begin(first);
    return votes;
  }

  @Override
  void onReply(PendingCalls.Pending call, ReplicaReply reply) {
    if (calls.isAnswered()) {
      return;
    }
    switch (state) {
      case Delegating _ -> onDelegated(reply);
      case Preparing(BallotRound votes) -> {
        if (isGranted(votes, call, reply)) {
          surveyIfNeeded(votes);
        }
      }
      case Surveying(BallotRound votes, _) when votes.round() == call.round() -> {
        var _ = votes.onReply(call.replica(), reply);
        if (!votes.awaitsVotes()) {
          onPromised(votes);
        }
      }
      case Reading(var read, var inexact) ->
          read.onReply(call, inexact.check(call.replica(), reply));
      case Accepting accepting -> {
        if (isGranted(accepting.votes, call, reply)) {
          commit(accepting);
        }
      }
      case PreparingWithdrawal(BallotRound votes) -> {
        if (isGranted(votes, call, reply)) {
          proposeWithdrawal(votes);
        }
      }
      case AcceptingWithdrawal(BallotRound votes) -> {
        if (isGranted(votes, call, reply)) {
          hasProposed = false;
          refuse(Refusal.diskFull());
        }
      }
      case Committing committing when committing.round == call.round() ->
          onCommitted(committing, call.replica(), reply);
      case Surveying _, Committing _, Waiting _ -> {}
    }
  }

  /** Counts a vote, and returns whether a quorum has granted the ballot. */
  private boolean isGranted(BallotRound votes, PendingCalls.Pending call, ReplicaReply reply) {
    if (call.round() == votes.round()) {
      switch (votes.onReply(call.replica(), reply)) {
        case BallotRound.Result.Granted _ -> {
          return true;
        }
        case BallotRound.Result.Outbid(RecordVersion higher) -> retryAbove(higher);
        case BallotRound.Result.Failed(Refusal refusal) -> onRoundFailed(votes, refusal);
        case BallotRound.Result.Open _ -> {}
      }
    }
    return false;
  }

  private void onRoundFailed(BallotRound votes, Refusal refusal) {
    if (state instanceof Accepting && request.isPresent() && !votes.fullReplicas().isEmpty()) {
      fullReplicas = votes.fullReplicas();
      retryAbove(ballot, Duration.ZERO);
    } else {
      refuse(fullReplicas.isEmpty() ? refusal : Refusal.diskFull());
    }
  }

  /** Asks the full replicas first, because the others may have accepted values of rivals too. */
  private void prepareWithdrawal(Operation.CompareAndSet withdrawn) {
    BallotRound votes =
        new BallotRound(
            calls,
            new ReplicaRequest.Prepare(write.recordKey(), ballot),
            vote ->
                DecisionLog.of(vote.accepted(), context.nowUnixSeconds())
                    .filter(log -> !log.mayHaveDecided(withdrawn))
                    .isPresent());
    state = new PreparingWithdrawal(votes);
    votes.begin(fullReplicas);
  }

  /** Proposes the highest log unchanged. Once it is chosen, no log of a lower ballot can be. */
  private void proposeWithdrawal(BallotRound promises) {
    state = new AcceptingWithdrawal(askToAccept(highestLog(promises).orElseThrow(), promises));
  }

  /** Returns the log with the highest ballot among the promises, or empty if it is unreadable. */
  private Optional<DecisionLog> highestLog(BallotRound promises) {
    Optional<StoredRecord> accepted =
        promises.granted().values().stream()
            .flatMap(vote -> vote.accepted().stream())
            .reduce(StoredRecord::merge);
    return DecisionLog.of(accepted, context.nowUnixSeconds());
  }

  private BallotRound askToAccept(DecisionLog log, BallotRound promises) {
    return askForVotes(
        new ReplicaRequest.Accept(write.recordKey(), ballot, DecisionLogFormat.encode(log, ballot)),
        promises.granted().keySet());
  }

  private void surveyIfNeeded(BallotRound votes) {
    boolean isNeeded =
        request.isPresent()
            && !excludesReference
            && votes.awaitsVotes()
            && votes.granted().values().stream()
                .flatMap(vote -> vote.digest().stream())
                .anyMatch(digest ->
                    DecisionLog.hasRecentTtlChange(digest.header(), context.nowUnixSeconds()));
    if (!isNeeded) {
      onPromised(votes);
      return;
    }
    int wake = calls.newRound();
    state = new Surveying(votes, wake);
    votes.askAll();
    calls.wakeAfter(wake, SURVEY_TIMEOUT);
  }

  private void onPromised(BallotRound promises) {
    long now = context.nowUnixSeconds();
    Optional<DecisionLog> highest = highestLog(promises);
    if (highest.isEmpty()) {
      refuse(Refusal.internal("this node cannot read the record's log of conditional writes"));
      return;
    }
    DecisionLog log = highest.get();
    List<Optional<StoredRecord>> digests =
        promises.granted().values().stream()
            .map(vote -> vote.digest().filter(digest -> digest.header().isRemembered(now)))
            .distinct()
            .toList();
    boolean needsValue = write instanceof Operation.SetExp;
    if (!needsValue && digests.stream().map(log::appliedTo).distinct().count() == 1) {
      propose(log, digests, promises);
      return;
    }
    ReferenceReplies inexact = new ReferenceReplies(promises.granted());
    MergedRecordRead read =
        new MergedRecordRead(
            write.recordKey(),
            calls,
            record -> {
              Optional<StoredRecord> found =
                  needsValue ? record : record.map(DecisionLog::digestOf);
              propose(log, List.of(inexact.withHiddenDeletes(found, now)), promises);
            },
            this::refuse);
    state = new Reading(read, inexact);
    read.begin();
  }

  /**
   * {@code digests} come from a quorum, and differ only in whether they include the write in {@code
   * log}.
   */
  private void propose(
      DecisionLog log, List<Optional<StoredRecord>> digests, BallotRound promises) {
    Observed observed =
        new Observed(
            digests.getFirst(), promises.lacksMap(), excludesReference || promises.haveAllVoted());
    DecisionLog.Proposal proposal = rule.decide(log, observed, context.nowUnixSeconds());
    Duration delay = request.map(own -> log.delayOf(proposal, own.turn())).orElse(Duration.ZERO);
    if (delay.compareTo(waitedForTurn) > 0) {
      Duration pause = delay.dividedBy(CHECKS_PER_TURN);
      waitedForTurn = waitedForTurn.plus(pause);
      retryAbove(ballot, pause);
      return;
    }
    hasProposed = true;
    state =
        new Accepting(
            askToAccept(proposal.log(), promises),
            proposal.answer(),
            digests.stream()
                .flatMap(digest -> proposal.log().writeMissingIn(digest).stream())
                .findAny());
  }

  private void commit(Accepting chosen) {
    if (chosen.uncommitted.isEmpty()) {
      calls.answer(StorageResponse.of(chosen.answer));
      return;
    }
    int round = calls.newRound();
    state = new Committing(round, chosen.answer, new HashSet<>(), new HashSet<>(0));
    // As a repair, the write is accepted even if it follows a version from the future.
    StoredRecord record = chosen.uncommitted.get();
    calls.askAll(
        context.quorum().replicas(),
        Purpose.QUERY,
        round,
        new ReplicaRequest.Repair(write.recordKey(), record));
  }

  private void onCommitted(Committing committing, int replica, ReplicaReply reply) {
    if (reply.isDone()) {
      committing.holders.add(replica);
    } else if (reply.isRefused(Refusal.Kind.DISK_FULL)) {
      committing.full.add(replica);
    }
    if (context.quorum().isReachedBy(committing.holders)) {
      calls.answer(StorageResponse.of(committing.answer));
    } else if (calls.outstanding(Purpose.QUERY, committing.round) == 0) {
      refuse(
          committing.full.isEmpty()
              ? Refusal.network("the record could not be written to a majority of its replicas")
              : Refusal.diskFull());
    }
  }

  /**
   * Retries with a higher ballot. If the ballot was merely stale, the retry is immediate. Otherwise
   * a competing proposer gets time to finish. Ballots are timestamps, so the pause is added to the
   * new ballot.
   */
  private void retryAbove(RecordVersion higher) {
    boolean wasOutOfDate = hasJustPaused && state instanceof Preparing;
    retryAbove(higher, wasOutOfDate ? Duration.ZERO : nextPause());
  }

  private void retryAbove(RecordVersion higher, Duration pause) {
    hasJustPaused = pause.isPositive();
    ballot = new RecordVersion(higher.micros() + 1 + pause.toNanos() / 1_000);
    if (pause.isZero()) {
      prepare();
    } else {
      state = new Waiting();
      calls.wakeAfter(WAKE_RETRY, pause);
    }
  }

  /** Returns a backoff with jitter, which is derived from the request's random ID. */
  private Duration nextPause() {
    long shortestNanos =
        Math.max(1, context.plan().hedgeDelay().toNanos() / BALLOTS_PER_HEDGE_DELAY);
    long drawn = Hashing.xxh3_64().hashLongLongToLong(id, ballot.micros());
    return Duration.ofNanos(
        shortestNanos + Math.floorMod(drawn, shortestNanos << Math.min(pauses++, MAX_DOUBLINGS)));
  }

  @Override
  void wakeUp(int wake) {
    if (calls.isAnswered()) {
      return;
    }
    switch (state) {
      case Waiting _ when wake == WAKE_RETRY -> prepare();
      case Preparing(BallotRound votes) when wake == votes.round() -> votes.askAll();
      case Accepting accepting when wake == accepting.votes.round() -> accepting.votes.askAll();
      case PreparingWithdrawal(BallotRound votes) when wake == votes.round() -> votes.askAll();
      case AcceptingWithdrawal(BallotRound votes) when wake == votes.round() -> votes.askAll();
      case Surveying survey when wake == survey.wake -> onPromised(survey.votes);
      case Waiting _,
          Delegating _,
          Preparing _,
          Surveying _,
          Reading _,
          Accepting _,
          PreparingWithdrawal _,
          AcceptingWithdrawal _,
          Committing _ -> {}
    }
  }

  @Override
  void refuse(Refusal refusal) {
    super.refuse(hasProposed || mayBeDecidedLocally ? refusal.withUnknownOutcome() : refusal);
  }
}
