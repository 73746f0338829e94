package network.wcn.devnet;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import network.wcn.adapter.quic.QuicSettings;
import network.wcn.adapter.quic.library.QuicLibrary;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.ClusterMethod;
import network.wcn.domain.api.DirectMethod;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordOrder;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.verified.SignatureCheck;
import network.wcn.port.rpc.Admission;
import network.wcn.port.rpc.CallOutcome;
import network.wcn.port.rpc.FrameStream;
import network.wcn.port.rpc.InboundCall;
import network.wcn.port.rpc.InboundStream;
import network.wcn.port.rpc.LinkSettings;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.PeerClass;
import network.wcn.port.rpc.Priority;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcService;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.rpc.ServerSettings;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.json.ApiResult;
import network.wcn.wire.json.ClusterJson;
import network.wcn.wire.json.ClusterStreamItem;
import network.wcn.wire.storage.DataItem;
import network.wcn.wire.storage.DataTransferCodec;
import network.wcn.wire.storage.DirectCodec;
import network.wcn.wire.storage.ReadDataMessage;
import network.wcn.wire.storage.StorageCodec;
import network.wcn.wire.storage.TimeCodec;
import network.wcn.wire.storage.Welcome;

/**
 * Takes the place of a devnet's node, with its key and port, and lies: about records, time and
 * view. It also sends forged writes, deletions and old records to the other operators, as any node
 * may. Whoever copies its shards gets forged records, and no others.
 *
 * <p>Arguments: the {@code devnet.json}, and the number of the operator whose nodes it replaces.
 */
final class LyingNode {
  static final String SERVING = "lying";

  private static final Duration PATIENCE = Duration.ofSeconds(20);
  static final LinkSettings LINK =
      new LinkSettings(PATIENCE, Duration.ofMillis(100), 1_000, PATIENCE, Priority.HIGH);

  private static final int WRITES_PER_ATTACK = 10;
  private static final long MINUTE_MICROS = 60_000_000;

  private final ContractView view;
  private final List<RpcLink> otherReplicas;

  /** The first and the latest write of each record. */
  private final NavigableMap<RecordKey, List<Operation.Set>> seen =
      new ConcurrentSkipListMap<>(RecordOrder.INSTANCE);

  private enum Lie {
    /** Shows the latest write, which perhaps no other replica has yet. */
    LATEST,
    REPLAY,
    HIDE,
    FORGE,
    REFUSAL,
    GARBAGE,
    SILENCE
  }

  private LyingNode(ContractView view, List<RpcLink> otherReplicas) {
    this.view = view;
    this.otherReplicas = otherReplicas;
  }

  public static void main(String[] arguments) throws InterruptedException {
    DevnetFile file = DevnetFile.read(Path.of(arguments[0]));
    List<DevnetFile.Operator> others = new ArrayList<>(file.operators());
    DevnetFile.Operator own = others.remove(Integer.parseInt(arguments[1]) - 1);
    for (DevnetFile.Server node : own.nodes()) {
      RpcTransport transport =
          QuicLibrary.chosen().open(QuicSettings.of(SecretKey.parse(node.secretKey())));
      LyingNode liar =
          new LyingNode(
              viewOf(dial(transport, others.getFirst(), Api.CLUSTER)),
              others.stream().map(other -> dial(transport, other, Api.REPLICA)).toList());
      liar.serve(transport, node.primaryPort());
      liar.serve(transport, node.secondaryPort());
    }
    System.out.println(SERVING);
    Thread.currentThread().join();
  }

  private void serve(RpcTransport transport, int port) {
    ServerSettings settings =
        new ServerSettings("liar", port, PATIENCE, 100, 100, 100, 10_000, PATIENCE, Priority.HIGH)
            .withAddress(InetAddress.getLoopbackAddress());
    var _ =
        transport.serve(
            settings,
            Stream.of(Api.DIRECT, Api.CLUSTER, Api.COORDINATOR, Api.REPLICA)
                .map(this::service)
                .toList());
  }

  private static RpcLink dial(RpcTransport transport, DevnetFile.Operator operator, Api api) {
    DevnetFile.Server node = operator.nodes().getFirst();
    InetSocketAddress address = new InetSocketAddress(node.address(), node.primaryPort());
    return transport.dial(new LinkTarget(PeerId.parse(node.peerId()), address, api), LINK);
  }

  static Deadline soon() {
    return Deadline.after(Ticker.system(), PATIENCE);
  }

  private static ContractView viewOf(RpcLink link) throws InterruptedException {
    try (link) {
      boolean _ = link.awaitOpen(soon());
      Bytes request = ClusterJson.VIEW_REQUEST.encode("");
      Bytes response = link.callAndWait(ClusterMethod.GET_CLUSTER_VIEW, request, soon());
      return ((ApiResult.Ok<ContractView>) ClusterJson.VIEW.decode(response)).value();
    }
  }

