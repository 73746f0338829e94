package network.wcn.app.db.switching;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import network.wcn.app.db.wiring.CommandTransport;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.keyspace.KeyPosition;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordOrder;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.port.rpc.FrameStream;
import network.wcn.port.rpc.InboundCall;
import network.wcn.port.rpc.InboundStream;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.Priority;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.rpc.ServerSettings;
import network.wcn.port.storage.PositionRange;
import network.wcn.port.time.WallClock;
import network.wcn.tck.rpc.TestService;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.storage.DataItem;
import network.wcn.wire.storage.DataTransferCodec;
import network.wcn.wire.storage.ReadDataMessage;
import network.wcn.wire.storage.ReadDataRequest;
import network.wcn.wire.storage.StorageCodec;

/**
 * Serves writes, gets and bulk transfers over QUIC as a database of the reference does: a record
 * has one version, the first write of a version wins, and a compaction drops everything that is not
 * live.
 */
final class ReferenceStandIn implements AutoCloseable {
  private final SecretKey identity = SecretKey.random();
  private final RpcTransport transport = CommandTransport.open(identity);
  private final Map<RecordKey, StoredRecord> records =
      new ConcurrentSkipListMap<>(RecordOrder.INSTANCE);
  private final int port;
  private volatile Predicate<RecordKey> breaksOffAt = _ -> false;
  private volatile Runnable halfWay = () -> {};

  ReferenceStandIn() {
    Duration patience = Duration.ofSeconds(30);
    ServerSettings settings =
        new ServerSettings("secondary", 0, patience, 100, 100, 100, 100, patience, Priority.LOW);
    port =
        transport
            .serve(
                settings,
                List.of(TestService.database().serving(this::answer).streaming(this::serve)))
            .port();
  }

  DatabaseAddress address() {
    return new DatabaseAddress(
        identity.peerId(), new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
  }

  void write(RecordKey key, StoredRecord incoming) {
    RecordHeader header = incoming.header();
    StoredRecord withOneVersion =
        header.kind() == PayloadKind.VALUE
            ? StoredRecord.value(incoming.payload(), header.expiration(), header.version())
            : StoredRecord.tombstone(header.version());
    records.merge(
        key,
        withOneVersion,
        (stored, next) ->
            next.header().version().isAfter(stored.header().version()) ? next : stored);
  }

  void compact() {
    records.values().removeIf(record -> !record.isLive(WallClock.system().unixSeconds()));
  }

  Map<RecordKey, StoredRecord> records() {
    return Map.copyOf(records);
  }

  /** Ends an export without its count when it comes to a key that {@code where} accepts. */
  void breakOffAt(Predicate<RecordKey> where) {
    breaksOffAt = where;
  }

  /** Runs {@code action} before each export that begins at the middle shard. */
  void halfWay(Runnable action) {
    halfWay = action;
  }

  private void answer(InboundCall call) {
    Answer answer = Answer.Done.INSTANCE;
    switch (StorageCodec.decodeRequest(call.method(), call.request()).operation()) {
      case Operation.SetExp change -> write(change.recordKey(), prolonged(change));
      case Operation.Write write -> write(write.recordKey(), write.incoming().orElseThrow());
      case Operation.RecordRead read ->
          answer =
              new Answer.Found(
                  Optional.ofNullable(records.get(read.recordKey()))
                      .flatMap(record -> LiveRecord.of(record, WallClock.system().unixSeconds())));
      case Operation.MapRead read -> throw new IllegalArgumentException("not served: " + read);
      case Operation.Extension other -> throw new IllegalArgumentException("unexpected: " + other);
    }
    call.answer(StorageCodec.encodeResponse(StorageResponse.of(answer)));
  }

  /** Without a value, a new expiration leaves a record that blocks values up to its version. */
  private StoredRecord prolonged(Operation.SetExp change) {
    StoredRecord stored = records.get(change.recordKey());
    return stored != null && stored.header().kind() == PayloadKind.VALUE
        ? StoredRecord.value(stored.payload(), change.expiration(), change.version())
        : StoredRecord.tombstone(change.version());
  }

  private void serve(InboundStream stream) {
    try (FrameStream frames = stream.frames()) {
      if (stream.method().equals(StorageMethod.READ_DATA)) {
        export(frames, DataTransferCodec.decodeRequest(frames.receive().orElseThrow()));
      } else {
        while (DataTransferCodec.decodeItem(frames.receive().orElseThrow())
            instanceof DataItem.Frame frame) {
          write(frame.recordKey(), frame.record().orElseThrow());
        }
        frames.send(DataTransferCodec.encodeOutcome(Optional.empty()));
      }
      frames.finish();
    } catch (LinkException _) {
      // The caller has read what it wanted.
    }
  }

  private void export(FrameStream frames, ReadDataRequest request) {
    PositionRange range = new PositionRange(request.first(), request.last());
    if (request.first() == new ShardId(ShardId.COUNT / 2).firstPosition()) {
      halfWay.run();
    }
    send(frames, new ReadDataMessage.Accepted(false));
    long count = 0;
    for (var row : records.entrySet()) {
      if (range.contains(KeyPosition.of(row.getKey().key()))) {
        if (breaksOffAt.test(row.getKey())) {
          return;
        }
        send(frames, new ReadDataMessage.Item(DataItem.Frame.of(row.getKey(), row.getValue())));
        count++;
      }
    }
    send(frames, new ReadDataMessage.Item(new DataItem.Done(count)));
  }

  private static void send(FrameStream frames, ReadDataMessage message) {
    frames.send(DataTransferCodec.encodeMessage(message));
  }

  @Override
  public void close() {
    transport.close();
  }
}
