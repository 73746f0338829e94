package network.wcn.gateway.lua;

import java.util.function.IntUnaryOperator;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/** Lua's {@code string}. */
final class StringLibrary {
  private static final LuaString PATTERN_CHARACTERS = LuaValue.valueOf("^$*+?.([%-");

  private StringLibrary() {}

  static Library create() {
    return new Library()
        .function("len", call -> call.string(1).len())
        .function("sub", call -> range(call.string(1), call.integer(2), call.integer(3, -1)))
        .function("byte", StringLibrary::bytes)
        .function("char", call -> LuaStrings.generate(call.count(), i -> byteArgument(call, i + 1)))
        .function("lower", call -> mapAscii(call.string(1), Character::toLowerCase))
        .function("upper", call -> mapAscii(call.string(1), Character::toUpperCase))
        .function("reverse", StringLibrary::reverse)
        .function("rep", StringLibrary::repeat)
        .function("format", StringFormat::format)
        .function("find", StringLibrary::find)
        .function("match", StringLibrary::match)
        .function("gmatch", StringLibrary::gmatch)
        .function("gfind", StringLibrary::gmatch)
        .function("gsub", StringLibrary::gsub)
        .unsupported("dump");
  }

  /** Returns the offset of a position that counts from 1, or from the end if it is negative. */
  private static int offsetOf(LuaString string, int position) {
    return Math.clamp(position < 0 ? string.length() + position : position - 1, 0, string.length());
  }

  private static LuaString range(LuaString string, int first, int last) {
    int from = offsetOf(string, first);
    int to = Math.clamp(last < 0 ? string.length() + last + 1 : last, from, string.length());
    return LuaStrings.slice(string, from, to);
  }

  private static Varargs bytes(Call call) {
    int first = call.integer(2, 1);
    LuaString part = range(call.string(1), first, call.integer(3, first));
    return call.results(0, part.length() - 1, i -> LuaValue.valueOf(part.luaByte(i)));
  }

  private static int byteArgument(Call call, int index) {
    int value = call.integer(index);
    if (value < 0 || value > 0xff) {
      throw call.badArgument(index, "invalid value");
    }
    return value;
  }

  private static Varargs mapAscii(LuaString string, IntUnaryOperator change) {
    return LuaStrings.generate(
        string.length(),
        i -> string.luaByte(i) < 0x80 ? change.applyAsInt(string.luaByte(i)) : string.luaByte(i));
  }

  private static Varargs reverse(Call call) {
    LuaString string = call.string(1);
    return LuaStrings.generate(string.length(), i -> string.luaByte(string.length() - 1 - i));
  }

  private static Varargs repeat(Call call) {
    LuaString string = call.string(1);
    long count = Math.max(0, call.integer(2));
    return LuaStrings.generate(count * string.length(), i -> string.luaByte(i % string.length()));
  }

  private static Varargs find(Call call) {
    LuaString text = call.string(1);
    LuaString pattern = call.string(2);
    int from = offsetOf(text, call.integer(3, 1));
    if (call.at(4).toboolean() || pattern.indexOfAny(PATTERN_CHARACTERS) < 0) {
      return findPlain(text, pattern, from);
    }
    PatternMatcher matcher = new PatternMatcher(text, pattern, /* allowsAnchor= */ true);
    return matcher.find(from)
        ? LuaValue.varargsOf(
            LuaValue.valueOf(matcher.start() + 1),
            LuaValue.valueOf(matcher.end()),
            matcher.captures())
        : LuaValue.NIL;
  }

  private static Varargs findPlain(LuaString text, LuaString part, int from) {
    Meter meter = Meter.current();
    for (int at = from; at + part.length() <= text.length(); at++) {
      meter.checkTime();
      if (LuaString.equals(text, at, part, 0, part.length())) {
        return LuaValue.varargsOf(LuaValue.valueOf(at + 1), LuaValue.valueOf(at + part.length()));
      }
    }
    return LuaValue.NIL;
  }

  private static Varargs match(Call call) {
    LuaString text = call.string(1);
    PatternMatcher matcher = new PatternMatcher(text, call.string(2), /* allowsAnchor= */ true);
    return matcher.find(offsetOf(text, call.integer(3, 1)))
        ? matcher.capturesOrMatch()
        : LuaValue.NIL;
  }

  private static Varargs gmatch(Call call) {
    PatternMatcher matcher =
        new PatternMatcher(call.string(1), call.string(2), /* allowsAnchor= */ false);
    return Library.functionOf(
        "gmatch", _ -> matcher.findNext() ? matcher.capturesOrMatch() : LuaValue.NONE);
  }

  private static Varargs gsub(Call call) {
    LuaString text = call.string(1);
    PatternMatcher matcher = new PatternMatcher(text, call.string(2), /* allowsAnchor= */ true);
    LuaValue replacement = call.at(3);
    if (!replacement.isstring() && !replacement.istable() && !replacement.isfunction()) {
      throw call.badArgument(3, "string/function/table expected");
    }
    int maxCount = call.integer(4, Integer.MAX_VALUE);
    LuaStrings.Builder result = new LuaStrings.Builder();
    int copied = 0;
    int count = 0;
    for (; count < maxCount && matcher.findNext(); count++) {
      result.add(LuaStrings.slice(text, copied, matcher.start()));
      if (replacement.isstring()) {
        expand(call.string(3), matcher, result);
      } else {
        result.add(lookUp(replacement, matcher));
      }
      copied = matcher.end();
    }
    result.add(LuaStrings.slice(text, copied, text.length()));
    return LuaValue.varargsOf(result.build(), LuaValue.valueOf(count));
  }

  private static void expand(
      LuaString template, PatternMatcher matcher, LuaStrings.Builder result) {
    for (int i = 0; i < template.length(); i++) {
      boolean isEscaped = template.luaByte(i) == '%';
      if (isEscaped) {
        i++;
      }
      int next = i < template.length() ? template.luaByte(i) : 0;
      if (!isEscaped || !Character.isDigit(next)) {
        result.addByte(next);
        continue;
      }
      LuaValue capture = next == '0' ? matcher.match() : matcher.capturesOrMatch().arg(next - '0');
      if (capture.isnil()) {
        throw new LuaException("invalid capture index");
      }
      result.add(LuaStrings.describe(capture));
    }
  }

  private static LuaString lookUp(LuaValue replacement, PatternMatcher matcher) {
    Varargs captures = matcher.capturesOrMatch();
    LuaValue value =
        replacement.istable()
            ? replacement.get(captures.arg1())
            : replacement.invoke(captures).arg1();
    if (!value.toboolean()) {
      return matcher.match();
    }
    if (!value.isstring()) {
      throw new LuaException("invalid replacement value (a " + value.typename() + ")");
    }
    return LuaStrings.describe(value);
  }
}
