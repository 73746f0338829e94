package network.wcn.domain.replication.coordination;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.operation.Turn;
import network.wcn.domain.record.FieldFilter;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.Retention;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.KeyView;
import network.wcn.domain.replication.LogStatus;
import network.wcn.domain.replication.ReplicaMetadata.KeyPromise;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.RequestTrailer.Detail;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.coordination.PendingCalls.Purpose;
import network.wcn.domain.replication.paxos.KeyDecision;
import network.wcn.domain.replication.paxos.KeyLog;
import network.wcn.domain.replication.paxos.KeyLogFormat;
import network.wcn.domain.replication.paxos.KeyStep;
import network.wcn.domain.replication.paxos.MapPurge;
import network.wcn.domain.replication.paxos.ReplicaTime;
import network.wcn.domain.replication.paxos.ScannedFields;
import network.wcn.domain.upgrade.MapConversion;
import network.wcn.domain.upgrade.TtlNotes;

/**
 * Coordinates an atomic update of a key, as the {@link Proposer} of its {@link KeyLog}. It also
 * serves the reads for which a {@link KeyReadCoordination} finds no quorum that agrees.
 *
 * <p>Once a quorum has promised, it takes these steps:
 *
 * <ol>
 *   <li>If the latest log has writes that a quorum may lack, it commits them and starts over. It
 *       also starts over if a promise may be older than their commit.
 *   <li>It completes or cancels (<em>settles</em>) any unfinished compare-and-set of the selected
 *       records.
 *   <li>It reads whatever the replicas may disagree on, with the rules of plain reads.
 *   <li>For a step on the whole map, it scans the fields. If some have to be rewritten, it starts
 *       over with those selected too.
 *   <li>It decides, and has the new log accepted and committed. Only that acceptance proves that no
 *       other update was chosen during these reads, so an atomic read needs it too.
 *   <li>If it has changed the TTL of an old value, it reads that record once more before it goes
 *       on. One quorum has to hold both the value and its TTL, as for {@link SetExpCoordination}.
 * </ol>
 *
 * <p>A scan takes longer than a whole ballot of a small update, so steady writers would outbid it
 * every time. A step that keeps losing after a scan therefore first logs a {@link Turn}.
 *
 * @see "docs/internals/atomic-keys.md#updates"
 */
final class KeyCoordination extends Proposer {
  /** Without competitors, a step needs at most this many ballots. */
  private static final int SLOW_BALLOTS_WITHOUT_TURN = 3;

  private sealed interface Task {}

  private record Update(Operation.UpdateKey request) implements Task {}

  private record Read() implements Task {}

  private record Purge() implements Task {}

  private record Conversion(TtlNotes notes) implements Task {}

  private record Settlement() implements Task {}

  /** A scan, and the log at its time. */
  private record Scan(ScannedFields found, KeyLog log) {
    boolean hasSeenAllOf(KeyLog later) {
      return later.writtenAt().equals(log.writtenAt()) && later.latest().equals(log.latest());
    }
  }

  private final Task task;
  private final KeySelection ownSelection;
  private final long viewUnixMillis;

  /** The task's own records, followed by the fields that the latest scan has added. */
  private KeySelection selection;

  private Optional<Scan> scan = Optional.empty();

  /** The last ballot with which this coordinator has committed an update. */
  private RecordVersion committedBallot = RecordVersion.NONE;

  /** The ballot of a log without writes that an earlier round of promises has shown. */
  private RecordVersion seenBallot = RecordVersion.NONE;

  /** Whether the task has needed a scan, or pages of a map with many deleted fields. */
  private boolean isSlow;

  /** The ballots of a slow task since its last step or claim. */
  private int slowBallots;

  /** The turn that this coordinator has claimed. */
  private Optional<Turn> ownTurn = Optional.empty();

  private KeyCoordination(
      Task task,
      KeySelection selection,
      long viewUnixMillis,
      RecordVersion firstBallot,
      long jitterSeed,
      CoordinationContext context) {
    super(context, firstBallot, jitterSeed);
    this.task = task;
    this.ownSelection = selection;
    this.selection = selection;
    this.viewUnixMillis = viewUnixMillis;
  }

