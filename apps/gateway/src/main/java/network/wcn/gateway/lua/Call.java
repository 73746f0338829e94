package network.wcn.gateway.lua;

import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaTable;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/** The arguments of a library function, converted by the rules of Lua 5.1. They count from 1. */
record Call(String function, Varargs values) {
  private static final int MAX_RESULTS = 8000;

  int count() {
    return values.narg();
  }

  /** Returns nil if there is no such argument. */
  LuaValue at(int index) {
    return values.arg(index);
  }

  boolean has(int index) {
    return !values.isnil(index);
  }

  LuaValue any(int index) {
    if (index > count()) {
      throw badArgument(index, "value expected");
    }
    return at(index);
  }

  LuaTable table(int index) {
    if (at(index) instanceof LuaTable table) {
      return table;
    }
    throw wrongType(index, "table");
  }

  LuaString string(int index) {
    if (!at(index).isstring()) {
      throw wrongType(index, "string");
    }
    return LuaStrings.describe(at(index));
  }

  /** Returns a string with one character for each byte. */
  String text(int index) {
    return LuaStrings.toText(string(index));
  }

  double number(int index) {
    return Numbers.of(at(index)).orElseThrow(() -> wrongType(index, "number"));
  }

  /** Truncates the number, and clamps it to the range of an {@code int}. */
  int integer(int index) {
    return (int) number(index);
  }

  int integer(int index, int ifAbsent) {
    return has(index) ? integer(index) : ifAbsent;
  }

  /** Returns one result for each index from {@code first} to {@code last} inclusive. */
  Varargs results(int first, int last, IntFunction<LuaValue> valueAt) {
    long count = Math.max(0, (long) last - first + 1);
    if (count >= MAX_RESULTS) {
      throw new LuaException("too many results to " + function);
    }
    Meter.current().allocate(count * Long.BYTES);
    return LuaValue.varargsOf(
        IntStream.rangeClosed(first, last).mapToObj(valueAt).toArray(LuaValue[]::new));
  }

  LuaException wrongType(int index, String expected) {
    return badArgument(
        index,
        expected + " expected, got " + (index > count() ? "no value" : at(index).typename()));
  }

  LuaException badArgument(int index, String reason) {
    return new LuaException("bad argument #%d to '%s' (%s)".formatted(index, function, reason));
  }
}
