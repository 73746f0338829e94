package network.wcn.cli.contract;

import network.wcn.app.base.command.Output;
import network.wcn.wire.identity.AddressChecksum;

/** Prints the answer of a command for the smart contract, with checksums in addresses. */
final class ContractOutput extends Output {
  /** People copy addresses from here. Scripts compare them as text, so they keep lower case. */
  @Override
  protected String forPeople(String text) {
    return isCalledAsReference() ? text : AddressChecksum.addTo(text);
  }

  /** Called so, commands ask and print as the reference does: its scripts have to go on working. */
  boolean isCalledAsReference() {
    return ContractCommandGroup.of(command().commandLine())
        .filter(ContractCommandGroup::isDropIn)
        .isPresent();
  }
}
