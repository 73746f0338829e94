package network.wcn.domain.membership;

import java.util.stream.IntStream;
import network.wcn.domain.Bytes;

/**
 * The mark in an operator's entry by which the cluster view remembers that the operator has had
 * data. Without it, a network that has lost all its databases would look like a new one.
 *
 * <p>A migration that has ended proves the same for all operators, so only a network that has had
 * none needs marks. A running one does not: a new network may begin with the migration to its
 * placement.
 *
 * @see "docs/internals/contract.md#operator-data"
 */
public final class DataMark {
  /** The mark. No name or label can contain its first byte, and no key contains it by chance. */
  public static final Bytes BYTES = Bytes.of((byte) 0xff).concat(Bytes.utf8("DATA-1"));

  private DataMark() {}

  /** Returns whether an operator's encoded data has the mark. */
  public static boolean isIn(Bytes data) {
    return IntStream.rangeClosed(0, data.size() - BYTES.size())
        .anyMatch(start -> data.slice(start, start + BYTES.size()).equals(BYTES));
  }

  /** Returns whether the operator in {@code slot} may have acknowledged writes. */
  public static boolean mayHaveHadData(ContractView view, int slot) {
    long endedMigrations = view.migration().id() - (view.migration().isRunning() ? 1 : 0);
    return endedMigrations != 0
        || view.operatorSlots().get(slot).filter(entry -> isIn(entry.data())).isPresent();
  }

  /**
   * Returns whether the operator in {@code slot} has to set the mark if its database is complete.
   */
  public static boolean isDue(ContractView view, int slot) {
    return view.keyspaceInForce().operators().contains(slot) && !mayHaveHadData(view, slot);
  }
}
