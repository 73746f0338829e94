package network.wcn.domain.replication.coordination;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapHeader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.KeyView;
import network.wcn.domain.replication.LogStatus;
import network.wcn.domain.replication.ReplicaMetadata.OfKey;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.RequestTrailer.Detail;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.coordination.PendingCalls.Purpose;
import network.wcn.domain.replication.paxos.DecisionLog;
import network.wcn.domain.replication.paxos.ReplicaTime;
import network.wcn.domain.replication.quorum.ReadPlan;

/**
 * Coordinates an atomic read of a key.
 *
 * <p>The read answers after one round, without writing, if a quorum returns the same records and no
 * update can be partly visible in them. Otherwise it retries, since a commit is usually just
 * arriving. As a last resort it reads under a Paxos ballot, which completes any open update.
 *
 * @see "docs/internals/atomic-keys.md#reads"
 */
final class KeyReadCoordination extends ParentCoordination {
  private static final int MAX_ROUNDS = 3;

  /**
   * The pause before the first retry: about how far apart replicas finish the fsync of one commit.
   */
  private static final Duration FIRST_PAUSE = Duration.ofMillis(2);

  /**
   * The minimum hedge delay for a read under a ballot. The proposer derives its backoff from the
   * hedge delay, which is 0 in a plan that reads all replicas at once.
   */
  private static final Duration MIN_HEDGE_DELAY = Duration.ofMillis(20);

  private static final int NO_TIMER = -1;

  /** One replica's reply. Replies are compared by {@code digest}. */
  private record Reply(OfKey metadata, KeyView digest, boolean hasValues) {}

  private final Operation.ReadKey read;
  private final KeySelection selection;

  private final Map<Integer, Detail> requestedDetails = new HashMap<>();
  private final Map<Integer, Reply> replies = new LinkedHashMap<>();
  private final Set<Integer> failedReplicas = new HashSet<>();
  private Failures failures;
  private int roundCount;
  private int round;
  private int retryTimerId = NO_TIMER;
  private boolean isReadingUnderBallot;

  /** The digests on which quorums with different logs have agreed, each with its first round. */
  private final Map<KeyView, Integer> unconfirmedRounds = new HashMap<>();

  KeyReadCoordination(Operation.ReadKey read, CoordinationContext context) {
    super(context);
    this.read = read;
    this.selection = read.selection();

    this.failures = new Failures(context.quorum().replicas().size());
  }

  @Override
  void askFirst() {
    beginRound();
    ReadPlan plan = context.plan();
    for (int replica : plan.order().subList(0, plan.first())) {
      ask(replica, requestedDetails.isEmpty() ? Detail.FULL : Detail.DIGEST);
    }
    if (!context.quorum().isReachedBy(requestedDetails.keySet())) {
      askOthers();
    } else if (requestedDetails.size() < context.quorum().replicas().size()) {
      calls.wakeAfter(round, plan.hedgeDelay());
    }
  }

  private void beginRound() {
    roundCount++;
    round = calls.newRound();
    retryTimerId = NO_TIMER;
    requestedDetails.clear();
    replies.clear();
    failedReplicas.clear();
    failures = new Failures(context.quorum().replicas().size());
  }

  private void ask(int replica, Detail detail) {
    if (requestedDetails.putIfAbsent(replica, detail) == null) {
      calls.ask(
          replica,
          Purpose.QUERY,
          round,
          new ReplicaRequest.ReadKey(selection, detail, context.nowUnixSeconds()));
    }
  }

  private void askOthers() {
    context.quorum().replicas().forEach(replica -> ask(replica, Detail.FULL));
  }

