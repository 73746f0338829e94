package network.wcn.bench.scale;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import network.wcn.adapter.quic.QuicSettings;
import network.wcn.adapter.quic.library.QuicLibrary;
import network.wcn.app.node.service.membership.ClusterLinks;
import network.wcn.bench.compare.Machines;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.instance.Announcement;
import network.wcn.domain.instance.DatabaseInstance;
import network.wcn.domain.instance.Heartbeat;
import network.wcn.domain.instance.HeartbeatRequest;
import network.wcn.domain.instance.HeartbeatResponse;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.membership.Ipv4Address;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.domain.membership.NodeOperator;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.port.rpc.Admission;
import network.wcn.port.rpc.CallOutcome;
import network.wcn.port.rpc.FrameStream;
import network.wcn.port.rpc.InboundCall;
import network.wcn.port.rpc.InboundStream;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.Priority;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcService;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.rpc.ServerSettings;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.storage.DataItem;
import network.wcn.wire.storage.DataTransferCodec;
import network.wcn.wire.storage.InstanceCodec;
import network.wcn.wire.storage.ReadDataMessage;
import network.wcn.wire.storage.ReadDataRequest;
import network.wcn.wire.storage.StorageCodec;

/**
 * A lightweight stand-in for another machine. It has its own identity and connections, serves
 * requests from memory, and communicates only with the one real machine. It mirrors that machine's
 * background requests, such as heartbeats, back to it.
 */
final class Peer implements RpcService, AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final int MAX_CONNECTIONS = 100;
  private static final int MAX_CALLS = 10_000;

  private final SecretKey key = SecretKey.random();
  private final OperatorId id = new OperatorId(key.publicKey().slice(0, OperatorId.SIZE_BYTES));
  private final AtomicLong heartbeats = new AtomicLong();
  private final PeerRecords records;
  private final RpcTransport transport = QuicLibrary.chosen().open(QuicSettings.of(key));
  private final int port;
  private volatile Optional<RpcLink> machineLink = Optional.empty();

  Peer(PeerRecords records) {
    this.records = records;
    ServerSettings settings =
        new ServerSettings(
            "primary",
            0,
            TIMEOUT,
            MAX_CONNECTIONS,
            MAX_CONNECTIONS,
            MAX_CONNECTIONS,
            MAX_CALLS,
            TIMEOUT,
            Priority.HIGH,
            InetAddress.getLoopbackAddress());
    this.port = transport.serve(settings, List.of(this)).port();
  }

  NodeOperator operator() {
    NodeEndpoint node =
        new NodeEndpoint(
            key.peerId(), Ipv4Address.parse(Machines.host(0)), Optional.empty(), port, port);
    return new NodeOperator(id, "peer-" + port, List.of(node), List.of());
  }

  /** Starts connecting to the real machine, and begins to admit its connections. */
  void connect(LinkTarget target) {
    machineLink = Optional.of(transport.dial(target, ClusterLinks.OPERATIONS));
  }

  RpcLink link() {
    return machineLink.orElseThrow();
  }

  private static Deadline newDeadline() {
    return Deadline.after(Ticker.system(), TIMEOUT);
  }

  /** Sends a request, and returns whether it was served. */
  static CompletableFuture<Boolean> call(RpcLink link, StorageRequest request) {
    RpcMethod method = StorageCodec.method(request.operation());
    return call(link, method, StorageCodec.encodeRequest(request))
        .thenApply(answer ->
            StorageCodec.decodeResponse(method, answer) instanceof StorageResponse.Succeeded);
  }

  private static CompletableFuture<Bytes> call(RpcLink link, RpcMethod method, Bytes request) {
    CompletableFuture<Bytes> answer = new CompletableFuture<>();
    link.call(method, request, newDeadline(), CallOutcome.completing(answer));
    return answer;
  }

  @Override
  public Api api() {
    return Api.REPLICA;
  }

  @Override
  public Admission admit(PeerId peer, InetAddress address) {
    return Admission.ofNode(machineLink.isPresent());
  }

  @Override
  public void serve(InboundCall call) {
    if (call.method().equals(StorageMethod.HEARTBEATS)) {
      Announcement announcement = InstanceCodec.decodeRequest(call.request()).callerHeartbeats();
      call.answer(InstanceCodec.encodeResponse(new HeartbeatResponse(announcement, false)));
      // Real machines send heartbeats on their own schedules, so add a random delay.
      long delay = ThreadLocalRandom.current().nextLong(DatabaseInstance.CHECK_INTERVAL_MILLIS);
      CompletableFuture.delayedExecutor(delay, TimeUnit.MILLISECONDS, Runnable::run)
          .execute(() -> sendHeartbeat(announcement));
    } else if (call.method().equals(StorageMethod.FORWARD)) {
      call.fail();
    } else {
      StorageRequest request = StorageCodec.decodeRequest(call.method(), call.request());
      call.answer(StorageCodec.encodeResponse(records.serve(request)));
    }
  }

  private void sendHeartbeat(Announcement machineAnnouncement) {
    Announcement ownAnnouncement =
        new Announcement(id, List.of(new Heartbeat(port, heartbeats.incrementAndGet(), 0)));
    Bytes request =
        InstanceCodec.encodeRequest(new HeartbeatRequest(ownAnnouncement, machineAnnouncement));
    var _ = call(link(), StorageMethod.HEARTBEATS, request);
  }

  /** Answers a copy request with no records. */
  @Override
  public void serveStream(InboundStream stream) {
    try (FrameStream caller = stream.frames()) {
      if (stream.method().equals(StorageMethod.READ_DATA)) {
        var _ = caller.receive();
        caller.send(DataTransferCodec.encodeMessage(new ReadDataMessage.Accepted(true)));
        caller.send(
            DataTransferCodec.encodeMessage(new ReadDataMessage.Item(new DataItem.Done(0))));
        caller.finish();
      }
    } catch (LinkException _) {
      // The real machine retries.
    }
  }

  /** Copies the real machine's records repeatedly, as fast as it serves a joiner. Blocks. */
  void copy(LinkTarget bulkPort, long keyspaceVersion, BooleanSupplier keepRunning) {
    try (RpcLink link = transport.dial(bulkPort, ClusterLinks.BULK)) {
      while (keepRunning.getAsBoolean() && link.awaitOpen(newDeadline())) {
        try (FrameStream frames = link.open(StorageMethod.READ_DATA, newDeadline())) {
          frames.send(
              DataTransferCodec.encodeRequest(
                  new ReadDataRequest(0, -1, keyspaceVersion, Optional.of(ShardSet.ALL))));
          frames.finish();
          while (frames.receive().isPresent()) {
            // Discard the records: only the real machine's work is measured.
          }
        }
      }
    } catch (LinkException _) {
      // The run has ended.
    }
  }

  @Override
  public void close() {
    transport.close();
  }
}
