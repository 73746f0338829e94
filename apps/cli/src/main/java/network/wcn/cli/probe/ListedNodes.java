package network.wcn.cli.probe;

import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherers;
import network.wcn.app.base.command.CommandException;
import network.wcn.cli.contract.ContractSession;
import network.wcn.client.NodeProbe;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.NodeEndpoint;

/** Asks all nodes of some operators the same question at once. */
public final class ListedNodes {
  private static final int MAX_CONCURRENT_PROBES = 1_000;

  /**
   * A node that the contract lists.
   *
   * @param operator its operator's slot, name and account, for people
   */
  public record Node(int slot, String operator, NodeEndpoint endpoint) {
    /** Returns a sentence about this node. */
    public String describe(String predicate) {
      return "%s: node %s at %s:%d %s"
          .formatted(
              operator, endpoint.peerId(), endpoint.address(), endpoint.primaryPort(), predicate);
    }
  }

  /** What one node is asked; blocks. */
  @FunctionalInterface
  public interface Question<T> {
    Optional<T> ask(NodeProbe probe, Node node) throws InterruptedException;
  }

  private ListedNodes() {}

  /**
   * Returns the answers that are not empty, in the order of the nodes; none while the cluster key
   * is not confirmed.
   */
  public static <T> List<T> ask(
      ContractSession session, List<Integer> slots, Question<T> question) {
    if (!session.mayAskNodes()) {
      return List.of();
    }
    List<Node> nodes =
        slots.stream()
            .flatMap(slot ->
                session.at(slot).orElseThrow().nodes().stream()
                    .map(node -> new Node(slot, session.label(slot), node)))
            .toList();
    return ask(session.view(), nodes, question);
  }

  /** Returns the answers that are not empty, in the order of {@code nodes}. */
  static <T> List<T> ask(ContractView view, List<Node> nodes, Question<T> question) {
    try (NodeProbe probe = NodeProbe.open(view)) {
      return nodes.stream()
          .gather(
              Gatherers.mapConcurrent(MAX_CONCURRENT_PROBES, node -> ask(probe, node, question)))
          .flatMap(Optional::stream)
          .toList();
    }
  }

  private static <T> Optional<T> ask(NodeProbe probe, Node node, Question<T> question) {
    try {
      return question.ask(probe, node);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CommandException(
          node.describe("was not checked because the command was interrupted"), e);
    }
  }
}
