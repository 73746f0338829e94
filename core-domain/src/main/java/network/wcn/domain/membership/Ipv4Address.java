package network.wcn.domain.membership;

import java.nio.ByteBuffer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.wcn.domain.Bytes;
import network.wcn.domain.Checks;

/**
 * The IPv4 address at which clients and other nodes reach a node.
 *
 * @param bits the four octets, the first one in the top eight bits
 */
public record Ipv4Address(int bits) {
  /** Size of the byte form. */
  public static final int SIZE_BYTES = 4;

  private static final String OCTET = "(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";
  private static final Pattern FORM = Pattern.compile(OCTET + ("\\." + OCTET).repeat(3));

  /**
   * Reads four decimal octets like {@code 203.0.113.10}, without leading zeros.
   *
   * @throws IllegalArgumentException if {@code text} is anything else
   */
  public static Ipv4Address parse(String text) {
    Matcher octets = FORM.matcher(text);
    if (!octets.matches()) {
      throw new IllegalArgumentException(
          "an IPv4 address must be four decimal octets like 203.0.113.10, got \"" + text + "\"");
    }
    int bits = 0;
    for (int i = 1; i <= SIZE_BYTES; i++) {
      bits = bits << 8 | Integer.parseInt(octets.group(i));
    }
    return new Ipv4Address(bits);
  }

  /**
   * Reads the four octets.
   *
   * @throws IllegalArgumentException if {@code octets} has another size
   */
  public static Ipv4Address fromBytes(Bytes octets) {
    Checks.size("an IPv4 address", octets, SIZE_BYTES);
    return new Ipv4Address(ByteBuffer.wrap(octets.unsafeArray()).getInt());
  }

  /** Returns whether this is an address of a private network, or loopback. */
  public boolean isPrivate() {
    return isIn(10, 0, 8)
        || isIn(100, 64, 10)
        || isIn(127, 0, 8)
        || isIn(172, 16, 12)
        || isIn(192, 168, 16);
  }

  /** Returns whether no node can have this address: a multicast or link-local one, for example. */
  public boolean isReserved() {
    return isIn(0, 0, 8) || isIn(169, 254, 16) || isIn(224, 0, 3);
  }

  private boolean isIn(int firstOctet, int secondOctet, int prefixBits) {
    return (bits ^ (firstOctet << 24 | secondOctet << 16)) >>> (Integer.SIZE - prefixBits) == 0;
  }

  /** Returns the four octets. */
  public Bytes toBytes() {
    return Bytes.wrap(ByteBuffer.allocate(SIZE_BYTES).putInt(bits).array());
  }

  /** Returns four decimal octets. */
  @Override
  public String toString() {
    return "%d.%d.%d.%d".formatted(bits >>> 24, bits >>> 16 & 0xff, bits >>> 8 & 0xff, bits & 0xff);
  }
}
