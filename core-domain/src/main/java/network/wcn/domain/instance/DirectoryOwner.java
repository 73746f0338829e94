package network.wcn.domain.instance;

import network.wcn.domain.identity.OperatorId;

/** The network and operator whose records a database directory or a backup holds. */
public record DirectoryOwner(NetworkId network, OperatorId operator) {
  @Override
  public String toString() {
    return "operator " + operator + " of network " + network;
  }
}
