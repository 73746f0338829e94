package network.wcn.domain.replication.coordination;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.ViewFixture;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.FieldVisitor;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordOrder;
import network.wcn.domain.record.RecordReader;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.GuardedWrite;
import network.wcn.domain.replication.RepairBudget;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.RequestTrailer;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.conditional.Acceptor;
import network.wcn.domain.replication.conditional.LocalDecision;
import network.wcn.domain.replication.listing.KeyScan;
import network.wcn.domain.replication.quorum.MajorityQuorum;
import network.wcn.domain.replication.quorum.Quorum;
import network.wcn.domain.replication.quorum.ReadPlan;
import network.wcn.domain.replication.reads.PageLimits;
import network.wcn.domain.replication.reads.StorageReads;

/**
 * Six databases in memory that vote and list; the first five hold every shard. Replies come in
 * order, and timers last.
 */
final class VotingReplicas implements RepairBudget {
  static final long NOW = 1_800_000_000;

  final List<NavigableMap<RecordKey, StoredRecord>> stores =
      Stream.<NavigableMap<RecordKey, StoredRecord>>generate(
              () -> new TreeMap<>(RecordOrder.INSTANCE))
          .limit(6)
          .toList();
  final Set<Integer> incomplete = new HashSet<>();
  final Set<Integer> ofEarlierRelease = new HashSet<>();
  final Set<Integer> silent = new HashSet<>();
  final List<Duration> pauses = new ArrayList<>();
  ClusterView view = ViewFixture.view(ViewFixture.sixOperators());
  Predicate<CoordinatorEffect.Ask> isLost = _ -> false;
  int calls;

  /** Whether the first holds every shard alone. */
  boolean isSingle;

  /** Whether it makes no local decisions, like 0.5.0. */
  boolean declines;

  void store(RecordKey key, StoredRecord record, int... replicas) {
    IntStream.of(replicas)
        .forEach(replica -> stores.get(replica).merge(key, record, StoredRecord::merge));
  }

  void stop(Integer... replicas) {
    isLost = ask -> List.of(replicas).contains(ask.replica());
  }

  StorageResponse run(Operation operation) {
    long nanos = NOW * 1_000_000_000;
    var context =
        new CoordinationContext(
            view.schedule().effectiveVersion(nanos),
            NOW,
            isSingle ? new MajorityQuorum(List.of(0)) : Quorum.of(view, operation, nanos),
            isSingle
                ? ReadPlan.ofAll(List.of(0))
                : new ReadPlan(List.of(0, 1, 2, 3, 4), 3, Duration.ofMillis(80)),
            this);
    Coordination machine = Coordination.of(operation, context, view);
    List<CoordinatorEffect> effects = new ArrayList<>(machine.begin());
    while (true) {
      effects.sort(Comparator.comparing(CoordinatorEffect.WakeAfter.class::isInstance));
      switch (effects.removeFirst()) {
        case CoordinatorEffect.Answer(StorageResponse response) -> {
          return response;
        }
        case CoordinatorEffect.WakeAfter(int wake, Duration delay) -> {
          if (wake < 0) {
            pauses.add(delay);
          }
          effects.addAll(machine.onWake(wake));
        }
        case CoordinatorEffect.Ask ask when silent.contains(ask.replica()) -> {}
        case CoordinatorEffect.Ask ask ->
            effects.addAll(
                machine.onReply(
                    ask.call(),
                    isLost.test(ask)
                        ? new ReplicaReply.Failed(ReplicaReply.Reason.UNREACHABLE)
                        : new ReplicaReply.Answered(serve(ask.replica(), ask.request()))));
      }
    }
  }

  Refusal refusalOf(Operation operation) {
    return assertInstanceOf(StorageResponse.Refused.class, run(operation)).refusal();
  }

  Answer answerOf(Operation operation) {
    return assertInstanceOf(StorageResponse.Succeeded.class, run(operation)).answer();
  }

  StorageResponse serve(int replica, StorageRequest request) {
    calls++;
    NavigableMap<RecordKey, StoredRecord> store = stores.get(replica);
    boolean isEarlier = ofEarlierRelease.contains(replica);
    if (isEarlier && request.isExtension()) {
      return StorageResponse.of(new Answer.Expires(Optional.empty()));
    }
    return switch (request.operation()) {
      case Operation.GetExp(RecordKey key) ->
          apply(
              replica,
              new Acceptor(
                  key,
                  (RequestTrailer.Ballot) request.trailer().orElseThrow(),
                  readsOf(replica),
                  NOW * 1_000));
      case Operation.CompareAndSet write ->
          declines
              ? StorageResponse.of(LocalDecision.DECLINED)
              : apply(replica, new LocalDecision(write, readsOf(replica), NOW, NOW * 1_000));
      case Operation.Get(RecordKey key) -> {
        Optional<StoredRecord> held = Optional.ofNullable(store.get(key));
        yield new StorageResponse.Succeeded(
            new Answer.Found(held.flatMap(record -> LiveRecord.of(record, NOW))),
            isEarlier
                ? Optional.empty()
                : Optional.of(
                    new ReplicaMetadata.OfRecord(
                        held.map(StoredRecord::header), Optional.empty())));
      }
      case Operation.Write write -> {
        store(write.recordKey(), request.incoming().orElseThrow(), replica);
        yield WriteCoordination.DONE;
      }
      case Operation.ListKeys list ->
          KeyScan.answer(
              list,
              KeyScan.Records.of(store),
              () -> incomplete.contains(replica) ? MissingShards.all(1) : MissingShards.NONE,
              NOW);
      default -> throw new AssertionError(request);
    };
  }

  @Override
  public boolean tryBegin() {
    return false;
  }

  @Override
  public void end() {}

  private StorageResponse apply(int replica, GuardedWrite write) {
    GuardedWrite.Result result = write.decide(readsOf(replica).records()::read);
    result.incoming().forEach((key, record) -> store(key, record, replica));
    return result.response();
  }

  private StorageReads readsOf(int replica) {
    return new StorageReads(
        new Reader(stores.get(replica)),
        PageLimits.DEFAULT,
        () -> incomplete.contains(replica) ? MissingShards.all(1) : MissingShards.NONE,
        () -> false);
  }

  private record Reader(Map<RecordKey, StoredRecord> store) implements RecordReader {
    @Override
    public Optional<StoredRecord> read(RecordKey key) {
      return Optional.ofNullable(store.get(key));
    }

    @Override
    public Optional<RecordHeader> readHeader(RecordKey key) {
      return read(key).map(StoredRecord::header);
    }

    @Override
    public void visitMap(MapKey map, Optional<Bytes> after, FieldVisitor visitor) {
      for (var entry : store.entrySet()) {
        if (entry.getKey() instanceof RecordKey.Field field
            && field.map().equals(map)
            && !visitor.visit(field.field(), entry.getValue().header(), 0, Bytes::empty)) {
          return;
        }
      }
    }
  }
}
