package network.wcn.domain.replication;

import com.dynatrace.hash4j.hashing.HashStream64;
import com.dynatrace.hash4j.hashing.Hashing;
import java.util.Optional;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.KeySnapshot;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;

/**
 * Sums up a map, or a part of it, so that any change shows.
 *
 * @param liveSum the sum of the live fields' {@linkplain #hashOf hashes}
 * @param highest the highest version, also of deleted and expired fields
 */
public record MapSummary(long liveSum, RecordVersion highest) {
  public static final MapSummary EMPTY = new MapSummary(0, RecordVersion.NONE);

  public static long hashOf(Bytes field, RecordVersion version) {
    return Hashing.xxh3_64()
        .hashLongLongToLong(
            Hashing.xxh3_64().hashBytesToLong(field.unsafeArray()), version.micros());
  }

  /**
   * Returns what a live field adds to the digest of a page. Two writes may carry one version, so
   * this also covers the value.
   *
   * @param ofVersion the field's {@link #hashOf}
   */
  public static long pageHashOf(long ofVersion, RecordHeader header, Bytes value) {
    return Hashing.xxh3_64()
        .hashLongLongLongToLong(
            ofVersion,
            header.valueVersion().micros(),
            Hashing.xxh3_64().hashBytesToLong(value.unsafeArray()));
  }

  public MapSummary and(MapSummary other) {
    return new MapSummary(liveSum + other.liveSum, highest.max(other.highest));
  }

  /**
   * Returns the {@linkplain KeySnapshot#stamp stamp} of the key that has this map.
   *
   * @param logged the highest version that an atomic step has written, which may be below that of a
   *     plain write
   */
  public long stampOf(KeyView view, RecordVersion logged, long nowUnixMillis) {
    Optional<RecordHeader> single = view.named().getFirst().map(StoredRecord::header);
    HashStream64 stamp = Hashing.xxh3_64().hashStream().putLong(liveSum);
    single
        .filter(header -> header.isLiveAtMillis(nowUnixMillis))
        .ifPresent(header -> stamp.putLong(header.version().micros()));
    Stream.of(highest, logged, versionOf(view.named().getFirst()), versionOf(view.header()))
        .filter(version ->
            version.micros() / 1_000 > nowUnixMillis - KeySnapshot.STAMP_MEMORY.toMillis())
        .forEach(version -> stamp.putLong(version.micros()));
    return stamp.putLong(view.mapAt(nowUnixMillis).header().expiration().unixMillis()).getAsLong()
        | 1;
  }

  private static RecordVersion versionOf(Optional<StoredRecord> record) {
    return record.map(stored -> stored.header().version()).orElse(RecordVersion.NONE);
  }
}
