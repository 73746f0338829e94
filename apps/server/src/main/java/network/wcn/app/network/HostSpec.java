package network.wcn.app.network;

import java.net.Inet4Address;
import java.util.Locale;
import network.wcn.app.base.environment.SettingType;
import network.wcn.app.base.input.WrongValueException;
import network.wcn.domain.membership.Ipv4Address;

/**
 * A machine as its owner names it: {@code HOST} or {@code HOST=REGION}.
 *
 * @param host an IPv4 address, or a host name in lower case
 * @param region empty if none is given
 */
record HostSpec(String host, String region) {
  /**
   * Reads the form, and looks nothing up.
   *
   * @throws IllegalArgumentException if a part is malformed
   */
  static HostSpec parse(String text) {
    String[] parts = text.split("=", 2);
    String host = parts[0].strip().toLowerCase(Locale.ROOT);
    try {
      var _ = SettingType.SERVER_HOST.parser().apply(host);
      return new HostSpec(
          host, parts.length == 1 ? "" : SettingType.REGION.parser().apply(parts[1].strip()));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "a machine is HOST or HOST=REGION, got \"%s\". HOST is %s, without user or port; REGION is %s"
              .formatted(text, SettingType.SERVER_HOST.expected(), SettingType.REGION.expected()),
          e);
    }
  }

  /**
   * Looks the host up.
   *
   * @throws IllegalArgumentException if it has no address that a machine can have
   */
  Ipv4Address address() {
    Inet4Address found;
    try {
      found = SettingType.HOST.parser().apply(host);
    } catch (WrongValueException e) {
      throw new IllegalArgumentException("the command " + e.getMessage(), e);
    }
    if (found.isAnyLocalAddress() || found.isMulticastAddress()) {
      throw new IllegalArgumentException(host + " is not the address of one machine");
    }
    return Ipv4Address.parse(found.getHostAddress());
  }
}
