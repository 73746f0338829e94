package network.wcn.wire.handshake;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;

/**
 * The first bytes of a client on a new connection: protocol version and API name.
 *
 * <p>Between our own peers an {@link #OFFER} may follow, which others ignore as they ignore
 * whatever follows: the client can carry many calls in one stream. A server that can do so too
 * appends the same bytes to its status, only when they were offered.
 *
 * @see "docs/internals/protocol.md#preamble"
 */
public final class Preamble {
  public static final int PROTOCOL_VERSION = 0;

  /** Size of the version, which is checked as soon as it has arrived. */
  public static final int VERSION_SIZE_BYTES = 4;

  public static final int SIZE_BYTES = 20;

  /** Says that its sender can carry many calls in one stream. */
  public static final Bytes OFFER = Bytes.utf8("+m1\0");

  /**
   * The offer on {@link Api#COORDINATOR}, of the same size. Clients before release 0.4.0 send
   * {@link #OFFER} there, and would put their large requests on the shared stream, too.
   */
  private static final Bytes OFFER_TO_COORDINATOR = Bytes.utf8("+c1\0");

  private static final int NAME_SIZE_BYTES = 16;

  private Preamble() {}

  /** Returns the offer that counts on a connection to {@code api}. */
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
