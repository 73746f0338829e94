package network.wcn.app.node.rpc;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import network.wcn.domain.identity.PeerId;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.LinkSettings;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.Priority;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcServer;
import network.wcn.port.rpc.RpcService;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.rpc.ServerSettings;

/**
 * An in-memory network for tests of services that call each other.
 *
 * <p>A call is served on the thread that makes it; its outcome is reported there or on the thread
 * that answers. Streams have a thread each, since they block.
 */
public final class FakeRpcNetwork {
  private final Map<Integer, FakeRpcServer> servers = new ConcurrentHashMap<>();
  private final Set<Integer> blockedPorts = ConcurrentHashMap.newKeySet();
  private final AtomicInteger nextFreePort = new AtomicInteger(40_000);

  /** Returns a transport whose servers and links prove {@code identity}. */
  public RpcTransport transport(PeerId identity) {
    return new Transport(identity);
  }

  /** Serves calls to {@code port} as {@code identity}. */
  public void serve(PeerId identity, int port, RpcService service) {
    Duration second = Duration.ofSeconds(1);
    RpcServer _ =
        transport(identity)
            .serve(
                new ServerSettings("test", port, second, 10, 10, 10, 10, second, Priority.LOW),
                List.of(service));
  }

  /** Lets no call reach {@code port}, as a firewall does. Its process can still call others. */
  public void block(int port) {
    blockedPorts.add(port);
  }

  public void unblock(int port) {
    blockedPorts.remove(port);
  }

  boolean isBlocked(int port) {
    return blockedPorts.contains(port);
  }

  Optional<FakeRpcServer> server(int port) {
    return Optional.ofNullable(servers.get(port));
  }

  /** Binds {@code server} to {@code port}, or to a free one if that is 0. */
  int bind(FakeRpcServer server, int port) {
    int chosen = port == 0 ? nextFreePort.getAndIncrement() : port;
    if (servers.putIfAbsent(chosen, server) != null) {
      throw new LinkException(LinkException.Kind.BIND, "port " + chosen + " is taken");
    }
    return chosen;
  }

  void unbind(FakeRpcServer server) {
    servers.remove(server.port(), server);
  }

  /** The transport of one process. */
  private final class Transport implements RpcTransport {
    private final PeerId identity;
    private final List<Runnable> closing = new ArrayList<>();
    private boolean isClosed;

    Transport(PeerId identity) {
      this.identity = identity;
    }

    @Override
    public synchronized RpcServer serve(ServerSettings settings, List<RpcService> services) {
      checkOpen();
      FakeRpcServer server = new FakeRpcServer(FakeRpcNetwork.this, identity, settings, services);
      closing.add(server::close);
      return server;
    }

    @Override
    public synchronized RpcLink dial(LinkTarget target, LinkSettings settings) {
      checkOpen();
      FakeRpcLink link = new FakeRpcLink(FakeRpcNetwork.this, identity, target, settings);
      closing.add(link::close);
      return link;
    }

    private void checkOpen() {
      if (isClosed) {
        throw new LinkException(LinkException.Kind.CLOSED, "the transport is closed");
      }
    }

    @Override
    public synchronized void close() {
      isClosed = true;
      closing.forEach(Runnable::run);
    }
  }
}
