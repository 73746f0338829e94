package network.wcn.app.network.plan;

import java.net.InetAddress;
import java.util.Optional;
import network.wcn.app.base.input.KnownAddresses;
import network.wcn.domain.membership.Ipv4Address;
import network.wcn.port.rpc.transport.ResolvingTransport;
import network.wcn.wire.onchain.PrivateSettings;

/**
 * Where a machine is.
 *
 * @param host as the owner named it; also the name of its folder
 * @param address as the view lists it; of a name, what it once led to, or {@link #NO_ADDRESS}
 * @param isFoundByName whether machines and clients look {@code host} up, and ignore the address
 */
public record Site(String host, Ipv4Address address, boolean isFoundByName) {
  static final Ipv4Address NO_ADDRESS = new Ipv4Address(0);

  /**
   * Looks a host up, which finds typing errors. A pod's name leads nowhere before it runs.
   *
   * @throws IllegalArgumentException if it has no address that a machine can have
   */
  public static Site of(String host) {
    if (Pods.isPod(host)) {
      return new Site(host, NO_ADDRESS, true);
    }
    InetAddress found =
        ResolvingTransport.lookUp(host).stream()
            .findFirst()
            .orElseThrow(
                () -> new IllegalArgumentException("cannot resolve the host name " + host));
    if (found.isAnyLocalAddress() || found.isMulticastAddress()) {
      throw new IllegalArgumentException(host + " is not the address of one machine");
    }
    boolean isName = PrivateSettings.isHostName(host);
    Optional<Ipv4Address> address = KnownAddresses.of(found);
    if (address.isEmpty() && !isName) {
      throw new IllegalArgumentException(
          host + " has only IPv6, which needs a name without underscores");
    }
    return new Site(host, address.orElse(NO_ADDRESS), isName);
  }

  /** Returns the name or address that others dial. */
  public String dialled() {
    return isFoundByName ? host : address.toString();
  }

  boolean isOnLoopback() {
    return address.toString().startsWith("127.");
  }

  /** Returns the likely cause if a name leads to loopback, where its owner hardly wants it. */
  public Optional<String> loopbackWarning() {
    return isOnLoopback() && !host.equals(address.toString()) && !host.matches("(.*\\.)?localhost")
        ? Optional.of(
            "%s resolves to %s here, which other machines cannot reach; correct /etc/hosts, or give an address"
                .formatted(host, address))
        : Optional.empty();
  }

  /**
   * Returns whether a site that has just been looked up is this machine, which may have moved
   * since.
   */
  boolean isAt(Site other) {
    if (host.equals(other.host) || other.address.equals(NO_ADDRESS)) {
      return host.equals(other.host);
    }
    return ResolvingTransport.lookUp(dialled()).stream()
        .flatMap(found -> KnownAddresses.of(found).stream())
        .anyMatch(other.address::equals);
  }
}
