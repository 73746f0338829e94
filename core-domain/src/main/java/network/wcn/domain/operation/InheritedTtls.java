package network.wcn.domain.operation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapHeader;

/**
 * Lets a {@link KeyCondition} tell a field that follows its map's TTL from one whose own TTL ends
 * at the same time. A fingerprint has only the time.
 */
public final class InheritedTtls {
  private InheritedTtls() {}

  /** Returns {@code snapshot} without the expirations that named fields inherit from its header. */
  public static KeySnapshot removedFrom(KeySnapshot snapshot) {
    MapHeader header = snapshot.header();
    if (!header.hasHeaderTtl()) {
      return snapshot;
    }
    List<Optional<LiveRecord>> named = new ArrayList<>(snapshot.named());
    // Index 0 is the single record.
    named
        .subList(1, named.size())
        .replaceAll(field -> field.map(live -> removedFrom(live, header)));
    return new KeySnapshot(
        snapshot.unixMillis(), header, named, snapshot.leading(), snapshot.isWholeMap());
  }

  private static LiveRecord removedFrom(LiveRecord field, MapHeader header) {
    return field.expiration().isDefault()
            && field.expiration().unixSeconds() == header.expiration().unixSeconds()
        ? new LiveRecord(field.value(), Expiration.NEVER, field.version())
        : field;
  }
}