  static KeyCoordination updating(Operation.UpdateKey update, CoordinationContext context) {
    return new KeyCoordination(
        new Update(update),
        KeyDecision.selectionFor(update),
        KeyDecision.viewUnixMillis(update, context.nowUnixSeconds()),
        update.id().time(),
        update.id().client(),
        context);
  }

  /** Returns a {@link MapPurge}, which repeats until all hidden fields are gone. */
  static KeyCoordination purging(MapKey key, long jitterSeed, CoordinationContext context) {
    return ofNode(new Purge(), KeySelection.of(key), jitterSeed, context);
  }

  /** Returns a {@link MapConversion}. */
  static KeyCoordination converting(TtlNotes notes, long jitterSeed, CoordinationContext context) {
    return ofNode(new Conversion(notes), notes.selection(), jitterSeed, context);
  }

  private static KeyCoordination ofNode(
      Task task, KeySelection selection, long jitterSeed, CoordinationContext context) {
    long now = context.nowUnixSeconds();
    return new KeyCoordination(
        task, selection, now * 1_000, new RecordVersion(now * 1_000_000), jitterSeed, context);
  }

  /** Returns a read whose ballot is above {@code promised}. */
  static KeyCoordination reading(
      Operation.ReadKey read,
      long nowUnixMillis,
      RecordVersion promised,
      long jitterSeed,
      CoordinationContext context) {
    return new KeyCoordination(
        new Read(), read.selection(), nowUnixMillis, after(promised), jitterSeed, context);
  }

  /** Returns the settlement that completes or cancels all proposals up to {@code promised}. */
  static KeyCoordination settling(
      MapKey key, RecordVersion promised, long jitterSeed, CoordinationContext context) {
    return new KeyCoordination(
        new Settlement(),
        KeySelection.of(key),
        context.nowUnixSeconds() * 1_000,
        after(promised),
        jitterSeed,
        context);
  }

  private static RecordVersion after(RecordVersion ballot) {
    return new RecordVersion(ballot.micros() + 1);
  }

  private Optional<Operation.UpdateKey> update() {
    return task instanceof Update update ? Optional.of(update.request) : Optional.empty();
  }

  private Detail detail() {
    return task instanceof Update ? Detail.HEADERS : Detail.FULL;
  }

  @Override
  RecordVersion ballot() {
    return KeyLog.ballotFrom(super.ballot());
  }

  @Override
  Optional<ReplicaRequest> localRequest() {
    return task instanceof Update(var request) && request.refusalOfGrowth().isEmpty()
        ? Optional.of(new ReplicaRequest.DecideKey(request, context.nowUnixSeconds()))
        : Optional.empty();
  }

  @Override
  ReplicaRequest prepareRequest() {
    slowBallots += isSlow ? 1 : 0;
    return new ReplicaRequest.PrepareKey(preparedSelection(), ballot(), detail(), viewUnixMillis);
  }

  private boolean needsTurn() {
    return slowBallots > SLOW_BALLOTS_WITHOUT_TURN;
  }

  /** A claim has to be quick. It probes because a full disk promises only for a key that exists. */
  private KeySelection preparedSelection() {
    return needsTurn()
        ? new KeySelection(
            selection.key(),
            List.of(),
            /* hasValues= */ false,
            /* leadingCount= */ 0,
            /* probes= */ true)
        : selection;
  }

  @Override
  boolean isForClient() {
    return update().isPresent();
  }

  @Override
  boolean withdrawsOnFullDisk() {
    return true;
  }

  @Override
  boolean lacksRequest(Optional<StoredRecord> accepted) {
    return logIn(accepted)
        .filter(log -> update().flatMap(keyUpdate -> log.earlierAnswer(keyUpdate.id())).isEmpty())
        .isPresent();
  }

