package network.wcn.gateway.lua;

import java.util.Arrays;
import java.util.OptionalDouble;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;
import org.luaj.vm2.lib.VarArgFunction;

/**
 * Covers the operands for which LuaJ's operators differ from Lua 5.1. Where the result cannot be
 * corrected, the script is aborted rather than given a wrong one.
 */
final class Operators {
  private Operators() {}

  /**
   * Turns the numbers in a range of temporary registers into strings, which LuaJ would do with only
   * seven digits. Returns an upper bound of the bytes that joining them allocates.
   */
  static long prepareConcat(LuaValue[] registers, int first, int last) {
    boolean isPair = last == first + 1;
    for (int i = first; i <= last; i++) {
      if (!registers[i].metatag(LuaValue.CONCAT).isnil()) {
        if (isPair) {
          return 0;
        }
        // The size of the result would be unknown.
        throw ScriptAbortedException.unsupported("__concat with more than two operands");
      }
    }
    long bytes = 0;
    for (int i = first; i <= last; i++) {
      if (!registers[i].isstring()) {
        throw new LuaException("attempt to concatenate a " + registers[i].typename() + " value");
      }
      registers[i] = LuaStrings.describe(registers[i]);
      bytes += registers[i].rawlen();
    }
    // LuaJ joins more than two strings in a buffer that grows by doubling.
    return isPair ? bytes : 2 * bytes;
  }

  /**
   * Wraps a function whose results go into several registers. Results that include {@code ...} are
   * a view of those same registers, which LuaJ would overwrite before it has read them.
   */
  static LuaValue copyingResults(LuaValue function, int count) {
    return new VarArgFunction() {
      @Override
      public Varargs invoke(Varargs arguments) {
        Varargs results = function.invoke(arguments);
        LuaValue[] copy = new LuaValue[count];
        Arrays.setAll(copy, i -> results.arg(i + 1));
        return varargsOf(copy);
      }
    };
  }

  /** LuaJ reads "-" as 0, and overflows on some integers of 20 digits. */
  static void checkArithmetic(LuaValue operand) {
    if (operand instanceof LuaString string) {
      OptionalDouble number = Numbers.of(string);
      double converted = string.scannumber();
      if (number.isEmpty() && !Double.isNaN(converted)) {
        throw new LuaException("attempt to perform arithmetic on a string value");
      }
      if (number.isPresent() && number.getAsDouble() != converted) {
        throw ScriptAbortedException.unsupported("arithmetic on this string without tonumber()");
      }
    }
  }

  /** LuaJ compares signed bytes. In Redis this order depends on the server's locale. */
  static void checkOrder(LuaValue left, LuaValue right) {
    if (left.type() != right.type()) {
      throw new LuaException("attempt to compare " + left.typename() + " with " + right.typename());
    }
    if (left instanceof LuaString one
        && right instanceof LuaString other
        && (one.strcmp(other) < 0) != (LuaStrings.compare(one, other) < 0)) {
      throw ScriptAbortedException.unsupported("ordering an ASCII and a non-ASCII character");
    }
  }

  /** LuaJ calls this metamethod, but Lua 5.1 ignores it. */
  static void checkLength(LuaValue operand) {
    if (!operand.metatag(LuaValue.LEN).isnil()) {
      throw ScriptAbortedException.unsupported("__len");
    }
  }
}
