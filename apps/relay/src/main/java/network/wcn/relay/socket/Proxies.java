package network.wcn.relay.socket;

import java.net.InetAddress;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.wcn.clientapp.Subnet;

/**
 * The proxies that may say whose connection they pass on.
 *
 * @param header to which each appends the address from which it was called
 */
public record Proxies(List<Subnet> trusted, String header) {
  public static final Proxies NONE = new Proxies(List.of(), "X-Forwarded-For");

  /** Some proxies add a port. */
  private static final Pattern WITH_PORT = Pattern.compile("(\\[.*]|[\\d.]+):\\d+");

  public boolean isTrusted(InetAddress address) {
    return trusted.stream().anyMatch(subnet -> subnet.contains(address));
  }

  /**
   * Returns the nearest address that is no trusted proxy's. The client may have written those
   * before it.
   *
   * @param values of the header, in their order
   */
  Optional<InetAddress> client(InetAddress sender, List<String> values) {
    Iterator<String> hops = hops(values).iterator();
    Optional<InetAddress> nearest = Optional.of(sender);
    while (nearest.filter(this::isTrusted).isPresent()) {
      nearest = hops.hasNext() ? parse(hops.next()) : Optional.empty();
    }
    return nearest.filter(address -> !address.isLoopbackAddress());
  }

  /** Returns whether a trusted proxy has not said from where it was called. */
  boolean isUnnamed(InetAddress sender, List<String> values) {
    return isTrusted(sender) && hops(values).findFirst().flatMap(Proxies::parse).isEmpty();
  }

  /** Returns them the nearest first. */
  private static Stream<String> hops(List<String> values) {
    return List.of(String.join(",", values).split(",", -1)).reversed().stream().map(String::strip);
  }

  private static Optional<InetAddress> parse(String hop) {
    Matcher withPort = WITH_PORT.matcher(hop);
    try {
      return Optional.of(InetAddress.ofLiteral(withPort.matches() ? withPort.group(1) : hop));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }
}
