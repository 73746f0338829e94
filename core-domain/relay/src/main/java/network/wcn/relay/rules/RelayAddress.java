package network.wcn.relay.rules;

import network.wcn.domain.Bytes;

/**
 * The address at which a relay receives wake-ups.
 *
 * @param location an IPv6 or IPv4-mapped address and a UDP port, 18 bytes
 * @param key encrypts wake-ups to this relay, 32 bytes
 */
public record RelayAddress(Bytes location, Bytes key) {
  public static final int LOCATION_SIZE_BYTES = 18;

  @Override
  public String toString() {
    return location.toHex();
  }
}
