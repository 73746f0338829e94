package network.wcn.domain.client;

import com.dynatrace.hash4j.hashing.HashStream64;
import com.dynatrace.hash4j.hashing.Hashing;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;

/**
 * Gives each write of a client a version that is greater than all that this client read of the
 * record.
 *
 * <p>Versions are close to the time of day. The greatest version wins on every replica, so a client
 * always overrides what it has read, even if its clock is behind. A version from the future raises
 * only those of its own record: otherwise one fast clock would spread to every reader, and to all
 * that they write. Not safe for use by several threads at once.
 *
 * @see "Kulkarni et al., Logical Physical Clocks, 2014"
 */
public final class HybridLogicalClock {
  /** Nodes refuse versions that are further ahead of the time of day, in microseconds. */
  public static final long MAX_AHEAD_MICROS = 120_000_000L;

  /**
   * The former name of {@link #MAX_AHEAD_MICROS}.
   *
   * @deprecated use {@link #MAX_AHEAD_MICROS}
   */
  @Deprecated public static final long FURTHEST_AHEAD_MICROS = MAX_AHEAD_MICROS;

  /** Beyond this, the record that was read longest ago is forgotten. */
  private static final int MAX_RECORDS_AHEAD = 100_000;

  /**
   * The step above a version from the future. A conditional write takes the very next version, and
   * must not tie with a plain write beside it. Writes of one record are further apart than this, so
   * the time of day still catches up.
   */
  private static final long STEP_MICROS = 10;

  /** Versions from the future by the hash of their record, as keys can be large. Latest last. */
  private final SequencedMap<Long, Long> ahead = new LinkedHashMap<>();

  private long last;

  /**
   * Returns a version for a new write of {@code key}.
   *
   * @param wallMicros microseconds since the Unix epoch, not negative; may jump in either direction
   */
  public RecordVersion next(RecordKey key, long wallMicros) {
    // After a jump far ahead and back, nodes would refuse versions that follow the wrong time.
    boolean isUsable = last < wallMicros + MAX_AHEAD_MICROS;
    last = isUsable ? Math.max(wallMicros, last + 1) : wallMicros;
    while (!ahead.isEmpty() && ahead.firstEntry().getValue() < last) {
      ahead.pollFirstEntry();
    }
    Long raised =
        ahead.isEmpty()
            ? null
            : ahead.computeIfPresent(hash(key), (_, seen) -> Math.max(last, seen + STEP_MICROS));
    return new RecordVersion(raised == null ? last : raised);
  }

  /** Notes the versions in an answer that came at {@code wallMicros}. */
  public void observe(Operation asked, Answer answer, long wallMicros) {
    if (asked instanceof Operation.Get(var key) && answer instanceof Answer.Found(var found)) {
      found.ifPresent(record -> observe(key, record.version(), wallMicros));
    } else if (asked instanceof Operation.Conditional write
        && answer instanceof Answer.Decided decided) {
      observe(write.recordKey(), decided.version(), wallMicros);
    } else if (asked instanceof Operation.HScan scan && answer instanceof Answer.Page(var page)) {
      page.entries()
          .forEach(entry ->
              observe(scan.mapKey().field(entry.field()), entry.record().version(), wallMicros));
    }
  }

  void observe(RecordKey key, RecordVersion version, long wallMicros) {
    long micros = version.micros();
    if (micros <= wallMicros) {
      last = Math.max(last, micros);
      return;
    }
    long record = hash(key);
    ahead.putLast(record, Math.max(micros, ahead.getOrDefault(record, 0L)));
    if (ahead.size() > MAX_RECORDS_AHEAD) {
      ahead.pollFirstEntry();
    }
  }

  private static long hash(RecordKey key) {
    HashStream64 hash =
        Hashing.xxh3_64()
            .hashStream()
            .putByteArray(key.namespace().toBytes().unsafeArray())
            .putByteArray(key.key().unsafeArray());
    if (key instanceof RecordKey.Field field) {
      hash.putByteArray(field.field().unsafeArray());
    }
    return hash.getAsLong();
  }
}
