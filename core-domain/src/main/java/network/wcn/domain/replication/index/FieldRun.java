package network.wcn.domain.replication.index;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.DeadFields;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.MapSummary;

/**
 * Sums up consecutive stored fields of a map. It depends neither on the time nor on the map's
 * header, so only a write to one of the fields outdates it.
 *
 * <p>GC does not: it removes only what {@link DeadFields} ignores, and keeps the hash of an expired
 * value. Instances are immutable once their builder has returned them.
 */
public final class FieldRun {
  private long rowCount;
  private Optional<Bytes> last = Optional.empty();
  private RecordVersion highest = RecordVersion.NONE;
  private RecordVersion highestValueVersion = RecordVersion.NONE;

  /** The sums omit the periods before this one. */
  private long firstPeriod;

  private final Map<Long, Long> tombstoneSums = new HashMap<>(0);

  // The rest is about the values alone, whether or not they have expired.
  private long valueCount;
  private Optional<Bytes> lastValue = Optional.empty();
  private long countHash;
  private long versionSum;
  private long firstEndMillis = Long.MAX_VALUE;
  private long lastEndMillis;
  private RecordVersion oldestValue = new RecordVersion(-1L);
  private RecordVersion newestValue = RecordVersion.NONE;
  private final Map<Long, Long> sumsOnceExpired = new HashMap<>(0);

  FieldRun(long firstPeriod) {
    this.firstPeriod = firstPeriod;
  }

  /** Appends a field. */
  void add(Bytes field, RecordHeader header) {
    rowCount++;
    last = Optional.of(field);
    highest = highest.max(header.version());
    highestValueVersion = highestValueVersion.max(header.valueVersion());
    if (header.kind() != PayloadKind.VALUE) {
      addDead(tombstoneSums, field, header);
      return;
    }
    long ofVersion = MapSummary.hashOf(field, header.version());
    valueCount++;
    lastValue = last;
    countHash += MapSummary.pageHashOf(ofVersion, header, Bytes.empty());
    versionSum += ofVersion;
    boolean ends = header.expiration().compareTo(Expiration.NEVER) < 0;
    long endMillis = ends ? header.expiration().unixMillis() : Long.MAX_VALUE;
    widen(endMillis, endMillis, header.payloadVersion(), header.payloadVersion());
    if (ends) {
      addDead(sumsOnceExpired, field, header);
    }
  }

  private void addDead(Map<Long, Long> sums, Bytes field, RecordHeader header) {
    if (DeadFields.periodOf(header) >= firstPeriod) {
      sums.merge(DeadFields.periodOf(header), DeadFields.hashOf(field, header), Long::sum);
    }
  }

  private void widen(long firstEnd, long lastEnd, RecordVersion oldest, RecordVersion newest) {
    firstEndMillis = Math.min(firstEndMillis, firstEnd);
    lastEndMillis = Math.max(lastEndMillis, lastEnd);
    oldestValue = oldestValue.isAfter(oldest) ? oldest : oldestValue;
    newestValue = newestValue.max(newest);
  }

  /** Appends the fields of another run. */
  void addAll(FieldRun next) {
    rowCount += next.rowCount;
    last = next.last.isPresent() ? next.last : last;
    highest = highest.max(next.highest);
    highestValueVersion = highestValueVersion.max(next.highestValueVersion);
    firstPeriod = Math.max(firstPeriod, next.firstPeriod);
    next.tombstoneSums.forEach((period, sum) -> tombstoneSums.merge(period, sum, Long::sum));
    valueCount += next.valueCount;
    lastValue = next.lastValue.isPresent() ? next.lastValue : lastValue;
    countHash += next.countHash;
    versionSum += next.versionSum;
    widen(next.firstEndMillis, next.lastEndMillis, next.oldestValue, next.newestValue);
    next.sumsOnceExpired.forEach((period, sum) -> sumsOnceExpired.merge(period, sum, Long::sum));
  }

  long rowCount() {
    return rowCount;
  }

  /** Returns whether the sums include all periods from {@code period} on. */
  boolean covers(long period) {
    return firstPeriod <= period;
  }

  /** Returns about how much memory this takes. */
  long sizeBytes() {
    return 400L
        + 80L * (tombstoneSums.size() + sumsOnceExpired.size())
        + last.map(Bytes::size).orElse(0)
        + lastValue.map(Bytes::size).orElse(0);
  }

  /** Returns the name of the last field; empty if there is none. */
  public Optional<Bytes> last() {
    return last;
  }

  /** Returns the highest version of any field. */
  public RecordVersion highest() {
    return highest;
  }

  /** Returns the highest {@link RecordHeader#valueVersion} of any field. */
  public RecordVersion highestValueVersion() {
    return highestValueVersion;
  }

  /** Returns, by period, the sums of {@link DeadFields#hashOf} the fields that are no values. */
  public Map<Long, Long> tombstoneSums() {
    return Collections.unmodifiableMap(tombstoneSums);
  }

  /** Returns what the values add to {@link #tombstoneSums} once all have expired. */
  public Map<Long, Long> sumsOnceExpired() {
    return Collections.unmodifiableMap(sumsOnceExpired);
  }

  public long valueCount() {
    return valueCount;
  }

  public Optional<Bytes> lastValue() {
    return lastValue;
  }

  /** Returns the sum of {@link MapSummary#pageHashOf} the values, without their payloads. */
  public long countHash() {
    return countHash;
  }

  /** Returns the sum of {@link MapSummary#hashOf} the values. */
  public long versionSum() {
    return versionSum;
  }

  /** Returns when the first value expires; {@code Long.MAX_VALUE} if none does. */
  public long firstEndMillis() {
    return firstEndMillis;
  }

  /** Returns when the last value expires; 0 if there is no value. */
  public long lastEndMillis() {
    return lastEndMillis;
  }

  /** Returns whether all values were written after {@code version}. */
  public boolean areValuesAfter(RecordVersion version) {
    return oldestValue.isAfter(version);
  }

  /** Returns whether no value was written after {@code version}. */
  public boolean areValuesUpTo(RecordVersion version) {
    return !newestValue.isAfter(version);
  }
}