  @Override
  ReplicaRequest acceptUnchanged(Optional<StoredRecord> accepted) {
    return new ReplicaRequest.AcceptKey(
        selection.key(), ballot(), KeyLogFormat.encode(logIn(accepted).orElseThrow()));
  }

  private Optional<KeyLog> logIn(Optional<StoredRecord> accepted) {
    return KeyLog.of(selection.key(), accepted, context.nowUnixSeconds());
  }

  @Override
  void onPromised(BallotRound votes) {
    List<KeyPromise> promises =
        votes.details().stream()
            .filter(KeyPromise.class::isInstance)
            .map(KeyPromise.class::cast)
            .filter(
                promise -> promise.recordLogs().size() == 1 + preparedSelection().fields().size())
            .toList();
    Optional<KeyLog> latestLog = logIn(votes.highestAccepted());
    if (latestLog.isEmpty() || promises.size() < votes.granted().size()) {
      refuse(Refusal.internal("this node cannot read the key's log of atomic updates"));
      return;
    }
    Optional<Turn> awaited = latestLog.get().turn().filter(this::yieldsTo);
    if (awaited.isPresent() && awaitEndOf(awaited.get(), votes)) {
      return;
    }
    // A turn that has lasted this long is over: its holder may have crashed.
    KeyLog log = awaited.isPresent() ? latestLog.get().withTurn(Optional.empty()) : latestLog.get();
    if (task instanceof Settlement) {
      acceptAndCommit(
          log,
          context.quorum().replicas(),
          () -> calls.answer(StorageResponse.of(Answer.Done.INSTANCE)));
    } else if (!log.writes().isEmpty() && !isCommitted(votes, promises)) {
      acceptAndCommit(
          log,
          votes.granted().keySet(),
          () -> {
            committedBallot = ballot();
            prepareAgain();
          });
    } else if (needsTurn()) {
      claimTurn(log, votes);
    } else if (log.writes().isEmpty() && mayPredateCommit(votes)) {
      seenBallot = ballotIn(votes.highestAccepted());
      repeatPrepare();
    } else {
      settleRecordLogs(withoutOwnTurn(log), votes, promises);
    }
  }

  /**
   * Returns whether a turn is for a slow step that goes first. A read never waits, because the turn
   * may be that of its own client.
   */
  private boolean yieldsTo(Turn held) {
    return held.holdMillis() == Turn.MAX_HOLD_MILLIS
        && !(task instanceof Read)
        && !ownTurn.equals(Optional.of(held))
        && held.precedes(update().map(Operation.UpdateKey::turn).orElse(new Turn(ballot(), 0)));
  }

  /** Watches the log of a replica that has the turn. Returns false if the time to wait is over. */
  private boolean awaitEndOf(Turn held, BallotRound promises) {
    int replica =
        Collections.max(
                promises.granted().entrySet(),
                Comparator.comparing(vote -> ballotIn(vote.getValue().accepted())))
            .getKey();
    return pollUntil(
        calls.newRound(),
        replica,
        KeyLog.stateKey(selection.key()),
        log ->
            !KeyLogFormat.decode(selection.key(), log)
                .flatMap(KeyLog::turn)
                .equals(Optional.of(held)));
  }

  private void claimTurn(KeyLog log, BallotRound promises) {
    Turn turn =
        new Turn(
            update()
                .map(request -> request.turn().since())
                .orElse(new RecordVersion(viewUnixMillis * 1_000)),
            Turn.MAX_HOLD_MILLIS);
    ownTurn = Optional.of(turn);
    acceptAndCommit(
        log.withoutWrites().withTurn(turn.claim(log.turn())),
        promises.granted().keySet(),
        () -> {
          slowBallots = 0;
          prepareAgain();
        });
  }

  private KeyLog withoutOwnTurn(KeyLog log) {
    return ownTurn.isPresent() && log.turn().equals(ownTurn) ? log.withTurn(Optional.empty()) : log;
  }

