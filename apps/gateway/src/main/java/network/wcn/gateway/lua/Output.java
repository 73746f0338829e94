package network.wcn.gateway.lua;

import java.util.Arrays;
import network.wcn.domain.Bytes;

/** Builds a string for a script, and counts it towards the script's memory limit. */
final class Output {
  private final LuaStack lua;
  private byte[] bytes = new byte[64];
  private int size;

  Output(LuaStack lua) {
    this.lua = lua;
  }

  int size() {
    return size;
  }

  void writeByte(int value) {
    makeRoom(1);
    bytes[size++] = (byte) value;
  }

  /** Writes the lowest {@code length} bytes of a number. Any beyond its eight are zero. */
  void writeInteger(long value, int length, boolean isBigEndian) {
    for (int i = 0; i < length; i++) {
      int position = isBigEndian ? length - 1 - i : i;
      writeByte(position < Long.BYTES ? (int) (value >>> (Byte.SIZE * position)) : 0);
    }
  }

  void write(Bytes source, int length) {
    makeRoom(length);
    System.arraycopy(source.unsafeArray(), 0, bytes, size, length);
    size += length;
  }

  private void makeRoom(int length) {
    long needed = (long) size + length;
    if (needed > bytes.length) {
      long capacity = Math.max(needed, bytes.length + bytes.length / 2L);
      lua.charge(capacity - bytes.length);
      bytes = Arrays.copyOf(bytes, Math.toIntExact(capacity));
    }
  }

  void push() {
    lua.push(bytes, 0, size);
  }
}
