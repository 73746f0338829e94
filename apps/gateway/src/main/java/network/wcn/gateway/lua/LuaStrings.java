package network.wcn.gateway.lua;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.function.IntUnaryOperator;
import network.wcn.domain.Bytes;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;

/**
 * Converts Lua's byte strings, and charges each copy to the current run. A Java string here has one
 * character for each byte.
 */
final class LuaStrings {
  private LuaStrings() {}

  static LuaString of(String text) {
    Meter.current().allocateString(text.length());
    return LuaString.valueUsing(text.getBytes(ISO_8859_1));
  }

  static LuaString of(Bytes bytes) {
    Meter.current().allocateString(bytes.size());
    return LuaString.valueUsing(bytes.unsafeArray());
  }

  static LuaString generate(long length, IntUnaryOperator byteAt) {
    Meter.current().allocateString(length);
    byte[] bytes = new byte[(int) length];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) byteAt.applyAsInt(i);
    }
    return LuaString.valueUsing(bytes);
  }

  /** Returns a view of the bytes from offset {@code from} up to {@code to}. */
  static LuaString slice(LuaString string, int from, int to) {
    Meter.current().allocateObjects(1);
    return LuaString.valueUsing(string.m_bytes, string.m_offset + from, to - from);
  }

  static String toText(LuaString string) {
    Meter.current().allocate(string.m_length);
    return new String(string.m_bytes, string.m_offset, string.m_length, ISO_8859_1);
  }

  static Bytes toBytes(LuaString string) {
    Meter.current().allocate(string.m_length);
    return Bytes.of(string.m_bytes, string.m_offset, string.m_length);
  }

  /** Does what {@code tostring} does for a value without a metatable. */
  static LuaString describe(LuaValue value) {
    return switch (value.type()) {
      case LuaValue.TSTRING -> value.checkstring();
      case LuaValue.TNUMBER -> of(Numbers.toText(value.todouble()));
      case LuaValue.TNIL, LuaValue.TBOOLEAN -> of(value.tojstring());
      default -> of("%s: 0x%08x".formatted(value.typename(), System.identityHashCode(value)));
    };
  }

  static int compare(LuaString one, LuaString other) {
    return Arrays.compareUnsigned(
        one.m_bytes,
        one.m_offset,
        one.m_offset + one.m_length,
        other.m_bytes,
        other.m_offset,
        other.m_offset + other.m_length);
  }

  /** Builds a string. Each byte is charged twice, because the buffer grows by doubling. */
  static final class Builder {
    private final Meter meter = Meter.current();
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    void addByte(int value) {
      meter.allocate(2);
      bytes.write(value);
    }

    void add(String text) {
      meter.allocate(2L * text.length());
      bytes.writeBytes(text.getBytes(ISO_8859_1));
    }

    void add(LuaString string) {
      meter.allocate(2L * string.m_length);
      bytes.write(string.m_bytes, string.m_offset, string.m_length);
    }

    LuaString build() {
      meter.allocateString(bytes.size());
      return LuaString.valueUsing(bytes.toByteArray());
    }
  }
}
