package network.wcn.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import network.wcn.domain.Bytes;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.FieldOrder;
import network.wcn.domain.record.FieldVisitor;
import network.wcn.domain.record.MapHeaderReader;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.MapTtl;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordOrder;
import network.wcn.domain.record.RecordReader;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.KeyView;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.RequestTrailer;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.admission.CoordinatorAdmission;
import network.wcn.domain.replication.listing.KeyScan;
import network.wcn.domain.replication.paxos.Acceptor;
import network.wcn.domain.replication.paxos.DecisionLog;
import network.wcn.domain.replication.paxos.KeyDecision;
import network.wcn.domain.replication.paxos.KeyLog;
import network.wcn.domain.replication.paxos.KeyReads;
import network.wcn.domain.replication.paxos.KeyStep;
import network.wcn.domain.replication.paxos.LocalKeySteps;
import network.wcn.domain.replication.paxos.MapPurge;
import network.wcn.domain.replication.reads.ExactExpiry;
import network.wcn.domain.replication.reads.PageLimits;
import network.wcn.domain.replication.reads.StorageReads;
import network.wcn.domain.upgrade.MapConversion;
import network.wcn.domain.upgrade.TtlNotes;

/** Answers operations from records in memory, by the rules that nodes and databases follow. */
final class InMemoryStore {
  /** Scans have no limit here, because there is no coordinator to continue them. */
  private static final PageLimits LIMITS =
      new PageLimits(
          PageLimits.DEFAULT.maxEntries(), PageLimits.DEFAULT.maxBytes(), Integer.MAX_VALUE);

  private final Map<RecordKey, StoredRecord> singles = new HashMap<>();
  private final Map<MapKey, NavigableMap<Bytes, StoredRecord>> maps = new HashMap<>();
  private final Map<RecordKey, DecisionLog> logs = new HashMap<>();
  private final Map<MapKey, KeyLog> keyLogs = new HashMap<>();
  private final Reader reader = new Reader();
  private final StorageReads reads =
      new StorageReads(reader, LIMITS, () -> MissingShards.NONE, () -> false);

  synchronized StorageResponse apply(Operation operation, Duration maxTtl, long nowUnixMillis) {
    long nowUnixSeconds = nowUnixMillis / 1_000;
    ExactExpiry now = new ExactExpiry(reader, nowUnixSeconds, nowUnixMillis);
    Optional<Refusal> refusal =
        CoordinatorAdmission.refusal(operation, /* isClockWrong= */ false, maxTtl, nowUnixSeconds);
    if (refusal.isPresent()) {
      return StorageResponse.of(refusal.get());
    }
    if (operation instanceof Operation.ListKeys) {
      List.copyOf(keyLogs.keySet()).forEach(key -> purge(key, nowUnixMillis));
    } else {
      purge(new MapKey(operation.namespace(), operation.key()), nowUnixMillis);
    }
    return switch (operation) {
      case Operation.Read read -> reads.answerAt(read, Optional.empty(), nowUnixMillis);
      case Operation.Batch batch -> applyAll(batch, maxTtl, nowUnixMillis);
      case Operation.CompareAndSet conditional -> StorageResponse.of(decide(conditional, now));
      case Operation.ReadKey(var selection) -> readKey(selection, nowUnixMillis);
      case Operation.UpdateKey update -> updateKey(update, nowUnixMillis);
      case Operation.ListKeys list ->
          KeyScan.answer(
              list,
              KeyScan.Records.of(inOrder()).withExactExpiry(now),
              reads.missing(),
              nowUnixSeconds);
      case Operation.Write write -> {
        if (!(write instanceof Operation.SetExp) || isLive(write.recordKey(), now)) {
          write.incoming().ifPresent(incoming -> merge(write.recordKey(), incoming));
        }
        yield StorageResponse.of(Answer.Done.INSTANCE);
      }
    };
  }

  private StorageResponse applyAll(Operation.Batch batch, Duration maxTtl, long nowUnixMillis) {
    List<Answer> answers = new ArrayList<>();
    while (!batch.next(answers).isEmpty()) {
      StorageResponse response = apply(batch.next(answers).getFirst(), maxTtl, nowUnixMillis);
      if (!(response instanceof StorageResponse.Succeeded(Answer answer, var unused))) {
        return response;
      }
      answers.add(answer);
    }
    return StorageResponse.of(new Answer.Batch(answers));
  }

