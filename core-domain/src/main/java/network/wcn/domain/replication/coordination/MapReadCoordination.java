package network.wcn.domain.replication.coordination;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.replication.MapSummary;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.RequestTrailer;
import network.wcn.domain.replication.RequestTrailer.Detail;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.reads.PageLimits;

/**
 * Reads a page of a map, or its size.
 *
 * <p>One round is enough if a quorum has the same digest: it then has every acknowledged write and
 * delete, and a majority's clocks agree on what has expired. One of its replicas sends the fields.
 * A large map is counted in segments. Where no quorum agrees, a {@link PageMerge} decides each
 * field.
 */
public final class MapReadCoordination extends ParentCoordination {
  /** How long to wait for replicas that could still make a quorum of equal digests. */
  private static final Duration STRAGGLER_WAIT = Duration.ofMillis(25);

  /** Under overload replies queue, and asking all replicas again would slow them down further. */
  private static final Duration STRAGGLER_WAIT_UNDER_OVERLOAD = Duration.ofMillis(500);

  /**
   * Writes in flight make digests differ briefly, and listing a segment costs far more than its
   * digest.
   */
  private static final int ATTEMPTS_PER_COUNTED_SEGMENT = 2;

  private static final int NARROWING_FACTOR = 8;

  private static final int NONE = Integer.MIN_VALUE;

  private final Operation.MapRead read;
  private final OptionalLong viewUnixMillis;
  private final List<Integer> replicas;
  private final MergedFields result;
  private Optional<Bytes> cursor;
  private int attempts;

  /** The most fields that a {@link PageMerge} asks for. */
  private int maxMergedFields;

  // The current comparison.
  private final Map<Integer, ReplicaRequest.ReadPage> requests = new HashMap<>(8);
  private final Map<Integer, PageCopy> copies = new LinkedHashMap<>(8);
  private Failures failures;
  private int round = NONE;
  private int stragglerTimerId = NONE;

  /** Prepares a read. An atomic step passes its time, as in {@link RequestTrailer.Page}. */
  public MapReadCoordination(
      Operation.MapRead read, OptionalLong viewUnixMillis, CoordinationContext context) {
    super(context);
    this.read = read;
    this.viewUnixMillis = viewUnixMillis;
    this.replicas = context.plan().order();
    this.result = new MergedFields(read);
    this.cursor = read instanceof Operation.HScan scan ? scan.cursor() : Optional.empty();
    this.failures = new Failures(replicas.size());
    this.maxMergedFields =
        context.isNative() ? Integer.MAX_VALUE : PageLimits.MAX_ENTRIES_OF_REFERENCE;
  }

  /** Returns the count that an atomic step at the given time makes for its {@link #summary}. */
  public static MapReadCoordination ofSummary(
      MapKey map, long unixMillis, CoordinationContext context) {
    return new MapReadCoordination(new Operation.HCard(map), OptionalLong.of(unixMillis), context);
  }

  public MapSummary summary() {
    return result.summary();
  }

  private boolean isCount() {
    return read instanceof Operation.HCard;
  }

  @Override
  protected void askFirst() {
    if (isCount() || context.isNative()) {
      compare();
    } else {
      merge(); // The reference sends no digests.
    }
  }

  private void compare() {
    round = calls.newRound();
    stragglerTimerId = NONE;
    requests.clear();
    copies.clear();
    failures = new Failures(replicas.size());
    askUpTo(attempts++ == 0 ? context.plan().first() : replicas.size());
    if (requests.size() < replicas.size()) {
      calls.wakeAfter(round, context.plan().hedgeDelay());
    }
  }

  /**
   * Asks more replicas, up to {@code count} in total. The first is asked for the page if it is
   * missing.
   */
  private void askUpTo(int count) {
    // A count has no cursor, so it continues as a scan.
    Operation.MapRead operation =
        isCount() && cursor.isPresent() ? new Operation.HScan(read.mapKey(), 1, cursor) : read;
    boolean needsPage =
        !isCount() && copies.values().stream().allMatch(copy -> copy.page().isEmpty());
    for (; requests.size() < count; needsPage = false) {
      int replica = replicas.get(requests.size());
      var request =
          new ReplicaRequest.ReadPage(
              operation,
              new RequestTrailer.Page(
                  needsPage ? Detail.FULL : Detail.DIGEST,
                  isCount(),
                  /* listsDead= */ false,
                  viewUnixMillis));
      requests.put(replica, request);
      calls.ask(replica, round, request);
    }
  }

