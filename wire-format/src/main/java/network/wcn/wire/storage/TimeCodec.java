package network.wcn.wire.storage;

import java.time.Duration;
import java.util.OptionalLong;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.TimeToLive;
import network.wcn.wire.postcard.PostcardReader;
import network.wcn.wire.postcard.PostcardWriter;

/**
 * Encodes and decodes the time that a node sends to its clients, and the network settings that may
 * follow it.
 *
 * @see "docs/internals/protocol.md#our-extensions"
 */
public final class TimeCodec {
  /** The request, which is empty. */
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

  /** Returns the response in a network whose records live for up to {@code maxTtl}. */
  public static Bytes encode(OptionalLong unixMicros, Duration maxTtl) {
    Bytes time = encode(unixMicros);
    return maxTtl.equals(TimeToLive.MAX)
        ? time
        : time.concat(PostcardWriter.encode(out -> out.u64(maxTtl.toSeconds())));
  }

  /** Returns the whole response. Two flags stand for native mode, and a third for one replica. */
  public static Bytes encode(
      OptionalLong unixMicros, Duration maxTtl, boolean isNative, boolean hasOneReplica) {
    return isNative
        ? PostcardWriter.encode(out -> {
          out.optionalU64(unixMicros);
          out.u64(maxTtl.toSeconds());
          out.bool(true);
          out.bool(true);
          out.bool(hasOneReplica);
        })
        : encode(unixMicros, maxTtl);
  }

  /** Returns whether a response says that the network is in native mode. */
  public static boolean decodeIsNative(Bytes response) {
    PostcardReader flags = flagsOf(response);
    return flags.remaining() > 0 && flags.u8() == 1;
  }

  /** Returns whether a response says that one database holds all keys. */
  public static boolean decodeHasOneReplica(Bytes response) {
    PostcardReader flags = flagsOf(response);
    return flags.remaining() > 2 && flags.bool() && flags.bool() && flags.bool();
  }

  private static PostcardReader flagsOf(Bytes response) {
    PostcardReader in = new PostcardReader(response);
    OptionalLong unusedTime = in.optionalU64();
    if (in.remaining() > 0) {
      long unused = in.u64();
    }
    return in;
  }

  /** Returns the maximum TTL in a response, which is at least {@link TimeToLive#MAX}. */
  public static Duration decodeMaxTtl(Bytes response) {
    PostcardReader in = new PostcardReader(response);
    OptionalLong unusedTime = in.optionalU64();
    return in.remaining() == 0
        ? TimeToLive.MAX
        : Duration.ofSeconds(Math.max(in.u64(), TimeToLive.MAX.toSeconds()));
  }

  public static OptionalLong decode(Bytes response) {
    return new PostcardReader(response).optionalU64();
  }
}
