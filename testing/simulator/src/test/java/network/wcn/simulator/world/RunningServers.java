package network.wcn.simulator.world;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import network.wcn.adapter.quic.QuicSettings;
import network.wcn.adapter.quic.library.QuicLibrary;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.port.rpc.CallOutcome;
import network.wcn.port.rpc.FrameStream;
import network.wcn.port.rpc.LinkSettings;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.Priority;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.storage.DataItem;
import network.wcn.wire.storage.DataTransferCodec;
import network.wcn.wire.storage.ReadDataMessage;
import network.wcn.wire.storage.ReadDataRequest;
import network.wcn.wire.storage.StorageCodec;

/** Servers of the reference on loopback. Each is given as {@code PEER_ID@PORT}. */
final class RunningServers implements ReferenceServers, AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final RpcTransport transport;
  private final RpcLink coordinator;
  private final List<RpcLink> databases;

  RunningServers(SecretKey client, String node, List<String> databases) {
    this.transport = QuicLibrary.chosen().open(QuicSettings.of(client));
    this.coordinator = dial(node, Api.COORDINATOR);
    this.databases = databases.stream().map(database -> dial(database, Api.DATABASE)).toList();
  }

  private RpcLink dial(String server, Api api) {
    String[] parts = server.split("@", -1);
    RpcLink link =
        transport.dial(
            new LinkTarget(
                PeerId.parse(parts[0]),
                new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(parts[1])),
                api),
            new LinkSettings(TIMEOUT, Duration.ofMillis(200), 100, TIMEOUT, Priority.HIGH));
    assertThat(link.awaitOpen(deadline())).as(server).isTrue();
    return link;
  }

  private static Deadline deadline() {
    return Deadline.after(Ticker.system(), TIMEOUT);
  }

  private static Optional<Answer> send(RpcLink link, Operation operation) {
    RpcMethod method = StorageCodec.method(operation);
    CompletableFuture<Bytes> response = new CompletableFuture<>();
    link.call(
        method,
        StorageCodec.encodeRequest(StorageRequest.ofClient(operation)),
        deadline(),
        CallOutcome.completing(response));
    return StorageCodec.decodeResponse(method, response.join())
            instanceof StorageResponse.Succeeded(var answer, _)
        ? Optional.of(answer)
        : Optional.empty();
  }

  @Override
  public Optional<Answer> call(int database, Operation operation) {
    return send(databases.get(database), operation);
  }

  @Override
  public Optional<Answer> coordinate(Operation operation) {
    return send(coordinator, operation);
  }

  @Override
  public void load(int database, RecordKey key, StoredRecord record) {
    try (FrameStream stream = databases.get(database).open(StorageMethod.WRITE_DATA, deadline())) {
      stream.send(DataTransferCodec.encodeMarkedItem(DataItem.Frame.of(key, record)));
      stream.send(DataTransferCodec.encodeMarkedItem(new DataItem.Done(1)));
      assertThat(DataTransferCodec.decodeOutcome(stream.receive().orElseThrow())).isEmpty();
    }
  }

  @Override
  public Optional<Bytes> stored(int database, RecordKey key) {
    ShardId shard = ShardId.of(key.key());
    try (FrameStream stream = databases.get(database).open(StorageMethod.READ_DATA, deadline())) {
      stream.send(
          DataTransferCodec.encodeRequest(
              new ReadDataRequest(shard.firstPosition(), shard.lastPosition(), 1)));
      stream.finish();
      Optional<Bytes> found = Optional.empty();
      while (true) {
        switch (DataTransferCodec.decodeMessage(stream.receive().orElseThrow())) {
          case ReadDataMessage.Item(DataItem.Frame frame) when frame.recordKey().equals(key) ->
              found = Optional.of(frame.value());
          case ReadDataMessage.Item(DataItem.Done _) -> {
            return found;
          }
          default -> {}
        }
      }
    }
  }

  @Override
  public void close() {
    transport.close();
  }
}
