package network.wcn.gateway.resp;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.redis.ArrayHeaderRedisMessage;
import io.netty.handler.codec.redis.BulkStringHeaderRedisMessage;
import io.netty.handler.codec.redis.BulkStringRedisContent;
import io.netty.handler.codec.redis.FullBulkStringRedisMessage;
import io.netty.handler.codec.redis.InlineCommandRedisMessage;
import io.netty.handler.codec.redis.LastBulkStringRedisContent;
import io.netty.handler.codec.redis.RedisDecoder;
import io.netty.handler.codec.redis.RedisMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import network.wcn.domain.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Makes {@link Request}s of the parts that Netty's decoder finds. Netty's aggregators would take
 * nested arrays, and cannot limit the size of a whole request.
 */
public final class RequestDecoder extends SimpleChannelInboundHandler<RedisMessage> {
  /** The memory of a word beside its bytes. */
  private static final int WORD_OVERHEAD_BYTES = 48;

  private static final int MAX_LINE_BYTES = 64 * 1024;
  private static final Pattern SPACE = Pattern.compile("[ \t]+");

  private final LongSupplier maxRequestBytes;
  private final LongConsumer reserve;
  private List<Bytes> words = new ArrayList<>();
  private long missingWords;
  private long sizeBytes;
  private byte @Nullable [] word;
  private int filledBytes;
  private long bytesWithoutMessage;
  private boolean hasFailed;

  /**
   * Makes the decoder of one connection.
   *
   * @param maxRequestBytes is asked anew for each word
   * @param reserve is given the size of each word before that is allocated
   */
  public RequestDecoder(LongSupplier maxRequestBytes, LongConsumer reserve) {
    this.maxRequestBytes = maxRequestBytes;
    this.reserve = reserve;
  }

  /** Adds this handler and those that it needs before it. */
  public void addTo(ChannelPipeline pipeline) {
    pipeline.addLast(new LineLimit(), new RedisDecoder(/* decodeInlineCommands= */ true), this);
  }

  /** Keeps Netty's decoder from collecting a line without end, or anything after a failure. */
  private final class LineLimit extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      ByteBuf bytes = (ByteBuf) message;
      if (hasFailed) {
        bytes.release();
        return;
      }
      bytesWithoutMessage += bytes.readableBytes();
      context.fireChannelRead(bytes);
      if (bytesWithoutMessage > MAX_LINE_BYTES) {
        fail(context.pipeline().context(RequestDecoder.this), "too big inline request");
      }
    }
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, RedisMessage message) {
    bytesWithoutMessage = 0;
    if (hasFailed) {
      return;
    }
    if (missingWords > 0) {
      continueRequest(context, message);
      return;
    }
    switch (message) {
      case ArrayHeaderRedisMessage header -> missingWords = header.length();
      case InlineCommandRedisMessage line -> readInline(context, line.content());
      default -> fail(context, "expected '*'");
    }
  }

  private void continueRequest(ChannelHandlerContext context, RedisMessage message) {
    switch (message) {
      case FullBulkStringRedisMessage none when none.isNull() ->
          fail(context, "invalid bulk length");
      case FullBulkStringRedisMessage empty -> {
        beginWord(context, empty.content().readableBytes());
        continueWord(context, empty);
      }
      case BulkStringHeaderRedisMessage header -> beginWord(context, header.bulkStringLength());
      case BulkStringRedisContent part -> continueWord(context, part);
      default -> fail(context, "expected '$'");
    }
  }

  private void beginWord(ChannelHandlerContext context, int length) {
    if (tryReserve(context, length)) {
      word = new byte[length];
      filledBytes = 0;
    }
  }

  private boolean tryReserve(ChannelHandlerContext context, int length) {
    long needed = (long) length + WORD_OVERHEAD_BYTES;
    long max = maxRequestBytes.getAsLong();
    if (sizeBytes + needed > max) {
      fail(context, "a request of this connection has at most " + max + " bytes");
      return false;
    }
    sizeBytes += needed;
    reserve.accept(needed);
    return true;
  }

  private void continueWord(ChannelHandlerContext context, BulkStringRedisContent part) {
    byte[] target = word;
    if (target == null) {
      return;
    }
    int length = part.content().readableBytes();
    part.content().readBytes(target, filledBytes, length);
    filledBytes += length;
    if (part instanceof LastBulkStringRedisContent) {
      words.add(Bytes.wrap(target));
      word = null;
      if (--missingWords == 0) {
        endRequest(context);
      }
    }
  }

  private void readInline(ChannelHandlerContext context, String line) {
    if (line.contains("\"") || line.contains("'") || line.contains("\uFFFD")) {
      fail(context, "an inline command takes only UTF-8 without quotes");
      return;
    }
    for (String text : SPACE.splitAsStream(line).filter(text -> !text.isEmpty()).toList()) {
      Bytes bytes = Bytes.utf8(text);
      if (!tryReserve(context, bytes.size())) {
        return;
      }
      words.add(bytes);
    }
    if (!words.isEmpty()) {
      endRequest(context);
    }
  }

  private void endRequest(ChannelHandlerContext context) {
    Request request = new Request.Words(words, sizeBytes);
    words = new ArrayList<>();
    sizeBytes = 0;
    context.fireChannelRead(request);
  }

  private void fail(ChannelHandlerContext context, String reason) {
    if (!hasFailed) {
      hasFailed = true;
      context.fireChannelRead(new Request.Malformed(reason));
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (cause instanceof DecoderException && !(cause.getCause() instanceof SSLException)) {
      fail(context, "a length is wrong, or a line does not end in CR LF");
    } else {
      context.fireExceptionCaught(cause);
    }
  }
}
