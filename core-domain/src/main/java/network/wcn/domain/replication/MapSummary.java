package network.wcn.domain.replication;

import com.dynatrace.hash4j.hashing.HashStream64;
import com.dynatrace.hash4j.hashing.Hashing;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.map.DeadFields;
import network.wcn.domain.operation.KeySnapshot;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;

/**
 * Sums up a map, or a part of it, so that any change shows.
 *
 * @param liveSum the sum of the live fields' {@linkplain #hashOf hashes}
 * @param deadSum the sum of the hashes of the fields that were deleted or have expired lately
 */
public record MapSummary(long liveSum, long deadSum) {
  public static final MapSummary EMPTY = new MapSummary(0, 0);

  /** Returns the summary of the part that a replica has described. */
  public static MapSummary of(ReplicaMetadata.OfPage part, long nowUnixMillis) {
    long deadSum = 0;
    for (Map.Entry<Long, Long> period : part.dead().sums().entrySet()) {
      deadSum += isRecent(period.getKey(), nowUnixMillis) ? period.getValue() : 0;
    }
    return new MapSummary(part.liveSum(), deadSum);
  }

  /** No replica has removed a record of such a period, and nodes refuse all older writes. */
  private static boolean isRecent(long period, long nowUnixMillis) {
    return period >= DeadFields.firstPeriodAt(DeadFields.horizonUpTo(nowUnixMillis / 1_000));
  }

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
    return new MapSummary(liveSum + other.liveSum, deadSum + other.deadSum);
  }

  /** Returns the {@linkplain KeySnapshot#stamp stamp} of the key that has this map. */
  public long stampOf(KeyView view, long nowUnixMillis) {
    HashStream64 stamp = Hashing.xxh3_64().hashStream().putLong(liveSum).putLong(deadSum);
    for (Optional<StoredRecord> record : List.of(view.named().getFirst(), view.header())) {
      Optional<RecordHeader> header = record.map(StoredRecord::header);
      boolean isLive = header.filter(found -> found.isLiveAtMillis(nowUnixMillis)).isPresent();
      stamp.putBoolean(isLive);
      header
          .filter(found -> isLive || isRecent(DeadFields.periodOf(found), nowUnixMillis))
          .ifPresent(found -> stamp.putLong(DeadFields.hashOf(Bytes.empty(), found)));
    }
    return stamp.putLong(view.mapAt(nowUnixMillis).header().expiration().unixMillis()).getAsLong()
        | 1;
  }
}
