package network.wcn.simulator.workload;

import static network.wcn.simulator.run.SimulationException.require;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.draft.KeyDraft;
import network.wcn.domain.draft.LegacyTtl;
import network.wcn.domain.draft.MapDraft;
import network.wcn.domain.draft.RecordDraft;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.simulator.run.Guarantee;
import network.wcn.simulator.workload.UpdateChain.Link;

/**
 * A key whose single record describes its map: which update wrote the fields, how many there are,
 * and when they expire. Each update changes both the record and the map, so any read can detect a
 * partly applied update.
 */
final class DescribedMap {
  /** A field count that is large enough for range writes. */
  private static final int LARGE_FIELD_COUNT = 131;

  private static final int SHORT_LIVED_FIELDS = 3;

  final MapKey key;
  final UpdateChain chain = new UpdateChain();

  /**
   * Whether the map expires within moments. Clocks may differ by more than its TTL, so such a map
   * always has the same fields.
   */
  private final boolean isShortLived;

  /** For each update that keeps the fields and changes their TTL, the state that it changes. */
  private final Map<Link, Link> ttlChanges = new HashMap<>();

  private final Set<Link> seenExpired = new HashSet<>();
  private final Set<Link> keptAlive = new HashSet<>();
  private long minContentGeneration;

  /**
   * The content of the key's single record. {@code link} identifies the update, and {@code content}
   * is the value of each field.
   */
  record Description(Link link, Link content, int fieldCount, long expiryMillis) {
    static Description of(Optional<Bytes> value) {
      return value
          .map(bytes -> {
            ByteBuffer in = ByteBuffer.wrap(bytes.toArray());
            return new Description(
                new Link(in.getLong(), in.getLong()),
                new Link(in.getLong(), in.getLong()),
                in.getInt(),
                in.getLong());
          })
          .orElse(
              new Description(Link.FIRST, Link.FIRST, /* fieldCount= */ 0, /* expiryMillis= */ 0));
    }

    Bytes bytes() {
      ByteBuffer rest = ByteBuffer.allocate(Integer.BYTES + Long.BYTES);
      return link.bytes()
          .concat(content.bytes())
          .concat(Bytes.wrap(rest.putInt(fieldCount).putLong(expiryMillis).array()));
    }
  }

  DescribedMap(MapKey key, boolean isShortLived) {
    this.key = key;
    this.isShortLived = isShortLived;
  }

  /** Returns the generation of the oldest fields that a read which begins now may see. */
  long minContentGeneration() {
    return minContentGeneration;
  }

  void onApplied(Description description) {
    minContentGeneration = Math.max(minContentGeneration, description.content.generation());
    Optional.ofNullable(ttlChanges.get(description.link)).ifPresent(keptAlive::add);
    require(
        Collections.disjoint(keptAlive, seenExpired),
        Guarantee.DELETED_STAYS_DELETED,
        "a read has seen a map expire whose TTL an update has extended, by " + description);
  }

  /** Returns the plain writes by which a gateway of 0.6.0 would have stored this map. */
  List<Operation.Write> legacyWrites(long nowUnixMillis) {
    Expiration expiration = Expiration.ofUnixMillis(nowUnixMillis + Duration.ofDays(20).toMillis());
    RecordVersion version = new RecordVersion(nowUnixMillis * 1_000);
    Description description =
        new Description(Link.FIRST, Link.FIRST, /* fieldCount= */ 2, expiration.unixMillis());
    RecordKey single = new RecordKey.Single(key.namespace(), key.key());
    return List.of(
        new Operation.Set(LegacyTtl.noteOf(key), Bytes.empty(), expiration, version),
        new Operation.Set(
            key.field(Bytes.utf8("f0")), description.content.bytes(), expiration, version),
        new Operation.Set(
            key.field(Bytes.utf8("f1")), description.content.bytes(), expiration, version),
        new Operation.Set(single, description.bytes(), Expiration.NEVER, version));
  }

  /** Reads the whole key, and checks that the map matches its description. */
  Description check(KeyDraft draft) {
    Description description = Description.of(draft.single().value());
    MapDraft map = draft.map();
    List<Bytes> names = map.names();
    int expected = description.expiryMillis > draft.nowUnixMillis() ? description.fieldCount : 0;
    require(
        names.size() == expected,
        Guarantee.KEYS_ARE_ATOMIC,
        "%d fields at %d, but %s".formatted(names.size(), draft.nowUnixMillis(), description));
    if (names.size() < description.fieldCount) {
      seenExpired.add(description.link);
    }
    for (Bytes name : names) {
      RecordDraft field = map.field(name);
      require(
          Link.of(field.value()).equals(description.content)
              && field.expiration().orElseThrow().unixMillis() == description.expiryMillis
              && map.expiration().unixMillis() == description.expiryMillis,
          Guarantee.KEYS_ARE_ATOMIC,
          "a field of %s until %s, but %s"
              .formatted(Link.of(field.value()), field.expiration(), description));
    }
    return description;
  }

  /** Randomly replaces the map, deletes it or changes its TTL. */
  Description change(KeyDraft draft, SplittableRandom random) {
    Description old = Description.of(draft.single().value());
    Link next = chain.newSuccessorOf(old.link);
    MapDraft map = draft.map();
    // A TTL of two hours ends during most idle periods, unless it is extended.
    long lifetimeMillis =
        isShortLived
            ? random.nextLong(1, 1_500)
            : (random.nextBoolean() ? Duration.ofHours(2) : Duration.ofDays(20)).toMillis();
    Expiration expiration = Expiration.ofUnixMillis(draft.nowUnixMillis() + lifetimeMillis);
    Description description;
    if (random.nextInt(5) < 2 && map.exists()) {
      ttlChanges.put(next, old.link);
      description = new Description(next, old.content, old.fieldCount, expiration.unixMillis());
    } else {
      int count = isShortLived ? SHORT_LIVED_FIELDS : fieldCount(random);
      int first = isShortLived ? 0 : random.nextInt(4);
      List<Bytes> names =
          IntStream.range(first, first + count).mapToObj(i -> Bytes.utf8("f" + i)).toList();
      map.load(names);
      map.delete();
      names.forEach(name -> map.field(name).set(next.bytes(), Expiration.NEVER));
      description = new Description(next, next, count, expiration.unixMillis());
    }
    map.expire(expiration);
    draft.single().set(description.bytes(), Expiration.NEVER);
    return description;
  }

  private static int fieldCount(SplittableRandom random) {
    return random.nextInt(8) == 0 ? LARGE_FIELD_COUNT : random.nextInt(5);
  }
}
