package network.wcn.cli.admin;

import java.util.ArrayList;
import java.util.List;
import network.wcn.app.base.command.CommandException;
import network.wcn.cli.contract.ContractSession;
import network.wcn.cli.probe.ReleaseCheck;
import network.wcn.domain.membership.ClusterOperator;

/**
 * Stops the owner from starting a placement that a listed client cannot read. Those of the
 * reference, and ours of earlier releases, would stop serving.
 */
final class PlacementSupport {
  /** What the owner is told before a network leaves strategy 0. */
  static final String WARNING =
      "nodes and clients of the reference implementation, and of wcn-java up to 0.2.0,"
          + " do not support placements and will stop working";

  private PlacementSupport() {}

  /** Fails if a client is listed: the contract does not tell which library it uses. */
  static void requireNoClients(ContractSession session) {
    List<String> clients = new ArrayList<>();
    for (int slot : ReleaseCheck.allSlots(session)) {
      session
          .at(slot)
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
