package network.wcn.domain.instance;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.identity.OperatorId;

/**
 * What a node tells its database before it uses it, and regularly afterwards.
 *
 * @param operator the node's, if it knows that
 * @param heartbeats the latest that the node knows of any database of its operator
 */
public record Claim(
    NetworkId network, Optional<OperatorId> operator, Purpose purpose, List<Heartbeat> heartbeats) {
  /** What the node wants. */
  public enum Purpose {
    /** Only to hear whose directory it is; nothing changes. */
    CHECK,
    /** To read and write. */
    USE,
    /**
     * The same, and a directory without an owner gets this one. For a node that has reached another
     * operator, which shows that its settings are right.
     */
    USE_AND_BIND
  }

  public Claim {
    heartbeats = List.copyOf(heartbeats);
  }

  /** Returns a claim that changes nothing. */
  public static Claim check(NetworkId network, Optional<OperatorId> operator) {
    return new Claim(network, operator, Purpose.CHECK, List.of());
  }

  boolean fits(DirectoryOwner owner) {
    return network.equals(owner.network()) && operator.map(owner.operator()::equals).orElse(true);
  }
}
