package network.wcn.domain.replication.coordination;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.disk.DiskBudget;
import network.wcn.domain.dispatch.Coordinations;
import network.wcn.domain.handler.DiskAdmission;
import network.wcn.domain.handler.ReplicaHandler;
import network.wcn.domain.handler.ReplicaStep;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.ViewFixture;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.quorum.MajorityQuorum;
import network.wcn.domain.quorum.Quorum;
import network.wcn.domain.quorum.ReadPlan;
import network.wcn.domain.record.FieldOrder;
import network.wcn.domain.record.FieldVisitor;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordOrder;
import network.wcn.domain.record.RecordReader;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.reference.ModeSwitch;
import network.wcn.domain.release.NetworkReleases;
import network.wcn.domain.release.ReleaseFence;
import network.wcn.domain.replication.GuardedWrite;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.listing.KeyScan;
import network.wcn.domain.replication.reads.PageLimits;
import network.wcn.domain.replication.reads.StorageReads;

/**
 * Nine databases in memory; the first five hold every shard. Replies come in order, and before any
 * timer fires. The network is in native mode unless a test changes that.
 */
public final class VotingReplicas {
  public static final long NOW = 1_800_000_000;

  public final Map<Integer, Integer> clocksAheadMillis = new HashMap<>();
  public final List<NavigableMap<RecordKey, StoredRecord>> stores =
      Stream.<NavigableMap<RecordKey, StoredRecord>>generate(
              () -> new TreeMap<>(RecordOrder.INSTANCE))
          .limit(9)
          .toList();
  public final Set<Integer> incomplete = new HashSet<>();
  private final Set<Integer> ofReference = new HashSet<>();
  public final Set<Integer> silent = new HashSet<>();
  public final Map<Integer, DiskBudget.Level> diskLevels = new HashMap<>();
  public final List<Duration> pauses = new ArrayList<>();
  public ClusterView view = ViewFixture.view(ViewFixture.sixOperators());
  public NetworkReleases releases = NetworkReleases.NONE.finalizing(ReleaseFence.OWN);
  public PageLimits limits = PageLimits.DEFAULT;
  public long gcHorizonSeconds;
  public Predicate<CoordinatorEffect.Ask> isLost = _ -> false;
  public Consumer<RecordKey> beforeRead = _ -> {};
  public int calls;
  public long now = NOW;

  /** How far the replicas' clocks have moved on while coordinators have waited. */
  private long pausedMillis;

  public long coordinatorAheadMillis;

  /** How many of the first hold every shard. Only five follow the view. */
  public int replicaCount = 5;

  /** Whether an only replica leaves every decision to the coordinator. */
  public boolean declines;

  public void store(RecordKey key, StoredRecord record, int... replicas) {
    IntStream.of(replicas)
        .forEach(replica -> stores.get(replica).merge(key, record, StoredRecord::merge));
  }

  /** Puts the network into compatible mode, in which these replicas run the reference. */
  public void useCompatibleMode(int... runningTheReference) {
    releases = NetworkReleases.NONE;
    IntStream.of(runningTheReference).forEach(ofReference::add);
  }

  public void stop(Integer... replicas) {
    isLost = ask -> List.of(replicas).contains(ask.replica());
  }

  public StorageResponse run(Operation operation) {
    return run(operation, context -> Coordinations.of(operation, context, view));
  }

  /** Runs another coordination on the replicas of {@code operation}. */
  public StorageResponse run(
      Operation operation, Function<CoordinationContext, Coordination> coordination) {
    Coordination machine = coordination.apply(contextOf(operation));
    List<CoordinatorEffect> effects = new ArrayList<>(machine.begin());
    Optional<StorageResponse> answer = Optional.empty();
    while (answer.isEmpty()) {
      effects.sort(Comparator.comparing(CoordinatorEffect.WakeAfter.class::isInstance));
      switch (effects.removeFirst()) {
        case CoordinatorEffect.Answer(StorageResponse response) -> answer = Optional.of(response);
        case CoordinatorEffect.WakeAfter(int wake, Duration delay) -> {
          if (wake < 0) {
            pauses.add(delay);
          }
          pausedMillis += delay.toMillis();
          effects.addAll(machine.onWake(wake));
        }
        case CoordinatorEffect.Ask ask when silent.contains(ask.replica()) -> {}
        case CoordinatorEffect.Ask ask ->
            effects.addAll(
                machine.onReply(
                    ask.call(),
                    isLost.test(ask)
                        ? new ReplicaReply.Failed(ReplicaReply.Reason.UNREACHABLE)
                        : new ReplicaReply.Answered(serve(ask.replica(), ask.message()))));
      }
    }
    return answer.get();
  }