  private Answer decide(Operation.CompareAndSet request, ExactExpiry now) {
    RecordKey key = request.recordKey();
    DecisionLog.Proposal chosen =
        logs.getOrDefault(key, DecisionLog.EMPTY)
            .decide(
                request,
                Acceptor.observe(key, MapHeaderReader.read(key, reader::read), now),
                now.nowUnixSeconds());
    logs.put(key, chosen.log());
    chosen.log().write().ifPresent(write -> merge(key, write));
    return chosen.answer();
  }

  private StorageResponse readKey(KeySelection selection, long nowUnixMillis) {
    long second = nowUnixMillis / 1_000;
    StorageResponse response =
        KeyReads.answer(
            new ReplicaRequest.ReadKey(selection, RequestTrailer.Detail.FULL, second),
            reads,
            nowUnixMillis);
    return response instanceof StorageResponse.Succeeded(var unused, var metadata)
            && metadata.orElseThrow() instanceof ReplicaMetadata.OfKey ofKey
        ? StorageResponse.of(new Answer.Snapshot(ofKey.view().snapshotAt(nowUnixMillis)))
        : response;
  }

  private StorageResponse updateKey(Operation.UpdateKey update, long nowUnixMillis) {
    long viewUnixMillis = KeyDecision.viewUnixMillis(update, nowUnixMillis / 1_000);
    return run(
        KeyDecision.selectionFor(update),
        viewUnixMillis,
        (log, view) -> new KeyDecision(update, log, view, viewUnixMillis, nowUnixMillis));
  }

  /** Moves the TTL of a note into the header of its map, as nodes do in native mode. */
  synchronized void convert(MapKey map, long nowUnixMillis) {
    Optional<LiveRecord> note =
        reader
            .read(MapTtl.noteOf(map))
            .flatMap(stored -> LiveRecord.of(stored, nowUnixMillis / 1_000));
    var marks =
        (StorageResponse.Succeeded)
            reads.answerAt(TtlNotes.scanOf(map), Optional.empty(), nowUnixMillis);
    TtlNotes notes = TtlNotes.of(map, note, ((Answer.Page) marks.answer()).page());
    if (note.isPresent() || !notes.inexactFields().isEmpty()) {
      var unused =
          run(
              notes.selection(),
              nowUnixMillis,
              (log, view) -> new MapConversion(notes, log, view, nowUnixMillis));
    }
  }

  /** Runs before a map is used, so that no other code meets a field that its header hides. */
  private void purge(MapKey key, long nowUnixMillis) {
    if (keyLogs.containsKey(key)) {
      var unused =
          run(
              KeySelection.of(key),
              nowUnixMillis,
              (log, view) -> new MapPurge(key, log, view, nowUnixMillis));
    }
  }

  private StorageResponse run(
      KeySelection selection, long viewUnixMillis, BiFunction<KeyLog, KeyView, KeyStep> stepOn) {
    LocalKeySteps steps = new LocalKeySteps(reader, viewUnixMillis, Integer.MAX_VALUE);
    Optional<StorageResponse> response = Optional.empty();
    while (response.isEmpty()) {
      KeyLog log = keyLogs.getOrDefault(selection.key(), KeyLog.EMPTY);
      KeyStep.Proposal chosen =
          steps
              .decide(selection, unused -> true, view -> stepOn.apply(log, view))
              .orElseGet(() ->
                  new KeyStep.Proposal(
                      log, StorageResponse.of(Refusal.Kind.KEY_TOO_LARGE.refusal())));
      keyLogs.put(selection.key(), chosen.log().withoutWrites());
      chosen.log().writes().forEach(this::merge);
      response = chosen.response();
    }
    return response.get();
  }

  private NavigableMap<RecordKey, StoredRecord> inOrder() {
    NavigableMap<RecordKey, StoredRecord> all = new TreeMap<>(RecordOrder.INSTANCE);
    all.putAll(singles);
    maps.forEach(
        (map, fields) -> fields.forEach((field, record) -> all.put(map.field(field), record)));
    return all;
  }

  private static boolean isLive(RecordKey key, ExactExpiry now) {
    return now.read(key).filter(record -> record.isLive(now.nowUnixSeconds())).isPresent();
  }

  private void merge(RecordKey key, StoredRecord incoming) {
    switch (key) {
      case RecordKey.Single single -> singles.merge(single, incoming, StoredRecord::merge);
      case RecordKey.Field field ->
          fields(field.map()).merge(field.field(), incoming, StoredRecord::merge);
    }
  }

  private NavigableMap<Bytes, StoredRecord> fields(MapKey map) {
    return maps.computeIfAbsent(map, unused -> new TreeMap<>(FieldOrder.INSTANCE));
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
