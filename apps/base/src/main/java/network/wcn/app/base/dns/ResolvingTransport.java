package network.wcn.app.base.dns;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import network.wcn.app.base.input.Host;
import network.wcn.port.rpc.LinkSettings;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcServer;
import network.wcn.port.rpc.RpcService;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.rpc.ServerSettings;
import network.wcn.port.time.Ticker;

/** A transport that also dials host names: targets whose address is unresolved. */
public final class ResolvingTransport implements RpcTransport {
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

  private final RpcTransport transport;
  private final Function<String, Host> parser;
  private final Duration checkInterval;
  private final Ticker ticker;

  /** One for each name of the settings, so that a new link knows the last addresses, too. */
  private final Map<String, Host> hosts = new ConcurrentHashMap<>();

  private final Set<ResolvingLink> links = ConcurrentHashMap.newKeySet();

  public ResolvingTransport(RpcTransport transport, Ticker ticker) {
    this(transport, Host::parse, CHECK_INTERVAL, ticker);
  }

  ResolvingTransport(
      RpcTransport transport,
      Function<String, Host> parser,
      Duration checkInterval,
      Ticker ticker) {
    this.transport = transport;
    this.parser = parser;
    this.checkInterval = checkInterval;
    this.ticker = ticker;
  }

  @Override
  public RpcServer serve(ServerSettings settings, List<RpcService> services) {
    return transport.serve(settings, services);
  }

  @Override
  public RpcLink dial(LinkTarget target, LinkSettings settings) {
    return link(target, resolved -> transport.dial(resolved, settings));
  }

  @Override
  public RpcLink dialPerThread(LinkTarget target, LinkSettings settings) {
    return link(target, resolved -> transport.dialPerThread(resolved, settings));
  }

  private RpcLink link(LinkTarget target, Function<LinkTarget, RpcLink> dialer) {
    if (!target.address().isUnresolved()) {
      return dialer.apply(target);
    }
    Host host = hosts.computeIfAbsent(target.address().getHostString(), parser);
    ResolvingLink link = new ResolvingLink(target, host, dialer, ticker);
    links.add(link);
    // A platform thread, because the resolver blocks in native code.
    Thread.ofPlatform()
        .name("follow-" + host)
        .daemon()
        .start(() -> {
          try {
            link.follow(checkInterval);
          } finally {
            links.remove(link);
          }
        });
    return link;
  }

  @Override
  public void close() {
    links.forEach(ResolvingLink::close);
    transport.close();
  }
}
