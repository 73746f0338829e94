package network.wcn.relay.socket;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import network.wcn.port.time.Ticker;

/**
 * Limits the memory of all frames that have partly arrived, or that a socket has not taken yet.
 *
 * <p>Beyond the limit a connection is dropped: the one that has held memory longest, if it has had
 * its time, or else the latest. So stalled clients keep nobody out, and in a burst the first ones
 * finish. Nothing is lost, since clients repeat requests and pushes wait for acknowledgements.
 */
final class Buffers {
  static final Duration ASSURED_TIME = Duration.ofSeconds(10);

  /** A connection that holds no more than this does not count. */
  private static final int ASSURED_BYTES = 8 << 10;

  /** Of a client's ping or pong. */
  private static final int CONTROL_HEADER_BYTES = 6;

  private final long maxBytes;
  private final Ticker ticker;

  /** The one that has held memory longest comes first. */
  @GuardedBy("this")
  private final SequencedMap<Channel, Held> holders = new LinkedHashMap<>();

  @GuardedBy("this")
  private long totalBytes;

  /** User events of a connection's pipeline. */
  enum Event {
    /** The connection is closed next, to free its memory. */
    DROPPED
  }

  private record Held(long bytes, long sinceNanos) {}

  /**
   * @param maxBytes which a connection may exceed while it is the only one that holds any
   */
  Buffers(long maxBytes, Ticker ticker) {
    this.maxBytes = maxBytes;
    this.ticker = ticker;
  }

  /** Notes what a connection holds now, and returns the connections that have to go. */
  private synchronized List<Channel> hold(Channel channel, long bytes) {
    long now = ticker.nanos();
    Held before = holders.getOrDefault(channel, new Held(0, now));
    totalBytes += bytes - before.bytes();
    if (bytes == 0) {
      holders.remove(channel);
    } else {
      holders.put(channel, new Held(bytes, before.sinceNanos()));
    }
    List<Channel> dropped = new ArrayList<>(0);
    while (totalBytes > maxBytes && holders.size() > 1) {
      boolean isOverdue =
          now - holders.firstEntry().getValue().sinceNanos() >= ASSURED_TIME.toNanos();
      Map.Entry<Channel, Held> next =
          isOverdue ? holders.pollFirstEntry() : holders.pollLastEntry();
      totalBytes -= next.getValue().bytes();
      dropped.add(next.getKey());
    }
    return dropped;
  }

  /** Counts the bytes of one connection, on its event loop. It belongs between TLS and HTTP. */
  final class Meter extends ChannelDuplexHandler {
    private final Channel channel;
    private long arrivingBytes;
    private long unsentBytes;
    private long countedBytes;

    Meter(Channel channel) {
      this.channel = channel;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
      arrivingBytes += ((ByteBuf) bytes).readableBytes();
      context.fireChannelRead(bytes);
      update();
    }

    /** Notes that a frame is complete. A ping or pong may stand between the parts of another. */
    void arrived(WebSocketFrame frame) {
      boolean isControl =
          frame instanceof PingWebSocketFrame || frame instanceof PongWebSocketFrame;
      long sizeBytes = CONTROL_HEADER_BYTES + (long) frame.content().readableBytes();
      arrivingBytes = isControl ? Math.max(0, arrivingBytes - sizeBytes) : 0;
    }

    /** Notes that the HTTP request is complete. */
    void upgraded() {
      arrivingBytes = 0;
    }

    @Override
    public void write(ChannelHandlerContext context, Object bytes, ChannelPromise promise) {
      int sizeBytes = ((ByteBuf) bytes).readableBytes();
      unsentBytes += sizeBytes;
      var _ =
          promise.addListener(write -> {
            unsentBytes -= sizeBytes;
            if (!write.isSuccess()) {
              // The client would take what follows for the missing part of this frame.
              var _ = channel.close();
            }
            update();
          });
      var _ = context.write(bytes, promise);
    }

    @Override
    public void flush(ChannelHandlerContext context) {
      context.flush();
      update();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      update();
      context.fireChannelInactive();
    }

    private void update() {
      long held = arrivingBytes + unsentBytes;
      long counted = held > ASSURED_BYTES && channel.isActive() ? held : 0;
      if (counted != countedBytes) {
        countedBytes = counted;
        for (Channel dropped : hold(channel, counted)) {
          var _ = dropped.pipeline().fireUserEventTriggered(Event.DROPPED).close();
        }
      }
    }
  }
}
