package network.wcn.domain.membership;

import java.nio.charset.StandardCharsets;
import java.util.List;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.keyspace.Labels;

/**
 * An operator whose data can be decoded: its name, nodes, clients and labels.
 *
 * @param id its account
 * @param name a display name; on the chain it may have any length, see {@link #requireWritable()}
 * @param nodes at least one, in the order of the smart contract; metrics identify a node by its
 *     index here
 * @param clients in the order of the contract; one client may appear more than once
 * @param labels the labels that the operator declares; a keyspace has its own copy
 * @see "docs/internals/contract.md#operator-data"
 */
public record NodeOperator(
    OperatorId id,
    String name,
    List<NodeEndpoint> nodes,
    List<AuthorizedClient> clients,
    Labels labels)
    implements ClusterOperator {
  /** The fewest nodes an operator can run on a chain. In a network of voters, one is enough. */
  public static final int MIN_NODES = 2;

  /** The longest name that may be written, in bytes of UTF-8. */
  public static final int MAX_NAME_SIZE_BYTES = 32;

  /**
   * Copies the lists.
   *
   * @throws IllegalArgumentException if there is no node
   */
  public NodeOperator {
    nodes = List.copyOf(nodes);
    clients = List.copyOf(clients);
    if (nodes.isEmpty()) {
      throw new IllegalArgumentException(
          "an operator must run at least 1 node, " + id + " has none");
    }
  }

  /** Makes an operator without labels. */
  public NodeOperator(
      OperatorId id, String name, List<NodeEndpoint> nodes, List<AuthorizedClient> clients) {
    this(id, name, nodes, clients, Labels.NONE);
  }

  public NodeOperator withName(String next) {
    return new NodeOperator(id, next, nodes, clients, labels);
  }

  public NodeOperator withNodes(List<NodeEndpoint> next) {
    return new NodeOperator(id, name, next, clients, labels);
  }

  public NodeOperator withClients(List<AuthorizedClient> next) {
    return new NodeOperator(id, name, nodes, next, labels);
  }

  public NodeOperator withLabels(Labels next) {
    return new NodeOperator(id, name, nodes, clients, next);
  }

  /**
   * Returns this operator if it has enough nodes for a contract on a chain.
   *
   * @throws IllegalArgumentException if it has fewer than {@link #MIN_NODES}
   */
  public NodeOperator requireNodesForChain() {
    if (nodes.size() < MIN_NODES) {
      throw new IllegalArgumentException(
          "on a chain an operator must run at least 2 nodes, " + id + " has " + nodes.size());
    }
    return this;
  }

  /**
   * Returns this operator if its data may be written to the contract: names are checked only then.
   *
   * @throws IllegalArgumentException if the name is longer than 32 bytes of UTF-8
   */
  public NodeOperator requireWritable() {
    int size = name.getBytes(StandardCharsets.UTF_8).length;
    if (size > MAX_NAME_SIZE_BYTES) {
      throw new IllegalArgumentException(
          "an operator's name can have at most 32 bytes, \"" + name + "\" has " + size);
    }
    return this;
  }
}
