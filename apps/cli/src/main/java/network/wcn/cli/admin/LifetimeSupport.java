package network.wcn.cli.admin;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import network.wcn.app.base.command.CommandException;
import network.wcn.cli.contract.ContractSession;
import network.wcn.client.NodeProbe;
import network.wcn.domain.api.ClusterMethod;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.port.rpc.LinkException;

/** Keeps lifetimes of more than 30 days from servers that would drop such records. */
final class LifetimeSupport {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private LifetimeSupport() {}

  /** Fails unless all nodes of these operators say that they and their databases keep them. */
  static void require(ContractSession session, List<Integer> slots) {
    if (!session.mayAskNodes()) {
      throw new CommandException(
          "cannot check whether the nodes support TTLs over 30 days: the cluster key is not confirmed");
    }
    List<String> problems =
        ListedNodes.ask(
            session, slots, (probe, node) -> problem(probe, node.endpoint()).map(node::describe));
    if (!problems.isEmpty()) {
      throw new CommandException(
          "not every server is known to keep records for more than 30 days. Upgrade, start or remove these:\n\t"
              + String.join("\n\t", problems));
    }
  }

  private static Optional<String> problem(NodeProbe probe, NodeEndpoint node)
      throws InterruptedException {
    try {
      return probe.features(node, TIMEOUT).contains(ClusterMethod.LONG_LIFETIMES_FEATURE)
          ? Optional.empty()
          : Optional.of(
              "or its database runs the reference or a release before 0.5.0, or that database is down");
    } catch (LinkException fault) {
      return Optional.of("is unreachable: " + fault.getMessage());
    }
  }
}
