package network.wcn.domain.draft;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.KeySnapshot;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.record.MapHeader;
import network.wcn.domain.record.MapKey;

/**
 * The part of a key that a client has read, or guesses in order to skip the read.
 *
 * @param legacyTtl empty if the notes have not been read
 * @param isGuess whether it is assumed rather than read, and so has no true versions
 */
public record LoadedKey(
    KeySelection selection, KeySnapshot snapshot, Optional<LegacyTtl> legacyTtl, boolean isGuess) {
  /** Returns the guess that {@code key} has no map, and this single record. */
  public static LoadedKey guess(MapKey key, Optional<LiveRecord> single) {
    return new LoadedKey(
        KeySelection.of(key).withValues(true),
        new KeySnapshot(
            /* unixMillis= */ 0,
            MapHeader.NONE,
            List.of(single),
            List.of(),
            /* isWholeMap= */ true),
        Optional.empty(),
        /* isGuess= */ true);
  }

  /** Returns the guess that the key is unchanged at a later time. */
  public LoadedKey guessAt(long unixMillis) {
    return new LoadedKey(selection, snapshot.at(unixMillis), legacyTtl, /* isGuess= */ true);
  }

  /**
   * Returns whether this may serve as a guess later. A legacy TTL rules that out: no condition
   * covers it, so it must not be used long after it was read.
   */
  public boolean canBeGuessed() {
    return legacyTtl.filter(notes -> !notes.equals(LegacyTtl.NONE)).isEmpty();
  }

  public LoadedKey with(LegacyTtl notes) {
    return new LoadedKey(selection, snapshot, Optional.of(notes), isGuess);
  }

  /** Returns whether it has neither a single record nor a map. */
  public boolean isAbsent() {
    return snapshot.isWholeMap()
        && snapshot.leading().isEmpty()
        && snapshot.named().stream().allMatch(Optional::isEmpty);
  }
}
