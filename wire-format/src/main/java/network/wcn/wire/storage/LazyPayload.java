package network.wcn.wire.storage;

import java.util.function.Function;
import network.wcn.domain.Bytes;
import network.wcn.domain.Payload;
import org.jspecify.annotations.Nullable;

/**
 * A message that is encoded when its bytes are first needed, and usually only once. Thread-safe.
 */
final class LazyPayload<M> implements Payload {
  private final M message;
  private final Function<M, Bytes> encoder;
  private final int estimatedBytes;

  /** Needs no lock: {@code Bytes} is immutable, so a race only repeats the encoding. */
  private @Nullable Bytes encoded;

  LazyPayload(M message, Function<M, Bytes> encoder, int estimatedBytes) {
    this.message = message;
    this.encoder = encoder;
    this.estimatedBytes = estimatedBytes;
  }

  /** Returns the message of a lazy payload, or else the payload itself. */
  static Object contentOf(Payload payload) {
    return payload instanceof LazyPayload<?> lazy ? lazy.message : payload;
  }

  @Override
  public Bytes encoded() {
    Bytes bytes = encoded;
    if (bytes == null) {
      bytes = encoder.apply(message);
      encoded = bytes;
    }
    return bytes;
  }

  @Override
  public int size() {
    return estimatedBytes;
  }
}
