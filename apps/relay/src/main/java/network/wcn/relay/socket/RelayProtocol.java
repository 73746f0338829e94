package network.wcn.relay.socket;

import io.netty.channel.ChannelPipeline;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import java.net.InetAddress;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import network.wcn.app.base.memory.MemoryBudget;
import network.wcn.clientapp.ConnectionCounts;
import network.wcn.clientapp.Subnet;
import network.wcn.clientapp.TcpListener;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import network.wcn.relay.delivery.Relay;
import network.wcn.relay.protocol.Admission;
import network.wcn.relay.rules.Limits;

/** Makes the handlers of a new connection, and holds what all connections share. */
public final class RelayProtocol implements TcpListener.Protocol {
  private static final int MAX_REQUEST_LINE_BYTES = 8192;
  private static final int MAX_HEADER_BYTES = 16_384;

  /** A ping waits behind what the kernel holds, and a slow client has to get it in time. */
  private static final int SEND_BUFFER_BYTES = 64 << 10;

  /** Room in a frame for what surrounds its messages. */
  private static final int FRAME_OVERHEAD_BYTES = 64 << 10;

  final Relay relay;
  final Executor relayThread;
  final Admission admission;
  final Proxies proxies;

  /** Those that come through trusted proxies; the listener counts the others. */
  final ConnectionCounts proxied;

  /** Whether the log has said that a proxy names no address. */
  final AtomicBoolean hasWarnedOfProxy = new AtomicBoolean();

  final RefusalLog refusals;
  final Limits limits;
  final WallClock clock;
  final Ticker ticker;
  final RelayMetrics metrics;

  /** The size of all requests that wait or run. Beyond the limit, large ones are refused. */
  final AtomicLong requestBytes = new AtomicLong();

  final long maxRequestBytes = MemoryBudget.ofProcess().runningRequestBytes();

  /** Frames lie outside the heap, where Java by default allows as much as in it. */
  private final Buffers buffers;

  /** Who may connect, from where, and how often at once. */
  public record Entrance(Admission admission, Proxies proxies, int maxPerAddress) {}

  /** Serves {@code relay}, which is called only on {@code relayThread}. */
  public RelayProtocol(
      Relay relay,
      Executor relayThread,
      Entrance entrance,
      Limits limits,
      WallClock clock,
      Ticker ticker,
      Metrics metrics) {
    this.relay = relay;
    this.relayThread = relayThread;
    this.admission = entrance.admission();
    this.proxies = entrance.proxies();
    this.proxied = new ConnectionCounts(Integer.MAX_VALUE, entrance.maxPerAddress());
    this.refusals = new RefusalLog(ticker);
    this.buffers = new Buffers(MemoryBudget.ofProcess().relayFrameBytes(), ticker);
    this.limits = limits;
    this.clock = clock;
    this.ticker = ticker;
    this.metrics = new RelayMetrics(metrics);
  }

  @Override
  public void serve(SocketChannel connection) {
    connection.config().setSendBufferSize(SEND_BUFFER_BYTES);
    serve(connection.pipeline());
  }

  void serve(ChannelPipeline pipeline) {
    Buffers.Meter meter = buffers.new Meter(pipeline.channel());
    pipeline.addLast(
        meter,
        new HttpServerCodec(MAX_REQUEST_LINE_BYTES, MAX_HEADER_BYTES, MAX_HEADER_BYTES),
        new HttpObjectAggregator(0),
        new Handshake(this, meter));
  }

  /** An approval has two messages. Below this size, a message that is too large gets an error. */
  int maxFrameBytes() {
    return 2 * limits.maxMessageBytes() + FRAME_OVERHEAD_BYTES;
  }

  @Override
  public boolean isProxy(InetAddress sender) {
    return proxies.isTrusted(sender);
  }

  @Override
  public void refused(InetAddress sender) {
    logRefusal(sender, "this relay or this address has too many connections");
  }

  /** Logs a connection that has not come as far as naming its project. */
  void logRefusal(InetAddress sender, String reason) {
    refusals.add(Optional.of(Subnet.ofClient(sender).toString()), "", reason);
  }

  @Override
  public String refusal() {
    return """
    HTTP/1.1 503 Service Unavailable\r
    Retry-After: 5\r
    Connection: close\r
    \r
    This relay has too many connections.
    """;
  }
}
