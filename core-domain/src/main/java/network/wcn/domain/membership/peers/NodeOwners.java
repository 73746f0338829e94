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
 * Decides for which operator a node counts that several operators list. The contract allows that,
 * but the node has only one database, which must not vote or be rewarded twice.
 *
 * <p>Such a node is <i>disputed</i>. The first of these that names one of those operators decides:
 *
 * <ol>
 *   <li>What the node says itself. Nodes of the reference and of earlier releases say nothing.
 *   <li>Who listed it alone when we last saw that. So a new listing changes nothing for its owner.
 *   <li>What most other operators remember, and at least two: for a process that started later.
 * </ol>
 *
 * <p>Otherwise it counts for nobody. Not safe for use by several threads.
 *
 * @see "docs/internals/consistency.md#duplicate-instances"
 */
public final class NodeOwners {
  private static final int MIN_WITNESSES = 2;

  /** By address, too: two machines may share a key. */
  private final Map<NodeEndpoint, OperatorId> ownWords = new HashMap<>();

  private final Map<PeerId, OperatorId> soleListers = new HashMap<>();
  private final Map<OperatorId, Map<PeerId, OperatorId>> hearsay = new LinkedHashMap<>();

  /** Notes the newest view. */
  public void follow(ClusterView view) {
    soleListers.keySet().removeIf(peer -> !view.isNode(peer));
    for (int slot = 0; slot < view.operators().size(); slot++) {
      for (NodeEndpoint node : view.nodes(slot)) {
        if (!isDisputed(view, node.peerId())) {
          soleListers.put(node.peerId(), idAt(view, slot));
        }
      }
    }
    ownWords.keySet().retainAll(disputed(view));
  }

  private static OperatorId idAt(ClusterView view, int slot) {
    return view.operator(slot).orElseThrow().id();
  }

  private static boolean isDisputed(ClusterView view, PeerId peer) {
    return view.slotsOfNode(peer).size() > 1;
  }

  /** Returns the nodes that several operators list, at each address that is listed for them. */
  public static Set<NodeEndpoint> disputed(ClusterView view) {
    Set<NodeEndpoint> nodes = new LinkedHashSet<>();
    IntStream.range(0, view.operators().size())
        .forEach(slot ->
            view.nodes(slot).stream()
                .filter(node -> isDisputed(view, node.peerId()))
                .forEach(nodes::add));
    return nodes;
  }

  /** Notes whose node {@code node} says it is. */
  public void nodeSaid(NodeEndpoint node, OperatorId operator) {
    ownWords.put(node, operator);
  }

  /** Notes what a node of {@code witness} has {@linkplain #remembered remembered}. */
  public void witnessSaid(OperatorId witness, Map<PeerId, OperatorId> owners) {
    hearsay.put(witness, Map.copyOf(owners));
  }

  /** Returns who listed each disputed node first, as far as that is known. */
  public Map<PeerId, OperatorId> remembered(ClusterView view) {
    Map<PeerId, OperatorId> owners = new LinkedHashMap<>();
    for (NodeEndpoint node : disputed(view)) {
      firstLister(view, node.peerId()).ifPresent(owner -> owners.put(node.peerId(), owner));
    }
    return owners;
  }

  /** Returns the operator that listed {@code peer} before the others did, if that is known. */
  public Optional<OperatorId> firstLister(ClusterView view, PeerId peer) {
    return Optional.ofNullable(soleListers.get(peer))
        .or(() -> byHearsay(peer))
        .filter(operator -> lists(view, operator, peer));
  }

  private Optional<OperatorId> byHearsay(PeerId peer) {
    List<OperatorId> named =
        hearsay.values().stream().flatMap(owners -> Stream.ofNullable(owners.get(peer))).toList();
    int required = Math.max(MIN_WITNESSES, named.size() / 2 + 1);
    return named.stream().filter(id -> Collections.frequency(named, id) >= required).findFirst();
  }

  private static boolean lists(ClusterView view, OperatorId operator, PeerId peer) {
    OptionalInt slot = view.slotOf(operator);
    return slot.isPresent() && view.slotsOfNode(peer).contains(slot.getAsInt());
  }

  /** Returns the operator of a disputed node, if that is known. */
  public Optional<OperatorId> ownerOf(ClusterView view, NodeEndpoint node) {
    return Optional.ofNullable(ownWords.get(node)).or(() -> firstLister(view, node.peerId()));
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
