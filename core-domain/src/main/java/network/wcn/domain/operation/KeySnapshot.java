package network.wcn.domain.operation;

import com.dynatrace.hash4j.hashing.HashStream64;
import com.dynatrace.hash4j.hashing.Hashing;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import network.wcn.domain.Bytes;
import network.wcn.domain.map.MapHeader;

/**
 * The live records of a {@link KeySelection} at one moment. Values that were not asked for are
 * empty.
 *
 * @param unixMillis that moment, by the replicas' clocks
 * @param named one for each of {@link KeySelection#named}
 * @param leading the first live fields of the map, in order
 * @param isWholeMap whether the map has no live field besides {@code leading}
 * @param stamp a number that changes with every write or expiry of any record of the key; 0 unless
 *     it was asked for
 * @param doubtMillis how far that moment may be ahead, because one replica's clock is
 */
public record KeySnapshot(
    long unixMillis,
    MapHeader header,
    List<Optional<LiveRecord>> named,
    List<MapEntry> leading,
    boolean isWholeMap,
    long stamp,
    int doubtMillis) {
  /** How long any delete shows in a stamp. Its tombstone may be old already when it arrives. */
  public static final Duration STAMP_MEMORY = Duration.ofMinutes(50);

  public KeySnapshot {
    named = List.copyOf(named);
    leading = List.copyOf(leading);
  }

  public KeySnapshot(
      long unixMillis,
      MapHeader header,
      List<Optional<LiveRecord>> named,
      List<MapEntry> leading,
      boolean isWholeMap) {
    this(unixMillis, header, named, leading, isWholeMap, /* stamp= */ 0, /* doubtMillis= */ 0);
  }

  public KeySnapshot withStamp(long next) {
    return new KeySnapshot(unixMillis, header, named, leading, isWholeMap, next, doubtMillis);
  }

  public KeySnapshot withDoubt(int millis) {
    return new KeySnapshot(unixMillis, header, named, leading, isWholeMap, stamp, millis);
  }

  /**
   * Returns the hash and size of a value, which replace it where it is only compared or measured.
   */
  public static Bytes digestOf(Bytes value) {
    long hash = Hashing.xxh3_64().hashBytesToLong(value.unsafeArray());
    return Bytes.wrap(
        ByteBuffer.allocate(Long.BYTES + Integer.BYTES).putLong(hash).putInt(value.size()).array());
  }

  /** Returns the size of the value that has this {@linkplain #digestOf digest}. */
  public static int sizeOf(Bytes digest) {
    return ByteBuffer.wrap(digest.unsafeArray()).getInt(Long.BYTES);
  }

  /** Returns this snapshot at a later time, if nothing is written until then. */
  public KeySnapshot at(long laterUnixMillis) {
    List<Optional<LiveRecord>> liveNamed = new ArrayList<>(named.size());
    liveNamed.add(
        named.getFirst().filter(single -> single.expiration().unixMillis() > laterUnixMillis));
    for (Optional<LiveRecord> field : named.subList(1, named.size())) {
      liveNamed.add(
          field.filter(record -> header.isFieldLive(record.expiration(), laterUnixMillis)));
    }
    List<MapEntry> liveLeading = new ArrayList<>(leading);
    liveLeading.removeIf(
        entry -> !header.isFieldLive(entry.record().expiration(), laterUnixMillis));
    boolean isHeaderGone =
        header.hasExpired(laterUnixMillis) && !header.needsConversion(laterUnixMillis);
    return new KeySnapshot(
        laterUnixMillis,
        isHeaderGone ? MapHeader.NONE : header,
        liveNamed,
        liveLeading,
        isWholeMap);
  }

  /**
   * Returns a hash of everything that an update may have based its changes on. An update is applied
   * only if the key still has the fingerprint that it expects.
   *
   * @param digestOf returns the digest of a value, or empty bytes if values are not compared
   */
  public long fingerprint(UnaryOperator<Bytes> digestOf, boolean includesVersions) {
    HashStream64 hash =
        Hashing.xxh3_64()
            .hashStream()
            .putByte((byte) header.type().code())
            .putLong(header.expiration().unixMillis())
            .putBoolean(header.hasExpired(unixMillis))
            .putBoolean(header.hasHeaderTtl());
    for (Optional<LiveRecord> each : named) {
      hash.putBoolean(each.isPresent());
      each.ifPresent(record ->
          hash.putLong(record.expiration().unixMillis())
              .putLong(includesVersions ? record.version().micros() : 0)
              .putByteArray(digestOf.apply(record.value()).unsafeArray()));
    }
    leading.forEach(entry -> hash.putByteArray(entry.field().unsafeArray()));
    return hash.putBoolean(isWholeMap).getAsLong() + stamp;
  }
}
