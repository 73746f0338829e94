package network.wcn.wire.storage;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.dispatch.Coordinations;
import network.wcn.domain.handler.ReplicaHandler;
import network.wcn.domain.handler.ReplicaStep;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.quorum.MajorityQuorum;
import network.wcn.domain.quorum.ReadPlan;
import network.wcn.domain.record.FieldVisitor;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordReader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.GuardedWrite;
import network.wcn.domain.replication.ReplicaMessages;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.RequestTrailer;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.coordination.Coordination;
import network.wcn.domain.replication.coordination.CoordinationContext;
import network.wcn.domain.replication.coordination.CoordinatorEffect;
import network.wcn.domain.replication.coordination.Mode;
import network.wcn.domain.replication.reads.PageLimits;
import network.wcn.domain.replication.reads.StorageReads;

/**
 * Runs the real coordinator against replicas in memory. Every message passes through the codec, and
 * those of the client and one replica are recorded.
 */
final class RecordedReplicas {
  static final long NOW = 1_800_000_000;
  private static final long KEYSPACE_VERSION = 2;

  /** A request and its response, in hex. */
  record Call(int method, String request, String response) {}

  private final List<Store> stores;
  private final List<Call> calls = new ArrayList<>();

  /** Whether the first replica may have lost writes. */
  boolean isIncomplete;

  /** The replica whose calls are recorded. */
  int recorded;

  /** A ballot that the replicas promise just before the next accept request. */
  Optional<RecordVersion> rival = Optional.empty();

  RecordedReplicas(int count) {
    stores = Stream.generate(() -> new Store(new HashMap<>())).limit(count).toList();
  }

  /** Returns the client's call, followed by the coordinator's calls of the recorded replica. */
  List<Call> run(Operation operation) {
    calls.clear();
    RpcMethod method = StorageCodec.method(operation);
    Bytes request = StorageCodec.encodeRequest(StorageRequest.ofClient(operation));
    StorageResponse response = coordinate(StorageCodec.decodeRequest(method, request).operation());
    calls.addFirst(
        new Call(method.id(), request.toHex(), StorageCodec.encodeResponse(response).toHex()));
    return List.copyOf(calls);
  }

  void store(RecordKey key, StoredRecord record) {
    stores.forEach(store -> store.merge(key, record));
  }

  void promise(MapKey key, RecordVersion ballot) {
    StorageRequest prepare =
        ReplicaMessages.toWire(
            new ReplicaRequest.Prepare(
                KeySelection.of(key), ballot, RequestTrailer.Detail.HEADERS, NOW * 1_000),
            KEYSPACE_VERSION);
    for (int replica = 0; replica < stores.size(); replica++) {
      StorageResponse _ = serve(replica, prepare);
    }
  }

  private StorageResponse coordinate(Operation operation) {
    List<Integer> all = IntStream.range(0, stores.size()).boxed().toList();
    Coordination coordination =
        Coordinations.of(
            operation,
            new CoordinationContext(
                KEYSPACE_VERSION,
                NOW * 1_000,
                new MajorityQuorum(all),
                ReadPlan.ofAll(all),
                /* isOverloaded= */ false,
                Mode.NATIVE));
    List<CoordinatorEffect> effects = new ArrayList<>(coordination.begin());
    while (true) {
      // Every replica replies before a timer fires.
      effects.sort(Comparator.comparing(CoordinatorEffect.WakeAfter.class::isInstance));
      switch (effects.removeFirst()) {
        case CoordinatorEffect.Answer(StorageResponse response) -> {
          return response;
        }
        case CoordinatorEffect.WakeAfter(int wake, _) -> effects.addAll(coordination.onWake(wake));
        case CoordinatorEffect.Ask ask ->
            effects.addAll(coordination.onReply(ask.call(), call(ask.replica(), ask.message())));
      }
    }
  }

  private ReplicaReply call(int replica, StorageRequest sent) {
    if (rival.isPresent()
        && ReplicaMessages.fromWire(sent).orElseThrow() instanceof ReplicaRequest.Accept accept) {
      promise(accept.key(), rival.get());
      rival = Optional.empty();
    }
    RpcMethod method = StorageCodec.method(sent.operation());
    Bytes request = StorageCodec.encodeRequest(sent);
    Bytes response =
        StorageCodec.encodeResponse(serve(replica, StorageCodec.decodeRequest(method, request)));
    if (replica == recorded) {
      calls.add(new Call(method.id(), request.toHex(), response.toHex()));
    }
    return new ReplicaReply.Answered(StorageCodec.decodeResponse(method, response));
  }

  StorageResponse serve(int replica, StorageRequest request) {
    Store store = stores.get(replica);
    MissingShards missing =
        isIncomplete && replica == 0 ? MissingShards.all(1) : MissingShards.NONE;
    StorageReads reads = new StorageReads(store, PageLimits.DEFAULT, () -> missing, () -> false);
    return switch (new ReplicaHandler(reads, () -> missing, () -> NOW)
        .handle(request, NOW * 1_000)) {
      case ReplicaStep.CommitGuarded(_, var write) -> store.apply(write);
      case ReplicaStep.Commit(_, var key, var record) -> {
        store.merge(key, record);
        yield StorageResponse.of(Answer.Done.INSTANCE);
      }
      case ReplicaStep.Read read -> read.answer(store, () -> false, NOW * 1_000);
      default -> throw new AssertionError(request);
    };
  }

  private record Store(Map<RecordKey, StoredRecord> records) implements RecordReader {
    void merge(RecordKey key, StoredRecord record) {
      records.merge(key, record, StoredRecord::merge);
    }

    StorageResponse apply(GuardedWrite write) {
      GuardedWrite.Result result = write.decide(this);
      result.incoming().forEach(this::merge);
      return result.response();
    }

    @Override
    public Optional<StoredRecord> read(RecordKey key) {
      return Optional.ofNullable(records.get(key));
    }

    @Override
    public Optional<RecordHeader> readHeader(RecordKey key) {
      return read(key).map(StoredRecord::header);
    }

    /** No test has a map with several fields, so their order does not matter. */
    @Override
    public void visitMap(MapKey map, Optional<Bytes> after, FieldVisitor visitor) {
      records.forEach((key, record) -> {
        if (key instanceof RecordKey.Field field && field.map().equals(map)) {
          var _ =
              visitor.visit(
                  field.field(), record.header(), record.payload().size(), record::payload);
        }
      });
    }
  }
}
