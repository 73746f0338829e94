package network.wcn.domain.atomic.coordination;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.wcn.domain.atomic.log.KeyRead;
import network.wcn.domain.atomic.log.KeyTime;
import network.wcn.domain.map.MapHeader;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.quorum.ReadPlan;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.KeyView;
import network.wcn.domain.replication.LogStatus;
import network.wcn.domain.replication.MapSummary;
import network.wcn.domain.replication.ReplicaClocks;
import network.wcn.domain.replication.ReplicaMetadata.OfKey;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.RequestTrailer.Detail;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.coordination.CoordinationContext;
import network.wcn.domain.replication.coordination.Failures;
import network.wcn.domain.replication.coordination.MapReadCoordination;
import network.wcn.domain.replication.coordination.ParentCoordination;
import network.wcn.domain.replication.coordination.PendingCalls;
import network.wcn.domain.replication.coordination.RecordRead;

/**
 * Coordinates an atomic read of a key.
 *
 * <p>The read answers after one round, without writing, if a quorum returns the same records, no
 * update can be partly visible in them, and nothing in them has newly expired. If replicas differ
 * it retries, since a commit is usually just arriving. Otherwise it runs a {@link KeyRead} under a
 * ballot.
 *
 * @see "docs/internals/atomic-keys.md#reads"
 */
public final class KeyReadCoordination extends ParentCoordination {
  private static final int MAX_ROUNDS = 3;

  /**
   * The pause before the first retry: about how far apart replicas finish the fsync of one commit.
   */
  private static final Duration FIRST_PAUSE = Duration.ofMillis(2);

  /**
   * The proposer derives its backoff from the hedge delay, which is 0 in a plan that reads all
   * replicas at once.
   */
  private static final Duration MIN_HEDGE_DELAY = Duration.ofMillis(20);

  private static final int NO_TIMER = -1;

  /** One replica's reply. Replies are compared by digest. */
  private record Reply(OfKey metadata, KeyView digest, boolean hasValues) {
    LogStatus log() {
      return metadata.log();
    }
  }

  private final KeySelection selection;
  private final Map<Integer, Detail> requestedDetails = new HashMap<>();
  private final Map<Integer, Reply> replies = new LinkedHashMap<>();
  private final Set<Integer> failedReplicas = new HashSet<>();

  /** The views on which quorums with different logs have agreed in earlier rounds. */
  private final List<KeyView> unconfirmed = new ArrayList<>(0);

  private Optional<KeyView> unconfirmedInRound = Optional.empty();
  private Failures failures;
  private ReplicaClocks clocks;
  private long viewUnixMillis;
  private int roundCount;
  private int round;
  private int timerId = NO_TIMER;
  private boolean isWaitingForClocks;
  private boolean hasWaitedForClocks;

  /** Whether a nested step gives the answer. */
  private boolean hasLastStep;

  public KeyReadCoordination(Operation.ReadKey read, CoordinationContext context) {
    super(context);
    this.selection = read.selection();
    this.viewUnixMillis = context.nowUnixMillis();
    this.failures = new Failures(context.quorum().replicas().size());
    this.clocks = new ReplicaClocks(context.quorum());
  }

