package network.wcn.wire.storage;

import java.util.OptionalLong;
import network.wcn.domain.Bytes;
import network.wcn.wire.postcard.PostcardReader;
import network.wcn.wire.postcard.PostcardWriter;

/**
 * Encodes and decodes the time that a node tells its clients.
 *
 * @see "docs/protocol.md#our-extensions"
 */
public final class TimeCodec {
  /** The request, which says nothing. */
  public static final Bytes REQUEST = Bytes.empty();

  private TimeCodec() {}

  /**
   * Returns the response.
   *
   * @param unixMicros absent if the node has found its own clock wrong
   */
  public static Bytes encode(OptionalLong unixMicros) {
    return PostcardWriter.encode(out -> out.optionalU64(unixMicros));
  }

  public static OptionalLong decode(Bytes response) {
    return new PostcardReader(response).optionalU64();
  }
}
