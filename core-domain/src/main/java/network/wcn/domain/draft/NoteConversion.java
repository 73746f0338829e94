package network.wcn.domain.draft;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.KeyChange;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapTtl;

/** Takes a map's {@link LegacyTtl} into a draft, whose update then stores it in the header. */
final class NoteConversion {
  private final KeyDraft draft;
  private final ReadSet reads;

  /** The field that shows that the notes belong to this map. */
  private Optional<Bytes> witness = Optional.empty();

  NoteConversion(KeyDraft draft) {
    this.draft = draft;
    this.reads = draft.reads;
  }

  /**
   * Returns the map's {@link LegacyTtl}, or {@link Expiration#NEVER} if it has none. No field
   * outlives that TTL, so a single field without a TTL rules it out. The notes can outlive their
   * map, so they count only if a field matches them.
   */
  Expiration mapExpiration() {
    Optional<Expiration> fieldExpiration = reads.sampleExpiration();
    if (fieldExpiration
        .map(expiration -> !expiration.isExplicit())
        .orElseGet(reads::isKnownEmpty)) {
      return Expiration.NEVER;
    }
    LegacyTtl notes = reads.legacyTtl();
    if (!MapTtl.needsNote(notes.ofMap(), draft.nowUnixMillis())) {
      return Expiration.NEVER;
    }
    witness = notes.witnessAmong(reads.peekLeading(Wanted.SMALL_MAP.leadingCount()));
    return witness.isPresent() ? notes.ofMap() : Expiration.NEVER;
  }

  /** Returns whether {@link #mapExpiration} has found a TTL. */
  boolean apply() {
    return witness.isPresent();
  }

  /**
   * Makes concurrent conversions conflict. No condition can cover the notes, which are in another
   * shard. Instead, each conversion depends on the same field's version, and raises it.
   */
  void takeOver() {
    witness.ifPresent(name -> {
      reads.useVersions();
      reads
          .field(name)
          .ifPresent(field ->
              draft.edit(reads.key().field(name), new KeyChange.Expire(field.expiration())));
    });
  }

  /**
   * Converts the fields' individual {@link LegacyTtl}s to expirations with a millisecond, which is
   * how later releases recognize a field's own TTL.
   */
  void keepFieldTtls() {
    if (reads.header().rangeVersion().isNone() && reads.hasWholeSecondTtl()) {
      Map<Bytes, Expiration> legacyFieldTtls = new LinkedHashMap<>(reads.legacyTtl().ofFields());
      legacyFieldTtls.values().removeIf(Expiration::isExact);
      reads.require(legacyFieldTtls.keySet());
      legacyFieldTtls.forEach((name, fieldExpiration) -> {
        if (draft
            .map()
            .fieldWithOwnTtl(name)
            .expiration()
            .filter(fieldExpiration::equals)
            .isPresent()) {
          draft
              .map()
              .fieldWithOwnTtl(name)
              .expire(Expiration.ofUnixMillis(fieldExpiration.unixMillis()));
        }
      });
    }
  }
}
