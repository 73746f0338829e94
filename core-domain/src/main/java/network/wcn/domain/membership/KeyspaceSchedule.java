package network.wcn.domain.membership;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * Decides when a new keyspace (which replicas hold which keys) takes effect, and when replicas
 * accept both the old and the new one.
 *
 * <p>Nodes learn of a change on chain at different moments and their clocks differ. So a change
 * takes effect a fixed delay after the time of its block. Within the allowed clock skew around that
 * instant, replicas accept both versions.
 *
 * <p>All times are nanoseconds since the Unix epoch; {@link #unixNanos} converts from microseconds.
 *
 * @param switchNanos the instant at which the new version takes effect
 * @see "docs/internals/keyspace.md#time-rules-of-a-keyspace-change"
 */
public record KeyspaceSchedule(
    long oldVersion, long newVersion, boolean migrating, long switchNanos, long skewNanos) {
  /** How long to wait before shards are copied, once replicas accept only the new version. */
  private static final Duration COPY_DELAY = Duration.ofSeconds(2);

  /** Returns the schedule of a view's latest keyspace change. */
  public static KeyspaceSchedule of(ContractView view, NetworkSettings settings) {
    ContractMigration migration = view.migration();
    long version = view.keyspaceVersion();
    long latency = settings.eventPropagationLatency().toNanos();
    long skew = settings.clockSkew().toNanos();
    if (migration.isRunning()) {
      long switchNanos = plus(nanosOfSecond(migration.startedAt()), latency);
      return new KeyspaceSchedule(version - 1, version, /* migrating= */ true, switchNanos, skew);
    }
    if (migration.isAborted()) {
      long switchNanos = plus(nanosOfSecond(migration.abortedAt()), latency);
      return new KeyspaceSchedule(version + 1, version, /* migrating= */ false, switchNanos, skew);
    }
    return new KeyspaceSchedule(
        version, version, /* migrating= */ false, /* switchNanos= */ 0, /* skewNanos= */ 0);
  }

  /** Converts a Unix time from microseconds to nanoseconds. */
  public static long unixNanos(long unixMicros) {
    return Math.multiplyExact(unixMicros, 1_000L);
  }

  /** Returns the keyspace version (unsigned 64 bits) that a coordinator puts into its requests. */
  public long effectiveVersion(long nowUnixNanos) {
    return nowUnixNanos < switchNanos ? oldVersion : newVersion;
  }

  /** Returns whether a replica serves an operation that carries {@code version}. */
  public boolean acceptsOperation(long version, long nowUnixNanos) {
    if (version == newVersion) {
      return nowUnixNanos >= switchNanos - skewNanos || oldVersion == newVersion;
    }
    return version == oldVersion && nowUnixNanos <= plus(switchNanos, skewNanos);
  }

  /** Returns whether writes go to the old and the new replica set now. */
  public boolean needsJointQuorum(long nowUnixNanos) {
    return migrating && nowUnixNanos >= switchNanos;
  }

  /** Returns whether a new replica may have acknowledged a write by now. */
  public boolean mayHaveUsedJointQuorum(long nowUnixNanos) {
    return migrating && nowUnixNanos >= switchNanos - skewNanos;
  }

  /** Returns when copying begins, nanoseconds since the Unix epoch; empty unless migrating. */
  public OptionalLong copyStartUnixNanos() {
    return migrating ? OptionalLong.of(copyStart()) : OptionalLong.empty();
  }

  /** Returns whether a replica lets an operator of keyspace {@code version} copy its data now. */
  public boolean acceptsMigrationCopy(long version, long nowUnixNanos) {
    return migrating && version == newVersion && nowUnixNanos >= copyStart();
  }

  /**
   * Returns whether a replica serves a rebuild under keyspace {@code version}. It does so only
   * outside a migration. The reference implementation never does.
   */
  public boolean acceptsRefill(long version, long nowUnixNanos) {
    return !migrating && version == newVersion && acceptsOperation(version, nowUnixNanos);
  }

  private long copyStart() {
    return plus(plus(switchNanos, skewNanos), COPY_DELAY.toNanos());
  }

  /**
   * Converts Unix seconds to nanoseconds. The result saturates, because a valid time may be as late
   * as the year 9999, and nanoseconds overflow in 2262.
   */
  private static long nanosOfSecond(long seconds) {
    return seconds >= Long.MAX_VALUE / 1_000_000_000L ? Long.MAX_VALUE : seconds * 1_000_000_000L;
  }

  /** Adds two non-negative numbers, saturating at {@link Long#MAX_VALUE}. */
  private static long plus(long left, long right) {
    long sum = left + right;
    return sum < 0 ? Long.MAX_VALUE : sum;
  }
}