  /** Returns whether a quorum is known to have stored the writes of the latest log. */
  private boolean isCommitted(BallotRound votes, List<KeyPromise> promises) {
    RecordVersion highestBallot = ballotIn(votes.highestAccepted());
    return !highestBallot.isAfter(committedBallot)
        || promises.stream()
            .allMatch(promise ->
                promise.holds() == LogStatus.Holds.ALL
                    && ballotIn(promise.vote().accepted()).equals(highestBallot));
  }

  /**
   * Returns whether a view may be older than the commit of the writes that the latest log has
   * dropped. A replica stores a commit even after it has promised a higher ballot. If the other
   * replicas have missed that commit, all views agree, and all lack the writes.
   *
   * <p>A view is recent enough if its replica had the latest log, or if this coordinator knew of
   * that log before it asked.
   */
  private boolean mayPredateCommit(BallotRound votes) {
    RecordVersion highestBallot = ballotIn(votes.highestAccepted());
    return !highestBallot.equals(seenBallot)
        && votes.granted().values().stream()
            .anyMatch(vote -> !ballotIn(vote.accepted()).equals(highestBallot));
  }

  private static RecordVersion ballotIn(Optional<StoredRecord> state) {
    return state.map(record -> record.header().payloadVersion()).orElse(RecordVersion.NONE);
  }

  private void settleRecordLogs(KeyLog log, BallotRound votes, List<KeyPromise> promises) {
    List<RecordKey> named = selection.named();
    Set<RecordKey> unsettled = new HashSet<>();
    List<Coordination> settlements = new ArrayList<>();
    for (int i = 0; i < named.size(); i++) {
      int index = i;
      List<LogStatus> statuses =
          promises.stream().map(promise -> promise.recordLogs().get(index)).toList();
      if (!LogStatus.areSettled(statuses)) {
        unsettled.add(named.get(i));
        settlements.add(
            new CompareAndSetCoordination(
                named.get(i), LogStatus.highestPromise(statuses), ballot().micros(), context));
      }
    }
    Map<Integer, Optional<KeyView>> views = new LinkedHashMap<>();
    Iterator<KeyPromise> promiseIterator = promises.iterator();
    votes.granted().keySet().forEach(replica -> views.put(replica, promiseIterator.next().view()));
    isSlow |=
        views.values().stream().flatMap(Optional::stream).anyMatch(view -> !view.covers(selection));
    if (isSlow && task instanceof Read && ownTurn.isEmpty()) {
      // Writers are the usual reason why a read needs a ballot, and it has no time to lose one.
      claimTurn(log, votes);
      return;
    }
    List<Long> clocks = promises.stream().map(KeyPromise::clockUnixMillis).toList();
    long now =
        task instanceof Read
            ? ReplicaTime.ofRead(clocks, context.nowUnixSeconds())
            : ReplicaTime.ofUpdate(clocks, context.nowUnixSeconds());
    KeyViewMerge merge =
        new KeyViewMerge(selection, detail(), viewUnixMillis, context, nested, this::refuse);
    settle(settlements, () -> merge.begin(views, unsettled, view -> decide(log, view, now, votes)));
  }

  private void decide(KeyLog log, KeyView view, long nowUnixMillis, BallotRound promises) {
    if (task instanceof Read) {
      Answer snapshot =
          new Answer.Snapshot(view.snapshotAt(Math.max(viewUnixMillis, nowUnixMillis)));
      propose(
          log,
          view,
          new KeyStep.Proposal(log.withoutWrites(), StorageResponse.of(snapshot)),
          promises);
      return;
    }
    KeyStep step =
        switch (task) {
          case Update(var request) ->
              new KeyDecision(request, log, view, viewUnixMillis, nowUnixMillis);
          case Conversion(var notes) -> new MapConversion(notes, log, view, nowUnixMillis);
          default ->
              new MapPurge(
                  selection.key(), log, view, viewUnixMillis - Retention.LEEWAY_SECONDS * 1_000);
        };
    Optional<FieldFilter> filter = step.filter();
    // Another update may have added fields since the scan, but none that a purge would select.
    // A compare-and-set leaves no trace in this log, so a delete has to scan under each ballot.
    Optional<ScannedFields> found =
        scan.filter(done -> task instanceof Purge || done.hasSeenAllOf(log))
            .map(Scan::found)
            .filter(fields -> !fields.filter().selectsAll())
            .filter(fields -> filter.equals(Optional.of(fields.filter())));
    if (filter.isEmpty() || found.isPresent()) {
      propose(log, view, step.decide(found), promises);
      return;
    }
    isSlow = true;
    FieldScanRound round = new FieldScanRound(calls, selection.key(), filter.get());
    examine(
        (call, reply) -> {
          switch (round.onReply(call, reply)) {
            case RUNNING -> {}
            case FAILED -> prepareAgain();
            case COMPLETE ->
                onScanned(log, view, step, round.found().fitting(ownSelection), promises);
          }
        },
        unused -> {});
    round.begin(promises.granted().keySet());
  }

