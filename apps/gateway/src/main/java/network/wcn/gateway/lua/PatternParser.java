package network.wcn.gateway.lua;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Splits a Lua pattern into {@link PatternItem}s. */
final class PatternParser {
  private static final int MAX_CAPTURES = 32;
  private static final int BYTE_VALUES = 256;
  private static final Map<Integer, BitSet> CLASSES =
      Map.of(
              'a',
              "\\p{Alpha}",
              'c',
              "\\p{Cntrl}",
              'd',
              "\\d",
              'l',
              "\\p{Lower}",
              'p',
              "\\p{Punct}",
              's',
              "\\s",
              'u',
              "\\p{Upper}",
              'w',
              "\\p{Alnum}",
              'x',
              "\\p{XDigit}",
              'z',
              "\\x00")
          .entrySet()
          .stream()
          .collect(
              Collectors.toMap(
                  entry -> (int) entry.getKey(), entry -> bytesMatching(entry.getValue())));

  private final String pattern;
  private final List<PatternItem> items = new ArrayList<>();
  private final Deque<Integer> openCaptures = new ArrayDeque<>();
  private int captureCount;
  private int at;

  /** A position capture, {@code ()}, has no end mark. */
  record Parsed(List<PatternItem> items, int captureCount) {}

  private PatternParser(String pattern) {
    this.pattern = pattern;
  }

  private static BitSet bytesMatching(String regex) {
    Predicate<String> matches = Pattern.compile(regex).asMatchPredicate();
    BitSet set = new BitSet();
    IntStream.range(0, BYTE_VALUES)
        .filter(i -> matches.test(Character.toString(i)))
        .forEach(set::set);
    return set;
  }

  /** {@code pattern} has no leading anchor. */
  static Parsed parse(String pattern) {
    Meter.current().allocateObjects(pattern.length() + 4L);
    PatternParser parser = new PatternParser(pattern);
    while (parser.at < pattern.length()) {
      parser.items.add(parser.item());
    }
    if (!parser.openCaptures.isEmpty()) {
      throw new LuaException("unfinished capture");
    }
    return new Parsed(parser.items, parser.captureCount);
  }

  private PatternItem item() {
    if (skip("(")) {
      return openCapture();
    }
    if (skip(")")) {
      if (openCaptures.isEmpty()) {
        throw new LuaException("invalid pattern capture");
      }
      return new PatternItem.Mark(2 * openCaptures.pop() + 1);
    }
    if (at == pattern.length() - 1 && skip("$")) {
      return new PatternItem.End();
    }
    if (skip("%b")) {
      return new PatternItem.Balanced(take("unbalanced pattern"), take("unbalanced pattern"));
    }
    if (skip("%f")) {
      if (!skip("[")) {
        throw new LuaException("missing '[' in frontier pattern");
      }
      return new PatternItem.Frontier(bracketSet());
    }
    if (skip("%")) {
      char letter = take("malformed pattern (ends with '%')");
      return Character.isDigit(letter) ? backReference(letter - '1') : repeat(escaped(letter));
    }
    char next = pattern.charAt(at++);
    return repeat(
        switch (next) {
          case '.' -> range(0, BYTE_VALUES - 1);
          case '[' -> bracketSet();
          default -> range(next, next);
        });
  }

  private PatternItem openCapture() {
    if (captureCount == MAX_CAPTURES) {
      throw new LuaException("too many captures");
    }
    if (!skip(")")) {
      openCaptures.push(captureCount);
    }
    return new PatternItem.Mark(2 * captureCount++);
  }

  private PatternItem backReference(int capture) {
    if (capture < 0 || capture >= captureCount || openCaptures.contains(capture)) {
      throw new LuaException("invalid capture index");
    }
    return new PatternItem.BackReference(capture);
  }

  private PatternItem repeat(BitSet set) {
    if (at == pattern.length() || "*+-?".indexOf(pattern.charAt(at)) < 0) {
      return new PatternItem.Repeat(set, 1, 1, /* isLazy= */ false);
    }
    char suffix = pattern.charAt(at++);
    return new PatternItem.Repeat(
        set, suffix == '+' ? 1 : 0, suffix == '?' ? 1 : Integer.MAX_VALUE, suffix == '-');
  }

  private BitSet bracketSet() {
    String unclosed = "malformed pattern (missing ']')";
    boolean isNegated = skip("^");
    BitSet set = new BitSet();
    do {
      char first = take(unclosed);
      if (first == '%') {
        set.or(escaped(take(unclosed)));
      } else {
        set.or(range(first, !pattern.startsWith("-]", at) && skip("-") ? take(unclosed) : first));
      }
    } while (!skip("]"));
    return isNegated ? complement(set) : set;
  }

  private static BitSet escaped(int letter) {
    BitSet set = CLASSES.get(Character.toLowerCase(letter));
    if (set == null) {
      return range(letter, letter);
    }
    return Character.isUpperCase(letter) ? complement(set) : set;
  }

  private static BitSet complement(BitSet set) {
    BitSet others = range(0, BYTE_VALUES - 1);
    others.andNot(set);
    return others;
  }

  private static BitSet range(int first, int last) {
    BitSet set = new BitSet();
    set.set(first, Math.max(first, last + 1));
    return set;
  }

  private boolean skip(String expected) {
    boolean isNext = pattern.startsWith(expected, at);
    at += isNext ? expected.length() : 0;
    return isNext;
  }

  private char take(String errorAtEnd) {
    if (at == pattern.length()) {
      throw new LuaException(errorAtEnd);
    }
    return pattern.charAt(at++);
  }
}
