package network.wcn.cli.admin;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import network.wcn.app.base.command.CommandException;
import network.wcn.cli.contract.ContractSession;
import network.wcn.client.NodeProbe;
import network.wcn.domain.api.ClusterMethod;
import network.wcn.domain.membership.ClusterOperator;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.port.rpc.LinkException;

/**
 * Stops the owner from starting a placement that a listed node or client cannot read. Those of the
 * reference, and ours of earlier releases, would stop serving.
 */
final class PlacementSupport {
  /** What the owner is told before a network leaves strategy 0. */
  static final String WARNING =
      "nodes and clients of the reference implementation, and of wcn-java up to 0.2.0,"
          + " do not support placements and will stop working";

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private PlacementSupport() {}

  /** Fails if a client is listed: the contract does not tell which library it uses. */
  static void requireNoClients(ContractSession session) {
    List<String> clients = new ArrayList<>();
    for (int slot : occupied(session)) {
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

  /**
   * Asks every listed node, also those without data: they coordinate operations.
   *
   * @param mayBeDown whether to pass over nodes that do not answer
   */
  static void requireNodes(ContractSession session, boolean mayBeDown) {
    List<String> problems =
        ListedNodes.ask(
            session,
            occupied(session),
            (probe, node) -> problem(probe, node.endpoint(), mayBeDown).map(node::describe));
    if (!problems.isEmpty()) {
      throw new CommandException(
          "not every node is known to support placements. Upgrade or remove these; --force"
              + " skips unreachable nodes:\n\t"
              + String.join("\n\t", problems));
    }
  }

  private static Optional<String> problem(NodeProbe probe, NodeEndpoint node, boolean mayBeDown)
      throws InterruptedException {
    try {
      return probe.features(node, TIMEOUT).contains(ClusterMethod.PLACEMENT_FEATURE)
          ? Optional.empty()
          : Optional.of(
              "does not support placements: it runs the reference, or an earlier wcn-java");
    } catch (LinkException fault) {
      return mayBeDown ? Optional.empty() : Optional.of("is unreachable: " + fault.getMessage());
    }
  }

  static List<Integer> occupied(ContractSession session) {
    return IntStream.range(0, session.view().operatorSlots().size())
        .filter(slot -> session.view().operatorSlots().get(slot).isPresent())
        .boxed()
        .toList();
  }
}
