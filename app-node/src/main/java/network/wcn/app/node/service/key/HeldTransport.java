package network.wcn.app.node.service.key;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import network.wcn.domain.Payload;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.identity.PeerId;
import network.wcn.port.rpc.Admission;
import network.wcn.port.rpc.CallOutcome;
import network.wcn.port.rpc.FrameStream;
import network.wcn.port.rpc.InboundCall;
import network.wcn.port.rpc.InboundStream;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.LinkSettings;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.PayloadLink;
import network.wcn.port.rpc.PeerFence;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcServer;
import network.wcn.port.rpc.RpcService;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.rpc.ServerSettings;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;

/**
 * A transport that defers dialling until {@link #release} is called. Until then, its links report
 * that they are not connected. Links and servers created after the release come straight from the
 * underlying transport. Thread-safe.
 */
final class HeldTransport implements RpcTransport {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  private final RpcTransport transport;
  private final Ticker ticker;
  private final Predicate<LinkTarget> isExempt;
  private final BiConsumer<PeerId, InetAddress> onCaller;

  /** The links that wait to be dialled. Closing a link removes it. */
  @GuardedBy("this")
  private final Set<HeldLink> held = new HashSet<>();

  private volatile boolean isReleased;

  /**
   * @param isExempt selects the targets that are dialled immediately
   * @param onCaller is called for each authenticated incoming connection; must not block
   */
  HeldTransport(
      RpcTransport transport,
      Ticker ticker,
      Predicate<LinkTarget> isExempt,
      BiConsumer<PeerId, InetAddress> onCaller) {
    this.transport = transport;
    this.ticker = ticker;
    this.isExempt = isExempt;
    this.onCaller = onCaller;
  }

  boolean isReleased() {
    return isReleased;
  }

  /** Dials the links that were held back. */
  synchronized void release() {
    held.forEach(HeldLink::dial);
    held.clear();
    isReleased = true;
  }

  @Override
  public RpcServer serve(ServerSettings settings, List<RpcService> services) {
    return transport.serve(
        settings,
        isReleased ? services : services.stream().<RpcService>map(WatchedService::new).toList());
  }

  @Override
  public RpcLink dial(LinkTarget target, LinkSettings settings) {
    return hold(target, () -> transport.dial(target, settings));
  }

  @Override
  public RpcLink dialPerThread(LinkTarget target, LinkSettings settings) {
    return hold(target, () -> transport.dialPerThread(target, settings));
  }

  private RpcLink hold(LinkTarget target, Supplier<RpcLink> dialler) {
    if (!isReleased && !isExempt.test(target)) {
      synchronized (this) {
        if (!isReleased) {
          HeldLink link = new HeldLink(target, dialler);
          held.add(link);
          return link;
        }
      }
    }
    return dialler.get();
  }

  @Override
  public void addFence(PeerFence fence) {
    transport.addFence(fence);
  }

  @Override
  public void removeFence(PeerFence fence) {
    transport.removeFence(fence);
  }

  @Override
  public void close() {
    transport.close();
  }

  private static LinkException notDialled() {
    return new LinkException(LinkException.Kind.NOT_CONNECTED, "the cluster key is not confirmed");
  }

  private final class HeldLink implements PayloadLink {
    private final LinkTarget target;
    private final Supplier<RpcLink> dialler;
    private volatile Optional<RpcLink> link = Optional.empty();

    HeldLink(LinkTarget target, Supplier<RpcLink> dialler) {
      this.target = target;
      this.dialler = dialler;
    }

    void dial() {
      link = Optional.of(dialler.get());
    }

    @Override
    public LinkTarget target() {
      return target;
    }

    @Override
    public boolean isOpen() {
      return link.isPresent() && link.orElseThrow().isOpen();
    }

    @Override
    public Optional<LinkException> lastFailure() {
      return link.map(RpcLink::lastFailure).orElseGet(() -> Optional.of(notDialled()));
    }

    @Override
    public Duration roundTrip() {
      return link.map(RpcLink::roundTrip).orElse(Duration.ZERO);
    }

    @Override
    public void call(RpcMethod method, Payload request, Deadline deadline, CallOutcome outcome) {
      link.ifPresentOrElse(
          dialled -> dialled.call(method, request, deadline, outcome),
          () -> outcome.failed(notDialled()));
    }

    @Override
    public FrameStream open(RpcMethod method, Deadline deadline) {
      return link.orElseThrow(HeldTransport::notDialled).open(method, deadline);
    }

    /** Waits as long as for a peer that is down, so that callers do not retry at once. */
    @Override
    public boolean awaitOpen(Deadline deadline) {
      return deadline.await(ticker, POLL_INTERVAL, () -> link.isPresent())
          && link.orElseThrow().awaitOpen(deadline);
    }

    @Override
    public void close() {
      synchronized (HeldTransport.this) {
        held.remove(this);
      }
      link.ifPresent(RpcLink::close);
    }
  }

  /** Reports each incoming connection to {@code onCaller}, and delegates everything else. */
  private final class WatchedService implements RpcService {
    private final RpcService service;

    WatchedService(RpcService service) {
      this.service = service;
    }

    @Override
    public Api api() {
      return service.api();
    }

    @Override
    public Admission admit(PeerId peer, InetAddress address) {
      onCaller.accept(peer, address);
      return service.admit(peer, address);
    }

    @Override
    public void serve(InboundCall call) {
      service.serve(call);
    }

    @Override
    public Duration timeLimit(RpcMethod method) {
      return service.timeLimit(method);
    }

    @Override
    public void serveStream(InboundStream stream) {
      service.serveStream(stream);
    }
  }
}
