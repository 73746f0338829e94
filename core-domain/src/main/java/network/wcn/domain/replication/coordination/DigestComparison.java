package network.wcn.domain.replication.coordination;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.FieldOrder;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.RequestTrailer.Detail;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.coordination.PendingCalls.Purpose;
import network.wcn.domain.replication.quorum.MajorityQuorum;
import network.wcn.domain.replication.quorum.Quorum;
import network.wcn.domain.replication.quorum.ReadPlan;
import org.jspecify.annotations.Nullable;

/**
 * Compares digests to find a quorum of replicas that are identical in one segment of a map.
 *
 * <p>Such a quorum has every acknowledged write and delete in the segment. One of its replicas
 * sends the fields, if they are needed. Writes in flight make digests differ briefly, so all
 * replicas are queried a second time before the comparison gives up.
 *
 * <p>It begins as {@link State#COMPARING}, and ends in one of the other states.
 */
final class DigestComparison {
  enum State {
    /** The comparison is waiting for replies. */
    COMPARING,
    /** A quorum has sent equal digests. If the page is needed, one of its replicas has sent it. */
    AGREED,
    /** No quorum agreed in either attempt. */
    DIFFERENT,
    /** Too few replicas send digests. Replicas of the reference never do. */
    NO_METADATA,
    /** Too many replicas failed. */
    FAILED
  }

  /** How long to wait for replicas that could still make a quorum of equal digests. */
  private static final Duration STRAGGLER_WAIT = Duration.ofMillis(25);

  /**
   * The longer wait under overload, where replies queue. Querying all replicas again instead would
   * triple the calls, and slow the replicas down further.
   */
  private static final Duration STRAGGLER_WAIT_UNDER_OVERLOAD = Duration.ofMillis(500);

  private static final int MAX_ATTEMPTS = 2;
  private static final int NO_TIMER = -1;

  /**
   * Sorts digests by ascending density: first those that scanned further, or found fewer live
   * fields.
   */
  private static final Comparator<ReplicaMetadata.OfDigest> BY_DENSITY =
      Comparator.<ReplicaMetadata.OfDigest, Bytes>comparing(
              digest -> digest.coveredUntil().orElse(null),
              Comparator.nullsFirst(FieldOrder.INSTANCE.reversed()))
          .thenComparing(ReplicaMetadata.OfDigest::liveCount, Long::compareUnsigned);

  private final MapSegment segment;
  private final Operation.MapRead operation;
  private final boolean wantsPage;
  private final ReadPlan plan;
  private final PendingCalls calls;
  private final Quorum quorum;
  private final int majoritySize;

  private State state = State.COMPARING;
  private ReplicaMetadata.@Nullable OfDigest agreedDigest;
  private int attempts;
  private int hedgeTimerId = NO_TIMER;

  // State of the current attempt.
  private final Map<Integer, PageDigest> digests = new LinkedHashMap<>(8);
  private final Set<Integer> askedForPage = new HashSet<>(2);
  private Failures failures;
  private int round;
  private int askedCount;
  private int repliesWithoutMetadata;
  private int stragglerTimerId = NO_TIMER;

  /**
   * Prepares a comparison.
   *
   * @param wantsPage whether the live fields are needed, or only their number
   */
  DigestComparison(MapSegment segment, boolean wantsPage, ReadPlan plan, PendingCalls calls) {
    this.segment = segment;
    this.operation = segment.operation();
    this.wantsPage = wantsPage;
    this.plan = plan;
    this.calls = calls;
    this.quorum = calls.context().quorum();
    this.majoritySize = MajorityQuorum.majorityOf(plan.order().size());
    this.failures = new Failures(plan.order().size());
  }

  void begin() {
    beginAttempt(plan.first());
    if (askedCount < plan.order().size()) {
      hedgeTimerId = calls.wakeAfter(plan.hedgeDelay());
    }
  }

  State state() {
    return state;
  }

  MapSegment segment() {
    return segment;
  }

  /** Returns the digest of the quorum; only if {@link State#AGREED}. */
  ReplicaMetadata.OfDigest agreedDigest() {
    return Objects.requireNonNull(agreedDigest, "no quorum has agreed");
  }

  /** Returns the page with the agreed digest, if a replica has sent it. */
  Optional<MapPage> page() {
    for (PageDigest received : digests.values()) {
      if (received.page() != null && received.digest().equals(agreedDigest)) {
        return Optional.of(received.page());
      }
    }
    return Optional.empty();
  }

  /** Returns the error for the client; only if {@link State#FAILED}. */
  Refusal refusal() {
    return failures.refusal();
  }

  /**
   * Returns the median of the differing digests by density, or empty if fewer than a majority have
   * sent one.
   */
  Optional<ReplicaMetadata.OfDigest> median() {
    return digests.values().stream()
        .map(PageDigest::digest)
        .sorted(BY_DENSITY)
        .skip(majoritySize - 1)
        .findFirst();
  }

  /**
   * Returns whether a quorum has agreed, while replies of possibly stale replicas are outstanding.
   */
  boolean awaitsStragglers() {
    return state == State.AGREED && calls.outstanding(Purpose.QUERY, round) > 0;
  }

  /** Returns whether all replicas that replied have sent the agreed digest. */
  boolean isUnanimous() {
    return state == State.AGREED
        && digests.values().stream().allMatch(received -> received.digest().equals(agreedDigest));
  }

  /** Returns the plan for the next segment: the replicas that agreed here come first. */
  ReadPlan nextPlan() {
    Set<Integer> agreeing = agreedDigest == null ? Set.of() : senders(agreedDigest);
    List<Integer> order = new ArrayList<>(plan.order());
    order.sort(Comparator.comparing(replica -> !agreeing.contains(replica)));
    return new ReadPlan(order, plan.first(), plan.hedgeDelay());
  }

