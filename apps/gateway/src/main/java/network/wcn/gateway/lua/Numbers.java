package network.wcn.gateway.lua;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.luaj.vm2.LuaNumber;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;

/** Converts between numbers and text as C does. Java's formatter rounds differently. */
final class Numbers {
  private static final int LUA_DIGITS = 14;
  private static final Pattern DECIMAL =
      Pattern.compile("(\\d++\\.?+\\d*+|\\.\\d++)(e[+-]?\\d++)?");
  private static final Pattern HEX = Pattern.compile("0x[0-9a-f]++(\\.[0-9a-f]*+)?(p[+-]?\\d++)?");
  private static final Pattern SIGNED_WORD = Pattern.compile("\\s*+([+-]?+)(\\S++)\\s*+");

  private Numbers() {}

  /** Returns a number, or the number that a string spells. */
  static OptionalDouble of(LuaValue value) {
    return switch (value) {
      case LuaNumber number -> OptionalDouble.of(number.todouble());
      case LuaString string -> parse(LuaStrings.toText(string), Numbers::parseUnsigned);
      default -> OptionalDouble.empty();
    };
  }

  /** Reads an integer, for {@code tonumber} with a base. */
  static OptionalDouble parseInteger(String text, int base) {
    return parse(
        text,
        word -> {
          String digits = base == 16 && word.startsWith("0x") ? word.substring(2) : word;
          if (digits.isEmpty()
              || digits.chars().anyMatch(digit -> Character.digit(digit, base) < 0)) {
            return OptionalDouble.empty();
          }
          try {
            return OptionalDouble.of(
                Double.parseDouble(Long.toUnsignedString(Long.parseUnsignedLong(digits, base))));
          } catch (NumberFormatException _) {
            return OptionalDouble.of(0x1p64); // strtoul saturates.
          }
        });
  }

  private static OptionalDouble parse(String text, Function<String, OptionalDouble> unsigned) {
    Matcher parts = SIGNED_WORD.matcher(text);
    if (!parts.matches()) {
      return OptionalDouble.empty();
    }
    OptionalDouble size = unsigned.apply(parts.group(2).toLowerCase(Locale.ROOT));
    return size.isPresent() && parts.group(1).equals("-")
        ? OptionalDouble.of(-size.getAsDouble())
        : size;
  }

  private static OptionalDouble parseUnsigned(String word) {
    if (DECIMAL.matcher(word).matches()) {
      return OptionalDouble.of(Double.parseDouble(word));
    }
    if (HEX.matcher(word).matches()) {
      return OptionalDouble.of(Double.parseDouble(word.contains("p") ? word : word + "p0"));
    }
    return switch (word) {
      case "inf", "infinity" -> OptionalDouble.of(Double.POSITIVE_INFINITY);
      case "nan" -> OptionalDouble.of(Double.NaN);
      default -> OptionalDouble.empty();
    };
  }

  /** Returns what {@code tostring} gives: {@code %.14g}. */
  static String toText(double number) {
    if (number == Math.rint(number) && Math.abs(number) < 1e14) {
      return Long.toString((long) number);
    }
    return (number < 0 ? "-" : "") + format(Math.abs(number), 'g', LUA_DIGITS);
  }

  /** Returns the shortest exact form, which Redis uses for the arguments of commands. */
  static String toExactText(double number) {
    if (!Double.isFinite(number)) {
      return toText(number);
    }
    if (number == Math.rint(number) && Math.abs(number) <= 0x1p62) {
      return Long.toString((long) number);
    }
    BigDecimal digits = BigDecimal.valueOf(number).stripTrailingZeros();
    int exponent = exponentOf(digits);
    boolean isPlain = (digits.scale() >= -7 && digits.scale() < 7) || Math.abs(exponent) < 4;
    return isPlain
        ? digits.toPlainString()
        : digits.scaleByPowerOfTen(-exponent).toPlainString()
            + (exponent < 0 ? "e" : "e+")
            + exponent;
  }

  /** Formats a number that is not negative with {@code %e}, {@code %f} or {@code %g}. */
  static String format(double size, char conversion, int precision) {
    if (!Double.isFinite(size)) {
      return Double.isNaN(size) ? "nan" : "inf";
    }
    BigDecimal exact = new BigDecimal(size);
    if (conversion == 'f') {
      return exact.setScale(precision, RoundingMode.HALF_EVEN).toPlainString();
    }
    int digits = conversion == 'e' ? precision + 1 : Math.max(1, precision);
    BigDecimal rounded =
        exact.round(new MathContext(digits, RoundingMode.HALF_EVEN)).stripTrailingZeros();
    int exponent = exponentOf(rounded);
    if (conversion == 'g' && exponent >= -4 && exponent < digits) {
      return rounded.toPlainString();
    }
    BigDecimal mantissa = rounded.scaleByPowerOfTen(-exponent);
    return (conversion == 'e' ? mantissa.setScale(precision) : mantissa).toPlainString()
        + String.format(Locale.ROOT, "e%+03d", exponent);
  }

  private static int exponentOf(BigDecimal number) {
    return number.precision() - number.scale() - 1;
  }
}
