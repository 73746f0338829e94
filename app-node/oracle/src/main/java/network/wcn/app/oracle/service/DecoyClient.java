package network.wcn.app.oracle.service;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.audit.Audit;
import network.wcn.domain.audit.HiddenAudit;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.TimeToLive;
import network.wcn.wire.identity.SecretKey;

/**
 * Generates the records for hidden audits of one operator, so that they look like the writes of an
 * ordinary application. Each decoy has a fresh private namespace, one forwarding operator, and its
 * own style of keys, typical size and TTL.
 *
 * <p>All its records are read after the same delay, and it stops writing before the first read. So
 * an operator that recognizes a read learns nothing about future writes, and has already had to
 * keep a record for the whole delay. Thread-safe.
 */
final class DecoyClient {
  private static final long MAX_ACTIVE_SECONDS = 2 * 3_600;
  private static final List<Long> USUAL_TTL_SECONDS =
      List.of(600L, 1_800L, 3_600L, 6 * 3_600L, 86_400L, 7 * 86_400L, 30 * 86_400L);
  private static final List<String> KEY_PREFIXES =
      List.of("", "session:", "user:", "cache:", "token:");
  private static final int MIN_VALUE_BYTES = 32;
  private static final int MAX_TYPICAL_VALUE_BYTES = 16 << 10;

  /** The first byte of a value that a client has encrypted. The rest of it looks random. */
  private static final Bytes ENCRYPTION_FORMAT = Bytes.of((byte) 2);

  /** With 256 operators, an operator holds about one key in 52. */
  private static final int MAX_KEY_DRAWS = 2_000;

  private final Random random;
  private final SecretKey owner;
  private final Namespace namespace;
  private final int forwarder;
  private final long delaySeconds;
  private final long activeUntil;
  private final long ttlSeconds;
  private final int typicalValueBytes;
  private final boolean usesMaps;
  private final Supplier<Bytes> keys;

  DecoyClient(int forwarder, Duration maxDelay, long nowUnixSeconds, Random random) {
    this.random = random;
    this.forwarder = forwarder;
    this.owner = new SecretKey(randomBytes(SecretKey.SIZE_BYTES));
    this.namespace = Namespace.ofKey(owner.publicKey());
    this.delaySeconds = Audit.delaySeconds(random.nextDouble(), maxDelay.toSeconds());
    this.activeUntil =
        nowUnixSeconds + Math.min(delaySeconds, random.nextLong(MAX_ACTIVE_SECONDS) + 1);
    this.ttlSeconds = drawTtlSeconds(delaySeconds + HiddenAudit.MIN_REMAINING_TTL_SECONDS);
    this.typicalValueBytes = (int) logUniform(MIN_VALUE_BYTES, MAX_TYPICAL_VALUE_BYTES);
    this.usesMaps = random.nextInt(3) == 0;
    this.keys = drawKeyStyle();
  }

  SecretKey owner() {
    return owner;
  }

  int forwarder() {
    return forwarder;
  }

  long delaySeconds() {
    return delaySeconds;
  }

  boolean isActive(long nowUnixSeconds) {
    return nowUnixSeconds < activeUntil;
  }

  /** Returns a record to write now, or empty if the operator in {@code slot} holds no shard. */
  Optional<Operation.Set> newWrite(ClusterView view, int slot, RecordVersion now) {
    return Stream.generate(keys)
        .limit(MAX_KEY_DRAWS)
        .filter(key -> view.primaryReplicas(ShardId.of(key)).contains(slot))
        .findFirst()
        .map(key -> newRecord(key, now));
  }

  private Operation.Set newRecord(Bytes key, RecordVersion now) {
    return new Operation.Set(
        usesMaps
            ? new RecordKey.Field(namespace, key, keys.get())
            : new RecordKey.Single(namespace, key),
        ENCRYPTION_FORMAT.concat(
            randomBytes(typicalValueBytes + random.nextInt(typicalValueBytes))),
        new Expiration(now.unixSeconds() + ttlSeconds + 1), // Real clients round up too.
        now);
  }

  private long drawTtlSeconds(long minSeconds) {
    return random.nextInt(4) == 0
        ? logUniform(minSeconds, TimeToLive.MAX.toSeconds())
        : pick(USUAL_TTL_SECONDS.stream().filter(ttl -> ttl >= minSeconds).toList());
  }

  /**
   * Returns a key generator of a random style. Keys have at most 64 bytes, which is the limit of
   * the sample format.
   */
  private Supplier<Bytes> drawKeyStyle() {
    String prefix = pick(KEY_PREFIXES);
    int idBytes = random.nextInt(8, 25);
    return pick(
        List.<Supplier<Bytes>>of(
            () -> randomBytes(2 * idBytes),
            () -> Bytes.utf8(randomBytes(32).toHex()),
            () -> Bytes.utf8(prefix + randomBytes(idBytes).toHex()),
            () -> Bytes.utf8(prefix + randomUuid()),
            () -> Bytes.utf8(prefix + random.nextLong(Long.MAX_VALUE))));
  }

  /** Returns a version 4 UUID, as an application would use. */
  private UUID randomUuid() {
    return new UUID(
        (random.nextLong() & ~0xf000L) | 0x4000L, (random.nextLong() >>> 2) | Long.MIN_VALUE);
  }

  private long logUniform(long min, long max) {
    return Math.round(min * Math.pow((double) max / min, random.nextDouble()));
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private Bytes randomBytes(int sizeBytes) {
    byte[] bytes = new byte[sizeBytes];
    random.nextBytes(bytes);
    return Bytes.wrap(bytes);
  }
}
