package network.wcn.wire.identity;

import java.net.InetSocketAddress;
import java.util.regex.Pattern;
import network.wcn.domain.identity.StrayKeys;
import network.wcn.domain.membership.Ipv4Address;

/**
 * Builds a peer's socket address from its host and port, without a DNS lookup. Ports must be 1 to
 * 65,535.
 */
public final class PeerAddresses {
  /**
   * Matches hosts whose last label is a number. They must be full IPv4 addresses, because the JDK
   * would also read "10.1" and "0x7f.1" as addresses.
   */
  private static final Pattern NUMERIC = Pattern.compile("(.*\\.)?\\d+\\.?");

  private static final Pattern HOST_NAME = Pattern.compile("[\\w-]+(\\.[\\w-]+)*\\.?");

  private PeerAddresses() {}

  /** Reads an IPv4 address or a host name; a name stays unresolved. */
  public static InetSocketAddress parse(String host, int port) {
    if (NUMERIC.matcher(host).matches()) {
      return of(Ipv4Address.parse(host), port);
    }
    if (!HOST_NAME.matcher(host).matches()) {
      throw new IllegalArgumentException(
          "a host must be a name or an IPv4 address (IPv6 needs a name), got \""
              + StrayKeys.hide(host)
              + "\"");
    }
    return unresolved(host, port);
  }

  public static InetSocketAddress of(Ipv4Address address, int port) {
    return new InetSocketAddress(address.toString(), checkedPort(port));
  }

  public static InetSocketAddress unresolved(String hostName, int port) {
    return InetSocketAddress.createUnresolved(hostName, checkedPort(port));
  }

  private static int checkedPort(int port) {
    if (port < 1 || port > 65_535) {
      throw new IllegalArgumentException("a port must be 1 to 65535, got " + port);
    }
    return port;
  }
}
