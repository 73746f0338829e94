package network.wcn.gateway.resp;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.List;
import network.wcn.domain.Bytes;
import org.jspecify.annotations.Nullable;

/** Writes replies. Netty's encoder has none of the types of RESP3. */
public final class ReplyEncoder {
  private static final byte[] LINE_END = {'\r', '\n'};

  /** Null while the encoder only measures. */
  private final @Nullable ByteBuffer out;

  private final boolean isResp3;
  private long sizeBytes;

  private ReplyEncoder(Version version, @Nullable ByteBuffer out) {
    this.isResp3 = version == Version.RESP3;
    this.out = out;
  }

  /** Returns the size of the encoded reply, without taking that memory. */
  public static long sizeOf(Reply reply, Version version) {
    ReplyEncoder encoder = new ReplyEncoder(version, null);
    encoder.write(reply);
    return encoder.sizeBytes;
  }

  public static byte[] encode(Reply reply, Version version) {
    return encode(reply, version, Math.toIntExact(sizeOf(reply, version)));
  }

  /** Encodes a reply whose {@link #sizeOf size} is known. */
  public static byte[] encode(Reply reply, Version version, int sizeBytes) {
    ByteBuffer whole = ByteBuffer.allocate(sizeBytes);
    new ReplyEncoder(version, whole).write(reply);
    return whole.array();
  }

  private void write(Reply reply) {
    switch (reply) {
      case Reply.Status(String text) -> line('+', oneLine(text));
      case Reply.Failure(String text) -> line('-', oneLine(text));
      case Reply.Int(long value) -> line(':', value);
      case Reply.Bulk(var value) -> sized('$', value.unsafeArray());
      case Reply.Verbatim(String text) when isResp3 -> sized('=', ("txt:" + text).getBytes(UTF_8));
      case Reply.Verbatim(String text) -> sized('$', text.getBytes(UTF_8));
      case Reply.Nil _ when isResp3 -> line('_', "");
      case Reply.Nil nil -> line(nil == Reply.Nil.OF_ARRAY ? '*' : '$', "-1");
      case Reply.Array(var elements) -> aggregate('*', elements.size(), elements);
      case Reply.Pushes(var frames) ->
          frames.forEach(frame -> aggregate(isResp3 ? '>' : '*', frame.size(), frame));
      case Reply.Pairs(var elements) when isResp3 -> aggregate('%', elements.size() / 2, elements);
      case Reply.Pairs(var elements) -> aggregate('*', elements.size(), elements);
      case Reply.Members(var elements) -> aggregate(isResp3 ? '~' : '*', elements.size(), elements);
      case Reply.Tuples tuples ->
          write(new Reply.Array(isResp3 ? tuples.pairs() : tuples.elements()));
      case Reply.Bool(boolean value) when isResp3 -> line('#', value ? "t" : "f");
      case Reply.Bool(boolean value) -> write(Reply.of(value));
      case Reply.Decimal(String text) -> number(',', text);
      case Reply.BigNumber(String text) -> number('(', oneLine(text));
      case Reply.Formatted(var format, var text) when isResp3 ->
          sized(
              '=',
              format
                  .concat(Bytes.utf8("   "))
                  .slice(0, 3)
                  .concat(Bytes.utf8(":"))
                  .concat(text)
                  .unsafeArray());
      case Reply.Formatted(var _, var text) -> write(Reply.of(text));
    }
  }

  /** The text may come from a client, and a line break in it would begin another reply. */
  private static String oneLine(String text) {
    return text.replace('\r', ' ').replace('\n', ' ');
  }

  private void number(char type, String text) {
    if (isResp3) {
      line(type, text);
    } else {
      sized('$', LineText.encode(text));
    }
  }

  private void line(char type, String text) {
    add(LineText.encode(type + text + "\r\n"));
  }

  private void line(char type, long number) {
    String digits = Long.toString(number);
    if (out != null) {
      out.put((byte) type);
      for (int i = 0; i < digits.length(); i++) {
        out.put((byte) digits.charAt(i));
      }
    }
    sizeBytes += 1L + digits.length();
    add(LINE_END);
  }

  private void add(byte[] part) {
    if (out != null) {
      out.put(part);
    }
    sizeBytes += part.length;
  }

  private void sized(char type, byte[] content) {
    line(type, content.length);
    add(content);
    add(LINE_END);
  }

  private void aggregate(char type, int count, List<Reply> elements) {
    line(type, count);
    elements.forEach(this::write);
  }
}
