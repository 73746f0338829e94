package network.wcn.wire.handshake;

import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.release.Release;

/**
 * What our peers append to the {@link Preamble} and to the {@link ConnectionStatus}. Releases
 * before 0.8.0 read only the offer, and the reference reads nothing.
 *
 * @param sharesStream whether the sender offers or accepts a shared stream
 * @param release the sender's release, without the patch number
 * @see "docs/internals/protocol.md#our-extensions"
 */
public record HandshakeSuffix(boolean sharesStream, Optional<Release> release) {
  public static final int MAX_SIZE_BYTES = 8;

  private static final int OFFER_SIZE_BYTES = Preamble.OFFER.size();
  private static final Bytes NO_OFFER = Bytes.wrap(new byte[OFFER_SIZE_BYTES]);
  private static final Bytes RELEASE_MARKER = Bytes.utf8("+r");
  private static final Release LAST_UNANNOUNCED = new Release(0, 7, 0);

  /**
   * Returns the sender's release, or 0.7.0 for all that send only the offer; empty for the
   * reference.
   */
  public Optional<Release> senderRelease() {
    return release.or(() -> Optional.of(LAST_UNANNOUNCED).filter(unused -> sharesStream));
  }

  public Bytes encode(Api api) {
    if (release.isEmpty()) {
      return sharesStream ? Preamble.offerFor(api) : Bytes.empty();
    }
    return (sharesStream ? Preamble.offerFor(api) : NO_OFFER)
        .concat(RELEASE_MARKER)
        .concat(Bytes.of((byte) release.get().major(), (byte) release.get().minor()));
  }

  /** Never fails: a part that is missing or malformed counts as absent. */
  public static HandshakeSuffix decode(Api api, Bytes suffix) {
    return new HandshakeSuffix(suffix.startsWith(Preamble.offerFor(api)), releaseIn(suffix));
  }

  private static Optional<Release> releaseIn(Bytes suffix) {
    if (suffix.size() < MAX_SIZE_BYTES) {
      return Optional.empty();
    }
    Bytes part = suffix.slice(OFFER_SIZE_BYTES, MAX_SIZE_BYTES);
    try {
      return part.startsWith(RELEASE_MARKER)
          ? Optional.of(new Release(part.at(2), part.at(3), 0))
          : Optional.empty();
    } catch (IllegalArgumentException unused) {
      return Optional.empty();
    }
  }
}
