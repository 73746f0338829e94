package network.wcn.domain.replication.coordination;

import com.dynatrace.hash4j.hashing.Hashing;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaMetadata.Vote;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.RequestTrailer;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.conditional.DecisionLog;
import network.wcn.domain.replication.conditional.DecisionLogFormat;
import network.wcn.domain.replication.conditional.Overwrite;
import network.wcn.domain.replication.coordination.PendingCalls.Purpose;
import network.wcn.domain.replication.quorum.ReadPlan;

/**
 * Coordinates a compare-and-set or an {@link Overwrite}, in the role of a CASPaxos proposer.
 *
 * <p>It collects promises from a quorum, and reads the record if those replicas disagree. It then
 * evaluates the condition and has a quorum accept the new {@link DecisionLog}. If the log contains
 * a write that a quorum lacks, that write is stored before the client gets its response. When a
 * higher ballot interferes, the proposer backs off and starts again.
 *
 * <pre>
 *  Preparing ─▶ (Reading) ─▶ Accepting ─▶ (Committing) ─▶ answer
 *    ▲   │ outbid                │ outbid
 *    │   ▼                       │
 *   Waiting ◀────────────────────┘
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

  private static final int WAKE_RETRY = -1;

  private sealed interface State {}

  private record Waiting() implements State {}

  private record Preparing(BallotRound votes) implements State {}

  /** The replicas that have promised hold different records. */
  private record Reading(MergedRecordRead read) implements State {}

  /** {@code uncommitted} is the proposal's write, or empty if a quorum already has it. */
  private record Accepting(BallotRound votes, Answer answer, Optional<StoredRecord> uncommitted)
      implements State {}

  private record Committing(int round, Answer answer, Set<Integer> holders) implements State {}

  /** Decides the request, given the log and the record that a quorum holds. */
  private interface Rule {
    DecisionLog.Proposal decide(
        DecisionLog log, Optional<StoredRecord> stored, long nowUnixSeconds);
  }

  private final Operation.Write write;
  private final long id;
  private final Rule rule;
  private State state = new Waiting();
  private RecordVersion ballot;
  private int ballots;
  private int pauses;
  private boolean hasJustPaused = true;
  private boolean hasProposed;

  ConditionalCoordination(Operation.Conditional request, CoordinationContext context) {
    this(
        request.write(),
        request.id(),
        (log, digest, now) -> log.decide(request, digest, now),
        context);
  }

  ConditionalCoordination(Overwrite overwrite, CoordinationContext context) {
    this(overwrite.write(), overwrite.id(), overwrite::decide, context);
  }

  private ConditionalCoordination(
      Operation.Write write, long id, Rule rule, CoordinationContext context) {
    super(context);
    this.write = write;
    this.id = id;
    this.rule = rule;
    this.ballot = write.version();
  }

  @Override
  void askFirst() {
    prepare();
  }

  private void prepare() {
    if (++ballots > MAX_BALLOTS) {
      refuse(
          Refusal.internal("too many concurrent conditional writes to this record; retry later"));
      return;
    }
    ReadPlan plan = context.plan();
    state = new Preparing(askForVotes(Optional.empty(), plan.order().subList(0, plan.first())));
  }

  private BallotRound askForVotes(Optional<Bytes> log, Collection<Integer> first) {
    BallotRound votes =
        new BallotRound(
            calls,
            calls.request(
                new Operation.GetExp(write.recordKey()),
                Optional.of(new RequestTrailer.Ballot(ballot, log))));
    votes.begin(first);
    return votes;
  }

  @Override
  void onReply(PendingCalls.Pending call, ReplicaReply reply) {
    if (calls.isAnswered()) {
      return;
    }
    switch (state) {
      case Preparing(BallotRound votes) -> count(votes, call, reply).ifPresent(this::onPromised);
      case Reading(MergedRecordRead read) -> read.onReply(call, unlessInexact(reply));
      case Accepting accepting ->
          count(accepting.votes, call, reply).ifPresent(_ -> commit(accepting));
      case Committing committing when committing.round == call.round() ->
          onCommitted(committing, call.replica(), reply);
      case Committing _, Waiting _ -> {}
    }
  }

  /** Returns the votes once a quorum has granted the ballot. */
  private Optional<Map<Integer, Vote>> count(
      BallotRound votes, PendingCalls.Pending call, ReplicaReply reply) {
    if (call.round() == votes.round()) {
      switch (votes.onReply(call.replica(), reply)) {
        case BallotRound.Result.Granted(var granted) -> {
          return Optional.of(granted);
        }
        case BallotRound.Result.Outbid(RecordVersion higher) -> retryAbove(higher);
        case BallotRound.Result.Failed(Refusal refusal) -> refuse(refusal);
        case BallotRound.Result.Open _ -> {}
      }
    }
    return Optional.empty();
  }

  /**
   * Rejects replies of the reference implementation. It does not report tombstones, and a new write
   * must exceed their versions.
   */
  private static ReplicaReply unlessInexact(ReplicaReply reply) {
    return reply
                instanceof
                ReplicaReply.Answered(StorageResponse.Succeeded(Answer.Found _, var metadata))
            && metadata.isEmpty()
        ? new ReplicaReply.Failed(ReplicaReply.Reason.BROKEN)
        : reply;
  }

  private void onPromised(Map<Integer, Vote> votes) {
    long now = context.nowUnixSeconds();
    Optional<DecisionLog> highest =
        votes.values().stream()
            .flatMap(vote -> vote.accepted().stream())
            .reduce(StoredRecord::merge)
            .filter(accepted -> accepted.header().kind() == PayloadKind.VALUE)
            .map(accepted -> DecisionLogFormat.decode(accepted.payload()))
            .orElse(Optional.of(DecisionLog.EMPTY));
    if (highest.isEmpty()) {
      refuse(Refusal.internal("this node cannot read the record's log of conditional writes"));
      return;
    }
    DecisionLog log = highest.get().withoutOldWrite(now).withoutFutureRequests(now);
    List<Optional<StoredRecord>> digests =
        votes.values().stream()
            .map(vote -> vote.digest().filter(digest -> digest.header().isRemembered(now)))
            .distinct()
            .toList();
    boolean needsValue = write instanceof Operation.SetExp;
    if (!needsValue && digests.stream().map(log::appliedTo).distinct().count() == 1) {
      propose(log, digests, votes.keySet());
      return;
    }
    MergedRecordRead read =
        new MergedRecordRead(
            write.recordKey(),
            calls,
            record ->
                propose(
                    log,
                    List.of(needsValue ? record : record.map(DecisionLog::digestOf)),
                    votes.keySet()),
            this::refuse);
    state = new Reading(read);
    read.begin();
  }

  /**
   * {@code digests} come from a quorum, and differ only in whether they include the write in {@code
   * log}.
   */
  private void propose(
      DecisionLog log, List<Optional<StoredRecord>> digests, Set<Integer> promised) {
    DecisionLog.Proposal proposal = rule.decide(log, digests.getFirst(), context.nowUnixSeconds());
    hasProposed = true;
    state =
        new Accepting(
            askForVotes(Optional.of(DecisionLogFormat.encode(proposal.log())), promised),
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
    state = new Committing(round, chosen.answer, new HashSet<>());
    // As a repair, the write is accepted even if it follows a version from the future.
    StoredRecord record = chosen.uncommitted.get();
    calls.askAll(
        context.quorum().replicas(),
        Purpose.QUERY,
        round,
        calls.request(
            PendingCalls.writeOf(write.recordKey(), record),
            Optional.of(new RequestTrailer.Repair(record.header()))));
  }

  private void onCommitted(Committing committing, int replica, ReplicaReply reply) {
    if (reply.isDone()) {
      committing.holders.add(replica);
    }
    if (context.quorum().isReachedBy(committing.holders)) {
      calls.answer(StorageResponse.of(committing.answer));
    } else if (calls.outstanding(Purpose.QUERY, committing.round) == 0) {
      refuse(Refusal.network("the record could not be written to a majority of its replicas"));
    }
  }

  /**
   * Retries with a higher ballot. If the ballot was merely stale, the retry is immediate. Otherwise
   * a competing proposer gets time to finish. Ballots are timestamps, so the pause is added to the
   * new ballot.
   */
  private void retryAbove(RecordVersion higher) {
    boolean wasOutOfDate = hasJustPaused && state instanceof Preparing;
    Duration pause = wasOutOfDate ? Duration.ZERO : nextPause();
    hasJustPaused = !wasOutOfDate;
    ballot = new RecordVersion(higher.micros() + 1 + pause.toNanos() / 1_000);
    if (wasOutOfDate) {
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
      case Waiting _, Preparing _, Reading _, Accepting _, Committing _ -> {}
    }
  }

  @Override
  void refuse(Refusal refusal) {
    super.refuse(hasProposed ? refusal.withUnknownOutcome() : refusal);
  }
}
