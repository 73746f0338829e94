package network.wcn.domain.atomic.coordination;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.wcn.domain.Bytes;
import network.wcn.domain.atomic.log.KeyLog;
import network.wcn.domain.atomic.log.KeyLogFormat;
import network.wcn.domain.atomic.log.KeyRead;
import network.wcn.domain.atomic.log.KeyState;
import network.wcn.domain.atomic.log.KeyStep;
import network.wcn.domain.atomic.log.KeyTime;
import network.wcn.domain.atomic.log.MapPurge;
import network.wcn.domain.atomic.log.ScannedFields;
import network.wcn.domain.map.FieldFilter;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.operation.Turn;
import network.wcn.domain.operation.UpdateId;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.KeyView;
import network.wcn.domain.replication.LogStatus;
import network.wcn.domain.replication.ReplicaClocks;
import network.wcn.domain.replication.ReplicaMetadata.Promise;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.coordination.CoordinationContext;
import network.wcn.domain.replication.coordination.MapReadCoordination;
import network.wcn.domain.replication.coordination.RecordRead;
import network.wcn.domain.replication.coordination.StepQueue;

/**
 * Runs a {@link KeyStep} as the {@link Proposer} of its key's {@link KeyLog}. Once a quorum has
 * promised, it does this:
 *
 * <ol>
 *   <li>If the quorum's clocks are far apart, it waits for those of the other replicas.
 *   <li>If the latest log has writes that a quorum may lack, it commits them and starts over. It
 *       also starts over if a promise may be older than their commit.
 *   <li>It reads whatever the replicas disagree on, by the rules of plain reads.
 *   <li>If only some clocks show that one of these records has expired, it waits until all do, and
 *       starts over.
 *   <li>For a step on the whole map, it scans the fields.
 *   <li>It decides, and has the new log accepted and committed. Only that acceptance proves that no
 *       other step was chosen during these reads, so an atomic read needs it too.
 * </ol>
 *
 * <p>A scan takes longer than a whole ballot of a small update, so steady writers would outbid it
 * every time. A step that keeps losing after a scan therefore first logs a {@link Turn}.
 *
 * @see "docs/internals/atomic-keys.md"
 */
public final class KeyCoordination extends Proposer {
  /** Without competitors, a step needs at most this many ballots. */
  private static final int SLOW_BALLOTS_WITHOUT_TURN = 3;

  /** A scan, and the highest version that the log had written by then. */
  private record Scan(ScannedFields found, RecordVersion latest) {}

  private final KeyStep step;
  private final KeySelection selection;
  private long viewUnixMillis;
  private Optional<Scan> scan = Optional.empty();

  /** The last ballot with which this coordinator has committed a log. */
  private RecordVersion committedBallot = RecordVersion.NONE;

  /** The ballot of a log without writes that an earlier round of promises has shown. */
  private RecordVersion seenBallot = RecordVersion.NONE;

  /** The time of a log that an earlier round of promises has shown to be ahead of its clocks. */
  private long seenTimeMillis;

  /** The earliest of the times that the rounds of promises may have reached. */
  private long firstReachedMillis = Long.MAX_VALUE;

  /** Whether the step has needed a scan, or pages of a map with many deleted fields. */
  private boolean isSlow;

  /** The ballots of a slow step since it last made progress or claimed a turn. */
  private int slowBallots;

  /** The turn that this coordinator has claimed. */
  private Optional<Turn> ownTurn = Optional.empty();

  public KeyCoordination(KeyStep step, CoordinationContext context) {
    super(
        context,
        step.id().map(UpdateId::time).orElse(new RecordVersion(context.nowUnixMillis() * 1_000)),
        step.id()
            .map(UpdateId::client)
            .orElse(context.nowUnixMillis() ^ context.plan().order().hashCode()));
    this.step = step;
    this.selection = step.selection();
    this.viewUnixMillis = step.viewUnixMillis(context.nowUnixMillis());
  }

  @Override
  Optional<ReplicaRequest> localRequest() {
    return step.localRequest()
        .map(operation -> new ReplicaRequest.Decide(operation, context.isNative()));
  }