  void onReply(PendingCalls.Pending call, ReplicaReply reply) {
    if (call.round() == round) {
      recordReply(call.replica(), reply);
      if (isDeciding()) {
        decide();
      }
    }
  }

  void onWake(int timerId) {
    if (isDeciding() && timerId == hedgeTimerId) {
      askUpTo(plan.order().size());
    } else if (isDeciding() && timerId == stragglerTimerId) {
      agreedDigest = digestOfQuorum();
      if (agreedDigest == null) {
        tryAgain();
      } else {
        fetchPage(agreedDigest);
      }
    }
  }

  private boolean isDeciding() {
    return state == State.COMPARING && !calls.isAnswered();
  }

  private void beginAttempt(int replicas) {
    attempts++;
    round = calls.newRound();
    digests.clear();
    askedForPage.clear();
    failures = new Failures(plan.order().size());
    askedCount = 0;
    repliesWithoutMetadata = 0;
    stragglerTimerId = NO_TIMER;
    askUpTo(replicas);
  }

  /**
   * Queries further replicas, up to {@code count} in total. In the map's first segment, the first
   * replica is asked for the whole page instead of a digest. A later segment may have only deleted
   * fields, so its page is fetched only when needed.
   */
  private void askUpTo(int count) {
    ReplicaRequest digestRequest =
        calls.requestWithMetadata(operation, Detail.DIGEST, segment.scope());
    for (; askedCount < count; askedCount++) {
      int replica = plan.order().get(askedCount);
      if (wantsPage && askedCount == 0 && segment.index() == 0) {
        askForPage(replica);
      } else {
        calls.ask(replica, Purpose.QUERY, round, digestRequest);
      }
    }
  }

  private void askForPage(int replica) {
    askedForPage.add(replica);
    calls.ask(
        replica,
        Purpose.QUERY,
        round,
        calls.requestWithMetadata(operation, Detail.FULL, segment.scope()));
  }

  private void recordReply(int replica, ReplicaReply reply) {
    digests.remove(replica);
    if (!(reply
            instanceof ReplicaReply.Answered(StorageResponse.Succeeded(var answer, var metadata)))
        || !hasExpectedType(answer)) {
      failures.add(reply);
    } else if (metadata.isEmpty()) {
      repliesWithoutMetadata++;
    } else {
      PageDigest.of(operation, answer, metadata.get(), calls.context().nowUnixSeconds())
          .ifPresentOrElse(digest -> digests.put(replica, digest), () -> failures.add(reply));
    }
  }

  private boolean hasExpectedType(Answer answer) {
    return switch (operation) {
      case Operation.HCard unused -> answer instanceof Answer.Cardinality;
      case Operation.HScan unused -> answer instanceof Answer.Page;
    };
  }

  private void decide() {
    int replicas = plan.order().size();
    int outstanding = calls.outstanding(Purpose.QUERY, round);
    agreedDigest = digestOfQuorum();
    if (agreedDigest != null) {
      finishOrFetchPage(agreedDigest, outstanding);
    } else if (!failures.isQuorumPossible()) {
      state = State.FAILED;
    } else if (replicas - failures.count() - repliesWithoutMetadata < majoritySize) {
      state = State.NO_METADATA;
    } else if (askedCount < replicas && (outstanding == 0 || failures.count() > 0)) {
      askUpTo(replicas);
    } else if (outstanding == 0) {
      tryAgain();
    } else if (digests.size() >= majoritySize) {
      startStragglerTimer();
    }
  }

  private ReplicaMetadata.@Nullable OfDigest digestOfQuorum() {
    if (digests.size() < majoritySize) {
      return null;
    }
    for (PageDigest candidate : digests.values()) {
      if (quorum.isReachedBy(senders(candidate.digest()))) {
        return candidate.digest();
      }
    }
    return null;
  }

  /** Returns the replicas that sent {@code digest}, the fastest first. */
  private Set<Integer> senders(ReplicaMetadata.OfDigest digest) {
    Set<Integer> senders = new LinkedHashSet<>(8);
    digests.forEach((replica, received) -> {
      if (received.digest().equals(digest)) {
        senders.add(replica);
      }
    });
    return senders;
  }

  private void finishOrFetchPage(ReplicaMetadata.OfDigest digest, int outstanding) {
    if (!wantsPage || digest.liveCount() == 0 || page().isPresent()) {
      state = State.AGREED;
    } else if (outstanding == 0) {
      fetchPage(digest);
    } else {
      startStragglerTimer();
    }
  }

  /**
   * Requests the page from an agreeing replica that has not been asked for it. Its reply is
   * compared like any other.
   */
  private void fetchPage(ReplicaMetadata.OfDigest digest) {
    for (int replica : senders(digest)) {
      if (!askedForPage.contains(replica)) {
        askForPage(replica);
        return;
      }
    }
    if (calls.outstanding(Purpose.QUERY, round) == 0) {
      tryAgain();
    }
  }

  private void startStragglerTimer() {
    if (stragglerTimerId == NO_TIMER) {
      stragglerTimerId =
          calls.wakeAfter(
              calls.context().isOverloaded() ? STRAGGLER_WAIT_UNDER_OVERLOAD : STRAGGLER_WAIT);
    }
  }

  private void tryAgain() {
    if (attempts < MAX_ATTEMPTS) {
      beginAttempt(plan.order().size());
    } else {
      state = State.DIFFERENT;
    }
  }
}
