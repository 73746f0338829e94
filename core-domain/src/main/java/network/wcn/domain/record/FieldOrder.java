package network.wcn.domain.record;

import java.util.Comparator;
import network.wcn.domain.Bytes;

/**
 * The order in which all databases return the fields of a map, so that nodes can merge their pages.
 *
 * <p>Up to 127 bytes, a shorter field comes first. Longer fields are ordered by the bytes of their
 * encoded length: 128 ({@code 80 01}), 256 ({@code 80 02}), then 129 ({@code 81 01}).
 *
 * @see "docs/internals/protocol.md#stored-form"
 */
public final class FieldOrder implements Comparator<Bytes> {
  public static final FieldOrder INSTANCE = new FieldOrder();

  private FieldOrder() {}

  @Override
  public int compare(Bytes left, Bytes right) {
    if (left.size() == right.size()) {
      return left.compareTo(right);
    }
    int leftRest = left.size();
    int rightRest = right.size();
    while (true) {
      int order = Integer.compare(varintByte(leftRest), varintByte(rightRest));
      if (order != 0) {
        return order;
      }
      leftRest >>>= 7;
      rightRest >>>= 7;
    }
  }

  /** Returns the lowest byte of the varint of {@code rest}, as unsigned number. */
  private static int varintByte(int rest) {
    return rest > 0x7f ? (rest & 0x7f) | 0x80 : rest;
  }
}