  @Override
  ReplicaRequest prepareRequest() {
    slowBallots += isSlow ? 1 : 0;
    // A claim has to be quick. It probes because a full disk promises only for a key that exists.
    KeySelection prepared =
        needsTurn()
            ? new KeySelection(
                selection.key(),
                List.of(),
                /* hasValues= */ false,
                /* leadingCount= */ 0,
                /* probes= */ true)
            : selection;
    return new ReplicaRequest.Prepare(prepared, ballot(), step.detail(), viewUnixMillis);
  }

  private boolean needsTurn() {
    return slowBallots > SLOW_BALLOTS_WITHOUT_TURN;
  }

  @Override
  boolean isForClient() {
    return step.id().isPresent();
  }

  @Override
  boolean lacksRequest(Promise promise) {
    return KeyLog.of(selection.key(), promise.log(), promise.clockUnixMillis() / 1_000)
        .filter(log -> step.id().flatMap(log::earlierAnswer).isEmpty())
        .isPresent();
  }

  @Override
  ReplicaRequest acceptUnchanged(BallotRound votes) {
    // A new ballot must not revive lapsed writes. The time may be far off, so all outcomes stay.
    boolean hasNoWrites =
        latestLog(votes, votes.clocks().passed()).filter(log -> log.writes().isEmpty()).isPresent();
    Bytes stored =
        votes.latest().getValue().log().orElseGet(() -> KeyLogFormat.encode(KeyLog.EMPTY));
    return new ReplicaRequest.Accept(
        selection.key(),
        ballot(),
        hasNoWrites
            ? KeyLogFormat.encode(
                KeyLogFormat.decode(selection.key(), stored).orElseThrow().withoutWrites())
            : stored);
  }

  private Optional<KeyLog> latestLog(BallotRound votes, long nowUnixMillis) {
    Promise latest = votes.latest().getValue();
    boolean mayBeOpen =
        votes.promises().values().stream()
            .noneMatch(promise -> promise.lapsedBefore().isAfter(latest.status().accepted()));
    return KeyLog.of(selection.key(), latest.log(), nowUnixMillis / 1_000, mayBeOpen);
  }

  @Override
  void onPromised(BallotRound votes) {
    if (!votes.clocks().areFarApart() || !votes.awaitsVotes()) {
      readLog(votes);
      return;
    }
    int timer = calls.newRound();
    examine(
        (call, reply) -> {
          if (call.round() == votes.round()) {
            var unused = votes.onReply(call.replica(), reply);
            if (!votes.clocks().areFarApart() || !votes.awaitsVotes()) {
              readLog(votes);
            }
          }
        },
        timerId -> {
          if (timerId == timer) {
            readLog(votes);
          }
        });
    votes.askAll();
    calls.wakeAfter(timer, ReplicaClocks.MAX_WAIT);
  }

  private void readLog(BallotRound votes) {
    awaitSteps();
    ReplicaClocks clocks = votes.clocks();
    Promise latest = votes.latest().getValue();
    long decidedAtMillis = latest.status().decidedAtMillis();
    if (KeyTime.isSetBack(clocks.reached(), decidedAtMillis) && decidedAtMillis != seenTimeMillis) {
      // A right clock may have been read before that step, and a slow one after it.
      seenTimeMillis = decidedAtMillis;
      repeatPrepareAfter(Duration.ZERO);
      return;
    }
    KeyTime time = KeyTime.of(clocks.passed(), clocks.reached(), decidedAtMillis);
    Optional<KeyLog> latestLog = latestLog(votes, time.nowMillis());
    if (latestLog.isEmpty() || !time.isKnown()) {
      refuse(
          time.isKnown()
              ? Refusal.internal("this node cannot read the key's log of atomic updates")
              : ReplicaClocks.DISAGREEMENT);
      return;
    }
    firstReachedMillis = Math.min(firstReachedMillis, time.reachedMillis());
    Optional<Turn> awaited = latestLog.get().turn().filter(this::yieldsTo);
    if (awaited.isPresent() && awaitEndOf(awaited.get(), votes)) {
      return;
    }
    // A turn that has lasted this long is over: its holder may have crashed. A client's write
    // ends it only by being applied, or every late duplicate would end a new turn.
    KeyLog log =
        awaited.isPresent() && step.id().isEmpty()
            ? latestLog.get().withTurn(Optional.empty())
            : latestLog.get();
    RecordVersion highestBallot = latest.status().accepted();
    boolean haveAllTheLog =
        votes.promises().values().stream()
            .allMatch(promise -> promise.status().accepted().equals(highestBallot));
    boolean isCommitted =
        log.writes().isEmpty()
            || !highestBallot.isAfter(committedBallot)
            || (haveAllTheLog
                && votes.promises().values().stream()
                    .allMatch(promise -> promise.status().holds() == LogStatus.Holds.ALL));
    if (!isCommitted) {
      acceptAndCommit(log, /* isEarlierStep= */ true, votes, this::prepareAgain);
    } else if (needsTurn()) {
      claimTurn(log, votes);
    } else if (log.writes().isEmpty() && !haveAllTheLog && !highestBallot.equals(seenBallot)) {
      // A replica stores a commit even after it has promised a higher ballot. If the others have
      // missed
      // that commit, all views agree, and all lack its writes. The next promises cannot predate it.
      seenBallot = highestBallot;
      repeatPrepareAfter(Duration.ZERO);
    } else {
      mergeViews(
          ownTurn.isPresent() && log.turn().equals(ownTurn) ? log.withTurn(Optional.empty()) : log,
          time.since(firstReachedMillis),
          votes);
    }
  }

