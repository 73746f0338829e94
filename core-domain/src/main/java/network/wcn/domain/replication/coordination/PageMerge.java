package network.wcn.domain.replication.coordination;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import network.wcn.domain.Bytes;
import network.wcn.domain.map.DeadFields;
import network.wcn.domain.map.MapState;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.quorum.Quorum;
import network.wcn.domain.record.FieldOrder;
import network.wcn.domain.record.StoredField;
import network.wcn.domain.replication.MapSummary;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.RequestTrailer;
import network.wcn.domain.replication.RequestTrailer.Detail;
import network.wcn.domain.replication.StorageResponse;

/**
 * Reads one page of a map whose replicas may differ. All replicas list their live fields. A field
 * that a quorum lists identically is taken, and the others are read one by one, with read repair.
 *
 * <p>In native mode, a field that nobody lists may still be live on a replica that has not
 * answered, if its delete has reached only a minority. So unless all answer or a quorum agrees,
 * they list their dead fields too. The pages end at different fields, and the result covers the
 * shortest.
 */
final class PageMerge extends ParentCoordination {
  /** How long to wait for the remaining replicas once a quorum has answered. */
  private static final Duration STRAGGLER_WAIT = Duration.ofMillis(100);

  /** A difference is usually a write in flight, and asking again is cheaper than a list. */
  private static final int MAX_RETRIES = 2;

  /** The page ends before the field that would exceed this number of single reads. */
  private static final int MAX_READS = 256;

  private final Operation.HScan scan;
  private final Detail detail;
  private final OptionalLong viewUnixMillis;
  private final Quorum quorum;
  private final Map<Integer, PageCopy> copies = new LinkedHashMap<>(8);
  private final NavigableMap<Bytes, LiveRecord> live = new TreeMap<>(FieldOrder.INSTANCE);
  private Failures failures;
  private boolean listsDead;
  private boolean isListing;
  private int round;
  private int retryCount;
  private Optional<Bytes> until = Optional.empty();

  PageMerge(
      Operation.HScan scan,
      Detail detail,
      OptionalLong viewUnixMillis,
      CoordinationContext context) {
    super(context);
    this.scan = scan;
    this.detail = detail;
    this.viewUnixMillis = viewUnixMillis;
    this.quorum = context.quorum();
    this.failures = new Failures(quorum.replicas().size());
  }

  /** Returns the last field that the answer covers; empty if it reaches the map's end. */
  Optional<Bytes> until() {
    return until;
  }

  /** Returns a {@link MapSummary#deadSum} that changes with that of any replica. */
  long deadSum(long unixMillis) {
    return copies.values().stream()
        .flatMap(copy -> copy.digest().stream())
        .mapToLong(digest -> MapSummary.of(digest, unixMillis).deadSum())
        .distinct()
        .sum();
  }

  private ReplicaRequest.ReadPage request() {
    return new ReplicaRequest.ReadPage(
        scan, new RequestTrailer.Page(detail, /* isCount= */ false, listsDead, viewUnixMillis));
  }

  @Override
  protected void askFirst() {
    isListing = true;
    round = calls.newRound();
    copies.clear();
    failures = new Failures(quorum.replicas().size());
    calls.askAll(quorum.replicas(), round, request());
  }

  @Override
  protected void onReply(PendingCalls.Pending call, ReplicaReply reply) {
    if (nested.onReply(call, reply) || call.round() != round || !isListing || calls.isAnswered()) {
      return;
    }
    boolean hadQuorum = quorum.isReachedBy(copies.keySet());
    Optional<PageCopy> copy = PageCopy.of(request(), reply).filter(sent -> sent.page().isPresent());
    copy.ifPresentOrElse(sent -> copies.put(call.replica(), sent), () -> failures.add(reply));
    Set<Integer> candidates = calls.awaitedReplicas(round);
    boolean isLastReply = candidates.isEmpty();
    candidates.addAll(copies.keySet());
    Optional<PageCopy> agreed = PageCopy.agreed(copies, context);
    if (agreed.isPresent()) {
      until = agreed.get().until();
      answer(agreed.get().entries());
    } else if (!quorum.isReachedBy(candidates)) {
      refuse(failures.refusal());
    } else if (isLastReply || (retryCount > 0 && quorum.isReachedBy(copies.keySet()))) {
      onListed();
    } else if (!hadQuorum && quorum.isReachedBy(copies.keySet())) {
      calls.wakeAfter(round, STRAGGLER_WAIT);
    }
  }

  @Override
  protected void wakeUp(int timerId) {
    if (!nested.wakeUp(timerId) && timerId == round && isListing && !calls.isAnswered()) {
      onListed();
    }
  }

