package network.wcn.gateway.resp;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.CorruptedFrameException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import network.wcn.domain.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Decodes a connection's bytes into {@link Request}s. Netty's own decoder rejects lines that end in
 * a bare LF, and cannot limit the size of a whole request.
 */
public final class RequestDecoder extends ByteToMessageDecoder {
  /** The memory overhead of each word. */
  private static final int WORD_OVERHEAD_BYTES = 48;

  private static final int MAX_LINE_BYTES = 64 * 1024;

  private final LongSupplier maxRequestBytes;
  private final LongConsumer reserve;
  private List<Bytes> words = new ArrayList<>();
  private int missingWords;
  private long sizeBytes;
  private byte @Nullable [] word;
  private int wordBytes;
  private int filledBytes;
  private boolean hasFailed;

  /**
   * Creates the decoder of one connection.
   *
   * @param maxRequestBytes queried again for each word
   * @param reserve called with each amount of memory before it is allocated
   */
  public RequestDecoder(LongSupplier maxRequestBytes, LongConsumer reserve) {
    this.maxRequestBytes = maxRequestBytes;
    this.reserve = reserve;
  }

  /** Reads one line or one word, and is called again while it makes progress. */
  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    try {
      if (hasFailed) {
        in.skipBytes(in.readableBytes());
        return;
      }
      if (word == null) {
        readLine(in).ifPresent(this::takeLine);
      } else {
        continueWord(in, word);
      }
      if (missingWords <= 0 && !words.isEmpty()) {
        out.add(new Request.Words(words, sizeBytes));
        words = new ArrayList<>();
        sizeBytes = 0;
      }
    } catch (CorruptedFrameException e) {
      hasFailed = true;
      in.skipBytes(in.readableBytes());
      out.add(new Request.Malformed(String.valueOf(e.getMessage())));
    }
  }

  /**
   * Unlike the superclass, does not trigger another read for a partial request, because the
   * connection may have to wait for memory.
   */
  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    discardSomeReadBytes();
    context.fireChannelReadComplete();
  }

  private static Optional<String> readLine(ByteBuf in) {
    int length = in.bytesBefore((byte) '\n');
    if (length >= 0) {
      String line = in.readString(length, StandardCharsets.ISO_8859_1);
      in.skipBytes(1);
      return Optional.of(line);
    }
    if (in.readableBytes() > MAX_LINE_BYTES) {
      throw new CorruptedFrameException("too big inline request");
    }
    return Optional.empty();
  }

  private void takeLine(String line) {
    if (missingWords > 0) {
      beginWord(line);
    } else if (line.startsWith("*")) {
      missingWords =
          numberIn(line).orElseThrow(() -> new CorruptedFrameException("invalid multibulk length"));
    } else if (line.startsWith("$")) {
      // The client has miscounted its words: what follows is data, and must not run as a command.
      throw new CorruptedFrameException("expected '*'");
    } else {
      for (Bytes each : InlineWords.of(line)) {
        countWord(each.size());
        reserve.accept(each.size());
        words.add(each);
      }
    }
  }

  /** Parses the number after the {@code *} or {@code $} that {@code line} starts with. */
  private static OptionalInt numberIn(String line) {
    int end = line.length();
    while (Character.isWhitespace(line.charAt(end - 1))) {
      end--;
    }
    try {
      return OptionalInt.of(Integer.parseInt(line, 1, end, 10));
    } catch (NumberFormatException _) {
      return OptionalInt.empty();
    }
  }

  private void beginWord(String line) {
    if (!line.startsWith("$")) {
      throw new CorruptedFrameException("expected '$'");
    }
    int length = numberIn(line).orElse(-1);
    if (length < 0) {
      throw new CorruptedFrameException("invalid bulk length");
    }
    countWord(length);
    wordBytes = length;
    word = Bytes.empty().unsafeArray();
    filledBytes = 0;
  }

  private void countWord(int length) {
    long needed = (long) length + WORD_OVERHEAD_BYTES;
    long max = maxRequestBytes.getAsLong();
    if (sizeBytes + needed > max) {
      throw new CorruptedFrameException(
          "a request on this connection must not exceed " + max + " bytes");
    }
    sizeBytes += needed;
    reserve.accept(WORD_OVERHEAD_BYTES);
  }

  /**
   * Reads more of a word. Its buffer grows as bytes arrive, so a declared length alone takes no
   * memory.
   */
  private void continueWord(ByteBuf in, byte[] begun) {
    int length = Math.min(in.readableBytes(), wordBytes - filledBytes);
    byte[] target = begun;
    if (filledBytes + length > begun.length) {
      int size = Math.min(wordBytes, 2 * (filledBytes + length));
      reserve.accept(size - begun.length);
      target = Arrays.copyOf(begun, size);
      word = target;
    }
    in.readBytes(target, filledBytes, length);
    filledBytes += length;
    if (in.readableBytes() < 2) {
      return;
    }
    if (in.readByte() != '\r' || in.readByte() != '\n') {
      throw new CorruptedFrameException("a bulk string is longer than its declared length");
    }
    words.add(Bytes.wrap(target));
    word = null;
    missingWords--;
  }
}
