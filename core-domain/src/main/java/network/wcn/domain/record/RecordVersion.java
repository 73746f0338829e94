package network.wcn.domain.record;

/**
 * The version of a record: microseconds since 1970, chosen by the client that wrote it. The
 * greatest version wins on every replica.
 *
 * @param micros microseconds since the Unix epoch, unsigned 64 bits; 0 is older than every write
 */
public record RecordVersion(long micros) implements Comparable<RecordVersion> {
  /** The version of an absent record. A write with this version never takes effect. */
  public static final RecordVersion NONE = new RecordVersion(0);

  public boolean isNone() {
    return micros == 0;
  }

  public boolean isAfter(RecordVersion other) {
    return compareTo(other) > 0;
  }

  /** Returns the whole seconds since the Unix epoch, rounded down. */
  public long unixSeconds() {
    return Long.divideUnsigned(micros, 1_000_000);
  }

  @Override
  public int compareTo(RecordVersion other) {
    return Long.compareUnsigned(micros, other.micros);
  }

  @Override
  public String toString() {
    return Long.toUnsignedString(micros);
  }

  /** Returns the version that follows this one. */
  public RecordVersion next() {
    return new RecordVersion(micros + 1);
  }

  /** Returns the higher of the two versions. */
  public RecordVersion max(RecordVersion other) {
    return isAfter(other) ? this : other;
  }
}
