package network.wcn.domain.replication.coordination;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.RequestTrailer.Detail;
import network.wcn.domain.replication.RequestTrailer.Scope;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.coordination.PendingCalls.Purpose;

/**
 * The slow path of a map read, used when the replicas differ. It resolves every field by the rules
 * of {@link ReplicaState#resolve}, and repairs the replicas before it returns a result.
 *
 * <p>It works in rounds. A round asks all replicas for a page, waits for enough of them, and merges
 * the fields that all of these pages cover. If full disks refuse the repairs, the remaining rounds
 * use {@link ReadWithoutRepair}.
 *
 * <pre>
 * READING   -> REPAIRING    enough pages have arrived, and every field is decided
 * READING   -> READING      a merge needs an expired value: reread with Scope.ALL
 * READING   -> READING      an old field may have been deleted: reread with Scope.RETAINED
 * READING   -> NO_METADATA  too few replicas are left, and one answered without metadata
 * READING   -> FAILED       too few replicas are left, or too few to decide on an old field
 * REPAIRING -> READING      all repairs have ended: read the next fields, or reread these if
 *                           too few replicas stored the repairs
 * REPAIRING -> COMPLETE     the page is full or the map has ended
 * REPAIRING -> TOO_COSTLY   MAX_CALLS is reached, and there is no partial page to return
 * REPAIRING -> FAILED       too few replicas can store repairs
 * </pre>
 */
final class PageReconciliation {
  enum State {
    /** The round is waiting for pages. */
    READING,
    /** The round's fields are merged, and it is waiting for the repairs. */
    REPAIRING,
    /** {@link PageReconciliation#page} or {@link PageReconciliation#liveCount} is the result. */
    COMPLETE,
    /** Stopped without a result. The repairs made so far remain. */
    TOO_COSTLY,
    /** Too few replicas send metadata, so a {@link ReferenceFieldVote} has to take over. */
    NO_METADATA,
    /** {@link PageReconciliation#refusal} says why. */
    FAILED
  }

  /** Live fields per page and replica. */
  private static final int PAGE_FIELDS = 500;

  /** The limit on repairs in one round; the round's last field may exceed it. */
  private static final int MAX_REPAIRS = 200;

  /**
   * No further fields are read after this many reads and repairs, which bounds a request's cost.
   */
  private static final int MAX_CALLS = 1_000;

  private static final Refusal NOT_REPAIRED =
      Refusal.network("the map could not be written to a majority of its replicas");

  private final MapKey map;
  private final List<Integer> participants;
  private final Predicate<Set<Integer>> isQuorum;
  private final CoordinationContext context;
  private final PendingCalls calls;
  private final int callLimit;
  private final MergedFields result;

  /** Replicas that could not store a repair, so that they do not hold the result. */
  private final Set<Integer> unrepaired = new HashSet<>();

  private State state = State.READING;
  private Refusal refusal = Refusal.internal();
  private boolean sawReplyWithoutMetadata;
  private boolean sawFullDisk;
  private boolean skipsRepairs;
  private Round round;

  /** One page from each participant, and the repairs that follow. */
  private final class Round {
    private final int number = calls.newRound();
    private final PausedReplicas paused =
        new PausedReplicas(context.nowUnixSeconds(), context.releases());
    private final ReplicaPages pages = new ReplicaPages(context.nowUnixSeconds(), paused);
    private final Failures failures = new Failures(participants.size());

    /** Replicas that have sent their page or still may. */
    private final Set<Integer> candidates = new HashSet<>(participants);

    /** The merged fields that are live; they count once the repairs are done. */
    private final List<MapEntry> live = new ArrayList<>();

    private final Operation.HScan scan;
    private final Scope scope;
    private int awaitedRepairs;

    Round(Optional<Bytes> cursor, Scope scope) {
      // Without repairs, the scan may have to skip any number of fields that only a
      // minority holds.
      int count = skipsRepairs ? PAGE_FIELDS : result.fieldsToAskFor(PAGE_FIELDS);
      this.scan = new Operation.HScan(map, count, cursor);
      this.scope = scope;
    }
  }

