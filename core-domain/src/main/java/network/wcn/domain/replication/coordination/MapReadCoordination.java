package network.wcn.domain.replication.coordination;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.quorum.Quorum;
import network.wcn.domain.replication.quorum.ReadPlan;
import org.jspecify.annotations.Nullable;

/**
 * Reads a page of a map, or its size, for a client, although its replicas may differ.
 *
 * <p>It goes through the map {@linkplain MapSegment segment} by segment; most reads need only one.
 *
 * <pre>
 * COMPARING   -> COMPARING    a quorum agrees, and the answer depends on the next segment
 * COMPARING   -> ANSWERED     a quorum agrees on the last segment
 * COMPARING   -> RECONCILING  no quorum agrees
 * RECONCILING -> ANSWERED     the rest is merged field by field
 * RECONCILING -> COMPARING    a count differs in too many fields: the segment's median is taken
 * COMPARING,
 * RECONCILING -> PLAIN        too few replicas send metadata
 * COMPARING,
 * RECONCILING -> FINISHED     the client gets a refusal, or a count with medians in it
 * ANSWERED    -> FINISHED     all have replied; a repair is planned if one lags
 * </pre>
 */
final class MapReadCoordination extends Coordination {
  private enum State {
    /** A {@link DigestComparison} runs. */
    COMPARING,
    /** A {@link PageReconciliation} runs. */
    RECONCILING,
    /**
     * A {@link ReferenceFieldVote} or a {@link ReferenceCount} restarts the read, and answers the
     * client.
     */
    PLAIN,
    /** The client has its answer; late replies may still reveal a stale replica. */
    ANSWERED,
    /** Nothing is left to do, except maybe a {@link DelayedMapRepair}. */
    FINISHED
  }

  private final Operation.MapRead read;

  /** The comparisons so far, one for each segment. */
  private final List<DigestComparison> comparisons = new ArrayList<>(1);

  private State state = State.COMPARING;

  /** Live fields in the finished segments of a count. */
  private long liveFieldCount;

  /** The finished page, held back until it is known whether another live field follows. */
  private List<MapEntry> entries = List.of();

  private @Nullable PageReconciliation reconciliation;
  private @Nullable ReferenceFieldVote referenceVote;
  private @Nullable ReferenceCount referenceCount;
  private @Nullable DelayedMapRepair delayedRepair;

  MapReadCoordination(Operation.MapRead read, CoordinationContext context) {
    super(context);
    this.read = read;
  }

  @Override
  void askFirst() {
    compare(MapSegment.firstOf(read), context.plan());
  }

  @Override
  void onReply(PendingCalls.Pending call, ReplicaReply reply) {
    // Each step recognizes the replies to its own calls by their round number.
    for (DigestComparison comparison : comparisons) {
      comparison.onReply(call, reply);
    }
    if (reconciliation != null) {
      reconciliation.onReply(call, reply);
    }
    if (referenceVote != null) {
      referenceVote.onReply(call, reply);
    }
    if (referenceCount != null) {
      referenceCount.onReply(call, reply);
    }
    if (delayedRepair != null) {
      delayedRepair.onReply(call, reply);
    }
    advance();
  }

  @Override
  void wakeUp(int timerId) {
    comparisons.getLast().onWake(timerId);
    if (delayedRepair != null) {
      delayedRepair.onWake(timerId);
    }
    advance();
  }

  private void advance() {
    if (state == State.COMPARING && !calls.isAnswered()) {
      checkProgress(comparisons.getLast());
    } else if (state == State.RECONCILING) {
      checkProgress(Objects.requireNonNull(reconciliation));
    }
    if (state == State.ANSWERED) {
      scheduleRepairIfReplicaIsStale();
    }
  }

  private void compare(MapSegment segment, ReadPlan plan) {
    state = State.COMPARING;
    boolean wantsPage = read instanceof Operation.HScan && entries.isEmpty();
    comparisons.add(new DigestComparison(segment, wantsPage, plan, calls));
    comparisons.getLast().begin();
  }

  private void checkProgress(DigestComparison comparison) {
    switch (comparison.state()) {
      case COMPARING -> {}
      case AGREED -> accept(comparison, comparison.agreedDigest());
      case DIFFERENT -> {
        if (reconciliation == null) {
          reconcile(comparison.segment());
        } else {
          estimate(comparison);
        }
      }
      case NO_METADATA -> readWithoutMetadata();
      case FAILED -> giveUp(comparison.refusal());
    }
  }

