package network.wcn.client;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import network.wcn.domain.Bytes;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.FieldOrder;
import network.wcn.domain.record.FieldVisitor;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordOrder;
import network.wcn.domain.record.RecordReader;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.admission.CoordinatorAdmission;
import network.wcn.domain.replication.conditional.DecisionLog;
import network.wcn.domain.replication.listing.KeyScan;
import network.wcn.domain.replication.reads.PageLimits;
import network.wcn.domain.replication.reads.StorageReads;

/** Answers operations from records in memory, by the rules that nodes and databases follow. */
final class InMemoryStore {
  private final Map<RecordKey, StoredRecord> singles = new HashMap<>();
  private final Map<MapKey, NavigableMap<Bytes, StoredRecord>> maps = new HashMap<>();
  private final Map<RecordKey, DecisionLog> logs = new HashMap<>();
  private final Reader reader = new Reader();
  private final StorageReads reads =
      new StorageReads(reader, PageLimits.DEFAULT, () -> MissingShards.NONE, () -> false);

  synchronized StorageResponse apply(Operation operation, Duration maxTtl, long nowUnixSeconds) {
    Optional<Refusal> refusal =
        CoordinatorAdmission.refusal(operation, /* isClockWrong= */ false, maxTtl, nowUnixSeconds);
    if (refusal.isPresent()) {
      return StorageResponse.of(refusal.get());
    }
    return switch (operation) {
      case Operation.Read read -> reads.answer(read, Optional.empty(), nowUnixSeconds);
      case Operation.Conditional conditional ->
          StorageResponse.of(decide(conditional, nowUnixSeconds));
      case Operation.ListKeys list ->
          KeyScan.answer(list, KeyScan.Records.of(inOrder()), reads.missing(), nowUnixSeconds);
      case Operation.Write write -> {
        if (!(write instanceof Operation.SetExp) || isLive(write.recordKey(), nowUnixSeconds)) {
          write.incoming().ifPresent(incoming -> merge(write.recordKey(), incoming));
        }
        yield StorageResponse.of(Answer.Done.INSTANCE);
      }
    };
  }

  private Answer decide(Operation.Conditional request, long nowUnixSeconds) {
    RecordKey key = request.recordKey();
    DecisionLog.Proposal chosen =
        logs.getOrDefault(key, DecisionLog.EMPTY)
            .decide(request, reader.read(key).map(DecisionLog::digestOf), nowUnixSeconds);
    logs.put(key, chosen.log());
    chosen.log().write().ifPresent(write -> merge(key, write));
    return chosen.answer();
  }

  private NavigableMap<RecordKey, StoredRecord> inOrder() {
    NavigableMap<RecordKey, StoredRecord> all = new TreeMap<>(RecordOrder.INSTANCE);
    all.putAll(singles);
    maps.forEach(
        (map, fields) -> fields.forEach((field, record) -> all.put(map.field(field), record)));
    return all;
  }

  private boolean isLive(RecordKey key, long nowUnixSeconds) {
    return reader.read(key).filter(record -> record.isLive(nowUnixSeconds)).isPresent();
  }

  private void merge(RecordKey key, StoredRecord incoming) {
    switch (key) {
      case RecordKey.Single single -> singles.merge(single, incoming, StoredRecord::merge);
      case RecordKey.Field field ->
          fields(field.map()).merge(field.field(), incoming, StoredRecord::merge);
    }
  }

  private NavigableMap<Bytes, StoredRecord> fields(MapKey map) {
    return maps.computeIfAbsent(map, _ -> new TreeMap<>(FieldOrder.INSTANCE));
  }

  private final class Reader implements RecordReader {
    @Override
    public Optional<StoredRecord> read(RecordKey key) {
      return Optional.ofNullable(
          switch (key) {
            case RecordKey.Single single -> singles.get(single);
            case RecordKey.Field field -> fields(field.map()).get(field.field());
          });
    }

    @Override
    public Optional<RecordHeader> readHeader(RecordKey key) {
      return read(key).map(StoredRecord::header);
    }

    @Override
    public void visitMap(MapKey map, Optional<Bytes> after, FieldVisitor visitor) {
      NavigableMap<Bytes, StoredRecord> all = fields(map);
      for (var entry : after.map(field -> all.tailMap(field, false)).orElse(all).entrySet()) {
        Bytes payload = entry.getValue().payload();
        if (!visitor.visit(
            entry.getKey(), entry.getValue().header(), payload.size(), () -> payload)) {
          return;
        }
      }
    }
  }
}
