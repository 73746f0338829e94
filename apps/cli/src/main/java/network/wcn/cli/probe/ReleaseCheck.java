package network.wcn.cli.probe;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import network.wcn.app.base.command.CommandException;
import network.wcn.cli.contract.ContractSession;
import network.wcn.client.NodeProbe;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.NodeOperator;
import network.wcn.domain.release.ReleaseRequirement;
import network.wcn.port.rpc.LinkException;

/**
 * Asks nodes whether they and their databases meet a {@link ReleaseRequirement}.
 *
 * @param mayBeDown whether to skip nodes that do not reply
 */
public record ReleaseCheck(ReleaseRequirement requirement, boolean mayBeDown) {

  static final Duration TIMEOUT = Duration.ofSeconds(10);

  /**
   * Returns the slots of all operators, including those without data, which still coordinate
   * requests.
   */
  public static List<Integer> allSlots(ContractSession session) {
    return IntStream.range(0, session.view().operatorSlots().size())
        .filter(slot -> session.view().operatorSlots().get(slot).isPresent())
        .boxed()
        .toList();
  }

  /**
   * Fails unless all nodes of these operators meet the requirement.
   *
   * @param purpose the feature that needs the release, such as "placements", for the error message
   */
  public void require(ContractSession session, List<Integer> slots, String purpose) {
    if (!mayBeDown && !session.mayAskNodes()) {
      throw new CommandException(
          "cannot check which releases the nodes run: the cluster key is not confirmed");
    }
    Set<Integer> skippedSlots = ConcurrentHashMap.newKeySet();
    failIfAny(
        ListedNodes.ask(session, slots, (probe, node) -> ask(probe, node, skippedSlots)), purpose);
    requireFewSkipped(session.view(), skippedSlots);
  }

  /** Fails unless all these nodes meet the requirement. */
  void require(ContractView view, List<ListedNodes.Node> nodes, String purpose) {
    Set<Integer> skippedSlots = ConcurrentHashMap.newKeySet();
    failIfAny(problems(view, nodes, skippedSlots), purpose);
    requireFewSkipped(view, skippedSlots);
  }

  /**
   * Nodes of the reference stop serving at a placement by themselves. All other features rely on
   * their peers.
   */
  private void requireFewSkipped(ContractView view, Set<Integer> skippedSlots) {
    if (!requirement.equals(ReleaseRequirement.PLACEMENTS)) {
      SkippedOperators.requireMinority(view, skippedSlots);
    }
  }

  /**
   * Returns a sentence for each node of these operators that is not known to meet the requirement.
   */
  public List<String> problems(ContractView view, List<NodeOperator> operators) {
    return problems(view, ListedNodes.of(view, operators), ConcurrentHashMap.newKeySet());
  }

  private List<String> problems(
      ContractView view, List<ListedNodes.Node> nodes, Set<Integer> skippedSlots) {
    return ListedNodes.ask(view, nodes, (probe, node) -> ask(probe, node, skippedSlots));
  }

  private void failIfAny(List<String> problems, String purpose) {
    if (!problems.isEmpty()) {
      throw new CommandException(
          "for %s, every server needs %s or later. Upgrade, start or remove these:\n\t%s"
              .formatted(purpose, requirement.release(), String.join("\n\t", problems)));
    }
  }

  private Optional<String> ask(NodeProbe probe, ListedNodes.Node node, Set<Integer> skippedSlots)
      throws InterruptedException {
    try {
      return problemWith(probe.features(node.endpoint(), TIMEOUT)).map(node::describe);
    } catch (LinkException fault) {
      if (!mayBeDown) {
        return Optional.of(node.describe("is unreachable: " + fault.getMessage()));
      }
      skippedSlots.add(node.slot());
      return Optional.empty();
    }
  }

  private Optional<String> problemWith(List<String> features) {
    if (requirement.isMetBy(features)) {
      return Optional.empty();
    }
    String runs = "runs the reference or a release before " + requirement.release();
    return Optional.of(
        requirement.includesDatabase()
            ? "or its database " + runs + ", or that database is down"
            : runs);
  }
}
