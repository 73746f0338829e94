package network.wcn.client;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import network.wcn.client.wiring.QuicTransports;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.TimeToLive;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.port.rpc.Admission;
import network.wcn.port.rpc.InboundCall;
import network.wcn.port.rpc.PeerClass;
import network.wcn.port.rpc.Priority;
import network.wcn.port.rpc.RpcServer;
import network.wcn.port.rpc.RpcService;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.rpc.ServerSettings;
import network.wcn.port.time.WallClock;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.storage.StorageCodec;
import network.wcn.wire.storage.TimeCodec;

/** A node over real QUIC on a port of its own, which answers from memory when it is told to. */
final class TestNode implements RpcService, AutoCloseable {
  private final SecretKey key = SecretKey.random();
  private final SecretKey listedClient = SecretKey.random();
  private final InMemoryStore store = new InMemoryStore();
  private final RpcTransport transport = QuicTransports.open(key);
  private final Api api;
  private final RpcServer server;
  private volatile CompletableFuture<Boolean> gate = CompletableFuture.completedFuture(true);

  TestNode(Api api) {
    this.api = api;
    Duration minute = Duration.ofMinutes(1);
    this.server =
        transport.serve(
            new ServerSettings("primary", 0, minute, 100, 100, 100, 1_000, minute, Priority.HIGH),
            List.of(this));
  }

  String address() {
    return key.peerId() + "@127.0.0.1:" + server.port();
  }

  SecretKey listedClient() {
    return listedClient;
  }

  /** Returns a builder of a client that this node accepts, and that waits long for it. */
  WcnClientBuilder builder() {
    return WcnClient.builder()
        .secretKey(listedClient)
        .connectTimeout(Duration.ofMinutes(1))
        .operationTimeout(Duration.ofMinutes(1));
  }

  /** Answers nothing while {@code action} runs, so that it adds its callbacks in time. */
  <T> T holdingAnswers(Supplier<T> action) {
    gate = new CompletableFuture<>();
    try {
      return action.get();
    } finally {
      gate.complete(true);
    }
  }

  @Override
  public Api api() {
    return api;
  }

  @Override
  public Admission admit(PeerId peer, InetAddress address) {
    return peer.equals(listedClient.peerId())
        ? new Admission.Accepted(PeerClass.CLIENT)
        : Admission.UNAUTHORIZED;
  }

  @Override
  public void serve(InboundCall call) {
    if (call.method().equals(StorageMethod.GET_TIME)) {
      call.answer(TimeCodec.encode(OptionalLong.of(WallClock.system().unixMicros())));
      return;
    }
    Operation operation = StorageCodec.decodeRequest(call.method(), call.request()).operation();
    StorageResponse response =
        store.apply(operation, TimeToLive.MAX, WallClock.system().unixMicros() / 1_000);
    var _ = gate.thenRun(() -> call.answer(StorageCodec.encodeResponse(response)));
  }

  @Override
  public void close() {
    transport.close();
  }
}
