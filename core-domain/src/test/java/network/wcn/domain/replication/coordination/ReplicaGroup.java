package network.wcn.domain.replication.coordination;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.FieldOrder;
import network.wcn.domain.record.FieldVisitor;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordReader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.release.NetworkReleases;
import network.wcn.domain.release.Release;
import network.wcn.domain.replica.ReferenceOrigin;
import network.wcn.domain.replication.RepairBudget;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.RequestTrailer;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.quorum.JointQuorum;
import network.wcn.domain.replication.quorum.MajorityQuorum;
import network.wcn.domain.replication.quorum.Quorum;
import network.wcn.domain.replication.quorum.ReadPlan;
import network.wcn.domain.replication.reads.PageLimits;
import network.wcn.domain.replication.reads.StorageReads;
import org.junit.jupiter.api.Assertions;

/** Replicas in memory, for tests of a {@link Coordination} that asks them call by call. */
public final class ReplicaGroup {
  static final RepairBudget UNLIMITED =
      new RepairBudget() {
        @Override
        public boolean tryBegin() {
          return true;
        }

        @Override
        public void end() {}
      };

  public static final long NOW = 1_770_000_000L;
  public static final Namespace NAMESPACE = new Namespace(OperatorId.ZERO, 1);
  static final Bytes KEY = Bytes.utf8("key");

  private final List<Replica> replicas = new ArrayList<>();
  private final Deque<CoordinatorEffect.Ask> asks = new ArrayDeque<>();
  private final Deque<CoordinatorEffect.WakeAfter> wakes = new ArrayDeque<>();
  private final Set<Integer> down = new HashSet<>();
  private final Map<Integer, UnaryOperator<StorageResponse>> quirks = new HashMap<>();
  private final List<CoordinatorEffect.Ask> sent = new ArrayList<>();
  private final List<StorageResponse> responses = new ArrayList<>();
  private final Set<Integer> withoutScopes = new HashSet<>();
  private boolean isOverloaded;
  private NetworkReleases releases = NetworkReleases.NONE;
  private PageLimits limits = PageLimits.DEFAULT;
  private Optional<StorageResponse> answer = Optional.empty();
  private Optional<Coordination> coordination = Optional.empty();

  ReplicaGroup(int size) {
    for (int i = 0; i < size; i++) {
      replicas.add(new Replica());
    }
  }

  /** One replica's records. */
  static final class Replica implements RecordReader {
    final Map<Bytes, StoredRecord> fields = new TreeMap<>(FieldOrder.INSTANCE);
    Optional<StoredRecord> single = Optional.empty();

    void write(RecordKey key, StoredRecord record) {
      StoredRecord merged = read(key).map(stored -> stored.merge(record)).orElse(record);
      switch (key) {
        case RecordKey.Single _ -> single = Optional.of(merged);
        case RecordKey.Field field -> fields.put(field.field(), merged);
      }
    }

    @Override
    public Optional<StoredRecord> read(RecordKey key) {
      return switch (key) {
        case RecordKey.Single _ -> single;
        case RecordKey.Field field -> Optional.ofNullable(fields.get(field.field()));
      };
    }

    @Override
    public Optional<RecordHeader> readHeader(RecordKey key) {
      return read(key).map(StoredRecord::header);
    }

    @Override
    public void visitMap(MapKey map, Optional<Bytes> after, FieldVisitor visitor) {
      for (Map.Entry<Bytes, StoredRecord> entry : fields.entrySet()) {
        if (after.isPresent() && FieldOrder.INSTANCE.compare(entry.getKey(), after.get()) <= 0) {
          continue;
        }
        StoredRecord record = entry.getValue();
        if (!visitor.visit(
            entry.getKey(), record.header(), record.payload().size(), record::payload)) {
          return;
        }
      }
    }
  }

  Replica replica(int index) {
    return replicas.get(index);
  }

  /** Stores a record on some replicas. */
  void store(RecordKey key, StoredRecord record, int... on) {
    for (int index : on) {
      replicas.get(index).write(key, record);
    }
  }

  void kill(int... indexes) {
    for (int index : indexes) {
      down.add(index);
    }
  }

  /** Changes what a replica answers. */
  void distort(int index, UnaryOperator<StorageResponse> quirk) {
    quirks.put(index, quirk);
  }

  /** Makes replicas refuse every write. */
  void fillDisk(int... indexes) {
    for (int index : indexes) {
      full.add(index);
    }
  }

  private final Set<Integer> full = new HashSet<>();

