package network.wcn.bench.compare;

import java.util.Locale;
import network.wcn.bench.load.Mix;

/** A row of the comparison: a workload and its number of callers. */
public enum Load {
  /** The load of {@link #RECORDS_100} on servers that have just started. */
  FIRST_MINUTE(100),
  RECORDS_1(1),
  RECORDS_100(100),
  RECORDS_400(400),
  READS_100(100),
  WRITES_100(100),
  /** Writes a new key if it is absent. */
  LOCKS_1(1),
  LOCKS_100(100),
  /** Overwrites one field of a small hash with {@code HSET}. */
  HASHES_100(100),
  FIELDS_100(100),
  MAPS_16(16),
  MAPS_400(400),

  /** Runs the Lua script of a rate limiter. */
  SCRIPTS_100(100),
  READS_10(10),

  /** The load of {@link #READS_10}, while other connections send scripts that never end. */
  READS_BESIDE_SCRIPTS(10);

  private final int callers;

  Load(int callers) {
    this.callers = callers;
  }

  int callers() {
    return callers;
  }

  Mix mix() {
    return switch (this) {
      case FIRST_MINUTE,
          RECORDS_1,
          RECORDS_100,
          RECORDS_400,
          READS_100,
          READS_10,
          READS_BESIDE_SCRIPTS ->
          Mix.RECORDS;
      case WRITES_100, LOCKS_1, LOCKS_100, SCRIPTS_100 -> Mix.WRITES;
      case HASHES_100 -> Mix.HASHES;
      case FIELDS_100 -> Mix.FIELDS;
      case MAPS_16, MAPS_400 -> Mix.MAPS;
    };
  }

  boolean isLocks() {
    return this == LOCKS_1 || this == LOCKS_100;
  }

  /** Returns the load that warms servers up for this one. One caller makes too few operations. */
  Load forWarmUp() {
    if (isLocks()) {
      return LOCKS_100;
    }
    return this == RECORDS_1 ? RECORDS_100 : this;
  }

  boolean isOnlyForRedis() {
    return this == HASHES_100 || this == SCRIPTS_100 || isOnlyReads();
  }

  boolean isOnlyReads() {
    return this == READS_100 || this == READS_10 || this == READS_BESIDE_SCRIPTS;
  }

  /** Returns whether the workload uses maps. If so, calls are made as by the reference's client. */
  boolean hasMaps() {
    return mix().keys().maps() > 0;
  }

  /** Returns the name on the command line. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