  private void onScanned(
      KeyLog log, KeyView view, KeyStep step, ScannedFields found, BallotRound promises) {
    scan = Optional.of(new Scan(found, log));
    KeySelection needed = found.addedTo(ownSelection);
    if (found.isStuck()) {
      refuse(Refusal.Kind.KEY_TOO_LARGE.refusal());
    } else if (needed.equals(selection)) {
      propose(log, view, step.decide(Optional.of(found)), promises);
    } else {
      selection = needed;
      prepareAgain();
    }
  }

  private void propose(KeyLog log, KeyView view, KeyStep.Proposal proposal, BallotRound promises) {
    Duration delay =
        update()
            .map(keyUpdate -> keyUpdate.turn().delay(log.turn(), proposal.log().turn()))
            .orElse(Duration.ZERO);
    if (!deferForTurn(delay)) {
      acceptAndCommit(
          proposal.log(), promises.granted().keySet(), () -> onCommitted(proposal, view));
    }
  }

  private void onCommitted(KeyStep.Proposal committed, KeyView view) {
    if (committed.log().renewsOldValue(selection, view, context.nowUnixSeconds())) {
      // The next view repairs the selected records, and the log still has the outcome.
      beginNextStep(committed, selection);
    } else {
      committed
          .response()
          .ifPresentOrElse(calls::answer, () -> beginNextStep(committed, ownSelection));
    }
  }

  private void beginNextStep(KeyStep.Proposal committed, KeySelection next) {
    if (!committed.log().writes().isEmpty()) {
      resetBallotCount();
    }
    committedBallot = ballot();
    scan = Optional.empty();
    slowBallots = 0;
    selection = next;
    prepareAgain();
  }

  /** Has a quorum accept {@code log} and commit its writes, and then runs {@code whenDone}. */
  private void acceptAndCommit(KeyLog log, Collection<Integer> firstReplicas, Runnable whenDone) {
    MapKey key = selection.key();
    RecordVersion ballot = ballot();
    Bytes encoded = KeyLogFormat.encode(log);
    Runnable whenStored =
        () -> {
          Optional<StoredRecord> compacted = log.stateWithoutWrites(ballot);
          compacted.ifPresent(state ->
              calls.askAll(
                  context.quorum().replicas(),
                  Purpose.REPAIR,
                  calls.newRound(),
                  new ReplicaRequest.Repair(KeyLog.stateKey(key), state)));
          whenDone.run();
        };
    ReplicaRequest.AcceptKey accept = new ReplicaRequest.AcceptKey(key, ballot, encoded);
    Runnable acceptThenCommit =
        () ->
            propose(
                accept,
                firstReplicas,
                () -> commit(new ReplicaRequest.CommitKey(key, ballot, encoded), whenStored));
    if (log.writes().isEmpty()) {
      propose(accept, firstReplicas, whenDone);
    } else if (task instanceof Update && ThreeReplicaCommit.appliesTo(context, firstReplicas)) {
      proposeAndCommit(new ThreeReplicaCommit(accept, context), whenStored, acceptThenCommit);
    } else {
      acceptThenCommit.run();
    }
  }
}
