package network.wcn.app.base.input;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.membership.Ipv4Address;

/** Collects known IPv4 addresses, against which a program verifies its cluster key. */
public final class KnownAddresses {
  private KnownAddresses() {}

  /** Returns the addresses of this machine and of {@code hosts}; blocks to look those up. */
  public static Set<Ipv4Address> ofMachineAnd(Stream<Host> hosts) {
    return Stream.concat(ofMachine(), hosts.flatMap(host -> host.lookUp().stream()))
        .flatMap(address -> of(address).stream())
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Returns nothing for an IPv6 address. */
  public static Optional<Ipv4Address> of(InetAddress address) {
    return address instanceof Inet4Address
        ? Optional.of(Ipv4Address.fromBytes(Bytes.of(address.getAddress())))
        : Optional.empty();
  }

  private static Stream<InetAddress> ofMachine() {
    try {
      return NetworkInterface.networkInterfaces().flatMap(NetworkInterface::inetAddresses);
    } catch (SocketException _) {
      // Continue without local addresses. The check of the cluster key then has less evidence.
      return Stream.empty();
    }
  }
}