  /**
   * Prepares a reconciliation that starts at {@code segment}, and runs until the requested page is
   * full or the map ends.
   *
   * @param participants the replicas to query
   * @param isQuorum whether a set of replicas is sufficient, both to answer a round and to hold its
   *     fields afterwards
   */
  PageReconciliation(
      MapSegment segment,
      Collection<Integer> participants,
      Predicate<Set<Integer>> isQuorum,
      PendingCalls calls) {
    this.map = segment.read().mapKey();
    this.participants = List.copyOf(participants);
    this.isQuorum = isQuorum;
    this.context = calls.context();
    this.calls = calls;
    this.callLimit = calls.callCount() + MAX_CALLS;
    this.result = new MergedFields(segment.read());
    this.round = new Round(segment.after(), Scope.LIVE);
  }

  void begin() {
    ReplicaRequest request = calls.requestWithMetadata(round.scan, Detail.FULL, round.scope);
    calls.askAll(participants, Purpose.QUERY, round.number, request);
  }

  State state() {
    return state;
  }

  boolean isRunning() {
    return state == State.READING || state == State.REPAIRING;
  }

  MapPage page() {
    return new MapPage(result.entries(), result.isFull() || round.pages.bound().isPresent());
  }

  long liveCount() {
    return result.count();
  }

  Refusal refusal() {
    return refusal;
  }

  void onReply(PendingCalls.Pending call, ReplicaReply reply) {
    if (call.round() != round.number) {
      return;
    }
    if (state == State.READING) {
      onPage(call.replica(), reply);
    } else if (state == State.REPAIRING && call.purpose() == Purpose.REPAIR) {
      onRepaired(call.replica(), reply);
    }
  }

  private void onPage(int replica, ReplicaReply reply) {
    if (reply
            instanceof
            ReplicaReply.Answered(StorageResponse.Succeeded(Answer.Page(var visible), var metadata))
        && round.paused.unwrap(replica, metadata).orElse(null)
            instanceof ReplicaMetadata.OfPage page
        && PageMetadataCheck.isValid(
            page, visible, round.scan, round.scope, context.nowUnixSeconds())) {
      round.pages.add(replica, page, visible);
    } else if (context.isEmptyJoiner(replica, reply)) {
      round.pages.addEmpty(replica);
    } else {
      round.candidates.remove(replica);
      round.failures.add(reply);
      sawReplyWithoutMetadata |=
          reply
                  instanceof
                  ReplicaReply.Answered(StorageResponse.Succeeded(var unused, var metadata))
              && metadata.isEmpty();
    }
    if (isRepairableQuorum(round.pages.senders())) {
      mergeIfDecided();
    } else if (!isRepairableQuorum(round.candidates) && sawReplyWithoutMetadata) {
      state = State.NO_METADATA;
    } else if (!isRepairableQuorum(round.candidates)) {
      readWithoutRepairsOrFail(round.failures.refusal());
    }
  }

  /** Returns whether these replicas are enough without those whose repair has failed. */
  private boolean isRepairableQuorum(Collection<Integer> replicas) {
    Set<Integer> holders = new HashSet<>(replicas);
    holders.removeAll(unrepaired);
    return isQuorum.test(holders);
  }

