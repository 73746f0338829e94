package network.wcn.clientapp;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketOption;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import jdk.net.ExtendedSocketOptions;
import network.wcn.app.base.http.OpenFiles;
import network.wcn.app.base.http.TcpPort;
import network.wcn.app.base.lifecycle.StartException;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Accepts TCP connections up to a limit, with TLS if that is set, and gives them to a protocol. */
public final class TcpListener implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(TcpListener.class);
  private static final int BACKLOG = 1024;

  /** As in Valkey: probe an idle peer after five minutes, and give up five minutes later. */
  private static final Map<SocketOption<Integer>, Integer> KEEPALIVE =
      Map.of(
          ExtendedSocketOptions.TCP_KEEPIDLE, 300,
          ExtendedSocketOptions.TCP_KEEPINTERVAL, 100,
          ExtendedSocketOptions.TCP_KEEPCOUNT, 3);

  static final String EXPIRY_METRIC = "wcn_app_certificate_expiry_timestamp_seconds";

  private final Protocol protocol;
  private final Optional<TlsContext> tls;
  private final ConnectionCounts counts;
  private final Metrics.Counter refused;
  private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
  private final TcpPort port;
  private volatile boolean isDraining;

  /** The application protocol that a server speaks on its connections. */
  public interface Protocol {
    /**
     * Adds the handlers of a new connection, on its event loop. The handlers see decrypted bytes,
     * receive failed TLS handshakes as exceptions, and {@link Event#DRAIN} as a user event.
     */
    void serve(SocketChannel connection);

    /**
     * Returns the text sent to a connection over the limit before it is closed. Not used with TLS.
     */
    String refusal();

    /** Called on the event loop when a connection is refused because of a limit. */
    default void refused(InetAddress sender) {}

    /** Returns whether {@code sender} is a proxy, which is exempt from the per-address limit. */
    default boolean isProxy(InetAddress sender) {
      return false;
    }
  }

  /** User events of a connection's pipeline. */
  public enum Event {
    /** The server is shutting down: finish running requests, then close. May be sent twice. */
    DRAIN
  }

  /**
   * Starts listening.
   *
   * @param name the prefix of the thread names
   * @throws StartException if the address cannot be bound
   */
  TcpListener(String name, ListenerSettings settings, Protocol protocol, Metrics metrics) {
    this.protocol = protocol;
    this.tls = settings.tls().map(TlsContext::new);
    this.counts = new ConnectionCounts(maxConnections(settings), settings.maxPerAddress());
    this.refused = metrics.counter("wcn_app_connections_refused_total");
    metrics.gauge("wcn_app_connections", counts::total);
    tls.ifPresent(context ->
        metrics.gauge(
            EXPIRY_METRIC, () -> (double) context.expiry().getEpochSecond(), "service", name));
    InetSocketAddress address = settings.address();
    try {
      this.port = new TcpPort(name, address, settings.eventLoops(), BACKLOG, this::accept);
    } catch (IOException e) {
      throw new StartException(
          "The %s cannot listen on %s, port %d"
              .formatted(name, address.getHostString(), address.getPort()),
          e);
    }
  }

  private static int maxConnections(ListenerSettings settings) {
    int max = OpenFiles.ofProcess().roomFor(settings.maxConnections());
    if (max < settings.maxConnections()) {
      log.atWarn()
          .addKeyValue("connections", max)
          .log("The limit of open files (ulimit -n) allows fewer connections than the settings");
    }
    return max;
  }

  private void accept(SocketChannel connection) {
    connection.config().setKeepAlive(true);
    KEEPALIVE.forEach(
        (option, value) -> connection.config().setOption(NioChannelOption.of(option), value));
    InetAddress sender = connection.remoteAddress().getAddress();
    if (!counts.enter(sender, protocol.isProxy(sender))) {
      refused.increment();
      protocol.refused(sender);
      String refusal = tls.isPresent() ? "" : protocol.refusal();
      var _ =
          connection
              .writeAndFlush(Unpooled.copiedBuffer(refusal, StandardCharsets.UTF_8))
              .addListener(ChannelFutureListener.CLOSE);
      return;
    }
    var _ = connection.closeFuture().addListener(_ -> counts.leave(sender));
    connections.add(connection);
    tls.ifPresent(context -> connection.pipeline().addLast(context.newHandler(connection.alloc())));
    protocol.serve(connection);
    if (isDraining) {
      var _ = connection.close();
    }
  }

  /** Returns the port number, even if the operating system has chosen it. */
  public int port() {
    return port.number();
  }

  /** Reloads the certificate if its files have changed. Blocks on file I/O. */
  void refreshTls() {
    tls.ifPresent(TlsContext::refresh);
  }

  /** Returns whether each event loop runs a task within {@code limit}. */
  boolean isResponsive(Duration limit) {
    return port.isResponsive(limit);
  }

  /** Stops accepting, asks all connections to close, and returns whether they did in time. */
  boolean drain(Deadline deadline) {
    isDraining = true;
    port.stopAccepting();
    connections.forEach(connection -> connection.pipeline().fireUserEventTriggered(Event.DRAIN));
    return connections
        .newCloseFuture()
        .awaitUninterruptibly(deadline.remainingNanos(Ticker.system()), TimeUnit.NANOSECONDS);
  }

  /** Closes the port and all connections; a second call does nothing. */
  @Override
  public void close() {
    port.close();
  }
}
