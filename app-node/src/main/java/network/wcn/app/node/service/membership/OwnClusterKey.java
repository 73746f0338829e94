package network.wcn.app.node.service.membership;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.wcn.app.base.input.Host;
import network.wcn.app.base.lifecycle.StartException;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.ClusterKeyCheck;
import network.wcn.domain.membership.ClusterKeyCheck.Location;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.ContractDataReader;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.Ipv4Address;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks a server's cluster key by {@link ClusterKeyCheck}, with what it knows of its own address.
 *
 * @param self the peer ID under which the contract may list this machine
 */
public record OwnClusterKey(ContractDataReader reader, PeerId self, Optional<Host> publicAddress) {
  /** What to do about a wrong key. */
  public static final String ADVICE =
      "ask the network's owner for SMART_CONTRACT_ENCRYPTION_KEY; if that is right, the contract"
          + " lists this node at another address than PUBLIC_ADDRESS";

  private static final String UNCONFIRMED =
      "Nothing in the contract confirms the cluster key (SMART_CONTRACT_ENCRYPTION_KEY)";

  private static final Logger log = LoggerFactory.getLogger(OwnClusterKey.class);

  public ClusterKeyCheck.Verdict check(ContractView view) {
    return ClusterKeyCheck.verdictOn(
        view,
        reader,
        locations(publicAddress.stream().flatMap(host -> host.lookUp().stream())),
        locations(addressesOfMachine()));
  }

  /**
   * Lets a server start unless its key is wrong. One that the contract lists may be serving
   * already, so a key that is only unconfirmed does not stop it.
   *
   * @throws StartException if the key is wrong, or unconfirmed and the server not listed
   */
  public void require(ClusterView view) {
    switch (check(view.contract())) {
      case RIGHT -> {}
      case WRONG -> throw new StartException("The cluster key is wrong: " + ADVICE);
      case UNKNOWN -> {
        if (!view.isNode(self)) {
          throw new StartException(
              UNCONFIRMED
                  + ". Compare it with the owner's. If it is right, have this node listed, or any"
                  + " operator's data changed with --skip-key-check");
        }
        log.warn(UNCONFIRMED + ". With PUBLIC_ADDRESS, a node can check it");
      }
    }
  }

  private Set<Location> locations(Stream<? extends InetAddress> addresses) {
    return addresses
        .filter(Inet4Address.class::isInstance)
        .map(address -> new Location(self, Ipv4Address.fromBytes(Bytes.of(address.getAddress()))))
        .collect(Collectors.toSet());
  }

  private static Stream<InetAddress> addressesOfMachine() {
    try {
      return NetworkInterface.networkInterfaces().flatMap(NetworkInterface::inetAddresses);
    } catch (SocketException e) {
      log.debug("The addresses of this machine cannot be listed", e);
      return Stream.empty();
    }
  }
}