  @Override
  protected void askFirst() {
    roundCount++;
    round = calls.newRound();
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

  private void ask(int replica, Detail detail) {
    if (requestedDetails.putIfAbsent(replica, detail) == null) {
      calls.ask(replica, round, new ReplicaRequest.ReadKey(selection, detail, viewUnixMillis));
    }
  }

  private void askOthers() {
    context.quorum().replicas().forEach(replica -> ask(replica, Detail.FULL));
  }

  @Override
  protected void onReply(PendingCalls.Pending call, ReplicaReply reply) {
    if (nested.onReply(call, reply) || calls.isAnswered() || hasLastStep || call.round() != round) {
      return;
    }
    if (reply.metadata().orElse(null) instanceof OfKey metadata) {
      boolean isFull = requestedDetails.get(call.replica()) == Detail.FULL;
      boolean needsDigest = isFull && context.quorum().replicas().size() > 1;
      KeyView digest =
          needsDigest ? metadata.view().digest(selection, viewUnixMillis) : metadata.view();
      replies.put(call.replica(), new Reply(metadata, digest, isFull || !selection.hasValues()));
      clocks.add(call.replica(), metadata.clockUnixMillis());
    } else if (reply.isRefused(Refusal.Kind.KEY_TOO_LARGE)) {
      refuse(Refusal.Kind.KEY_TOO_LARGE.refusal());
      return;
    } else {
      failedReplicas.add(call.replica());
      failures.add(reply);
      askOthers();
    }
    advance();
  }

  private void advance() {
    for (Reply candidate : replies.values()) {
      Map<Integer, Reply> agreeing = new LinkedHashMap<>(replies);
      agreeing.values().removeIf(reply -> !reply.digest.agreesWith(candidate.digest));
      if (candidate.hasValues && isConsistent(candidate.digest, agreeing)) {
        conclude(candidate.metadata.view(), agreeing.values());
        return;
      }
    }
    failOrScheduleRetry();
  }

  private boolean isConsistent(KeyView digest, Map<Integer, Reply> agreeing) {
    if (!digest.covers(selection)
        || !context.quorum().isReachedBy(agreeing.keySet())
        || !hasNoPartialUpdate(agreeing)) {
      return false;
    }
    if (mayPredateCommit(agreeing) && unconfirmed.stream().noneMatch(digest::agreesWith)) {
      unconfirmedInRound = Optional.of(digest);
      return false;
    }
    return true;
  }

  private void conclude(KeyView view, Collection<Reply> agreeing) {
    if (clocks.areFarApart()
        && !hasWaitedForClocks
        && replies.size() + failedReplicas.size() < context.quorum().replicas().size()) {
      awaitClocks();
      return;
    }
    LongSummaryStatistics decidedAt =
        agreeing.stream().mapToLong(reply -> reply.log().decidedAtMillis()).summaryStatistics();
    KeyTime time = KeyTime.of(clocks.passed(), clocks.reached(), decidedAt.getMax());
    if (!time.isKnown()) {
      refuse(ReplicaClocks.DISAGREEMENT);
    } else if (!view.servesAt(time.nowMillis()) || !time.isNear(viewUnixMillis)) {
      viewUnixMillis = time.nowMillis();
      retry();
    } else if (time.needsDecision(view, decidedAt.getMin())) {
      readUnderBallot();
    } else {
      answer(view, time);
    }
  }

  /**
   * A stamp need not be taken at one moment: if a later one equals it, none of its parts has
   * changed.
   */
  private void answer(KeyView view, KeyTime time) {
    if (!selection.hasStamp()) {
      calls.answer(time.snapshotOf(view, /* stamp= */ 0));
      return;
    }
    hasLastStep = true;
    MapReadCoordination count =
        MapReadCoordination.ofSummary(selection.key(), time.nowMillis(), context);
    run(count, unused -> answerIfHeaderIsUnchanged(view, time, count.summary()));
  }

  /** A summary leaves out the fields that a later header hides, as if they had never existed. */
  private void answerIfHeaderIsUnchanged(KeyView view, KeyTime time, MapSummary summary) {
    RecordRead header =
        RecordRead.ofAllCopies(new Operation.Get(MapHeader.keyOf(selection.key())), context);
    run(
        header,
        unused -> {
          if (StoredRecord.versionOf(header.result().record())
              .isAfter(StoredRecord.versionOf(view.header()))) {
            readUnderBallot();
          } else {
            calls.answer(time.snapshotOf(view, summary.stampOf(view, time.nowMillis())));
          }
        });
  }

  private void awaitClocks() {
    if (!isWaitingForClocks) {
      isWaitingForClocks = true;
      askOthers();
      timerId = calls.newRound();
      calls.wakeAfter(timerId, ReplicaClocks.MAX_WAIT);
    }
  }

  /**
   * Returns whether no update is partly visible. Only the latest log can be uncommitted. Its writes
   * must be invisible, or else be stored on a whole quorum, so that no later read misses any of
   * them.
   */
  private boolean hasNoPartialUpdate(Map<Integer, Reply> agreeing) {
    Map<Integer, Reply> holders = withLatestLog(agreeing);
    boolean isVisible =
        holders.values().stream()
            .map(reply -> reply.log().holds())
            .anyMatch(holds -> holds == LogStatus.Holds.SOME || holds == LogStatus.Holds.ALL);
    holders.values().removeIf(reply -> reply.log().holds() != LogStatus.Holds.ALL);
    return !isVisible || context.quorum().isReachedBy(holders.keySet());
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
    return !context.quorum().isReachedBy(withLatestLog(agreeing).keySet());
  }

  private static Map<Integer, Reply> withLatestLog(Map<Integer, Reply> replies) {
    RecordVersion latest =
        replies.values().stream()
            .map(reply -> reply.log().accepted())
            .reduce(RecordVersion.NONE, RecordVersion::max);
    Map<Integer, Reply> holders = new HashMap<>(replies);
    holders.values().removeIf(reply -> latest.isAfter(reply.log().accepted()));
    return holders;
  }

  private void failOrScheduleRetry() {
    Set<Integer> candidates = new HashSet<>(context.quorum().replicas());
    candidates.removeAll(failedReplicas);
    if (!context.quorum().isReachedBy(candidates)) {
      refuse(failures.refusal());
      return;
    }
    candidates.retainAll(requestedDetails.keySet());
    candidates.removeAll(calls.awaitedReplicas(round));
    if (timerId == NO_TIMER && context.quorum().isReachedBy(candidates)) {
      askOthers();
      timerId = calls.newRound();
      calls.wakeAfter(timerId, FIRST_PAUSE.multipliedBy(roundCount));
    }
  }

  @Override
  protected void wakeUp(int firedTimerId) {
    if (nested.wakeUp(firedTimerId) || calls.isAnswered() || hasLastStep) {
      return;
    }
    if (firedTimerId == round) {
      askOthers();
    } else if (firedTimerId == timerId && isWaitingForClocks) {
      isWaitingForClocks = false;
      hasWaitedForClocks = true;
      timerId = NO_TIMER;
      advance();
    } else if (firedTimerId == timerId) {
      retry();
    }
  }

  private void retry() {
    if (roundCount == MAX_ROUNDS
        || replies.values().stream().anyMatch(reply -> !reply.digest.covers(selection))) {
      readUnderBallot();
      return;
    }
    roundCount++;
    round = calls.newRound();
    timerId = NO_TIMER;
    isWaitingForClocks = false;
    unconfirmedInRound.ifPresent(unconfirmed::add);
    requestedDetails.clear();
    replies.clear();
    failedReplicas.clear();
    failures = new Failures(context.quorum().replicas().size());
    clocks = new ReplicaClocks(context.quorum());
    askOthers();
  }

  private void readUnderBallot() {
    hasLastStep = true;
    ReadPlan plan = context.plan();
    Duration hedgeDelay = Collections.max(List.of(plan.hedgeDelay(), MIN_HEDGE_DELAY));
    nested.begin(
        new KeyCoordination(
            new KeyRead(selection),
            context.withPlan(new ReadPlan(plan.order(), plan.first(), hedgeDelay))),
        response -> {
          if (response instanceof StorageResponse.Refused(Refusal refusal)
              && refusal.kind() == Refusal.Kind.DISK_FULL
              && !selection.hasStamp()) {
            nested.begin(new KeyReadWithoutBallot(selection, context), calls::answer);
          } else {
            calls.answer(response);
          }
        });
  }
}
