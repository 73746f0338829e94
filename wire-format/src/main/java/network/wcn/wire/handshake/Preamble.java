package network.wcn.wire.handshake;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;

/**
 * The first bytes that a client sends on a new connection: the protocol version and the API name.
 *
 * <p>Our clients may append an {@link #OFFER} to multiplex calls over one shared stream. Other
 * implementations ignore everything after the preamble. A server that accepts the offer appends the
 * same bytes to its status, and never does so without an offer.
 *
 * @see "docs/internals/protocol.md#preamble"
 */
public final class Preamble {
  public static final int PROTOCOL_VERSION = 0;

  /** Size of the version, which is checked as soon as it has arrived. */
  public static final int VERSION_SIZE_BYTES = 4;

  public static final int SIZE_BYTES = 20;

  /** Announces that the sender supports a shared stream. */
  public static final Bytes OFFER = Bytes.utf8("+m1\0");

  /** The offer on {@link Api#COORDINATOR}, which has the same size as {@link #OFFER}. */
  private static final Bytes OFFER_TO_COORDINATOR = Bytes.utf8("+c1\0");

  private static final int NAME_SIZE_BYTES = 16;

  private Preamble() {}

  /** Returns the offer bytes for a connection to {@code api}. */
  public static Bytes offerFor(Api api) {
    return api == Api.COORDINATOR ? OFFER_TO_COORDINATOR : OFFER;
  }

  /**
   * Returns the preamble for an API, whose name has 1 to 16 ASCII characters.
   *
   * @throws IllegalArgumentException if the name is not 1 to 16 ASCII characters
   */
  public static Bytes encode(String apiName) {
    byte[] name = apiName.getBytes(StandardCharsets.US_ASCII);
    if (name.length == 0 || name.length > NAME_SIZE_BYTES || apiName.indexOf('?') >= 0) {
      throw new IllegalArgumentException(
          "an API name has 1 to 16 ASCII characters, got \"" + apiName + "\"");
    }
    byte[] preamble = new byte[SIZE_BYTES];
    System.arraycopy(name, 0, preamble, VERSION_SIZE_BYTES, name.length);
    return Bytes.wrap(preamble);
  }

  /** Returns which of {@code apiNames} the preamble asks for, byte for byte. */
  public static Optional<String> requested(byte[] preamble, Iterable<String> apiNames) {
    for (String name : apiNames) {
      byte[] wanted = encode(name).unsafeArray();
      if (Arrays.equals(
          preamble, VERSION_SIZE_BYTES, SIZE_BYTES, wanted, VERSION_SIZE_BYTES, SIZE_BYTES)) {
        return Optional.of(name);
      }
    }
    return Optional.empty();
  }
}
