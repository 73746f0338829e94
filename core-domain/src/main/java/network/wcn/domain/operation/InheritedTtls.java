package network.wcn.domain.operation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.map.MapHeader;
import network.wcn.domain.record.Expiration;

/**
 * Lets a {@link KeyCondition} tell a field that follows its map's TTL from one whose own TTL ends
 * at the same time. A fingerprint has only the time.
 */
public final class InheritedTtls {
  /** Differs from {@link Expiration#NEVER}, which a plain write can have beside the TTL. */
  private static final Expiration MARK = new Expiration(Expiration.NEVER.unixSeconds() - 1);

  private InheritedTtls() {}

  /**
   * Returns {@code snapshot} with a mark in place of the expirations that named fields inherit from
   * its header.
   */
  public static KeySnapshot markedIn(KeySnapshot snapshot) {
    MapHeader header = snapshot.header();
    if (!header.hasHeaderTtl()) {
      return snapshot;
    }
    List<Optional<LiveRecord>> named = new ArrayList<>(snapshot.named());
    // Index 0 is the single record.
    named.subList(1, named.size()).replaceAll(field -> field.map(live -> markedIn(live, header)));
    return new KeySnapshot(
        snapshot.unixMillis(),
        header,
        named,
        snapshot.leading(),
        snapshot.isWholeMap(),
        snapshot.stamp(),
        snapshot.doubtMillis());
  }

  private static LiveRecord markedIn(LiveRecord field, MapHeader header) {
    return field.expiration().isDefault()
            && field.expiration().unixSeconds() == header.expiration().unixSeconds()
        ? new LiveRecord(field.value(), MARK, field.version())
        : field;
  }
}