  @Override
  void onReply(PendingCalls.Pending call, ReplicaReply reply) {
    if (nested.onReply(call, reply)
        || calls.isAnswered()
        || isReadingUnderBallot
        || call.round() != round) {
      return;
    }
    if (reply instanceof ReplicaReply.Answered(StorageResponse.Succeeded(var unused, var metadata))
        && metadata.orElse(null) instanceof OfKey keyMetadata) {
      boolean isFull = requestedDetails.get(call.replica()) == Detail.FULL;
      boolean needsDigest = isFull && context.quorum().replicas().size() > 1;
      KeyView digest = needsDigest ? keyMetadata.view().digest(selection) : keyMetadata.view();
      replies.put(call.replica(), new Reply(keyMetadata, digest, isFull || !selection.hasValues()));
      if (tryAnswer(digest)) {
        return;
      }
    } else if (reply.isRefused(Refusal.Kind.KEY_TOO_LARGE)) {
      refuse(Refusal.Kind.KEY_TOO_LARGE.refusal());
      return;
    } else {
      if (!context.isEmptyJoiner(call.replica(), reply)) {
        failedReplicas.add(call.replica());
        failures.add(reply);
      }
      askOthers();
    }
    failOrScheduleRetry();
  }

  /** Answers the client if a quorum agrees on {@code digest} and the result is safe to return. */
  private boolean tryAnswer(KeyView digest) {
    Map<Integer, Reply> agreeing = new LinkedHashMap<>(replies);
    agreeing.values().removeIf(reply -> !reply.digest.equals(digest));
    Optional<Reply> replyWithValues =
        agreeing.values().stream().filter(Reply::hasValues).findFirst();
    if (replyWithValues.isEmpty()
        || !digest.covers(selection)
        || !context.quorum().isReachedBy(agreeing.keySet())
        || !hasNoPartialUpdate(agreeing)) {
      return false;
    }
    if (mayPredateCommit(agreeing)) {
      int firstRound = unconfirmedRounds.computeIfAbsent(digest, unused -> round);
      if (firstRound == round) {
        return false;
      }
    }
    // Use the earliest clock of the quorum. An update uses the latest clock of its own quorum, so a
    // record that has expired for this read has expired for later updates too.
    long now = timeOf(agreeing);
    if (agreeing.values().stream().anyMatch(KeyReadCoordination::mayHavePendingUpdate)
        && hasRecentlyExpired(digest, now)) {
      return false;
    }
    KeyView view = replyWithValues.get().metadata.view();
    calls.answer(StorageResponse.of(new Answer.Snapshot(view.snapshotAt(now))));
    return true;
  }

  /**
   * Returns whether no update is partly visible. Only the latest log can be uncommitted. Its writes
   * must be invisible, or else be stored on a whole quorum, so that no later read misses any of
   * them.
   */
  private boolean hasNoPartialUpdate(Map<Integer, Reply> agreeing) {
    RecordVersion latestBallot = latestBallotOf(agreeing);
    Set<Integer> holders = new HashSet<>();
    boolean isVisible = false;
    for (Map.Entry<Integer, Reply> each : agreeing.entrySet()) {
      LogStatus log = each.getValue().metadata.log();
      if (log.accepted().equals(latestBallot)) {
        isVisible |= log.holds() == LogStatus.Holds.SOME;
        if (log.holds() == LogStatus.Holds.ALL && !latestBallot.isNone()) {
          isVisible = true;
          holders.add(each.getKey());
        }
      }
    }
    return !isVisible || context.quorum().isReachedBy(holders);
  }

  /**
   * Returns whether the views may lack writes of an update before the latest log. A quorum has
   * those writes by now. But a replica with an older log may have replied before it stored them,
   * while the others have missed them. If read repair has spread a part of them, all views agree.
   *
   * <p>A quorum that is asked afterwards has the writes, so it confirms the view by returning it
   * again. Its logs may differ once more: the view shows no update that was chosen in between.
   */
  private boolean mayPredateCommit(Map<Integer, Reply> agreeing) {
    RecordVersion latestBallot = latestBallotOf(agreeing);
    Map<Integer, Reply> withLatestLog = new HashMap<>(agreeing);
    withLatestLog.values().removeIf(reply -> latestBallot.isAfter(reply.metadata.log().accepted()));
    return !context.quorum().isReachedBy(withLatestLog.keySet());
  }

  private static RecordVersion latestBallotOf(Map<Integer, Reply> replies) {
    return replies.values().stream()
        .map(reply -> reply.metadata.log().accepted())
        .max(Comparator.naturalOrder())
        .orElseThrow();
  }

  /**
   * Returns whether the replica may have a pending update. Such an update may have seen a record as
   * live, and may still extend its TTL or write other records because of it.
   */
  private static boolean mayHavePendingUpdate(Reply reply) {
    LogStatus log = reply.metadata.log();
    return log.hasOpenBallot() || log.holds() == LogStatus.Holds.NONE;
  }

