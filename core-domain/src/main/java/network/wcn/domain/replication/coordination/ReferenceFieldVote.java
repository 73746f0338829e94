package network.wcn.domain.replication.coordination;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.coordination.PendingCalls.Purpose;
import network.wcn.domain.replication.quorum.MajorityQuorum;

/**
 * Lists a map on replicas that send no metadata, and lets their majority decide on every field.
 *
 * <p>It works in rounds. A round asks all replicas for a page after the last decided field, and
 * {@link ReferencePages} decides the fields that these pages cover. A replica that missed a delete
 * has less room for live fields in its page, so a full page for the client may take several rounds.
 */
final class ReferenceFieldVote {
  /**
   * The size of the largest map that is counted by listing it. Listing is costly, because pages
   * include the values.
   */
  static final int MAX_COUNTED_FIELDS = 1_000;

  private static final int MAX_COUNTED_BYTES = 4 << 20;

  /** The size of a count's first page, which samples the size of values. */
  private static final int SAMPLE_FIELDS = 16;

  /** Later pages request this many extra fields, to make room for stale ones. */
  private static final int EXTRA_FIELDS = 16;

  private static final int MAX_ROUNDS = 10;

  /** A write in flight leaves a field undecided for a moment, so it is read once more. */
  private static final int MAX_ROUNDS_WITHOUT_PROGRESS = 2;

  private final Operation.MapRead read;
  private final List<Integer> replicas;
  private final long estimatedCount;
  private final PendingCalls calls;
  private final MergedFields result;

  private long liveBytes;
  private int rounds;
  private int roundsWithoutProgress;
  private boolean isTooCostly;
  private Round round;

  /** One page from each replica. */
  private final class Round {
    private final int number = calls.newRound();
    private final Failures failures = new Failures(replicas.size());
    private final Operation.HScan scan;
    private final ReferencePages pages;

    Round(Optional<Bytes> cursor, int fields) {
      this.scan = new Operation.HScan(read.mapKey(), fields, cursor);
      this.pages =
          new ReferencePages(
              cursor, MajorityQuorum.majorityOf(replicas.size()), read instanceof Operation.HScan);
    }

    boolean hasProgressed() {
      return !pages.decidedUntil().equals(scan.cursor());
    }
  }

  /** Prepares the vote on a page. */
  ReferenceFieldVote(Operation.HScan scan, List<Integer> replicas, PendingCalls calls) {
    this(scan, replicas, /* estimatedCount= */ 0, calls);
  }

  /** Prepares a vote. {@code estimatedCount} predicts the cost of a count. */
  ReferenceFieldVote(
      Operation.MapRead read, List<Integer> replicas, long estimatedCount, PendingCalls calls) {
    this.read = read;
    this.replicas = replicas;
    this.estimatedCount = estimatedCount;
    this.calls = calls;
    this.result = new MergedFields(read);
    this.round =
        read instanceof Operation.HScan scan
            ? new Round(scan.cursor(), remainingFieldCount())
            : new Round(Optional.empty(), SAMPLE_FIELDS);
  }

  void begin() {
    rounds++;
    calls.askAll(replicas, Purpose.QUERY, round.number, calls.plainRequest(round.scan));
  }

  /** Returns whether a count was given up, so that the caller has to answer. */
  boolean isTooCostly() {
    return isTooCostly;
  }

  void onReply(PendingCalls.Pending call, ReplicaReply reply) {
    if (call.round() != round.number || calls.isAnswered() || isTooCostly) {
      return;
    }
    if (reply
            instanceof
            ReplicaReply.Answered(StorageResponse.Succeeded(Answer.Page(var page), var unused))
        && ReferencePages.isValid(page, round.scan.cursor())) {
      round.pages.add(page);
    } else {
      round.failures.add(reply);
    }
    if (round.failures.isQuorumPossible()) {
      decide();
    } else if (read instanceof Operation.HCard && round.scan.count() > 1) {
      beginNextRound(1); // The page may have been too large for one frame.
    } else {
      refuse(round.failures.refusal());
    }
  }

  private void decide() {
    boolean isLastReply = calls.outstanding(Purpose.QUERY, round.number) == 0;
    round.pages.takeDecided(isLastReply).forEach(this::add);
    if (result.isFull() || round.pages.isMapDecided()) {
      answer(result.isFull());
    } else if (round.hasProgressed() && (isLastReply || round.pages.needsNextPages())) {
      roundsWithoutProgress = 0;
      beginNextRound(remainingFieldCount() + EXTRA_FIELDS);
    } else if (isLastReply && ++roundsWithoutProgress < MAX_ROUNDS_WITHOUT_PROGRESS) {
      beginNextRound(round.scan.count());
    } else if (isLastReply) {
      refuse(
          Refusal.network(
              "too few replicas answered to tell whether a field was deleted or replaced"));
    }
  }

  private void add(MapEntry entry) {
    liveBytes += (long) entry.field().size() + entry.record().value().size();
    result.add(entry);
  }

  private int remainingFieldCount() {
    return read instanceof Operation.HScan
        ? result.fieldsToAskFor(Integer.MAX_VALUE)
        : (int) Math.max(0, estimatedCount - result.count());
  }

  private void beginNextRound(int fields) {
    long expectedBytes = estimatedCount * liveBytes / Math.max(1, result.count());
    if (rounds < MAX_ROUNDS && expectedBytes <= MAX_COUNTED_BYTES) {
      round = new Round(round.pages.decidedUntil(), fields);
      begin();
    } else if (read instanceof Operation.HCard) {
      isTooCostly = true;
    } else {
      refuse(Refusal.network("the replicas' pages have no entry in common"));
    }
  }

  private void answer(boolean hasNext) {
    calls.answer(
        StorageResponse.of(
            read instanceof Operation.HScan
                ? new Answer.Page(new MapPage(result.entries(), hasNext))
                : new Answer.Cardinality(result.count())));
  }

  /**
   * Fails the read, unless a part of the page is known. Then the client can continue after that
   * part.
   */
  private void refuse(Refusal refusal) {
    if (result.entries().isEmpty()) {
      calls.answer(StorageResponse.of(refusal));
    } else {
      answer(/* hasNext= */ true);
    }
  }
}