  private void checkProgress(PageReconciliation merge) {
    switch (merge.state()) {
      case READING, REPAIRING -> {}
      case COMPLETE -> {
        liveFieldCount += merge.liveCount();
        answer(merge.page());
      }
      case TOO_COSTLY -> {
        if (read instanceof Operation.HCard && !calls.isAnswered()) {
          estimate(comparisons.getLast());
        } else {
          giveUp(
              Refusal.network(
                  "too many fields differ between replicas or were deleted; retry to continue the repair"));
        }
      }
      case NO_METADATA -> readWithoutMetadata();
      case FAILED -> giveUp(merge.refusal());
    }
  }

  /** Takes {@code digest} as the result of a segment, and answers or continues with the next. */
  private void accept(DigestComparison comparison, ReplicaMetadata.OfDigest digest) {
    MapSegment segment = comparison.segment();
    liveFieldCount += digest.liveCount();
    if (!entries.isEmpty() && digest.liveCount() > 0) {
      answer(entries, /* hasNext= */ true);
      return;
    }
    if (entries.isEmpty()) {
      entries = comparison.page().map(MapPage::entries).orElse(List.of());
    }
    if (!segment.needsNextSegment(digest)) {
      answer(entries, digest.coveredUntil().isPresent());
    } else if (segment.isLastAllowed()) {
      giveUp(
          Refusal.internal("the map has too many fields, live or recently deleted, for one read"));
    } else {
      compare(segment.next(digest), comparison.nextPlan());
    }
  }

  /**
   * Takes the median count of a segment. This happens only for a large map under constant writes,
   * where an exact size is not worth reading the whole map from every replica.
   */
  private void estimate(DigestComparison comparison) {
    comparison
        .median()
        .ifPresentOrElse(
            median -> accept(comparison, median),
            () -> giveUp(Refusal.network("too few replicas reported the size of the map")));
  }

  private void reconcile(MapSegment segment) {
    state = State.RECONCILING;
    Quorum quorum = context.quorum();
    reconciliation = new PageReconciliation(segment, quorum.replicas(), quorum::isReachedBy, calls);
    reconciliation.begin();
  }

  private void readWithoutMetadata() {
    state = State.PLAIN;
    if (calls.isAnswered()) {
      return;
    }
    switch (read) {
      case Operation.HScan scan -> {
        referenceVote = new ReferenceFieldVote(scan, context.plan().order(), calls);
        referenceVote.begin();
      }
      case Operation.HCard hcard -> {
        referenceCount = new ReferenceCount(hcard, context.plan().order(), calls);
        referenceCount.begin();
      }
    }
  }

  /** Answers with what was merged: the page itself, or the live field that follows the page. */
  private void answer(MapPage merged) {
    if (entries.isEmpty()) {
      answer(merged.entries(), merged.hasNext());
    } else {
      answer(entries, !merged.entries().isEmpty());
    }
  }

  private void answer(List<MapEntry> page, boolean hasNext) {
    // Start no further repair after a reconciliation that was too costly, because it has already
    // reached the limit on calls for one operation.
    boolean mayRepair =
        reconciliation == null || reconciliation.state() == PageReconciliation.State.COMPLETE;
    state = mayRepair ? State.ANSWERED : State.FINISHED;
    calls.answer(
        StorageResponse.of(
            read instanceof Operation.HScan
                ? new Answer.Page(new MapPage(page, hasNext))
                : new Answer.Cardinality(liveFieldCount)));
  }

  /**
   * Fails the read, unless the page is already known. Then it returns the page and says that more
   * may follow.
   */
  private void giveUp(Refusal refusal) {
    state = State.FINISHED;
    calls.answer(
        entries.isEmpty()
            ? StorageResponse.of(refusal)
            : StorageResponse.of(new Answer.Page(new MapPage(entries, /* hasNext= */ true))));
  }

  private void scheduleRepairIfReplicaIsStale() {
    for (DigestComparison comparison : comparisons) {
      if (comparison.awaitsStragglers()) {
        return;
      }
      if (!comparison.isUnanimous()) {
        delayedRepair = new DelayedMapRepair(comparison.segment(), calls);
        delayedRepair.schedule();
        break;
      }
    }
    state = State.FINISHED;
  }
}