  /** An update that a crash has interrupted can be completed for as long as its log lives. */
  private static boolean hasRecentlyExpired(KeyView view, long nowUnixMillis) {
    if (view.hasSkippedRenewable()) {
      return true;
    }
    Stream<Expiration> namedExpirations =
        Stream.concat(view.header().stream(), view.named().stream().flatMap(Optional::stream))
            .map(record -> record.header().expiration());
    Stream<Expiration> leadingExpirations =
        view.leading().stream().map(entry -> entry.record().expiration());
    return Stream.of(
            namedExpirations,
            leadingExpirations,
            Stream.of(MapHeader.of(view.header()).expiration()))
        .flatMap(Function.identity())
        .mapToLong(expiration -> nowUnixMillis - expiration.unixMillis())
        .anyMatch(ageMillis -> ageMillis >= 0 && ageMillis < DecisionLog.LIFETIME_SECONDS * 1_000);
  }

  private long timeOf(Map<Integer, Reply> quorum) {
    return ReplicaTime.ofRead(
        quorum.values().stream().map(each -> each.metadata.clockUnixMillis()).toList(),
        context.nowUnixSeconds());
  }

  private void failOrScheduleRetry() {
    Set<Integer> candidates = new HashSet<>(context.quorum().replicas());
    candidates.removeAll(failedReplicas);
    if (!context.quorum().isReachedBy(candidates)) {
      refuse(failures.refusal());
      return;
    }
    Set<Integer> replied = new HashSet<>(requestedDetails.keySet());
    replied.retainAll(candidates);
    replied.removeAll(calls.awaitedReplicas(round));
    if (retryTimerId < 0 && context.quorum().isReachedBy(replied)) {
      askOthers();
      retryTimerId = calls.newRound();
      calls.wakeAfter(retryTimerId, FIRST_PAUSE.multipliedBy(roundCount));
    }
  }

  @Override
  void wakeUp(int timerId) {
    if (nested.wakeUp(timerId) || calls.isAnswered() || isReadingUnderBallot) {
      return;
    }
    if (timerId == round) {
      askOthers();
    } else if (timerId == retryTimerId) {
      retry();
    }
  }

  private void retry() {
    boolean needsLongScan =
        replies.values().stream().anyMatch(each -> !each.digest.covers(selection));
    if (roundCount < MAX_ROUNDS && !needsLongScan) {
      beginRound();
      askOthers();
    } else {
      readUnderBallot();
    }
  }

  private void readUnderBallot() {
    isReadingUnderBallot = true;
    long now = timeOf(replies);
    RecordVersion promised =
        LogStatus.highestPromise(replies.values().stream().map(r -> r.metadata.log()).toList());
    ReadPlan plan = context.plan();
    Duration hedgeDelay = Collections.max(List.of(plan.hedgeDelay(), MIN_HEDGE_DELAY));
    long jitterSeed = now ^ selection.fields().hashCode();
    nested.begin(
        KeyCoordination.reading(
            read,
            now,
            Collections.max(List.of(promised, new RecordVersion(now * 1_000))),
            jitterSeed,
            context.withPlan(new ReadPlan(plan.order(), plan.first(), hedgeDelay))),
        response -> {
          if (response instanceof StorageResponse.Refused(Refusal refusal)
              && refusal.kind() == Refusal.Kind.DISK_FULL
              && !mayUndoExpiry(now)) {
            nested.begin(new KeyReadWithoutBallot(selection, now, context), calls::answer);
          } else {
            calls.answer(response);
          }
        });
  }

  /** Returns whether a record has expired that a pending update may have seen as live. */
  private boolean mayUndoExpiry(long nowUnixMillis) {
    Map<Integer, Reply> withoutPendingUpdate = new HashMap<>(replies);
    withoutPendingUpdate.values().removeIf(KeyReadCoordination::mayHavePendingUpdate);
    return !context.quorum().isReachedBy(withoutPendingUpdate.keySet())
        && replies.values().stream()
            .anyMatch(reply -> hasRecentlyExpired(reply.digest, nowUnixMillis));
  }
}
