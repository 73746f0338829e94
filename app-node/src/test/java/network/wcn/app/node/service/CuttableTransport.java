package network.wcn.app.node.service;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.identity.PeerId;
import network.wcn.port.rpc.CallOutcome;
import network.wcn.port.rpc.FrameStream;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.LinkSettings;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.PeerFence;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcServer;
import network.wcn.port.rpc.RpcService;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.rpc.ServerSettings;
import network.wcn.port.time.Deadline;

/**
 * A transport whose connections to some peers a test can cut, or find without the direct API.
 *
 * @param cut peers that cannot be reached while they are in the set
 * @param withoutDirectApi peers that refuse the direct API, as those of the reference do
 */
record CuttableTransport(RpcTransport real, Set<PeerId> cut, Set<PeerId> withoutDirectApi)
    implements RpcTransport {
  @Override
  public void addFence(PeerFence fence) {
    real.addFence(fence);
  }

  @Override
  public void removeFence(PeerFence fence) {
    real.removeFence(fence);
  }

  @Override
  public RpcServer serve(ServerSettings settings, List<RpcService> services) {
    return real.serve(settings, services);
  }

  @Override
  public RpcLink dial(LinkTarget target, LinkSettings settings) {
    // A node serves no database API, so it refuses that like one that it does not know.
    boolean isRefused = target.api() == Api.DIRECT && withoutDirectApi.contains(target.peer());
    LinkTarget dialled =
        isRefused ? new LinkTarget(target.peer(), target.address(), Api.DATABASE) : target;
    return new Link(real.dial(dialled, settings), cut);
  }

  @Override
  public void close() {
    real.close();
  }

  private record Link(RpcLink real, Set<PeerId> cut) implements RpcLink {
    private boolean isCut() {
      return cut.contains(target().peer());
    }

    private static LinkException notConnected() {
      return new LinkException(LinkException.Kind.NOT_CONNECTED, "cut for this test");
    }

    @Override
    public LinkTarget target() {
      return real.target();
    }

    @Override
    public boolean isOpen() {
      return !isCut() && real.isOpen();
    }

    @Override
    public Optional<LinkException> lastFailure() {
      return isCut() ? Optional.of(notConnected()) : real.lastFailure();
    }

    @Override
    public Duration roundTrip() {
      return real.roundTrip();
    }

    @Override
    public void call(RpcMethod method, Bytes request, Deadline deadline, CallOutcome outcome) {
      if (isCut()) {
        outcome.failed(notConnected());
      } else {
        real.call(method, request, deadline, outcome);
      }
    }

    @Override
    public FrameStream open(RpcMethod method, Deadline deadline) {
      if (isCut()) {
        throw notConnected();
      }
      return real.open(method, deadline);
    }

    @Override
    public boolean awaitOpen(Deadline deadline) {
      return !isCut() && real.awaitOpen(deadline);
    }

    @Override
    public void close() {
      real.close();
    }
  }
}