  /**
   * Returns whether a turn is for a slow step that goes first. A read never waits, because the turn
   * may be that of its own client.
   */
  private boolean yieldsTo(Turn held) {
    return held.holdMillis() == Turn.MAX_HOLD_MILLIS
        && !(step instanceof KeyRead)
        && !ownTurn.equals(Optional.of(held))
        && held.precedes(step.turn().orElse(new Turn(ballot(), 0)));
  }

  /** Watches the log of a replica that has the turn. Returns false if the time to wait is over. */
  private boolean awaitEndOf(Turn held, BallotRound votes) {
    return pollUntil(
        calls.newRound(),
        votes.latest().getKey(),
        KeyLog.stateKey(selection.key()),
        log ->
            !KeyLogFormat.decode(selection.key(), log)
                .flatMap(KeyLog::turn)
                .equals(Optional.of(held)));
  }

  private void claimTurn(KeyLog log, BallotRound votes) {
    Turn turn =
        new Turn(
            step.turn().map(Turn::since).orElse(new RecordVersion(context.nowUnixMillis() * 1_000)),
            Turn.MAX_HOLD_MILLIS);
    ownTurn = Optional.of(turn);
    acceptAndCommit(
        log.withoutWrites().withTurn(turn.claim(log.turn())),
        /* isEarlierStep= */ false,
        votes,
        () -> {
          slowBallots = 0;
          prepareAgain();
        });
  }

  private void mergeViews(KeyLog log, KeyTime time, BallotRound votes) {
    List<Optional<KeyView>> views = votes.promises().values().stream().map(Promise::view).toList();
    isSlow |= views.stream().flatMap(Optional::stream).anyMatch(view -> !view.covers(selection));
    if (isSlow && step instanceof KeyRead && ownTurn.isEmpty()) {
      // Writers are the usual reason why a read needs a ballot, and it has no time to lose one.
      claimTurn(log, votes);
      return;
    }
    KeyViewMerge merge =
        new KeyViewMerge(selection, step.detail(), viewUnixMillis, time.nowMillis(), this);
    merge.begin(
        views,
        view -> {
          Duration doubt = time.doubtAbout(view);
          if (doubt.isPositive()) {
            repeatPrepareAfter(doubt);
          } else if (view.servesAt(time.nowMillis())
              && (isForClient() || time.isNear(viewUnixMillis))) {
            RecordVersion horizon =
                votes.promises().values().stream()
                    .map(Promise::horizon)
                    .reduce(RecordVersion.NONE, RecordVersion::max);
            boolean isNative = context.isNative();
            KeyState state = KeyState.of(log, view, time, horizon, isNative);
            stamp(
                isNative ? state : state.outranking(views.stream().flatMap(Optional::stream)),
                votes);
          } else {
            viewUnixMillis = time.nowMillis();
            prepareAgain();
          }
        });
  }

  private void stamp(KeyState state, BallotRound votes) {
    if (selection.hasStamp()) {
      MapReadCoordination count =
          MapReadCoordination.ofSummary(selection.key(), state.nowMillis(), context);
      run(
          count,
          answer -> {
            isSlow |= ((Answer.Cardinality) answer).count() > KeySelection.MAX_MAP_FIELDS;
            decide(state.withStamp(count.summary()), votes);
          });
    } else {
      decide(state, votes);
    }
  }

