package network.wcn.domain.membership;

import java.util.List;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.keyspace.Labels;

/** An operator in the cluster view, even if its data on the chain cannot be decoded. */
public sealed interface ClusterOperator permits NodeOperator, CorruptedOperator {
  OperatorId id();

  /** Returns the nodes, none if they cannot be read. */
  List<NodeEndpoint> nodes();

  /** Returns whether this operator lists {@code peer} as one of its nodes. */
  default boolean hasNode(PeerId peer) {
    return nodes().stream().anyMatch(node -> node.peerId().equals(peer));
  }

  /** Returns the clients, none if they cannot be read. */
  List<AuthorizedClient> clients();

  /** Returns the labels that the operator declares, none if they cannot be read. */
  Labels labels();
}
