package network.wcn.domain.replication.coordination;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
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
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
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
import network.wcn.domain.replication.paxos.ReplicaTime;

/**
 * Coordinates an atomic update of a key, as the {@link Proposer} of its {@link KeyLog}. It also
 * serves the reads for which a {@link KeyReadCoordination} finds no quorum that agrees.
 *
 * <p>Once a quorum has promised, it takes these steps:
 *
 * <ol>
 *   <li>If the latest log has writes that a quorum may lack, it commits them and starts over.
 *   <li>It completes or cancels (<em>settles</em>) any unfinished compare-and-set of the selected
 *       records.
 *   <li>It reads whatever the replicas may disagree on, with the rules of plain reads.
 *   <li>It decides, and has the new log accepted and committed. Only that acceptance proves that no
 *       other update was chosen during these reads, so an atomic read needs it too.
 * </ol>
 *
 * @see "docs/internals/atomic-keys.md#updates"
 */
final class KeyCoordination extends Proposer {
  /** The client's operation; empty if this only settles earlier proposals. */
  private final Optional<Operation.OfKey> operation;

  private final KeySelection selection;
  private final Detail detail;
  private final long viewUnixMillis;

  /** The last ballot with which this coordinator has committed an earlier update. */
  private RecordVersion committedBallot = RecordVersion.NONE;

  KeyCoordination(Operation.UpdateKey update, CoordinationContext context) {
    super(context, update.id().time(), update.id().client());
    this.operation = Optional.of(update);
    this.selection = KeyDecision.selectionFor(update);
    this.detail = Detail.HEADERS;
    this.viewUnixMillis = KeyDecision.viewUnixMillis(update, context.nowUnixSeconds());
  }

  private KeyCoordination(
      Optional<Operation.OfKey> read,
      KeySelection selection,
      long viewUnixMillis,
      RecordVersion promised,
      long jitterSeed,
      CoordinationContext context) {
    super(context, new RecordVersion(promised.micros() + 1), jitterSeed);
    this.operation = read;
    this.selection = selection;
    this.detail = Detail.FULL;
    this.viewUnixMillis = viewUnixMillis;
  }

  /** Returns a read whose ballot is above {@code promised}. */
  static KeyCoordination reading(
      Operation.ReadKey read,
      long nowUnixMillis,
      RecordVersion promised,
      long jitterSeed,
      CoordinationContext context) {
    return new KeyCoordination(
        Optional.of(read), read.selection(), nowUnixMillis, promised, jitterSeed, context);
  }

  /** Returns the settlement that completes or cancels all proposals up to {@code promised}. */
  static KeyCoordination settling(
      MapKey key, RecordVersion promised, long jitterSeed, CoordinationContext context) {
    return new KeyCoordination(
        Optional.empty(),
        KeySelection.of(key),
        context.nowUnixSeconds() * 1_000,
        promised,
        jitterSeed,
        context);
  }

  /** Returns the client's update, or empty for a read or a settlement. */
  private Optional<Operation.UpdateKey> update() {
    return operation.filter(Operation::isConditional).map(Operation.UpdateKey.class::cast);
  }

  @Override
  RecordVersion ballot() {
    return KeyLog.ballotFrom(super.ballot());
  }

  @Override
  Optional<ReplicaRequest> localRequest() {
    return update()
        .filter(keyUpdate -> keyUpdate.refusalOfGrowth().isEmpty())
        .map(keyUpdate -> new ReplicaRequest.DecideKey(keyUpdate, context.nowUnixSeconds()));
  }

  @Override
  ReplicaRequest prepareRequest() {
    return new ReplicaRequest.PrepareKey(selection, ballot(), detail, viewUnixMillis);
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
            .filter(promise -> promise.recordLogs().size() == 1 + selection.fields().size())
            .toList();
    Optional<KeyLog> latestLog = logIn(votes.highestAccepted());
    if (latestLog.isEmpty() || promises.size() < votes.granted().size()) {
      refuse(Refusal.internal("this node cannot read the key's log of atomic updates"));
    } else if (operation.isEmpty()) {
      acceptAndCommit(
          latestLog.get(),
          context.quorum().replicas(),
          () -> calls.answer(StorageResponse.of(Answer.Done.INSTANCE)));
    } else if (!latestLog.get().writes().isEmpty() && !isCommitted(votes, promises)) {
      acceptAndCommit(
          latestLog.get(),
          votes.granted().keySet(),
          () -> {
            committedBallot = ballot();
            prepareAgain();
          });
    } else {
      settleRecordLogs(latestLog.get(), votes, promises);
    }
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
    List<Long> clocks = promises.stream().map(KeyPromise::clockUnixMillis).toList();
    long now = ReplicaTime.ofUpdate(clocks, context.nowUnixSeconds());
    KeyViewMerge merge =
        new KeyViewMerge(selection, detail, viewUnixMillis, context, nested, this::refuse);
    settle(settlements, () -> merge.begin(views, unsettled, view -> decide(log, view, now, votes)));
  }

  private void decide(KeyLog log, KeyView view, long nowUnixMillis, BallotRound promises) {
    KeyDecision.Proposal proposal =
        update()
            .map(keyUpdate ->
                new KeyDecision(keyUpdate, log, view, viewUnixMillis, nowUnixMillis).decide())
            .orElseGet(() ->
                new KeyDecision.Proposal(
                    log.withoutWrites(),
                    StorageResponse.of(
                        new Answer.Snapshot(
                            view.snapshot(viewUnixMillis / 1_000)
                                .at(Math.max(viewUnixMillis, nowUnixMillis))))));
    Duration delay =
        update()
            .map(keyUpdate -> keyUpdate.turn().delay(log.turn(), proposal.log().turn()))
            .orElse(Duration.ZERO);
    if (!deferForTurn(delay)) {
      acceptAndCommit(
          proposal.log(), promises.granted().keySet(), () -> calls.answer(proposal.response()));
    }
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
    propose(
        new ReplicaRequest.AcceptKey(key, ballot, encoded),
        firstReplicas,
        log.writes().isEmpty()
            ? whenDone
            : () -> commit(new ReplicaRequest.CommitKey(key, ballot, encoded), whenStored));
  }
}
