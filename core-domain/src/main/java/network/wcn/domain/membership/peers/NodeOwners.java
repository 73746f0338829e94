package network.wcn.domain.membership.peers;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.NodeEndpoint;

/**
 * Decides which operator a node counts for if several operators list it. The contract allows that,
 * but the node has only one database, which must not count twice in quorums or rewards.
 *
 * <p>Such a node is <i>disputed</i>. The first of these sources that names an operator decides:
 *
 * <ol>
 *   <li>The node's own report. Nodes of the reference send none.
 *   <li>The operator that was last seen listing the node alone. So a new listing does not affect
 *       the real owner.
 *   <li>The operator that listed the node first (its <em>first lister</em>), according to a
 *       majority of the reporting operators, and at least two of them. This helps a process that
 *       started after the dispute began.
 * </ol>
 *
 * <p>Otherwise the node counts for no operator. Not thread-safe.
 *
 * @see "docs/internals/consistency.md#duplicate-instances"
 */
public final class NodeOwners {
  private static final int MIN_WITNESSES = 2;

  /**
   * The operator that each node reports as its own. Keyed by endpoint, because two machines may
   * share a key.
   */
  private final Map<NodeEndpoint, OperatorId> selfReports = new HashMap<>();

  private final Map<PeerId, OperatorId> soleListers = new HashMap<>();
  private final Map<OperatorId, Map<PeerId, OperatorId>> witnessReports = new LinkedHashMap<>();

  /** Updates the state from the newest view. */
  public void follow(ClusterView view) {
    soleListers.keySet().removeIf(peer -> !view.isNode(peer));
    for (int slot = 0; slot < view.operators().size(); slot++) {
      for (NodeEndpoint node : view.nodes(slot)) {
        if (!isDisputed(view, node.peerId())) {
          soleListers.put(node.peerId(), idAt(view, slot));
        }
      }
    }
    selfReports.keySet().retainAll(disputedNodes(view));
  }

  private static OperatorId idAt(ClusterView view, int slot) {
    return view.operator(slot).orElseThrow().id();
  }

  private static boolean isDisputed(ClusterView view, PeerId peer) {
    return view.slotsOfNode(peer).size() > 1;
  }

  /** Returns the nodes that several operators list, at each address that is listed for them. */
  public static Set<NodeEndpoint> disputedNodes(ClusterView view) {
    Set<NodeEndpoint> nodes = new LinkedHashSet<>();
    IntStream.range(0, view.operators().size())
        .forEach(slot ->
            view.nodes(slot).stream()
                .filter(node -> isDisputed(view, node.peerId()))
                .forEach(nodes::add));
    return nodes;
  }

  /** Records the operator that {@code node} reports as its own. */
  public void onSelfReport(NodeEndpoint node, OperatorId operator) {
    selfReports.put(node, operator);
  }

  /**
   * Records the {@linkplain #firstListers first listers} that a node of {@code witness} reports.
   */
  public void onWitnessReport(OperatorId witness, Map<PeerId, OperatorId> owners) {
    witnessReports.put(witness, Map.copyOf(owners));
  }

  /** Returns the operator that first listed each disputed node, where that is known. */
  public Map<PeerId, OperatorId> firstListers(ClusterView view) {
    Map<PeerId, OperatorId> owners = new LinkedHashMap<>();
    for (NodeEndpoint node : disputedNodes(view)) {
      firstLister(view, node.peerId()).ifPresent(owner -> owners.put(node.peerId(), owner));
    }
    return owners;
  }

  /** Returns the operator that listed {@code peer} before the others did, if that is known. */
  public Optional<OperatorId> firstLister(ClusterView view, PeerId peer) {
    return Optional.ofNullable(soleListers.get(peer))
        .or(() -> firstListerByWitnesses(peer))
        .filter(operator -> lists(view, operator, peer));
  }

  private Optional<OperatorId> firstListerByWitnesses(PeerId peer) {
    List<OperatorId> named =
        witnessReports.values().stream()
            .flatMap(owners -> Stream.ofNullable(owners.get(peer)))
            .toList();
    int required = Math.max(MIN_WITNESSES, named.size() / 2 + 1);
    return named.stream().filter(id -> Collections.frequency(named, id) >= required).findFirst();
  }

  private static boolean lists(ClusterView view, OperatorId operator, PeerId peer) {
    OptionalInt slot = view.slotOf(operator);
    return slot.isPresent() && view.slotsOfNode(peer).contains(slot.getAsInt());
  }

  /** Returns the operator of a disputed node, if that is known. */
  public Optional<OperatorId> ownerOf(ClusterView view, NodeEndpoint node) {
    return Optional.ofNullable(selfReports.get(node)).or(() -> firstLister(view, node.peerId()));
  }

  /** Returns those of the nodes listed in {@code slot} that count for its operator. */
  public List<NodeEndpoint> nodesOf(ClusterView view, int slot) {
    return view.nodes(slot).stream()
        .filter(node ->
            !isDisputed(view, node.peerId())
                || ownerOf(view, node).equals(Optional.of(idAt(view, slot))))
        .toList();
  }
}
