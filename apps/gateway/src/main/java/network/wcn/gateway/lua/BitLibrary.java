package network.wcn.gateway.lua;

import java.util.HexFormat;
import java.util.function.Function;
import java.util.function.IntBinaryOperator;
import java.util.stream.IntStream;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/** Redis' {@code bit}: operations on signed 32-bit integers. */
final class BitLibrary {
  private static final int HEX_DIGITS = 8;

  private BitLibrary() {}

  static Library create() {
    return new Library()
        .function("tobit", call -> LuaValue.valueOf(bits(call, 1)))
        .function("bnot", call -> LuaValue.valueOf(~bits(call, 1)))
        .function("bswap", call -> LuaValue.valueOf(Integer.reverseBytes(bits(call, 1))))
        .function("band", folding((x, y) -> x & y))
        .function("bor", folding((x, y) -> x | y))
        .function("bxor", folding((x, y) -> x ^ y))
        .function("lshift", binary((x, y) -> x << y))
        .function("rshift", binary((x, y) -> x >>> y))
        .function("arshift", binary((x, y) -> x >> y))
        .function("rol", binary(Integer::rotateLeft))
        .function("ror", binary(Integer::rotateRight))
        .function("tohex", BitLibrary::tohex);
  }

  private static int bits(Call call, int index) {
    return (int) (long) Math.rint(call.number(index));
  }

  private static Function<Call, Varargs> binary(IntBinaryOperator operator) {
    return call -> LuaValue.valueOf(operator.applyAsInt(bits(call, 1), bits(call, 2)));
  }

  private static Function<Call, Varargs> folding(IntBinaryOperator operator) {
    return call ->
        LuaValue.valueOf(
            IntStream.rangeClosed(2, call.count())
                .map(i -> bits(call, i))
                .reduce(bits(call, 1), operator));
  }

  /** A negative width asks for upper case. */
  private static Varargs tohex(Call call) {
    int width = Math.clamp(call.integer(2, HEX_DIGITS), -HEX_DIGITS, HEX_DIGITS);
    HexFormat format = width < 0 ? HexFormat.of().withUpperCase() : HexFormat.of();
    return LuaStrings.of(format.toHexDigits(bits(call, 1), Math.abs(width)));
  }
}
