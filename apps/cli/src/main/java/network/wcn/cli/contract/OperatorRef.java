package network.wcn.cli.contract;

import java.util.Optional;
import java.util.OptionalInt;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.SlotMask;

/**
 * An operator as the command line names it: by slot or by account.
 *
 * @param slot its number in {@code wcn admin view}, -1 if it is named by its account
 */
public record OperatorRef(int slot, Optional<OperatorId> account) {
  static OperatorRef parse(String text) {
    if (text.matches("[0-9]{1,3}") && Integer.parseInt(text) < SlotMask.SLOTS) {
      return new OperatorRef(Integer.parseInt(text), Optional.empty());
    }
    try {
      return new OperatorRef(-1, Optional.of(OperatorId.parse(text)));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "an operator is named by its slot, 0 to 255, or by its account, 0x and 40 hex digits, got"
              + " \""
              + text
              + "\"",
          e);
    }
  }

  /** Returns the operator's slot, if it exists. */
  public OptionalInt slotIn(ContractView view) {
    if (account.isPresent()) {
      return view.slotOf(account.get());
    }
    boolean exists =
        slot < view.operatorSlots().size() && view.operatorSlots().get(slot).isPresent();
    return exists ? OptionalInt.of(slot) : OptionalInt.empty();
  }

  @Override
  public String toString() {
    return account.map(OperatorId::toString).orElse("operator[" + slot + "]");
  }
}
