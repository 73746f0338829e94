package network.wcn.gateway.lua;

import java.util.function.DoubleBinaryOperator;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/** Lua's {@code math}. */
final class MathLibrary {
  private MathLibrary() {}

  static Library create() {
    return new Library()
        .constant("pi", LuaValue.valueOf(Math.PI))
        .constant("huge", LuaValue.valueOf(Double.POSITIVE_INFINITY))
        .function("abs", unary(Math::abs))
        .function("ceil", unary(Math::ceil))
        .function("floor", unary(Math::floor))
        .function("sqrt", unary(Math::sqrt))
        .function("exp", unary(Math::exp))
        .function("log", unary(Math::log))
        .function("log10", unary(Math::log10))
        .function("sin", unary(Math::sin))
        .function("cos", unary(Math::cos))
        .function("tan", unary(Math::tan))
        .function("asin", unary(Math::asin))
        .function("acos", unary(Math::acos))
        .function("atan", unary(Math::atan))
        .function("sinh", unary(Math::sinh))
        .function("cosh", unary(Math::cosh))
        .function("tanh", unary(Math::tanh))
        .function("deg", unary(Math::toDegrees))
        .function("rad", unary(Math::toRadians))
        .function("atan2", binary(Math::atan2))
        .function("pow", binary(Math::pow))
        .function("fmod", binary((x, y) -> x % y))
        .function("mod", binary((x, y) -> x % y))
        .function("ldexp", binary((x, y) -> Math.scalb(x, (int) y)))
        // Unlike Java's, these ignore a NaN after the first argument.
        .function("min", folding((x, y) -> y < x ? y : x))
        .function("max", folding((x, y) -> y > x ? y : x))
        .function("modf", MathLibrary::modf)
        .function("random", MathLibrary::random)
        .procedure(
            "randomseed", call -> ScriptRun.current().random().setSeed((long) call.number(1)))
        .unsupported("frexp");
  }

  private static Function<Call, Varargs> unary(DoubleUnaryOperator operator) {
    return call -> LuaValue.valueOf(operator.applyAsDouble(call.number(1)));
  }

  private static Function<Call, Varargs> binary(DoubleBinaryOperator operator) {
    return call -> LuaValue.valueOf(operator.applyAsDouble(call.number(1), call.number(2)));
  }

  private static Function<Call, Varargs> folding(DoubleBinaryOperator operator) {
    return call ->
        LuaValue.valueOf(
            IntStream.rangeClosed(2, call.count())
                .mapToDouble(call::number)
                .reduce(call.number(1), operator));
  }

  private static Varargs modf(Call call) {
    double number = call.number(1);
    double fraction = Double.isInfinite(number) ? 0 : number % 1;
    return LuaValue.varargsOf(LuaValue.valueOf(number - fraction), LuaValue.valueOf(fraction));
  }

  private static Varargs random(Call call) {
    double fraction = ScriptRun.current().random().nextDouble();
    if (call.count() == 0) {
      return LuaValue.valueOf(fraction);
    }
    if (call.count() > 2) {
      throw new LuaException("wrong number of arguments");
    }
    double min = call.count() == 1 ? 1 : call.integer(1);
    double max = call.integer(call.count());
    if (min > max) {
      throw call.badArgument(call.count(), "interval is empty");
    }
    return LuaValue.valueOf(min + Math.floor(fraction * (max - min + 1)));
  }
}