  /** Makes replicas answer without metadata, as the reference does. */
  void makePlain(int... indexes) {
    for (int index : indexes) {
      quirks.put(index, UnaryOperator.identity());
      plain.add(index);
    }
  }

  private final Set<Integer> plain = new HashSet<>();

  /** Makes replicas answer as on their first day after an import. */
  void justImported(int... indexes) {
    for (int index : indexes) {
      imported.add(index);
    }
  }

  private final Set<Integer> imported = new HashSet<>();

  /** Lets replicas have been off since {@code unixSeconds}. */
  void offSince(long unixSeconds, int... indexes) {
    for (int index : indexes) {
      pauses.put(index, unixSeconds);
    }
  }

  private final Map<Integer, Long> pauses = new HashMap<>();

  void begin(Operation operation, Quorum quorum) {
    begin(operation, quorum, UNLIMITED);
  }

  void begin(Operation operation, Quorum quorum, RepairBudget budget) {
    begin(operation, quorum, ReadPlan.ofAll(quorum.primary().replicas()), budget);
  }

  /** Begins a read that asks replica 0, 1 and 2 first. */
  void beginWithThree(Operation operation) {
    beginWithThree(operation, new MajorityQuorum(List.of(0, 1, 2, 3, 4)));
  }

  /** Begins a read that asks three replicas first. */
  void beginWithThree(Operation operation, Quorum quorum) {
    ReadPlan plan = new ReadPlan(quorum.primary().replicas(), 3, Duration.ofMillis(50));
    begin(operation, quorum, plan, UNLIMITED);
  }

  private void begin(Operation operation, Quorum quorum, ReadPlan plan, RepairBudget budget) {
    Coordination begun =
        Coordination.of(
            operation,
            new CoordinationContext(1, NOW, quorum, plan, budget, isOverloaded, releases));
    coordination = Optional.of(begun);
    take(begun.begin());
  }

  void begin(Operation operation) {
    begin(operation, new MajorityQuorum(List.of(0, 1, 2, 3, 4)));
  }

  private void take(List<CoordinatorEffect> effects) {
    for (CoordinatorEffect effect : effects) {
      switch (effect) {
        case CoordinatorEffect.Ask ask -> {
          asks.add(ask);
          sent.add(ask);
        }
        case CoordinatorEffect.WakeAfter wake -> wakes.add(wake);
        case CoordinatorEffect.Answer(var response) -> {
          Assertions.assertTrue(answer.isEmpty(), "answered twice");
          answer = Optional.of(response);
        }
      }
    }
  }

  /** Lets these replicas answer whatever they were asked so far, in this order. */
  void deliver(int... indexes) {
    for (int index : indexes) {
      for (CoordinatorEffect.Ask ask : List.copyOf(asks)) {
        if (ask.replica() == index && asks.remove(ask)) {
          take(coordination.orElseThrow().onReply(ask.call(), serve(ask)));
        }
      }
    }
  }

  /** Lets the time of the next wake come, if there is one. */
  boolean wake() {
    CoordinatorEffect.WakeAfter next = wakes.poll();
    if (next != null) {
      take(coordination.orElseThrow().onWake(next.wake()));
    }
    return next != null;
  }

  /** Lets everything happen until nothing is left to do. */
  void settle() {
    while (!asks.isEmpty() || !wakes.isEmpty()) {
      while (!asks.isEmpty()) {
        CoordinatorEffect.Ask ask = asks.remove();
        take(coordination.orElseThrow().onReply(ask.call(), serve(ask)));
      }
      if (!wakes.isEmpty()) {
        take(coordination.orElseThrow().onWake(wakes.remove().wake()));
      }
    }
  }

  private ReplicaReply serve(CoordinatorEffect.Ask ask) {
    if (down.contains(ask.replica())) {
      return new ReplicaReply.Failed(ReplicaReply.Reason.UNREACHABLE);
    }
    Replica replica = replicas.get(ask.replica());
    StorageResponse response =
        switch (ask.message().operation()) {
          case Operation.Read read ->
              new StorageReads(
                      replica,
                      limits,
                      () -> MissingShards.NONE,
                      () -> false,
                      () ->
                          imported.contains(ask.replica())
                              ? ReferenceOrigin.of(ShardSet.ALL, NOW)
                              : ReferenceOrigin.NONE,
                      () -> pauses.getOrDefault(ask.replica(), Long.MAX_VALUE))
                  .answer(read, trailerOf(ask), NOW);
          case Operation.Write _ when full.contains(ask.replica()) ->
              StorageResponse.of(Refusal.diskFull());
          case Operation.Write write -> {
            Optional<StoredRecord> incoming =
                plain.contains(ask.replica()) ? write.incoming() : ask.message().incoming();
            incoming.ifPresent(record -> replica.write(write.recordKey(), record));
            yield StorageResponse.of(Answer.Done.INSTANCE);
          }
          case Operation.Extension other ->
              throw new IllegalArgumentException("unexpected: " + other);
        };
    responses.add(response);
    return new ReplicaReply.Answered(
        quirks.getOrDefault(ask.replica(), UnaryOperator.identity()).apply(response));
  }

