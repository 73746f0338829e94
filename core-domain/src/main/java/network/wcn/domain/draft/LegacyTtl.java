package network.wcn.domain.draft;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.MapTtl;
import network.wcn.domain.record.RecordKey;

/**
 * The {@linkplain MapTtl notes} in which gateways keep a map's TTL until the network has atomic
 * keys. The first update of such a map moves the TTL into its header.
 *
 * @param ofMap {@link Expiration#NEVER} if there is no note
 * @param ofFields the fields that got a TTL of their own. Release 0.5.0 stored only whole seconds
 */
public record LegacyTtl(Expiration ofMap, Map<Bytes, Expiration> ofFields) {
  public static final LegacyTtl NONE = new LegacyTtl(Expiration.NEVER, Map.of());

  public LegacyTtl {
    ofFields = Collections.unmodifiableMap(new LinkedHashMap<>(ofFields));
  }

  /** Returns the batch that reads the notes of {@code map}. Pass its answers to {@link #of}. */
  public static Operation.Batch readOf(MapKey map) {
    RecordKey note = noteOf(map);
    return new Operation.Batch(
        List.of(
            new Operation.Get(note),
            new Operation.HScan(
                note.namespace(), note.key(), KeySelection.MAX_MAP_FIELDS, Optional.empty())),
        2,
        /* stopsIfFound= */ false);
  }

  /** Returns the record whose expiration is that of {@code map}. */
  public static RecordKey noteOf(MapKey map) {
    return new RecordKey.Single(map.namespace(), MapTtl.NOTE_PREFIX.concat(map.key()));
  }

  public static LegacyTtl of(List<Answer> answers) {
    Map<Bytes, Expiration> fieldExpirations = new LinkedHashMap<>();
    for (MapEntry mark : ((Answer.Page) answers.getLast()).page().entries()) {
      fieldExpirations.put(mark.field(), mark.record().expiration());
    }
    Optional<LiveRecord> note = ((Answer.Found) answers.getFirst()).record();
    return new LegacyTtl(
        note.map(LiveRecord::expiration).orElse(Expiration.NEVER), fieldExpirations);
  }

  /** Returns the first field that these notes were written for, unless some field has no TTL. */
  Optional<Bytes> witnessAmong(List<MapEntry> fields) {
    if (fields.stream().anyMatch(entry -> entry.record().expiration().equals(Expiration.NEVER))) {
      return Optional.empty();
    }
    return fields.stream()
        .filter(entry ->
            entry.record().expiration().equals(ofMap)
                || entry.record().expiration().equals(ofFields.get(entry.field())))
        .map(MapEntry::field)
        .findFirst();
  }
}
