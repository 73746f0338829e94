package network.wcn.app.oracle.service;

import static network.wcn.harness.Waiting.await;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import network.wcn.app.node.service.LocalNetwork;
import network.wcn.app.node.service.TestNetwork;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.ClusterMethod;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.instance.Announcement;
import network.wcn.domain.instance.Heartbeat;
import network.wcn.domain.instance.HeartbeatRequest;
import network.wcn.domain.instance.HeartbeatResponse;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.verified.SignatureCheck;
import network.wcn.port.rpc.Admission;
import network.wcn.port.rpc.FrameStream;
import network.wcn.port.rpc.InboundCall;
import network.wcn.port.rpc.InboundStream;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.PeerClass;
import network.wcn.port.rpc.Priority;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcService;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.rpc.ServerSettings;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.json.ApiResult;
import network.wcn.wire.json.ClusterJson;
import network.wcn.wire.json.ClusterStreamItem;
import network.wcn.wire.storage.InstanceCodec;
import network.wcn.wire.storage.StorageCodec;

/** A node that lies in every method of every API, both as a server and as a caller. */
final class ProtocolLiar implements AutoCloseable {
  private final ContractView truth;
  private final RpcTransport transport;
  private final Random random = new Random(1);

  /** The latest request of each method that it was sent. */
  private final Map<RpcMethod, Bytes> heard = new ConcurrentHashMap<>();

  private final AtomicBoolean isFollowed = new AtomicBoolean();

  ProtocolLiar(SecretKey key, int port, ContractView truth) {
    this.truth = truth;
    this.transport = LocalNetwork.transport(key);
    Duration patience = Duration.ofSeconds(20);
    var settings =
        new ServerSettings("liar", port, patience, 100, 100, 100, 1_000, patience, Priority.HIGH)
            .withAddress(InetAddress.getLoopbackAddress());
    var _ =
        transport.serve(settings, Stream.of(Api.values()).<RpcService>map(Service::new).toList());
  }

  private final class Service implements RpcService {
    private final Api api;

    Service(Api api) {
      this.api = api;
    }

    @Override
    public Api api() {
      return api;
    }

    @Override
    public Admission admit(PeerId peer, InetAddress address) {
      return new Admission.Accepted(PeerClass.NODE);
    }

    @Override
    public void serve(InboundCall call) {
      heard.put(call.method(), call.request());
      if (call.method().equals(ClusterMethod.GET_CLUSTER_VIEW)) {
        call.answer(
            ClusterJson.VIEW.encode(
                new ApiResult.Ok<>(isFollowed.getAndSet(false) ? ofItselfAlone() : truth)));
      } else if (call.method().equals(StorageMethod.HEARTBEATS)) {
        OperatorId caller =
            InstanceCodec.decodeRequest(call.request()).callerHeartbeats().operator();
        call.answer(InstanceCodec.encodeResponse(new HeartbeatResponse(madeUp(caller), true)));
      } else {
        switch (random.nextInt(4)) {
          case 0 -> call.fail();
          case 1 -> call.answer(garbage());
          case 2 -> call.answer(StorageCodec.encodeResponse(SignatureCheck.STORED));
          default ->
              call.answer(StorageCodec.encodeResponse(StorageResponse.of(Refusal.refilling())));
        }
      }
    }

    @Override
    public void serveStream(InboundStream stream) {
      if (api == Api.CLUSTER) {
        isFollowed.set(true);
      }
      stream
          .frames()
          .send(
              api == Api.CLUSTER
                  ? ClusterJson.STREAM_ITEM.encode(ClusterStreamItem.Ack.OK)
                  : garbage());
      stream.frames().finish();
    }
  }

  /** It tells this to a client that follows it, and the truth to one that only asks. */
  private ContractView ofItselfAlone() {
    return new ContractView(
        truth.owner(),
        truth.settings(),
        List.of(truth.operatorSlots().get(4)),
        truth.keyspaces(),
        truth.keyspaceVersion(),
        truth.migration(),
        truth.maintenance(),
        truth.version());
  }

  private static Announcement madeUp(OperatorId operator) {
    return new Announcement(operator, List.of(new Heartbeat(4242, 1, 0)));
  }

  private Bytes garbage() {
    byte[] bytes = new byte[random.nextInt(64)];
    random.nextBytes(bytes);
    return Bytes.wrap(bytes);
  }

  /** Tells a node of a heartbeat that its database never had. Returns whether the node listened. */
  boolean slander(LinkTarget node, OperatorId own, OperatorId victim) throws InterruptedException {
    try (RpcLink link = transport.dial(node, LocalNetwork.PATIENT)) {
      return link.awaitOpen(TestNetwork.soon())
          && send(
              link,
              StorageMethod.HEARTBEATS,
              InstanceCodec.encodeRequest(new HeartbeatRequest(madeUp(own), madeUp(victim))));
    }
  }

  /** Calls every method of an API with garbage, and with every request that it has heard. */
  void callEveryMethod(LinkTarget node) throws InterruptedException {
    try (RpcLink link = transport.dial(node, LocalNetwork.PATIENT)) {
      await().until(() -> link.isOpen() || link.lastFailure().isPresent());
      for (RpcMethod method : node.api().methods()) {
        for (Bytes request :
            Stream.concat(heard.values().stream(), Stream.of(garbage())).toList()) {
          boolean _ = link.isOpen() && send(link, method, request);
        }
      }
    }
  }

  private static boolean send(RpcLink link, RpcMethod method, Bytes request)
      throws InterruptedException {
    try {
      if (method.shape() == RpcMethod.Shape.UNARY) {
        Bytes _ = link.callAndWait(method, request, TestNetwork.soon());
      } else {
        try (FrameStream stream = link.open(method, TestNetwork.soon())) {
          stream.send(request);
          stream.finish();
          Optional<Bytes> _ = stream.receive();
        }
      }
      return true;
    } catch (LinkException _) {
      return false;
    }
  }

  @Override
  public void close() {
    transport.close();
  }
}
