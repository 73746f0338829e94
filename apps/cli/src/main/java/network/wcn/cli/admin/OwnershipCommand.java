package network.wcn.cli.admin;

import network.wcn.app.base.command.CommandGroup;
import network.wcn.app.base.command.JsonObject;
import network.wcn.cli.contract.Change;
import network.wcn.cli.contract.ChangeOptions;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.ContractCall;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code wcn admin ownership}: transfers the smart contract to another account, in two steps. */
@Command(
    name = "ownership",
    description = "Transfers the contract to another account, which has to accept.")
final class OwnershipCommand extends CommandGroup {
  @Command(
      name = "transfer",
      description = {
        "Nominates a new owner.",
        "The current owner stays in control until the nominee accepts. Until then, it"
            + " can nominate another account, or the zero address to cancel."
      })
  void transfer(
      @Mixin ChangeOptions contract,
      @Option(
              names = "--new-owner",
              paramLabel = "ADDRESS",
              required = true,
              description = "Account of the new owner.")
          OperatorId newOwner) {
    transferTo(newOwner, contract);
  }

  static void transferTo(OperatorId newOwner, ChangeOptions contract) {
    contract.change(session ->
        change(session.view().owner(), newOwner, new ContractCall.TransferOwnership(newOwner)));
    contract
        .output()
        .printText("To take over, the new owner runs wcn admin ownership accept with its own key.");
  }

  @Command(
      name = "accept",
      description = "Accepts ownership of the contract. Sign with the nominated account.")
  void accept(@Mixin ChangeOptions contract) {
    contract.change(session ->
        change(session.view().owner(), session.account(), new ContractCall.AcceptOwnership()));
  }

  private static Change change(OperatorId owner, OperatorId newOwner, ContractCall call) {
    return new Change(
        "Current owner: " + owner + "\nNew owner: " + newOwner,
        new JsonObject().put("old", owner).put("new", newOwner),
        call);
  }
}