  public CoordinationContext contextOf(Operation operation) {
    long nanos = now * 1_000_000_000;
    List<Integer> first = IntStream.range(0, replicaCount).boxed().toList();
    return new CoordinationContext(
        view.schedule().effectiveVersion(nanos),
        now * 1_000 + coordinatorAheadMillis,
        replicaCount < 5 ? new MajorityQuorum(first) : Quorum.of(view, operation.key(), nanos),
        replicaCount == 1
            ? ReadPlan.ofAll(first)
            : new ReadPlan(first, MajorityQuorum.majorityOf(replicaCount), Duration.ofMillis(80)),
        /* isOverloaded= */ false,
        ModeSwitch.modeOf(releases));
  }

  public Refusal refusalOf(Operation operation) {
    return assertInstanceOf(StorageResponse.Refused.class, run(operation)).refusal();
  }

  public Answer answerOf(Operation operation) {
    StorageResponse response = run(operation);
    return assertInstanceOf(StorageResponse.Succeeded.class, response, response::toString).answer();
  }

  public StorageResponse serve(int replica, StorageRequest sent) {
    calls++;
    NavigableMap<RecordKey, StoredRecord> store = stores.get(replica);
    StorageRequest request = ofReference.contains(replica) ? withoutTrailer(sent) : sent;
    long clockMillis = now * 1_000 + pausedMillis + clocksAheadMillis.getOrDefault(replica, 0);
    ReplicaHandler handler =
        new ReplicaHandler(readsOf(replica), readsOf(replica).missing(), () -> Long.MAX_VALUE);
    return switch (handler.handle(request, clockMillis)) {
      case ReplicaStep.CommitGuarded(ReplicaRequest.Decide _, _) when declines ->
          StorageResponse.of(Refusal.Kind.DECLINED.refusal());
      case ReplicaStep.CommitGuarded(_, var write) ->
          commit(replica, write.decide(handler.reads().records()));
      case ReplicaStep.Commit(_, var key, var record) ->
          commit(replica, new GuardedWrite.Result(Map.of(key, record), WriteCoordination.DONE));
      case ReplicaStep.Read read ->
          read.answer(handler.reads().records(), () -> false, clockMillis);
      case ReplicaStep.ScanKeys scan -> scan.answer(KeyScan.Records.of(store));
      case ReplicaStep.Respond(var response) -> response;
      case ReplicaStep.Reject(var refusal) -> StorageResponse.of(refusal);
      case ReplicaStep.CheckSignature _, ReplicaStep.Poll _ -> throw new AssertionError(request);
    };
  }

  /** Returns a request as the reference reads it. */
  private static StorageRequest withoutTrailer(StorageRequest request) {
    Operation operation = request.operation();
    return StorageRequest.ofClient(
        request.isExtension()
            ? new Operation.GetExp(operation.namespace(), operation.key())
            : operation);
  }

  private StorageResponse commit(int replica, GuardedWrite.Result wanted) {
    DiskBudget.Level level = diskLevels.getOrDefault(replica, DiskBudget.Level.ALL_WRITES);
    GuardedWrite.Result result =
        new DiskAdmission(level, readsOf(replica).records()::read).admit(wanted);
    result.incoming().forEach((key, record) -> store(key, record, replica));
    return result.response();
  }

  private StorageReads readsOf(int replica) {
    return new StorageReads(
        new Reader(stores.get(replica), beforeRead),
        limits,
        () -> incomplete.contains(replica) ? MissingShards.all(1) : MissingShards.NONE,
        () -> false,
        () -> gcHorizonSeconds);
  }

  private record Reader(NavigableMap<RecordKey, StoredRecord> store, Consumer<RecordKey> beforeRead)
      implements RecordReader {
    @Override
    public Optional<StoredRecord> read(RecordKey key) {
      beforeRead.accept(key);
      return Optional.ofNullable(store.get(key));
    }

    @Override
    public Optional<RecordHeader> readHeader(RecordKey key) {
      return read(key).map(StoredRecord::header);
    }

    @Override
    public void visitMap(MapKey map, Optional<Bytes> after, FieldVisitor visitor) {
      for (var entry : store.tailMap(map.field(Bytes.empty()), true).entrySet()) {
        if (entry.getKey() instanceof RecordKey.Field field
            && field.map().equals(map)
            && after.stream()
                .allMatch(cursor -> FieldOrder.INSTANCE.compare(field.field(), cursor) > 0)
            && !visitor.visit(
                field.field(),
                entry.getValue().header(),
                entry.getValue().payload().size(),
                entry.getValue()::payload)) {
          return;
        }
      }
    }
  }
}