  @Override
  protected void onReply(PendingCalls.Pending call, ReplicaReply reply) {
    if (nested.onReply(call, reply) || call.round() != round || calls.isAnswered()) {
      return;
    }
    PageCopy.of(Objects.requireNonNull(requests.get(call.replica())), reply)
        .ifPresentOrElse(copy -> copies.put(call.replica(), copy), () -> failures.add(reply));
    Optional<PageCopy> agreed =
        PageCopy.agreed(copies, context)
            .filter(copy -> isCount() || copy.page().isPresent() || copy.liveCount() == 0);
    boolean isLastReply = calls.outstanding(round) == 0;
    if (agreed.isPresent()) {
      accept(agreed.get());
    } else if (!failures.isQuorumPossible()) {
      refuse(failures.refusal());
    } else if (requests.size() < replicas.size() && (isLastReply || failures.count() > 0)) {
      askUpTo(replicas.size());
    } else if (isLastReply) {
      onDifference();
    } else if (stragglerTimerId == NONE
        && context.quorum().primary().isReachedBy(copies.keySet())) {
      stragglerTimerId = calls.newRound();
      calls.wakeAfter(
          stragglerTimerId,
          context.isOverloaded() ? STRAGGLER_WAIT_UNDER_OVERLOAD : STRAGGLER_WAIT);
    }
  }

  @Override
  protected void wakeUp(int timerId) {
    if (nested.wakeUp(timerId) || calls.isAnswered()) {
      return;
    }
    if (timerId == round) {
      askUpTo(replicas.size());
    } else if (timerId == stragglerTimerId) {
      onDifference();
    }
  }

  private void accept(PageCopy agreed) {
    if (isCount()) {
      result.addCount(agreed.liveCount());
      agreed
          .digest()
          .ifPresent(digest -> result.addSummary(MapSummary.of(digest, summaryMillis())));
      continueAfter(agreed.until());
    } else {
      calls.answer(
          StorageResponse.of(
              new Answer.Page(new MapPage(agreed.entries(), agreed.until().isPresent()))));
    }
  }

  private long summaryMillis() {
    return viewUnixMillis.orElse(context.nowUnixMillis());
  }

  private void onDifference() {
    boolean haveDigests = copies.values().stream().allMatch(copy -> copy.digest().isPresent());
    if (isCount() && haveDigests && attempts < ATTEMPTS_PER_COUNTED_SEGMENT) {
      compare();
    } else {
      merge();
    }
  }

  private void merge() {
    round = NONE;
    stragglerTimerId = NONE;
    int count = Math.min(result.fieldsToAskFor(), maxMergedFields);
    PageMerge page =
        new PageMerge(
            new Operation.HScan(read.mapKey(), count, cursor),
            isCount() ? Detail.HEADERS : Detail.FULL,
            viewUnixMillis,
            context);
    nested.begin(
        page,
        response -> {
          if (response instanceof StorageResponse.Succeeded(Answer.Page(var merged), var unused)) {
            merged.entries().forEach(result::add);
            result.addSummary(new MapSummary(/* liveSum= */ 0, page.deadSum(summaryMillis())));
            continueAfter(page.until());
          } else if (!context.isNative() && count > 1 && !context.isOverloaded()) {
            // The reference fails a page that exceeds a frame, and does not say why.
            maxMergedFields = Math.ceilDiv(count, NARROWING_FACTOR);
            merge();
          } else {
            // A short page is still a valid answer.
            calls.answer(result.hasEntries() ? result.toResponse(/* hasNext= */ true) : response);
          }
        });
  }

  private void continueAfter(Optional<Bytes> until) {
    cursor = until;
    attempts = 0;
    if (until.isEmpty() || result.isFull()) {
      calls.answer(result.toResponse(result.isFull()));
    } else if (isCount()) {
      compare();
    } else {
      merge();
    }
  }
}
