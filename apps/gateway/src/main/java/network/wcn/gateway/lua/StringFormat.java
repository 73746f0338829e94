package network.wcn.gateway.lua;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.Varargs;

/**
 * One directive of {@code string.format}, such as {@code %-8.2f}.
 *
 * @param precision -1 if there is none
 */
record StringFormat(String flags, int width, int precision, char conversion) {
  private static final Pattern DIRECTIVE =
      Pattern.compile("(?s)%([-+ #0]{0,5})(\\d{0,2})(?:\\.(\\d{0,2}))?(.?)");
  private static final int DEFAULT_PRECISION = 6;

  static Varargs format(Call call) {
    String template = call.text(1);
    Matcher directive = DIRECTIVE.matcher(template);
    LuaStrings.Builder result = new LuaStrings.Builder();
    int copied = 0;
    int index = 1;
    while (directive.find()) {
      Meter.current().checkTime();
      result.add(template.substring(copied, directive.start()));
      copied = directive.end();
      if (directive.group().equals("%%")) {
        result.addByte('%');
      } else if (directive.group(4).equals("q")) {
        quote(call.string(++index), result);
      } else {
        result.add(of(directive).apply(call, ++index));
      }
    }
    result.add(template.substring(copied));
    return result.build();
  }

  private static StringFormat of(Matcher directive) {
    return new StringFormat(
        directive.group(1),
        Integer.parseInt("0" + directive.group(2)),
        directive.group(3) == null ? -1 : Integer.parseInt("0" + directive.group(3)),
        (directive.group(4) + " ").charAt(0));
  }

  private String apply(Call call, int index) {
    if (flags.contains("#")) {
      throw ScriptAbortedException.unsupported("the flag # of string.format");
    }
    String text =
        switch (conversion) {
          case 's' -> pad(truncate(call.text(index)));
          case 'c' -> pad(Character.toString(call.integer(index) & 0xff));
          case 'd', 'i' -> signed((long) call.number(index));
          case 'u' -> unsigned(call.number(index), 10);
          case 'o' -> unsigned(call.number(index), 8);
          case 'x', 'X' -> unsigned(call.number(index), 16);
          case 'e', 'E', 'f', 'g', 'G' -> decimal(call.number(index));
          default -> throw new LuaException("invalid option '%" + conversion + "' to 'format'");
        };
    return Character.isUpperCase(conversion) ? text.toUpperCase(Locale.ROOT) : text;
  }

  private String truncate(String text) {
    return precision < 0 || precision > text.length() ? text : text.substring(0, precision);
  }

  private String signed(long value) {
    return integer(sign(value < 0), Long.toUnsignedString(value < 0 ? -value : value));
  }

  private String unsigned(double value, int base) {
    return integer(
        "", Long.toUnsignedString((long) (value < 0x1p63 ? value : value - 0x1p64), base));
  }

  private String integer(String sign, String digits) {
    return precision < 0
        ? padNumber(sign, digits)
        : pad(sign + withZeros(digits.equals("0") ? "" : digits, precision));
  }

  private String decimal(double value) {
    String digits =
        Numbers.format(
            Math.abs(value),
            Character.toLowerCase(conversion),
            precision < 0 ? DEFAULT_PRECISION : precision);
    return Double.isFinite(value)
        ? padNumber(sign(value < 0), digits)
        : pad(sign(value < 0) + digits);
  }

  private String sign(boolean isNegative) {
    return isNegative ? "-" : Stream.of("+", " ").filter(flags::contains).findFirst().orElse("");
  }

  private String padNumber(String sign, String digits) {
    boolean hasZeros = flags.contains("0") && !flags.contains("-");
    return hasZeros ? sign + withZeros(digits, width - sign.length()) : pad(sign + digits);
  }

  private static String withZeros(String digits, int length) {
    return "0".repeat(Math.max(0, length - digits.length())) + digits;
  }

  private String pad(String text) {
    String spaces = " ".repeat(Math.max(0, width - text.length()));
    return flags.contains("-") ? text + spaces : spaces + text;
  }

  private static void quote(LuaString string, LuaStrings.Builder result) {
    result.addByte('"');
    for (int i = 0; i < string.length(); i++) {
      char next = (char) string.luaByte(i);
      switch (next) {
        case '"', '\\', '\n' -> result.add("\\" + next);
        case '\r' -> result.add("\\r");
        case 0 -> result.add("\\000");
        default -> result.addByte(next);
      }
    }
    result.addByte('"');
  }
}
