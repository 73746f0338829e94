package network.wcn.client;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.wcn.domain.membership.Ipv4Address;

/** Makes the socket address that a client connects to from a node's host and port. */
final class Addresses {
  /** The JDK would read "10.1" and "0x7f.1" as addresses, so a name's last label is no number. */
  private static final Pattern NUMERIC = Pattern.compile("(.*\\.)?\\d+\\.?");

  private static final Pattern HOST_NAME = Pattern.compile("[\\w-]+(\\.[\\w-]+)*\\.?");

  private Addresses() {}

  /** Reads an IPv4 address or a host name; a name stays unresolved. */
  static InetSocketAddress parse(String host, int port) {
    if (NUMERIC.matcher(host).matches()) {
      return of(Ipv4Address.parse(host), port);
    }
    if (!HOST_NAME.matcher(host).matches()) {
      throw new IllegalArgumentException(
          "a host is a name or an IPv4 address (nodes have no IPv6), got \"" + host + "\"");
    }
    return InetSocketAddress.createUnresolved(host, checked(port));
  }

  static InetSocketAddress of(Ipv4Address address, int port) {
    return new InetSocketAddress(Inet4Address.ofLiteral(address.toString()), checked(port));
  }

  /** Looks up the first IPv4 address of an unresolved host; blocks. */
  static Optional<InetSocketAddress> resolve(InetSocketAddress address) {
    if (!address.isUnresolved()) {
      return Optional.of(address);
    }
    try {
      return Stream.of(InetAddress.getAllByName(address.getHostString()))
          .filter(Inet4Address.class::isInstance)
          .findFirst()
          .map(found -> new InetSocketAddress(found, address.getPort()));
    } catch (UnknownHostException _) {
      return Optional.empty();
    }
  }

  /** Looks the host names of all nodes up at once; one that takes too long has no address. */
  static Map<ClientNode, Optional<ClientNode>> resolveAll(
      List<ClientNode> nodes, Duration timeout) {
    Executor threads = task -> Thread.ofPlatform().daemon().name("wcn-client-lookup").start(task);
    Map<ClientNode, CompletableFuture<Optional<ClientNode>>> lookups = new LinkedHashMap<>();
    for (ClientNode node : nodes) {
      lookups.put(
          node,
          CompletableFuture.supplyAsync(
                  node::resolve, node.address().isUnresolved() ? threads : Runnable::run)
              .completeOnTimeout(Optional.empty(), timeout.toNanos(), TimeUnit.NANOSECONDS));
    }
    Map<ClientNode, Optional<ClientNode>> found = new LinkedHashMap<>();
    lookups.forEach((node, lookup) -> found.put(node, lookup.join()));
    return found;
  }

  private static int checked(int port) {
    if (port < 1 || port > 65_535) {
      throw new IllegalArgumentException("a port is 1 to 65535, got " + port);
    }
    return port;
  }
}
