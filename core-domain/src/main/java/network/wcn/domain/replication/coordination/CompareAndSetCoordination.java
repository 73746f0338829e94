package network.wcn.domain.replication.coordination;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.LogStatus;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.paxos.DecisionLog;
import network.wcn.domain.replication.paxos.DecisionLogFormat;
import network.wcn.domain.replication.paxos.Observed;
import network.wcn.domain.replication.paxos.Overwrite;

/**
 * Coordinates a compare-and-set or an {@link Overwrite} of one record, as the {@link Proposer} of
 * its {@link DecisionLog}.
 *
 * <p>Once a quorum has promised, it takes these steps:
 *
 * <ol>
 *   <li>If the record's key has an unfinished atomic update, it completes or cancels that update.
 *       This is called <em>settling</em> the key's log.
 *   <li>It takes the accepted log with the highest ballot, and determines the current record. If
 *       the replicas may disagree, that needs a quorum read.
 *   <li>It evaluates the condition, and has a quorum accept the resulting log.
 *   <li>If that log contains a write that the quorum lacks, it commits the write.
 * </ol>
 *
 * <p>Only then does the client get a response. That also applies to a conflict, which could
 * otherwise rest on a proposal that is never chosen.
 *
 * @see "docs/use/compare-and-set.md"
 */
final class CompareAndSetCoordination extends Proposer {
  /**
   * How long to wait for the votes of all replicas: enough for a round trip to another continent.
   */
  private static final Duration ALL_VOTES_TIMEOUT = Duration.ofMillis(300);

  /** Decides the request, given the log and the record that a quorum holds. */
  private interface Rule {
    DecisionLog.Proposal decide(DecisionLog log, Observed observed, long nowUnixSeconds);
  }

  private enum Kind {
    COMPARE_AND_SET,
    OVERWRITE,
    /** Decides no new request, but completes or cancels the open proposals. */
    SETTLEMENT
  }

  private final Kind kind;
  private final Operation.Write write;
  private final Rule rule;

  /** Present for a compare-and-set. */
  private final Optional<Operation.CompareAndSet> request;

  /** Whether the network is known to have no replica that runs the reference. */
  private final boolean excludesReference;

  CompareAndSetCoordination(
      Operation.CompareAndSet request, CoordinationContext context, boolean excludesReference) {
    super(context, request.write().version(), request.id());
    this.kind = Kind.COMPARE_AND_SET;
    this.write = request.write();
    this.rule = (log, observed, now) -> log.decide(request, observed, now);
    this.request = Optional.of(request);
    this.excludesReference = excludesReference;
  }

  CompareAndSetCoordination(Overwrite overwrite, CoordinationContext context) {
    super(context, overwrite.write().version(), overwrite.id());
    this.kind = Kind.OVERWRITE;
    this.write = overwrite.write();
    this.rule = (log, observed, now) -> overwrite.decide(log, observed.digest(), now);
    this.request = Optional.empty();
    this.excludesReference = false;
  }

  /** Creates a settlement, which completes or cancels all proposals up to {@code promised}. */
  CompareAndSetCoordination(
      RecordKey key, RecordVersion promised, long jitterSeed, CoordinationContext context) {
    super(context, new RecordVersion(promised.micros() + 1), jitterSeed);
    this.kind = Kind.SETTLEMENT;
    // A settlement writes nothing new: this placeholder only supplies the record's key.
    this.write = new Operation.Del(key, promised);
    this.rule = (log, unused, ignored) -> new DecisionLog.Proposal(log, Answer.Decided.CONFLICT);
    this.request = Optional.empty();
    this.excludesReference = true;
  }

  @Override
  Optional<ReplicaRequest> localRequest() {
    return request.map(operation -> new ReplicaRequest.Decide(operation, context.nowUnixSeconds()));
  }

  @Override
  ReplicaRequest prepareRequest() {
    return new ReplicaRequest.Prepare(write.recordKey(), ballot());
  }

  @Override
  boolean isForClient() {
    return kind != Kind.SETTLEMENT;
  }

  @Override
  boolean withdrawsOnFullDisk() {
    return kind != Kind.OVERWRITE;
  }

  @Override
  boolean lacksRequest(Optional<StoredRecord> accepted) {
    return logIn(accepted)
        .filter(log -> request.stream().noneMatch(log::mayHaveDecided))
        .isPresent();
  }

  @Override
  ReplicaRequest acceptUnchanged(Optional<StoredRecord> accepted) {
    return acceptRequestFor(logIn(accepted).orElseThrow());
  }

  private Optional<DecisionLog> logIn(Optional<StoredRecord> accepted) {
    return DecisionLog.of(accepted, context.nowUnixSeconds());
  }

  private ReplicaRequest acceptRequestFor(DecisionLog log) {
    return new ReplicaRequest.Accept(
        write.recordKey(), ballot(), DecisionLogFormat.encode(log, ballot()));
  }

  /**
   * Continues after a quorum has promised. After a recent TTL change it first waits for all votes,
   * because only a vote proves that a replica keeps separate versions for value and expiration.
   */
  @Override
  void onPromised(BallotRound votes) {
    boolean needsAllVotes =
        request.isPresent()
            && !excludesReference
            && votes.awaitsVotes()
            && votes.granted().values().stream()
                .flatMap(vote -> vote.digest().stream())
                .anyMatch(digest ->
                    DecisionLog.hasRecentTtlChange(digest.header(), context.nowUnixSeconds()));
    if (!needsAllVotes) {
      settleKeyLog(votes);
      return;
    }
    int timeoutTimerId = calls.newRound();
    examine(
        (call, reply) -> {
          if (call.round() == votes.round()) {
            var unused = votes.onReply(call.replica(), reply);
            if (!votes.awaitsVotes()) {
              settleKeyLog(votes);
            }
          }
        },
        timerId -> {
          if (timerId == timeoutTimerId) {
            settleKeyLog(votes);
          }
        });
    votes.askAll();
    calls.wakeAfter(timeoutTimerId, ALL_VOTES_TIMEOUT);
  }

