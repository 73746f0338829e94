package network.wcn.gateway.lua;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/**
 * Finds the matches of a Lua pattern by backtracking. That can take exponential time, so each step
 * checks the script's time limit.
 */
final class PatternMatcher {
  private static final int NONE = -1;

  private final ScriptRun run = ScriptRun.current();
  private final LuaString text;
  private final boolean isAnchored;
  private final List<PatternItem> items;
  private final int[] marks;
  private int start;
  private int end;
  private int nextFrom;

  PatternMatcher(LuaString text, LuaString pattern, boolean allowsAnchor) {
    String source = LuaStrings.toText(pattern);
    this.text = text;
    this.isAnchored = allowsAnchor && source.startsWith("^");
    PatternParser.Parsed parsed = PatternParser.parse(isAnchored ? source.substring(1) : source);
    this.items = parsed.items();
    this.marks = new int[2 * parsed.captureCount()];
    Arrays.fill(marks, NONE);
  }

  /** Looks for the first match at or after an offset. */
  boolean find(int from) {
    int last = isAnchored ? Math.min(from, text.length()) : text.length();
    for (start = from; start <= last; start++) {
      end = matchFrom(0, start);
      if (end != NONE) {
        nextFrom = isAnchored ? Integer.MAX_VALUE : Math.max(end, start + 1);
        return true;
      }
    }
    return false;
  }

  boolean findNext() {
    return find(nextFrom);
  }

  int start() {
    return start;
  }

  int end() {
    return end;
  }

  LuaString match() {
    return LuaStrings.slice(text, start, end);
  }

  Varargs captures() {
    LuaValue[] captures = new LuaValue[marks.length / 2];
    Arrays.setAll(captures, i -> capture(marks[2 * i], marks[2 * i + 1]));
    return LuaValue.varargsOf(captures);
  }

  private LuaValue capture(int from, int to) {
    return to == NONE ? LuaValue.valueOf(from + 1) : LuaStrings.slice(text, from, to);
  }

  Varargs capturesOrMatch() {
    return marks.length == 0 ? match() : captures();
  }

  /** Matches the items from {@code first} on; returns the offset after them, or {@link #NONE}. */
  private int matchFrom(int first, int offset) {
    int at = offset;
    for (int i = first; i < items.size() && at != NONE; i++) {
      run.meter().checkTime();
      switch (items.get(i)) {
        case PatternItem.Repeat one when one.min() == one.max() ->
            at = isIn(one.set(), at) ? at + 1 : NONE;
        case PatternItem.Repeat repeat -> {
          run.hook().enter();
          int result =
              repeat.isLazy() ? matchShortest(repeat, i + 1, at) : matchLongest(repeat, i + 1, at);
          run.hook().leave();
          return result;
        }
        case PatternItem.Mark(int index) -> marks[index] = at;
        case PatternItem.BackReference(int capture) -> at = skipCopy(capture, at);
        case PatternItem.Balanced balanced -> at = skipBalanced(balanced, at);
        case PatternItem.Frontier(BitSet set) ->
            at = !set.get(byteOrZero(at - 1)) && set.get(byteOrZero(at)) ? at : NONE;
        case PatternItem.End _ -> at = at == text.length() ? at : NONE;
      }
    }
    return at;
  }

  private int matchShortest(PatternItem.Repeat repeat, int nextItem, int offset) {
    for (int at = offset; ; at++) {
      int result = matchFrom(nextItem, at);
      if (result != NONE || !isIn(repeat.set(), at)) {
        return result;
      }
    }
  }

  private int matchLongest(PatternItem.Repeat repeat, int nextItem, int offset) {
    int count = 0;
    while (count < repeat.max() && isIn(repeat.set(), offset + count)) {
      count++;
    }
    int result = NONE;
    for (; count >= repeat.min() && result == NONE; count--) {
      result = matchFrom(nextItem, offset + count);
    }
    return result;
  }

  private int skipCopy(int capture, int at) {
    int from = marks[2 * capture];
    int length = marks[2 * capture + 1] - from;
    boolean isCopy =
        length >= 0
            && at + length <= text.length()
            && LuaString.equals(text, from, text, at, length);
    return isCopy ? at + length : NONE;
  }

  private int skipBalanced(PatternItem.Balanced pair, int offset) {
    if (byteOrZero(offset) != pair.open()) {
      return NONE;
    }
    int depth = 1;
    int at = offset + 1;
    for (; at < text.length() && depth > 0; at++) {
      if (text.luaByte(at) == pair.close()) {
        depth--;
      } else if (text.luaByte(at) == pair.open()) {
        depth++;
      }
    }
    return depth == 0 ? at : NONE;
  }

  private boolean isIn(BitSet set, int at) {
    return at < text.length() && set.get(text.luaByte(at));
  }

  private int byteOrZero(int at) {
    return at >= 0 && at < text.length() ? text.luaByte(at) : 0;
  }
}
