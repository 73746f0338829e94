package network.wcn.cli.probe;

import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherers;
import network.wcn.app.base.command.CommandException;
import network.wcn.cli.contract.ContractSession;
import network.wcn.client.NodeProbe;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.domain.membership.NodeOperator;

/** Sends the same request to all nodes of the given operators, concurrently. */
public final class ListedNodes {
  private static final int MAX_CONCURRENT_PROBES = 1_000;

  /**
   * A node that the contract lists.
   *
   * @param operator a description of the node's operator, for messages
   */
  public record Node(int slot, String operator, NodeEndpoint endpoint) {
    /** Returns a sentence about this node. */
    public String describe(String predicate) {
      return "%s: node %s at %s:%d %s"
          .formatted(
              operator, endpoint.peerId(), endpoint.address(), endpoint.primaryPort(), predicate);
    }
  }

  /** A blocking request to one node. */
  @FunctionalInterface
  public interface NodeRequest<T> {
    Optional<T> ask(NodeProbe probe, Node node) throws InterruptedException;
  }

  private ListedNodes() {}

  /** Returns the nodes of operators that the caller has read from {@code view}. */
  static List<Node> of(ContractView view, List<NodeOperator> operators) {
    return operators.stream()
        .flatMap(operator ->
            operator.nodes().stream()
                .map(node ->
                    new Node(view.slotOf(operator.id()).orElseThrow(), operator.name(), node)))
        .toList();
  }

  /**
   * Returns the non-empty replies in the order of the nodes. Contacts no node, and returns an empty
   * list, if the cluster key is not confirmed.
   */
  public static <T> List<T> ask(
      ContractSession session, List<Integer> slots, NodeRequest<T> request) {
    if (!session.mayAskNodes()) {
      return List.of();
    }
    return ask(session.view(), of(session, slots), request);
  }

  static List<Node> of(ContractSession session, List<Integer> slots) {
    return slots.stream()
        .flatMap(slot ->
            session.operatorAt(slot).orElseThrow().nodes().stream()
                .map(node -> new Node(slot, session.label(slot), node)))
        .toList();
  }

  /** Returns the non-empty replies in the order of {@code nodes}. */
  static <T> List<T> ask(ContractView view, List<Node> nodes, NodeRequest<T> request) {
    try (NodeProbe probe = NodeProbe.open(view)) {
      return nodes.stream()
          .gather(Gatherers.mapConcurrent(MAX_CONCURRENT_PROBES, node -> ask(probe, node, request)))
          .flatMap(Optional::stream)
          .toList();
    }
  }

  private static <T> Optional<T> ask(NodeProbe probe, Node node, NodeRequest<T> request) {
    try {
      return request.ask(probe, node);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CommandException(
          node.describe("was not checked because the command was interrupted"), e);
    }
  }
}
