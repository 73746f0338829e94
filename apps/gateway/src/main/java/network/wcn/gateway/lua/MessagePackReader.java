package network.wcn.gateway.lua;

import network.wcn.domain.Bytes;

/** Decodes MessagePack into Lua values. Like Redis, it rejects the binary and extension types. */
final class MessagePackReader {
  private static final int MAX_DEPTH = 1000;

  private final LuaStack lua;
  private final Bytes input;
  private int offset;

  MessagePackReader(LuaStack lua, Bytes input, int offset) {
    this.lua = lua;
    this.input = input;
    this.offset = offset;
  }

  int offset() {
    return offset;
  }

  boolean hasNext() {
    return offset < input.size();
  }

  void pushNext(int depth) {
    if (depth > MAX_DEPTH) {
      throw ScriptAbortedException.nestedTooDeeply();
    }
    if (!lua.makeRoom(4)) {
      throw lua.raise(
          "stack overflow (too many return values at once; use unpack_one or unpack_limit instead.)");
    }
    int tag = (int) unsigned(1);
    switch (tag) {
      case 0xc0 -> lua.pushNil();
      case 0xc2, 0xc3 -> lua.push(tag == 0xc3);
      case 0xca -> lua.push(Float.intBitsToFloat((int) unsigned(Float.BYTES)));
      case 0xcb -> lua.push(Double.longBitsToDouble(unsigned(Double.BYTES)));
      case 0xcc, 0xcd, 0xce, 0xcf -> lua.push((double) unsigned(1 << (tag - 0xcc)));
      case 0xd0, 0xd1, 0xd2, 0xd3 -> lua.push((double) signed(1 << (tag - 0xd0)));
      case 0xd9, 0xda, 0xdb -> pushString(unsigned(1 << (tag - 0xd9)));
      case 0xdc, 0xdd -> pushArray(unsigned(2 << (tag - 0xdc)), depth + 1);
      case 0xde, 0xdf -> pushMap(unsigned(2 << (tag - 0xde)), depth + 1);
      default -> pushShortForm(tag, depth + 1);
    }
  }

  /** Pushes a value whose tag holds its number or its length. */
  private void pushShortForm(int tag, int depth) {
    if (tag < 0x80 || tag >= 0xe0) {
      lua.push((byte) tag);
    } else if (tag < 0x90) {
      pushMap(tag - 0x80, depth);
    } else if (tag < 0xa0) {
      pushArray(tag - 0x90, depth);
    } else if (tag < 0xc0) {
      pushString(tag - 0xa0);
    } else {
      throw lua.raise("Bad data format in input.");
    }
  }

  private void pushString(long length) {
    lua.push(input.unsafeArray(), take(length), (int) length);
  }

  private void pushArray(long count, int depth) {
    lua.pushTable();
    for (int position = 1; position <= count; position++) {
      pushNext(depth);
      lua.setElement(-2, position);
    }
  }

  private void pushMap(long count, int depth) {
    lua.pushTable();
    for (long i = 0; i < count; i++) {
      pushNext(depth);
      pushNext(depth);
      lua.setEntry(-3);
    }
  }

  private long signed(int length) {
    int unusedBits = Long.SIZE - Byte.SIZE * length;
    return unsigned(length) << unusedBits >> unusedBits;
  }

  private long unsigned(int length) {
    long value = 0;
    for (int i = take(length); i < offset; i++) {
      value = value << Byte.SIZE | Byte.toUnsignedLong(input.at(i));
    }
    return value;
  }

  /** Skips some bytes, and returns where they begin. */
  private int take(long length) {
    if (length > input.size() - offset) {
      throw lua.raise("Missing bytes in input.");
    }
    int start = offset;
    offset += (int) length;
    return start;
  }
}