  private void onListed() {
    if (context.isNative() && !listsDead && copies.size() < quorum.replicas().size()) {
      listsDead = ++retryCount > MAX_RETRIES;
      askFirst();
      return;
    }
    isListing = false;
    until =
        copies.values().stream().flatMap(copy -> copy.until().stream()).min(FieldOrder.INSTANCE);
    StepQueue reads =
        new StepQueue(
            this,
            () ->
                answer(
                    live.entrySet().stream()
                        .map(field -> new MapEntry(field.getKey(), field.getValue()))
                        .toList()));
    decideListedFields().forEach(field -> read(field, reads));
    reads.proceed();
  }

  /** Takes the live fields that a quorum lists, and returns the fields that have to be read. */
  private List<Bytes> decideListedFields() {
    List<Bytes> undecided = new ArrayList<>();
    NavigableMap<Bytes, Map<Object, Set<Integer>>> fields = holdersByField();
    for (var field : until.map(last -> fields.headMap(last, true)).orElse(fields).entrySet()) {
      Optional<Object> agreed =
          field.getValue().entrySet().stream()
              .filter(state -> quorum.isReachedBy(state.getValue()))
              .map(Map.Entry::getKey)
              .findAny();
      if (agreed.orElse(null) instanceof LiveRecord record) {
        live.put(field.getKey(), record);
      } else if (agreed.isEmpty() && !isOutvoted(field.getValue().values())) {
        undecided.add(field.getKey());
      }
      if (undecided.size() == MAX_READS) {
        until = Optional.of(field.getKey());
        break;
      }
    }
    return undecided;
  }

  /**
   * In compatible mode, a field is absent if a majority does not list it, whatever their clocks.
   */
  private boolean isOutvoted(Collection<Set<Integer>> holders) {
    Set<Integer> lacking = new HashSet<>(copies.keySet());
    holders.forEach(lacking::removeAll);
    lacking.removeIf(replica -> Objects.requireNonNull(copies.get(replica)).hasDeadFields());
    return !context.isNative() && quorum.isReachedBy(lacking);
  }

  /** Groups the replicas by what they list: a {@link LiveRecord}, or the hash of a dead field. */
  private NavigableMap<Bytes, Map<Object, Set<Integer>>> holdersByField() {
    NavigableMap<Bytes, Map<Object, Set<Integer>>> fields = new TreeMap<>(FieldOrder.INSTANCE);
    BiFunction<Bytes, Object, Set<Integer>> holdersOf =
        (name, state) ->
            fields
                .computeIfAbsent(name, unused -> new LinkedHashMap<>(4))
                .computeIfAbsent(state, unused -> new HashSet<>(8));
    long firstPeriod =
        copies.values().stream()
            .flatMap(copy -> copy.digest().stream())
            .mapToLong(digest -> digest.dead().firstPeriod())
            .max()
            .orElse(0);
    copies.forEach((replica, copy) -> {
      copy.entries()
          .forEach(entry -> holdersOf.apply(entry.field(), inDetail(entry.record())).add(replica));
      for (StoredField dead :
          copy.digest().map(ReplicaMetadata.OfPage::listedDead).orElse(List.of())) {
        if (DeadFields.periodOf(dead.header()) >= firstPeriod) {
          holdersOf.apply(dead.name(), DeadFields.hashOf(dead.name(), dead.header())).add(replica);
        }
      }
    });
    return fields;
  }

  /** The reference sends values also for a count. */
  private LiveRecord inDetail(LiveRecord record) {
    return detail == Detail.FULL
        ? record
        : new LiveRecord(Bytes.empty(), record.expiration(), record.version());
  }

  private void read(Bytes field, StepQueue reads) {
    RecordRead read =
        RecordRead.ofAllCopies(new Operation.Get(scan.mapKey().field(field)), context);
    reads.add(
        read,
        unused -> liveIn(read.result()).ifPresent(record -> live.put(field, inDetail(record))));
  }

  private Optional<LiveRecord> liveIn(QuorumRecord found) {
    if (viewUnixMillis.isEmpty()) {
      return found.live();
    }
    MapState map = MapState.of(found.mapHeader()).at(viewUnixMillis.getAsLong());
    return found
        .record()
        .filter(stored -> map.shows(stored.header(), viewUnixMillis.getAsLong()))
        .map(stored ->
            new LiveRecord(
                stored.payload(),
                map.atomicExpirationOf(stored.header()),
                stored.header().version()));
  }

  private void answer(List<MapEntry> entries) {
    calls.answer(StorageResponse.of(new Answer.Page(new MapPage(entries, until.isPresent()))));
  }
}