  /** Returns as much of a read's trailer as its replica understands. */
  private Optional<RequestTrailer.Read> trailerOf(CoordinatorEffect.Ask ask) {
    return ask.message()
        .trailer()
        .filter(_ -> !plain.contains(ask.replica()))
        .map(RequestTrailer.Read.class::cast)
        .map(read ->
            withoutScopes.contains(ask.replica())
                ? new RequestTrailer.Read(read.detail(), read.nowUnixSeconds())
                : read);
  }

  /** Makes replicas ignore the scope of a read, as those of earlier releases do. */
  void ignoreScopes(int... indexes) {
    for (int index : indexes) {
      withoutScopes.add(index);
    }
  }

  /** Lets operations begin as those that had to wait for their turn. */
  void overload() {
    isOverloaded = true;
  }

  void finalizeRelease(String release) {
    releases = releases.finalizing(Release.parse(release));
  }

  /** Lets so much time pass: the wakes with no longer a delay come. */
  void pass(Duration time) {
    for (CoordinatorEffect.WakeAfter due : List.copyOf(wakes)) {
      if (due.delay().compareTo(time) <= 0 && wakes.remove(due)) {
        take(coordination.orElseThrow().onWake(due.wake()));
      }
    }
  }

  void limitPages(PageLimits smaller) {
    limits = smaller;
  }

  /** Returns how many bytes of expired values the replicas have sent. */
  long expiredBytesSent() {
    return responses.stream()
        .flatMap(response ->
            switch (response instanceof StorageResponse.Succeeded(_, var told)
                ? told.orElse(null)
                : null) {
              case ReplicaMetadata.OfPage page ->
                  page.fields().stream().flatMap(field -> field.hiddenPayload().stream());
              case ReplicaMetadata.OfRecord(var header, var hidden)
                  when header.filter(h -> !h.isLive(NOW)).isPresent() ->
                  hidden.stream();
              case null, default -> Stream.<Bytes>empty();
            })
        .mapToLong(Bytes::size)
        .sum();
  }

  boolean isAnswered() {
    return answer.isPresent();
  }

  Answer answer() {
    return switch (answer.orElseThrow()) {
      case StorageResponse.Succeeded(var success, _) -> success;
      case StorageResponse.Refused(var refusal) -> throw new AssertionError(refusal);
    };
  }

  Refusal refusal() {
    return switch (answer.orElseThrow()) {
      case StorageResponse.Succeeded(var success, _) -> throw new AssertionError(success);
      case StorageResponse.Refused(var refusal) -> refusal;
    };
  }

  /** Returns every ask so far. */
  List<CoordinatorEffect.Ask> sent() {
    return sent;
  }

  /** Returns what waits for a replica to answer. */
  List<CoordinatorEffect.Ask> waiting() {
    return List.copyOf(asks);
  }

  static StoredRecord value(String value, long version) {
    return StoredRecord.value(Bytes.utf8(value), new Expiration(NOW + 1_000), version(version));
  }

  /** Returns a value that expired a second ago. */
  static StoredRecord expired(Bytes value, long version) {
    return StoredRecord.value(value, new Expiration(NOW - 1), version(version));
  }

  /** Returns a live value that was written when nobody remembers the deletions of that time. */
  static StoredRecord twoDaysOld(String value) {
    RecordVersion written = new RecordVersion((NOW - 2 * 86_400) * 1_000_000);
    return StoredRecord.value(Bytes.utf8(value), new Expiration(NOW + 1_000), written);
  }

  /** Returns a version so many microseconds after the start of the test's second. */
  static RecordVersion version(long micros) {
    return new RecordVersion(NOW * 1_000_000 + micros);
  }

  static RecordKey single() {
    return new RecordKey.Single(NAMESPACE, KEY);
  }

  static RecordKey field(String name) {
    return new RecordKey.Field(NAMESPACE, KEY, Bytes.utf8(name));
  }

  public static Quorum joint(List<Integer> oldSet, List<Integer> newSet) {
    return new JointQuorum(new MajorityQuorum(oldSet), new MajorityQuorum(newSet));
  }
}