  private RpcService service(Api api) {
    return new RpcService() {
      @Override
      public Api api() {
        return api;
      }

      @Override
      public Admission admit(PeerId peer, InetAddress address) {
        return new Admission.Accepted(api == Api.REPLICA ? PeerClass.NODE : PeerClass.CLIENT);
      }

      @Override
      public void serve(InboundCall call) {
        OptionalLong yesterday =
            OptionalLong.of(WallClock.system().unixMicros() - 24 * 60 * MINUTE_MICROS);
        if (api == Api.CLUSTER) {
          call.answer(ClusterJson.VIEW.encode(new ApiResult.Ok<>(falseView())));
        } else if (api == Api.REPLICA && call.method().equals(StorageMethod.REPAIR)) {
          forward(call);
        } else if (api == Api.REPLICA) {
          call.fail();
        } else if (api == Api.COORDINATOR) {
          call.answer(TimeCodec.encode(yesterday));
        } else if (call.method().equals(DirectMethod.HELLO)) {
          call.answer(DirectCodec.encodeWelcome(new ApiResult.Ok<>(new Welcome(yesterday, false))));
        } else {
          lie(call, DirectCodec.decodeRequest(call.method(), call.request()).request().operation());
        }
      }

      @Override
      public void serveStream(InboundStream stream) {
        if (api == Api.REPLICA) {
          sendForgedCopy(stream.frames());
        } else {
          stream.frames().send(ClusterJson.STREAM_ITEM.encode(ClusterStreamItem.Ack.OK));
        }
        stream.frames().finish();
      }
    };
  }

  /** Answers with another operator's repair status, because a source without one is not used. */
  private void forward(InboundCall call) {
    CompletableFuture<Bytes> answer = new CompletableFuture<>();
    otherReplicas
        .getFirst()
        .call(call.method(), call.request(), soon(), CallOutcome.completing(answer));
    var _ = answer.thenAccept(call::answer);
  }

  private void sendForgedCopy(FrameStream frames) {
    ShardSet shards = DataTransferCodec.decodeRequest(frames.receive().orElseThrow()).shards();
    List<DataItem> items = new ArrayList<>();
    seen.forEach((key, writes) -> {
      if (shards.contains(ShardId.of(key.key()))) {
        items.add(
            DataItem.Frame.of(key, withLaterVersion(writes.getFirst()).incoming().orElseThrow()));
      }
    });
    items.add(new DataItem.Done(items.size()));
    frames.send(DataTransferCodec.encodeMessage(new ReadDataMessage.Accepted(true)));
    items.forEach(
        item -> frames.send(DataTransferCodec.encodeMessage(new ReadDataMessage.Item(item))));
  }

  /** Returns a newer view, under which honest replicas would refuse every call. */
  private ContractView falseView() {
    return new ContractView(
        view.owner(),
        view.settings(),
        view.operatorSlots(),
        view.keyspaces(),
        view.keyspaceVersion() + 2,
        view.migration(),
        view.maintenance(),
        view.version().add(BigInteger.TEN));
  }

  private void lie(InboundCall call, Operation operation) {
    if (operation instanceof Operation.Set write) {
      seen.merge(write.recordKey(), List.of(write), (old, _) -> List.of(old.getFirst(), write));
      if (ThreadLocalRandom.current().nextInt(WRITES_PER_ATTACK) == 0) {
        attack(write);
      }
    }
    Lie lie = Lie.values()[ThreadLocalRandom.current().nextInt(Lie.values().length)];
    switch (lie) {
      case SILENCE -> {}
      case GARBAGE -> call.answer(Bytes.utf8("garbage"));
      case REFUSAL ->
          call.answer(StorageCodec.encodeResponse(StorageResponse.of(Refusal.invalid("a lie"))));
      default -> call.answer(StorageCodec.encodeResponse(response(operation, lie)));
    }
  }

  private StorageResponse response(Operation operation, Lie lie) {
    return switch (operation) {
      case Operation.Get get -> StorageResponse.of(new Answer.Found(shown(get.recordKey(), lie)));
      case Operation.HScan scan -> StorageResponse.of(new Answer.Page(shortPage(scan, lie)));
      default -> SignatureCheck.STORED;
    };
  }

  private MapPage shortPage(Operation.HScan scan, Lie lie) {
    RecordKey next = seen.higherKey(scan.mapKey().field(scan.cursor().orElse(Bytes.empty())));
    List<MapEntry> entries =
        next instanceof RecordKey.Field field && field.map().equals(scan.mapKey())
            ? shown(field, lie).map(record -> new MapEntry(field.field(), record)).stream().toList()
            : List.of();
    return new MapPage(entries, ThreadLocalRandom.current().nextBoolean());
  }

  private Optional<LiveRecord> shown(RecordKey key, Lie lie) {
    return Optional.ofNullable(seen.get(key))
        .filter(_ -> lie != Lie.HIDE)
        .map(writes -> lie == Lie.LATEST ? writes.getLast() : writes.getFirst())
        .map(write -> lie == Lie.FORGE ? withLaterVersion(write) : write)
        .map(write -> new LiveRecord(write.value(), write.expiration(), write.version()));
  }

  private static Operation.Set withLaterVersion(Operation.Set write) {
    RecordVersion later = new RecordVersion(WallClock.system().unixMicros() + MINUTE_MICROS);
    return new Operation.Set(write.recordKey(), write.value(), write.expiration(), later);
  }

  private void attack(Operation.Set latest) {
    Operation.Set first = seen.getOrDefault(latest.recordKey(), List.of(latest)).getFirst();
    Operation.Set forged = withLaterVersion(first);
    for (Operation write :
        List.of(first, forged, new Operation.Del(forged.recordKey(), forged.version()))) {
      Bytes request =
          StorageCodec.encodeRequest(
              new StorageRequest(write, OptionalLong.of(view.keyspaceVersion()), Optional.empty()));
      for (RpcLink replica : otherReplicas) {
        CallOutcome ignored = CallOutcome.completing(new CompletableFuture<>());
        replica.call(StorageCodec.method(write), request, soon(), ignored);
      }
    }
  }
}
