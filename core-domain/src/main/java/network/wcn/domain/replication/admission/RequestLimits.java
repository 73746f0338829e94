package network.wcn.domain.replication.admission;

import java.time.Duration;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.CountedTtls;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.Retention;
import network.wcn.domain.record.TimeToLive;
import network.wcn.domain.record.TtlPolicy;
import network.wcn.domain.replication.ReplicaRequest;

/**
 * The limits on a request's size, version and TTL.
 *
 * @param maxTtlSeconds how far ahead an expiration may lie
 * @param maxVersionAheadSeconds how far ahead of our clock a version may lie
 * @param maxVersionBehindSeconds how far behind our clock a version may lie. This keeps a delayed
 *     write from undoing a delete: GC may have purged older tombstones
 * @param ttlLeewaySeconds how much the clocks of client and node may differ
 * @see "docs/internals/design.md#consistency"
 */
public record RequestLimits(
    long maxTtlSeconds,
    long maxVersionAheadSeconds,
    long maxVersionBehindSeconds,
    long ttlLeewaySeconds) {
  /**
   * The maximum size of key, field and value together. A frame has at most 8 MiB, and must also
   * hold the record's metadata.
   */
  public static final int MAX_RECORD_BYTES = (8 << 20) - 1_024;

  /** The maximum size for a compare-and-set, whose value is stored inside a decision log. */
  public static final int MAX_COMPARE_AND_SET_BYTES = MAX_RECORD_BYTES - 8_192;

  /**
   * The maximum age of a compare-and-set, so that a retry still finds the first outcome in the log.
   */
  public static final long MAX_COMPARE_AND_SET_AGE_SECONDS = 600;

  /** How long a conditional write can be repeated, with a margin for differences between clocks. */
  public static final long REPEATABLE_SECONDS = MAX_COMPARE_AND_SET_AGE_SECONDS + 300;

  /** How far the clock of a client may be ahead of a node's. */
  private static final long CLIENT_LEEWAY_SECONDS = 120;

  /** What a node accepts from clients: TTLs of up to 30 days, and versions of the last 22 hours. */
  public static final RequestLimits DEFAULT =
      new RequestLimits(
          TimeToLive.MAX.toSeconds(),
          CLIENT_LEEWAY_SECONDS,
          Retention.TOMBSTONE_TTL_SECONDS - 2 * 3_600,
          TtlPolicy.LEEWAY_SECONDS);

  /**
   * As {@link #DEFAULT}, but with versions of any age, because clients of a verified namespace do
   * their own read repair.
   */
  public static final RequestLimits OF_VERIFIED_NAMESPACE =
      new RequestLimits(
          DEFAULT.maxTtlSeconds, CLIENT_LEEWAY_SECONDS, Long.MAX_VALUE, CLIENT_LEEWAY_SECONDS);

  /**
   * What a database accepts from nodes: everything that a node with a correct clock accepts, and
   * versions of any age, which read repair writes.
   */
  public static final RequestLimits OF_DATABASE =
      new RequestLimits(
          DEFAULT.maxTtlSeconds,
          Retention.LEEWAY_SECONDS,
          Long.MAX_VALUE,
          Retention.LEEWAY_SECONDS);

  /**
   * As {@link #OF_DATABASE}, for a write whose TTL a node has checked against the network's
   * settings.
   */
  public static final RequestLimits OF_LONG_LIFETIMES =
      OF_DATABASE.withMaxTtl(TimeToLive.UNLIMITED);

  /**
   * What a database accepts in repairs and ballots. Their versions derive from stored records, and
   * may be in the future if those were written while the clocks were ahead. The limit of 100 years
   * moves with the clock, so there is always a higher version.
   */
  public static final RequestLimits OF_REPLICATION =
      new RequestLimits(
          Expiration.NEVER.unixSeconds(),
          Duration.ofDays(36_525).toSeconds(),
          Long.MAX_VALUE,
          Retention.LEEWAY_SECONDS);

  /** Returns these limits in a network whose records live for up to {@code maxTtl}. */
  public RequestLimits withMaxTtl(Duration maxTtl) {
    return new RequestLimits(
        Math.min(maxTtl.toSeconds(), Expiration.NEVER.unixSeconds()),
        maxVersionAheadSeconds,
        maxVersionBehindSeconds,
        ttlLeewaySeconds);
  }

  /** Returns the replica request for a write that a node has checked against its limits. */
  public static ReplicaRequest.Write replicaRequestFor(Operation.Write write, long nowUnixSeconds) {
    boolean hasLongTtl =
        switch (write) {
          case Operation.Set set -> DEFAULT.exceedsMaxTtl(set.expiration(), nowUnixSeconds);
          case Operation.SetExp change ->
              DEFAULT.exceedsMaxTtl(change.expiration(), nowUnixSeconds);
          case Operation.Del unused -> false;
        };
    return new ReplicaRequest.Write(write, hasLongTtl);
  }

  /** Returns why {@code operation} is refused at {@code nowUnixSeconds}, if it is. */
  public Optional<Refusal> check(Operation operation, long nowUnixSeconds) {
    Optional<Refusal> tooLarge = checkSize(operation);
    if (tooLarge.isPresent()) {
      return tooLarge;
    }
    return switch (operation) {
      case Operation.Read unused -> Optional.empty();
      case Operation.ListKeys unused -> Optional.empty();
      case Operation.Poll unused -> Optional.empty();
      case Operation.ReadWatched unused -> Optional.empty();
      case Operation.ReadKey unused -> Optional.empty();
      case Operation.CompareAndSet conditional ->
          forCompareAndSet()
              .check(conditional.write(), nowUnixSeconds)
              .or(() -> check(conditional.write().version(), conditional.ttls(), nowUnixSeconds));
      case Operation.UpdateKey update ->
          forCompareAndSet()
              .check(
                  update.id().time(),
                  update.change().latestExpiration().orElse(new Expiration(0)),
                  nowUnixSeconds)
              .or(() -> check(update.id().time(), update.change().ttls(), nowUnixSeconds));
      case Operation.Batch batch ->
          batch.parts().stream().flatMap(part -> check(part, nowUnixSeconds).stream()).findFirst();
      case Operation.Set set -> check(set.version(), set.expiration(), nowUnixSeconds);
      case Operation.SetExp setExp -> check(setExp.version(), setExp.expiration(), nowUnixSeconds);
      case Operation.Del del -> check(del.version(), nowUnixSeconds);
    };
  }

  private Optional<Refusal> check(RecordVersion time, CountedTtls ttls, long nowUnixSeconds) {
    return ttls.latestFrom(nowUnixSeconds * 1_000)
        .flatMap(latest -> forCompareAndSet().check(time, latest, nowUnixSeconds));
  }

  private RequestLimits forCompareAndSet() {
    return new RequestLimits(
        maxTtlSeconds, maxVersionAheadSeconds, MAX_COMPARE_AND_SET_AGE_SECONDS, ttlLeewaySeconds);
  }

  /**
   * Returns a refusal if {@code operation} is too large for any node. Clients check this
   * themselves, because the transport could not deliver such a request to a node.
   */
  public static Optional<Refusal> checkSize(Operation operation) {
    long size = sizeBytes(operation);
    int max = operation.isConditional() ? MAX_COMPARE_AND_SET_BYTES : MAX_RECORD_BYTES;
    return size <= max
        ? Optional.empty()
        : Optional.of(
            Refusal.invalid(
                "key, field and value have %d bytes together, but the limit is %d"
                    .formatted(size, max)));
  }

  /** Returns the size of the key, field and value of {@code operation} together. */
  public static long sizeBytes(Operation operation) {
    return switch (operation) {
      case Operation.Set set -> (long) set.recordKey().sizeBytes() + set.value().size();
      case Operation.CompareAndSet conditional -> sizeBytes(conditional.write());
      case Operation.Batch batch -> {
        long bytes = 0;
        for (Operation part : batch.parts()) {
          bytes += sizeBytes(part);
        }
        yield bytes;
      }
      case Operation.ReadKey(KeySelection selection) -> selection.sizeBytes();
      case Operation.UpdateKey update ->
          update.selection().sizeBytes() + update.change().sizeBytes();
      case Operation.ListKeys list -> list.prefix().size();
      case Operation.ReadWatched read -> read.selection().sizeBytes();
      case Operation.Poll(var unused, var poll) ->
          (long) Long.BYTES * (poll.added().size() + poll.removed().size());
      case Operation.OfRecord other -> other.recordKey().sizeBytes();
      case Operation.HCard count -> count.key().size();
      case Operation.HScan scan ->
          (long) scan.key().size() + scan.cursor().map(Bytes::size).orElse(0);
    };
  }

  private Optional<Refusal> check(
      RecordVersion version, Expiration expiration, long nowUnixSeconds) {
    if (exceedsMaxTtl(expiration, nowUnixSeconds)) {
      return Optional.of(
          Refusal.invalid(
              "the maximum TTL is %d s, but this record would expire at %s and the time is now %d"
                  .formatted(maxTtlSeconds, expiration, nowUnixSeconds)));
    }
    return check(version, nowUnixSeconds);
  }

  private Optional<Refusal> check(RecordVersion version, long nowUnixSeconds) {
    boolean isAhead =
        Long.compareUnsigned(version.unixSeconds(), nowUnixSeconds + maxVersionAheadSeconds) > 0;
    boolean isBehind =
        !version.isNone() && nowUnixSeconds - version.unixSeconds() > maxVersionBehindSeconds;
    if (!isAhead && !isBehind) {
      return Optional.empty();
    }
    return Optional.of(
        Refusal.invalid(
            "version %s µs is more than %d s %s this node's clock (%d s): synchronize the client's clock"
                .formatted(
                    version,
                    isAhead ? maxVersionAheadSeconds : maxVersionBehindSeconds,
                    isAhead ? "ahead of" : "behind",
                    nowUnixSeconds)));
  }

  private boolean exceedsMaxTtl(Expiration expiration, long nowUnixSeconds) {
    long maxExpirationSeconds =
        Math.min(nowUnixSeconds + maxTtlSeconds + ttlLeewaySeconds, Expiration.NEVER.unixSeconds());
    return Long.compareUnsigned(expiration.unixSeconds(), maxExpirationSeconds) > 0;
  }
}
