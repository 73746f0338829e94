package network.wcn.domain.replication.reads;

import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.FieldVisitor;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.MapState;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordReader;
import network.wcn.domain.record.StoredRecord;

/**
 * A view of a replica's store that applies the millisecond of each {@link Expiration}. Once that
 * millisecond has passed, the expiration is rounded down, so that all other rules can work in whole
 * seconds. If replicas differ in this, read repair spreads the earlier expiration.
 *
 * <p>Example: a record expires at 12:00:00.300, and is stored with the second 12:00:01. A read at
 * 12:00:00.400 sees the second 12:00:00, which has passed.
 *
 * @param nowUnixSeconds the coordinator's time, which alone decides outside a record's last second
 * @param clockUnixMillis the replica's time; ignored if it is two seconds ahead of the
 *     coordinator's
 */
public record ExactExpiry(RecordReader records, long nowUnixSeconds, long clockUnixMillis)
    implements RecordReader {
  /** A replica's time is ignored if it is at least this far ahead of the coordinator's. */
  public static final long IGNORED_FROM_SECONDS = 2;

  private boolean hasJustPassed(Expiration expiration) {
    return expiration.unixSeconds() == nowUnixSeconds + 1
        && expiration.unixMillis() % 1_000 != 0
        && expiration.unixMillis() <= clockUnixMillis
        && clockUnixMillis / 1_000 < nowUnixSeconds + IGNORED_FROM_SECONDS;
  }

  /** Returns whether the TTL in a map's header has passed. */
  public boolean hasExpired(MapState map) {
    return map.hasExpired(nowUnixSeconds * 1_000)
        || (map.ttl().isPresent() && hasJustPassed(map.ttl().get().expiration()));
  }

  private RecordHeader applyTo(RecordHeader header) {
    return hasJustPassed(header.expiration())
        ? new RecordHeader(
            header.kind(),
            header.payloadVersion(),
            new Expiration(nowUnixSeconds),
            header.version())
        : header;
  }

  /**
   * Returns {@code record}, with its expiration rounded down if its millisecond has just passed.
   */
  public StoredRecord applyTo(StoredRecord record) {
    return hasJustPassed(record.header().expiration())
        ? new StoredRecord(applyTo(record.header()), record.payload())
        : record;
  }

  @Override
  public Optional<StoredRecord> read(RecordKey key) {
    return records.read(key).map(this::applyTo);
  }

  @Override
  public Optional<RecordHeader> readHeader(RecordKey key) {
    return records.readHeader(key).map(this::applyTo);
  }

  @Override
  public void visitMap(MapKey map, Optional<Bytes> after, FieldVisitor visitor) {
    records.visitMap(
        map,
        after,
        (field, header, size, payload) -> visitor.visit(field, applyTo(header), size, payload));
  }
}
