package network.wcn.domain.keyspace;

import java.util.stream.IntStream;

/**
 * The score of weighted rendezvous hashing, in integers only, so that every machine and language
 * computes the same.
 *
 * <p>A hash is read as a fraction u from 0 to 1. Then -log(1 - u) / weight is exponentially
 * distributed, and an operator has the lowest score with a chance that is proportional to its
 * weight. With equal weights the order is that of the hashes, as in strategy 0.
 *
 * @see "Schindelhauer and Schomaker, Weighted Distributed Hash Tables, 2005"
 * @see "docs/internals/keyspace.md#placement"
 */
final class WeightedScore {
  private static final int FRACTION_BITS = 24;
  private static final int MANTISSA_BITS = 30;
  private static final int HASH_BITS = 16;

  /** Keeps different costs apart when they are divided by the greatest weight. */
  private static final int SCALE = 1_024;

  /** -log2(1 - u) for the upper 16 bits of a hash, with 24 bits after the point. */
  private static final int[] COSTS =
      IntStream.range(0, 1 << HASH_BITS).map(WeightedScore::cost).toArray();

  private WeightedScore() {}

  /** Returns the score, less than 2^55; the next 16 bits of the hash decide between equal costs. */
  static long of(long hash, int weight) {
    long weighted = (long) COSTS[(int) (hash >>> 48)] * SCALE / weight;
    return weighted << HASH_BITS | (hash >>> 32 & 0xffff);
  }

  /** Takes u in the middle of its step, so that 1 - u is an odd number over 2^17. */
  static int cost(int upperBits) {
    int numerator = (2 << HASH_BITS) - 1 - 2 * upperBits;
    return ((HASH_BITS + 1) << FRACTION_BITS) - log2(numerator);
  }

  /** Each squaring of the mantissa yields one more bit of the logarithm. */
  private static int log2(int x) {
    int log = Integer.SIZE - 1 - Integer.numberOfLeadingZeros(x);
    long mantissa = (long) x << (MANTISSA_BITS - log);
    for (int bit = 0; bit < FRACTION_BITS; bit++) {
      mantissa = (mantissa * mantissa) >>> MANTISSA_BITS;
      int carry = (int) (mantissa >>> (MANTISSA_BITS + 1));
      mantissa >>>= carry;
      log = log << 1 | carry;
    }
    return log;
  }
}
