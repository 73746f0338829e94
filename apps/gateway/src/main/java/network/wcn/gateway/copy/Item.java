package network.wcn.gateway.copy;

import java.util.Optional;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;

/**
 * One string, or one field of a hash. Expirations are in Unix milliseconds, so a slow or repeated
 * copy does not extend them.
 *
 * @param keyExpiry of the string, or of the whole hash
 * @param fieldExpiry only if the field has a TTL of its own
 */
public record Item(
    Name name,
    Optional<Bytes> field,
    Bytes value,
    Optional<Long> keyExpiry,
    Optional<Long> fieldExpiry) {
  /** No record of the network is larger, so readers do not load more. */
  static final int MAX_BYTES = 8 << 20;

  /** A key in one of the numbered databases. */
  public record Name(int database, Bytes key) {}

  public static Item ofString(Name name, Bytes value, Optional<Long> expiry) {
    return new Item(name, Optional.empty(), value, expiry, Optional.empty());
  }

  /** Returns when this item disappears. */
  public Optional<Long> expiry() {
    return Stream.concat(keyExpiry.stream(), fieldExpiry.stream()).min(Long::compare);
  }

  long sizeBytes() {
    return (long) name.key.size() + field.map(Bytes::size).orElse(0) + value.size();
  }
}
