package network.wcn.domain.draft;

import com.dynatrace.hash4j.hashing.HashStream64;
import com.dynatrace.hash4j.hashing.Hashing;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.record.RecordVersion;

/**
 * Tells whether a key has been written between two reads, as Redis's {@code WATCH} does.
 *
 * @param number the version of the single record, or {@link RecordVersion#NONE}
 * @param checksum a hash of everything else. It includes the values, because a write that a TTL
 *     change has overtaken leaves the version unchanged
 */
public record KeyVersion(RecordVersion number, long checksum) {
  /** Returns the version of the single record and the map together, or empty if neither exists. */
  public static Optional<KeyVersion> of(KeyDraft key) {
    RecordDraft single = key.single();
    Optional<KeyVersion> ofSingle =
        single.value().map(value -> ofRecord(single.version().orElseThrow(), value));
    return key.map().exists()
        ? Optional.of(ofSingle.orElse(new KeyVersion(RecordVersion.NONE, 0)).withMapOf(key))
        : ofSingle;
  }

  public static KeyVersion ofRecord(RecordVersion version, Bytes value) {
    return new KeyVersion(version, Hashing.xxh3_64().hashBytesToLong(value.unsafeArray()));
  }

  private KeyVersion withMapOf(KeyDraft key) {
    key.reads.useVersions();
    key.reads.useValues();
    MapDraft map = key.map();
    HashStream64 hash =
        Hashing.xxh3_64().hashStream().putLong(checksum).putLong(map.expiration().unixMillis());
    for (Bytes name : map.names()) {
      LiveRecord field = map.field(name).current().orElseThrow();
      hash.putByteArray(name.unsafeArray())
          .putLong(field.version().micros())
          .putByteArray(field.value().unsafeArray());
    }
    return new KeyVersion(number, hash.getAsLong());
  }
}
