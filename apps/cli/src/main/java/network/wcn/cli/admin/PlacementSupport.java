package network.wcn.cli.admin;

import java.util.ArrayList;
import java.util.List;
import network.wcn.app.base.command.CommandException;
import network.wcn.cli.contract.ContractSession;
import network.wcn.cli.probe.ReleaseCheck;
import network.wcn.domain.membership.ClusterOperator;

/**
 * Stops the owner from starting a placement that a listed client may not support. Clients of the
 * reference would stop working.
 */
final class PlacementSupport {
  /** The warning shown before a network switches from the uniform layout to a placement. */
  static final String WARNING =
      "nodes and clients of the reference implementation"
          + " do not support placements and will stop working";

  private PlacementSupport() {}

  /** Fails if any client is listed, because the contract does not record which library it uses. */
  static void requireNoClients(ContractSession session) {
    List<String> clients = new ArrayList<>();
    for (int slot : ReleaseCheck.allSlots(session)) {
      session
          .operatorAt(slot)
          .map(ClusterOperator::clients)
          .orElse(List.of())
          .forEach(client -> clients.add(session.label(slot) + ": client " + client.peerId()));
    }
    if (!clients.isEmpty()) {
      throw new CommandException(
          WARNING
              + ". Have the operators confirm that these clients use a later wcn-java, then pass"
              + " --clients-upgraded:\n\t"
              + String.join("\n\t", clients));
    }
  }
}
