package network.wcn.domain.draft;

import com.dynatrace.hash4j.hashing.HashStream64;
import com.dynatrace.hash4j.hashing.Hashing;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.RecordVersion;

/**
 * Tells whether a key has been written between two reads, as Redis's {@code WATCH} does.
 *
 * @param checksum a hash of a map's field names, or of a single record's value. The value is needed
 *     because a write that a TTL change has overtaken leaves the version unchanged
 */
public record KeyVersion(RecordVersion number, long checksum) {

  /** Returns the version of the single record, or else of the map, or empty if neither exists. */
  public static Optional<KeyVersion> of(KeyDraft key) {
    RecordDraft single = key.single();
    if (single.exists()) {
      return Optional.of(ofRecord(single.version().orElseThrow(), single.value().orElseThrow()));
    }
    return key.map().exists() ? Optional.of(ofMap(key.map())) : Optional.empty();
  }

  public static KeyVersion ofRecord(RecordVersion version, Bytes value) {
    return new KeyVersion(version, Hashing.xxh3_64().hashBytesToLong(value.unsafeArray()));
  }

  /**
   * Sums the fields' versions and the map's expiration. Any write changes that sum or the hash of
   * the names.
   */
  private static KeyVersion ofMap(MapDraft map) {
    HashStream64 names = Hashing.xxh3_64().hashStream();
    long sum = map.expiration().unixMillis();
    for (Bytes name : map.names()) {
      names.putByteArray(name.unsafeArray());
      sum += map.field(name).version().orElseThrow().micros();
    }
    return new KeyVersion(new RecordVersion(sum), names.getAsLong());
  }
}
