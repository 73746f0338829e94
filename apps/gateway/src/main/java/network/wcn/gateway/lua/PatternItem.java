package network.wcn.gateway.lua;

import java.util.BitSet;

/** One element of a Lua pattern (Lua 5.1 Reference Manual, section 5.4.1). */
sealed interface PatternItem {
  /** Between {@code min} and {@code max} bytes of a set; as few as possible if {@code isLazy}. */
  record Repeat(BitSet set, int min, int max, boolean isLazy) implements PatternItem {}

  /** A parenthesis. Capture n, counted from 0, starts at mark 2n and ends at mark 2n + 1. */
  record Mark(int index) implements PatternItem {}

  /** {@code %1} to {@code %9}; {@code capture} counts from 0. */
  record BackReference(int capture) implements PatternItem {}

  /** {@code %bxy}. */
  record Balanced(int open, int close) implements PatternItem {}

  /** {@code %f[set]}. */
  record Frontier(BitSet set) implements PatternItem {}

  /** A final {@code $}. */
  record End() implements PatternItem {}
}