  /** Completes or cancels any open atomic update of the key, which may write this record too. */
  private void settleKeyLog(BallotRound promises) {
    List<LogStatus> keyLogStatuses =
        promises.details().stream()
            .map(metadata ->
                metadata instanceof ReplicaMetadata.BesideKeyLog(var unused, var status)
                    ? status
                    : LogStatus.NONE)
            .toList();
    if (kind == Kind.SETTLEMENT || LogStatus.areSettled(keyLogStatuses)) {
      findRecord(promises, /* areVotesCurrent= */ true);
      return;
    }
    MapKey key = new MapKey(write.namespace(), write.key());
    settle(
        List.of(
            KeyCoordination.settling(
                key, LogStatus.highestPromise(keyLogStatuses), ballot().micros(), context)),
        () -> findRecord(promises, /* areVotesCurrent= */ false));
  }

  /**
   * Determines the current log and record, and continues with {@link #decide}.
   *
   * @param areVotesCurrent false if a settlement may have changed the record since the promises
   */
  private void findRecord(BallotRound promises, boolean areVotesCurrent) {
    long now = context.nowUnixSeconds();
    Optional<DecisionLog> highestLog = logIn(promises.highestAccepted());
    if (highestLog.isEmpty()) {
      refuse(Refusal.internal("this node cannot read the record's log of conditional writes"));
      return;
    }
    DecisionLog log = highestLog.get();
    List<Optional<StoredRecord>> digests =
        promises.granted().values().stream()
            .map(vote -> vote.digest().filter(digest -> digest.header().isRemembered(now)))
            .distinct()
            .toList();
    boolean needsValue = write instanceof Operation.SetExp;
    boolean lacksMap = areVotesCurrent && promises.lacksMap();
    boolean arePromisesEnough =
        areVotesCurrent
            && !needsValue
            && digests.stream().map(log::appliedTo).distinct().count() == 1;
    ReferenceReplies referenceReplies = new ReferenceReplies(promises.granted());
    if (arePromisesEnough) {
      decide(log, digests, lacksMap, promises, referenceReplies);
      return;
    }
    readRecord(
        referenceReplies,
        record ->
            decide(
                log,
                List.of(needsValue ? record : record.map(DecisionLog::digestOf)),
                lacksMap,
                promises,
                referenceReplies));
  }

  /** Reads the record as a plain read does. A field whose map has expired reads as a tombstone. */
  private void readRecord(
      ReferenceReplies referenceReplies, Consumer<Optional<StoredRecord>> whenRead) {
    List<Optional<StoredRecord>> results = new ArrayList<>(1);
    Supplier<Coordination> read =
        () ->
            new StoredRecordCoordination(
                write.recordKey(), referenceReplies, context, results::add);
    if (write.recordKey() instanceof RecordKey.Field field) {
      MapHeaderAgreement ofField = MapHeaderAgreement.ofStored(field.map(), context, read);
      settle(
          List.of(ofField),
          () -> whenRead.accept(ofField.mapState().header().appliedTo(results.getLast())));
    } else {
      settle(List.of(read.get()), () -> whenRead.accept(results.getLast()));
    }
  }

  /**
   * Evaluates the request, and responds once the new log is chosen and its write is committed.
   *
   * @param digests the record on a quorum; the copies differ only in whether they include the write
   *     in {@code log}
   */
  private void decide(
      DecisionLog log,
      List<Optional<StoredRecord>> digests,
      boolean lacksMap,
      BallotRound promises,
      ReferenceReplies referenceReplies) {
    long now = context.nowUnixSeconds();
    Observed observed =
        new Observed(digests.getFirst(), lacksMap, excludesReference || promises.haveAllVoted());
    DecisionLog.Proposal proposal = rule.decide(log, observed, now);
    Optional<StoredRecord> newWrite =
        proposal.log().write().filter(record -> !log.write().equals(Optional.of(record)));
    if (observed.digest().stream().noneMatch(record -> record.isLive(now))
        && newWrite.stream()
            .anyMatch(record -> referenceReplies.wouldLoseToHiddenValue(record, now))) {
      refuse(
          Refusal.network(
              "a minority of the replicas has a recent value that may be deleted; retry, for up to five minutes"));
      return;
    }
    if (deferForTurn(
        request.map(operation -> log.delayOf(proposal, operation.turn())).orElse(Duration.ZERO))) {
      return;
    }
    Optional<StoredRecord> uncommitted =
        digests.stream()
            .flatMap(digest -> proposal.log().writeMissingIn(digest).stream())
            .findAny();
    Runnable answer = () -> calls.answer(StorageResponse.of(proposal.answer()));
    propose(
        acceptRequestFor(proposal.log()),
        // A settlement goes to all replicas, so that every quorum sees the log as settled.
        kind == Kind.SETTLEMENT ? context.quorum().replicas() : promises.granted().keySet(),
        uncommitted.isEmpty()
            ? answer
            // Commit the write as a repair, because replicas accept a repair even if its version is
            // in the future.
            : () ->
                commit(new ReplicaRequest.Repair(write.recordKey(), uncommitted.get()), answer));
  }
}
