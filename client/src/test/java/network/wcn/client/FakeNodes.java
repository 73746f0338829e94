package network.wcn.client;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.ClusterMethod;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.TimeToLive;
import network.wcn.domain.release.NetworkReleases;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.port.rpc.CallOutcome;
import network.wcn.port.rpc.FrameStream;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.LinkSettings;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcServer;
import network.wcn.port.rpc.RpcService;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.rpc.ServerSettings;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.WallClock;
import network.wcn.wire.json.ApiResult;
import network.wcn.wire.json.ClusterJson;
import network.wcn.wire.json.ClusterStreamItem;
import network.wcn.wire.onchain.ReleaseSettings;
import network.wcn.wire.storage.StorageCodec;
import network.wcn.wire.storage.TimeCodec;
import org.jspecify.annotations.Nullable;

/**
 * Simulates a network in memory for tests. Its nodes share one store; each can be dead, stay silent
 * or refuse requests.
 */
public final class FakeNodes implements RpcTransport {
  final Set<InetSocketAddress> dead = ConcurrentHashMap.newKeySet();
  final Set<InetSocketAddress> mute = ConcurrentHashMap.newKeySet();
  final Map<InetSocketAddress, Refusal> refusing = new ConcurrentHashMap<>();

  /** How all nodes refuse a compare-and-set, if they do. */
  volatile @Nullable Refusal ofCompareAndSet;

  /** The latest request to each node. */
  final Map<InetSocketAddress, Bytes> asked = new ConcurrentHashMap<>();

  /** The nodes' time; a node that is in {@link #secondsAhead} tells another one. */
  volatile WallClock clock = WallClock.system();

  final Map<InetSocketAddress, Long> secondsAhead = new ConcurrentHashMap<>();

  /** Whether nodes tell their time, which those of the reference do not. */
  volatile boolean tellsTime = true;

  final Set<InetSocketAddress> dialled = ConcurrentHashMap.newKeySet();

  /** Nodes that keep a client waiting for the connection until it gives up. */
  final Set<InetSocketAddress> silent = ConcurrentHashMap.newKeySet();

  /** Counted down whenever a client begins to wait for a silent node. */
  volatile CountDownLatch awaitedSilent = new CountDownLatch(0);

  /** The node that was asked for the view last. */
  volatile Optional<InetSocketAddress> viewSource = Optional.empty();

  /** Nodes that have a view of their own, and report its finalized release with their time. */
  final Map<InetSocketAddress, ContractView> ownViews = new ConcurrentHashMap<>();

  private final InMemoryStore store = new InMemoryStore();
  private final BlockingQueue<Bytes> events = new LinkedBlockingQueue<>();
  private volatile @Nullable ContractView view;

  /** Returns a node that only this network can reach. */
  static ClientNode node(int number) {
    byte[] publicKey = new byte[32];
    publicKey[0] = (byte) number;
    return ClientNode.of(PeerId.ofEd25519(Bytes.of(publicKey)), "10.0.0." + number, 3010);
  }

  /** Lets the nodes answer {@code next} from now on. */
  void show(ContractView next) {
    view = next;
  }

  /** Tells the subscribers that the cluster changed. */
  void announce(ClusterStreamItem item) {
    events.add(ClusterJson.STREAM_ITEM.encode(item));
  }

  @Override
  public RpcServer serve(ServerSettings settings, List<RpcService> services) {
    throw new UnsupportedOperationException("nobody calls a client");
  }

  @Override
  public RpcLink dial(LinkTarget target, LinkSettings settings) {
    dialled.add(target.address());
    return new Link(target);
  }

  @Override
  public void close() {}

  private Bytes answer(LinkTarget target, RpcMethod method, Bytes request) {
    if (target.api() != Api.CLUSTER) {
      Operation operation = StorageCodec.decodeRequest(method, request).operation();
      Refusal refusal = ofCompareAndSet;
      return StorageCodec.encodeResponse(
          refusal != null && operation instanceof Operation.CompareAndSet
              ? StorageResponse.of(refusal)
              : store.apply(operation, TimeToLive.MAX, clock.unixMicros() / 1_000));
    }
    ContractView own = ownViews.get(target.address());
    ContractView current = own == null ? view : own;
    if (current == null) {
      throw new IllegalStateException("this network has no view");
    }
    return ClusterJson.VIEW.encode(new ApiResult.Ok<>(current));
  }

  private final class Link implements RpcLink {
    private final LinkTarget target;
    private volatile boolean closed;

    Link(LinkTarget target) {
      this.target = target;
    }

    @Override
    public LinkTarget target() {
      return target;
    }

    @Override
    public boolean isOpen() {
      return !closed && !dead.contains(target.address());
    }

    @Override
    public void call(RpcMethod method, Bytes request, Deadline deadline, CallOutcome outcome) {
      if (method.equals(StorageMethod.GET_TIME)) {
        tellTime(outcome);
        return;
      }
      if (target.api() == Api.CLUSTER) {
        viewSource = Optional.of(target.address());
      }
      asked.put(target.address(), request);
      Refusal refusal = refusing.get(target.address());
      if (!isOpen()) {
        outcome.failed(new LinkException(LinkException.Kind.NOT_CONNECTED, "not connected"));
      } else if (refusal != null) {
        outcome.answered(StorageCodec.encodeResponse(StorageResponse.of(refusal)));
      } else if (!mute.contains(target.address())) {
        outcome.answered(answer(target, method, request));
      }
    }

    private void tellTime(CallOutcome outcome) {
      if (tellsTime) {
        long aheadMicros = secondsAhead.getOrDefault(target.address(), 0L) * 1_000_000;
        ContractView own = ownViews.get(target.address());
        NetworkReleases releases =
            own == null ? NetworkReleases.NONE : ReleaseSettings.in(own.settings());
        outcome.answered(
            TimeCodec.encode(
                OptionalLong.of(clock.unixMicros() + aheadMicros),
                TimeToLive.MAX,
                releases.isNative(),
                /* hasOneReplica= */ false));
      } else {
        outcome.failed(new LinkException(LinkException.Kind.STREAM_FINISHED, "unknown method"));
      }
    }

    @Override
    public FrameStream open(RpcMethod method, Deadline deadline) {
      if (!method.equals(ClusterMethod.GET_EVENT_STREAM) || !isOpen()) {
        throw new LinkException(LinkException.Kind.NOT_CONNECTED, "not connected");
      }
      return new Events();
    }

    @Override
    public boolean awaitOpen(Deadline deadline) {
      try {
        if (silent.contains(target.address())) {
          awaitedSilent.countDown();
          new CountDownLatch(1).await();
        }
        awaitedSilent.await();
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        return false;
      }
      return isOpen();
    }

    @Override
    public void close() {
      closed = true;
    }
  }

  /** A subscription to what is announced. */
  private final class Events implements FrameStream {
    private boolean acknowledged;

    @Override
    public void send(Bytes frame) {
      throw new UnsupportedOperationException("a subscription has no request frame");
    }

    @Override
    public Optional<Bytes> receive() {
      if (!acknowledged) {
        acknowledged = true;
        return Optional.of(ClusterJson.STREAM_ITEM.encode(ClusterStreamItem.Ack.OK));
      }
      try {
        return Optional.of(events.take());
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        throw new LinkException(LinkException.Kind.CLOSED, "interrupted");
      }
    }

    @Override
    public boolean canSend() {
      return false;
    }

    @Override
    public void finish() {}

    @Override
    public void close() {}
  }
}