  private void decide(KeyState state, BallotRound votes) {
    Optional<FieldFilter> filter = step.filter(state);
    // Another update may have added fields since the scan, but none that a purge would select.
    Optional<ScannedFields> found =
        scan.filter(done -> step instanceof MapPurge || done.latest.equals(state.log().latest()))
            .map(Scan::found)
            .filter(fields -> filter.equals(Optional.of(fields.filter())));
    if (filter.isEmpty() || found.isPresent()) {
      propose(state.log(), step.decide(state, found), votes);
      return;
    }
    isSlow = true;
    FieldScanRound round = new FieldScanRound(calls, selection.key(), filter.get());
    examine(
        (call, reply) -> {
          switch (round.onReply(call, reply)) {
            case RUNNING -> {}
            case FAILED -> prepareAgain();
            case COMPLETE -> {
              scan = Optional.of(new Scan(round.found(), state.log().latest()));
              propose(state.log(), step.decide(state, Optional.of(round.found())), votes);
            }
          }
        },
        unused -> {});
    round.begin(votes.promises().keySet());
  }

  private void propose(KeyLog log, KeyStep.Proposal proposal, BallotRound votes) {
    if (!deferForTurn(
        step.turn()
            .map(turn -> turn.delay(log.turn(), proposal.log().turn()))
            .orElse(Duration.ZERO))) {
      acceptAndCommit(
          proposal.log(),
          /* isEarlierStep= */ false,
          votes,
          () -> proposal.response().ifPresentOrElse(calls::answer, this::runAgain));
    }
  }

  private void runAgain() {
    resetBallotCount();
    scan = Optional.empty();
    slowBallots = 0;
    prepareAgain();
  }

  /** Has a quorum accept {@code log} and commit its writes, and then runs {@code whenDone}. */
  private void acceptAndCommit(
      KeyLog log, boolean isEarlierStep, BallotRound votes, Runnable whenDone) {
    Set<Integer> promisers = votes.promises().keySet();
    var accept = new ReplicaRequest.Accept(selection.key(), ballot(), KeyLogFormat.encode(log));
    Runnable whenStored =
        () -> {
          committedBallot = accept.ballot();
          dropWritesFrom(log, accept.ballot());
          whenDone.run();
        };
    Runnable acceptThenCommit =
        () -> propose(accept, promisers, () -> commit(accept, log, isEarlierStep, whenStored));
    if (log.writes().isEmpty()) {
      propose(accept, promisers, whenDone);
    } else if (isForClient() && ThreeReplicaCommit.appliesTo(context, promisers)) {
      proposeAndCommit(new ThreeReplicaCommit(accept, context), whenStored, acceptThenCommit);
    } else {
      acceptThenCommit.run();
    }
  }

  private void commit(
      ReplicaRequest.Accept chosen, KeyLog log, boolean isEarlierStep, Runnable whenStored) {
    awaitSteps();
    nested.begin(
        new CommitRound(
            new ReplicaRequest.Commit(chosen.key(), chosen.ballot(), chosen.log()),
            log,
            isEarlierStep,
            context),
        response -> {
          if (!(response instanceof StorageResponse.Refused(Refusal refusal))) {
            whenStored.run();
          } else if (refusal.kind() == Refusal.Kind.LACKS_VALUE) {
            repairRenewedValues(log);
          } else {
            refuse(refusal);
          }
        });
  }

  /** A log carries only the version of a value that it renews. The next ballot commits it again. */
  private void repairRenewedValues(KeyLog log) {
    StepQueue reads = new StepQueue(this, this::prepareAgain);
    log.writes()
        .forEach((key, write) -> {
          if (write.isTtlChange()) {
            reads.add(RecordRead.ofAllCopies(new Operation.Get(key), context), unused -> {});
          }
        });
    reads.proceed();
  }

  private void dropWritesFrom(KeyLog committed, RecordVersion ballot) {
    // The reference would store the log as an ordinary record.
    committed
        .stateWithoutWrites(ballot)
        .filter(unused -> context.isNative())
        .ifPresent(state ->
            calls.askAll(
                context.quorum().replicas(),
                calls.newRound(),
                new ReplicaRequest.Repair(KeyLog.stateKey(selection.key()), state)));
  }
}
