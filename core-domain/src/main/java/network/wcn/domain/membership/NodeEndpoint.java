package network.wcn.domain.membership;

import java.util.Optional;
import network.wcn.domain.Checks;
import network.wcn.domain.identity.PeerId;

/**
 * Tells clients and other nodes how to reach a node: its addresses and ports.
 *
 * @param peerId the ID that the node proves when they connect; several nodes may share one
 * @param address for everyone, decrypted
 * @param privateAddress for clients in the operator's own network, decrypted, if it has one
 * @param primaryPort UDP port of clients' and nodes' operations, 0 to 65,535
 * @param secondaryPort UDP port of bulk and metrics, 0 to 65,535
 * @see "docs/internals/contract.md#operator-data"
 */
public record NodeEndpoint(
    PeerId peerId,
    Ipv4Address address,
    Optional<Ipv4Address> privateAddress,
    int primaryPort,
    int secondaryPort) {
  /**
   * Checks the ports.
   *
   * @throws IllegalArgumentException if one is not 0 to 65,535
   */
  public NodeEndpoint {
    Checks.range("the primary port", primaryPort, 65_535);
    Checks.range("the secondary port", secondaryPort, 65_535);
  }
}
