package network.wcn.domain.draft;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.map.MapHeader;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.KeySnapshot;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.record.MapKey;

/**
 * The part of a key that a client has read, or guesses in order to skip the read.
 *
 * @param isConverted whether the map is known to have no TTL in a note
 * @param isGuess whether it is assumed rather than read, and so has no true versions
 */
public record LoadedKey(
    KeySelection selection, KeySnapshot snapshot, boolean isConverted, boolean isGuess) {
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
        /* isConverted= */ false,
        /* isGuess= */ true);
  }

  /** Returns the guess that the key is unchanged at a later time. */
  public LoadedKey guessAt(long unixMillis) {
    return new LoadedKey(selection, snapshot.at(unixMillis), isConverted, /* isGuess= */ true);
  }

  public LoadedKey converted() {
    return new LoadedKey(selection, snapshot, /* isConverted= */ true, isGuess);
  }

  /** Returns whether it has neither a single record nor a map. */
  public boolean isAbsent() {
    return snapshot.isWholeMap()
        && snapshot.leading().isEmpty()
        && snapshot.named().stream().allMatch(Optional::isEmpty);
  }

  /**
   * Returns this state with the named fields that only {@code earlier} has, as a guess that those
   * are unchanged. A scan or another header could contradict them, so it gets none.
   */
  public LoadedKey withFieldsOf(LoadedKey earlier) {
    if (snapshot.isWholeMap()
        || !snapshot.leading().isEmpty()
        || !snapshot.header().equals(earlier.snapshot.header())
        || selection.hasValues() != earlier.selection.hasValues()) {
      return this;
    }
    List<Bytes> fields = new ArrayList<>(selection.fields());
    List<Optional<LiveRecord>> named = new ArrayList<>(snapshot.named());
    for (int i = 0; i < earlier.selection.fields().size(); i++) {
      Bytes field = earlier.selection.fields().get(i);
      if (!fields.contains(field)) {
        fields.add(field);
        named.add(earlier.snapshot.named().get(1 + i));
      }
    }
    return new LoadedKey(
        new KeySelection(
            selection.key(),
            fields,
            selection.hasValues(),
            selection.leadingCount(),
            selection.probes(),
            selection.hasStamp()),
        new KeySnapshot(
                snapshot.unixMillis(),
                snapshot.header(),
                named,
                snapshot.leading(),
                /* isWholeMap= */ false)
            .withStamp(snapshot.stamp()),
        isConverted,
        /* isGuess= */ true);
  }
}
