package network.wcn.gateway.lua;

import java.util.Optional;

/**
 * Reads the format string of the {@code struct} library. Sizes are those of a 64-bit little-endian
 * machine.
 */
final class StructFormat {
  private static final int MAX_INTEGER_BYTES = 32;
  private static final int NATIVE_ALIGNMENT = 8;

  private final LuaStack lua;
  private final Meter meter;
  private final String text;
  private int position;
  private boolean isBigEndian;
  private int alignment = 1;

  /**
   * An option that stands for data.
   *
   * @param size 0 for a string whose length is not fixed
   */
  record Field(char type, int size) {
    boolean isSigned() {
      return Character.isLowerCase(type);
    }
  }

  /** The format is the first argument. It ends at a zero byte. */
  StructFormat(LuaStack lua, Meter meter) {
    this.lua = lua;
    this.meter = meter;
    this.text = lua.checkText(1).split("\0", 2)[0];
  }

  boolean isBigEndian() {
    return isBigEndian;
  }

  /** Applies the options up to the next field, and returns that. */
  Optional<Field> next() {
    while (position < text.length()) {
      meter.checkTime();
      char option = text.charAt(position++);
      switch (option) {
        case ' ' -> {}
        case '<', '>' -> isBigEndian = option == '>';
        case '!' -> alignment = readAlignment();
        default -> {
          return Optional.of(new Field(option, readSize(option)));
        }
      }
    }
    return Optional.empty();
  }

  /** Returns how many bytes must be skipped at {@code offset} to align a field. */
  int padding(long offset, Field field) {
    int unit = Math.min(field.size, alignment);
    return field.type == 'c' || unit == 0 ? 0 : (unit - (int) (offset & (unit - 1))) & (unit - 1);
  }

  private int readAlignment() {
    int bytes = readNumber(NATIVE_ALIGNMENT);
    if (Integer.bitCount(bytes) != 1) {
      throw lua.raise("alignment " + bytes + " is not a power of 2");
    }
    return bytes;
  }

  private int readSize(char type) {
    return switch (type) {
      case 's' -> 0;
      case 'b', 'B', 'x' -> 1;
      case 'h', 'H' -> 2;
      case 'f' -> 4;
      case 'l', 'L', 'T', 'd' -> 8;
      case 'c' -> readNumber(1);
      case 'i', 'I' -> readIntegerSize();
      default -> {
        // As in Redis, struct.size skips unknown letters.
        if (!Character.isLetterOrDigit(type)) {
          throw raiseInvalid(type);
        }
        yield 0;
      }
    };
  }

  IllegalStateException raiseInvalid(char option) {
    return lua.raiseBadArgument(1, "invalid format option '" + option + "'");
  }

  private int readIntegerSize() {
    int size = readNumber(4);
    if (size > MAX_INTEGER_BYTES) {
      throw lua.raise("integral size " + size + " is larger than limit of " + MAX_INTEGER_BYTES);
    }
    return size;
  }

  private int readNumber(int ifAbsent) {
    int start = position;
    long number = 0;
    while (position < text.length()
        && text.charAt(position) >= '0'
        && text.charAt(position) <= '9') {
      number = 10 * number + (text.charAt(position++) - '0');
      if (number > Integer.MAX_VALUE) {
        throw lua.raise("integral size overflow");
      }
    }
    return position == start ? ifAbsent : (int) number;
  }
}