  private void mergeIfDecided() {
    if (!round.pages.endBeforeMissingPayload()) {
      read(round.scan.cursor(), Scope.ALL);
      return;
    }
    Map<Bytes, Map<Integer, ReplicaState>> fields = round.pages.states();
    Map<Bytes, ReplicaState.Resolution> decided = new LinkedHashMap<>();
    fields.forEach(
        (field, states) -> resolve(states).ifPresent(resolution -> decided.put(field, resolution)));
    boolean isDecided = decided.size() == fields.size();
    if (!isDecided && calls.outstanding(Purpose.QUERY, round.number) > 0) {
      return; // Another replica's page may still decide the remaining fields.
    }
    if (!isDecided && !calls.isAnswered()) {
      if (skipsRepairs && round.scope == Scope.RETAINED) {
        fail(NOT_REPAIRED);
      } else if (round.scope == Scope.RETAINED) {
        fail(Refusal.network("too few replicas answered to tell whether old fields were deleted"));
      } else {
        read(round.scan.cursor(), Scope.RETAINED);
      }
      return;
    }
    state = State.REPAIRING;
    for (Map.Entry<Bytes, ReplicaState.Resolution> each : decided.entrySet()) {
      Bytes field = each.getKey();
      Map<Integer, ReplicaState> states = Objects.requireNonNull(fields.get(field));
      each.getValue().record().ifPresent(merged -> repairAndCollect(field, merged, states));
      if (round.awaitedRepairs >= MAX_REPAIRS) {
        round.pages.endAt(field);
        break;
      }
    }
    finishRoundIfRepaired();
  }

  private Optional<ReplicaState.Resolution> resolve(Map<Integer, ReplicaState> states) {
    return skipsRepairs
        ? ReadWithoutRepair.resolve(states, round.paused, context)
        : round.paused.resolve(states, context.quorum());
  }

  /** Sends a merged field to the replicas that lack it, and collects it if it is live. */
  private void repairAndCollect(
      Bytes field, StoredRecord merged, Map<Integer, ReplicaState> states) {
    long now = context.nowUnixSeconds();
    states.forEach((replica, held) -> {
      if (!held.holds(Optional.of(merged), now) && !skipsRepairs && !unrepaired.contains(replica)) {
        round.awaitedRepairs++;
        calls.repair(replica, round.number, map.field(field), merged);
      }
    });
    LiveRecord.of(merged, now).ifPresent(record -> round.live.add(new MapEntry(field, record)));
  }

  private void onRepaired(int replica, ReplicaReply reply) {
    round.awaitedRepairs--;
    // Once the client has its answer, a failure must not stop the repair of the others.
    if (!reply.isDone() && !calls.isAnswered()) {
      unrepaired.add(replica);
      sawFullDisk |= reply.isRefused(Refusal.Kind.DISK_FULL);
    }
    finishRoundIfRepaired();
  }

  /** Once all repairs are done, every replica that sent a page holds all fields of the round. */
  private void finishRoundIfRepaired() {
    if (round.awaitedRepairs > 0) {
      return;
    }
    if (!calls.isAnswered() && !isRepairableQuorum(round.pages.senders())) {
      repeatWithOthers();
      return;
    }
    round.live.forEach(result::add);
    if (round.pages.bound().isEmpty() || result.isFull()) {
      state = State.COMPLETE;
    } else if (calls.callCount() >= callLimit) {
      // A short page is still a valid answer.
      state = result.entries().isEmpty() ? State.TOO_COSTLY : State.COMPLETE;
    } else {
      read(round.pages.bound(), Scope.LIVE);
    }
  }

  /** Reads the same fields again, to repair other replicas instead, if there are enough. */
  private void repeatWithOthers() {
    if (isRepairableQuorum(participants)) {
      read(round.scan.cursor(), round.scope);
    } else {
      readWithoutRepairsOrFail(NOT_REPAIRED);
    }
  }

  /**
   * Handles a lack of repairable replicas. If full disks are a cause, the map must stay readable.
   */
  private void readWithoutRepairsOrFail(Refusal refusal) {
    if (sawFullDisk && !skipsRepairs) {
      skipsRepairs = true;
      unrepaired.clear();
      read(round.scan.cursor(), round.scope);
    } else {
      fail(refusal);
    }
  }

  private void read(Optional<Bytes> cursor, Scope scope) {
    state = State.READING;
    round = new Round(cursor, scope);
    begin();
  }

  private void fail(Refusal reason) {
    state = State.FAILED;
    refusal = reason;
  }
}
