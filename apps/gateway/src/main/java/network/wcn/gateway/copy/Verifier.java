package network.wcn.gateway.copy;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.wcn.domain.Bytes;

/**
 * A {@link Target} that compares each item with the copy instead of writing it.
 *
 * <p>In a file, any line of a hash or set can have the TTL of the whole key. A field whose copy is
 * missing, or differs only in that TTL, may therefore be right. Such fields are judged when their
 * key {@linkplain #endCollection ends}.
 */
public final class Verifier implements Target {
  /**
   * The allowed TTL difference. Old servers report only relative TTLs, and the fields of a large
   * hash expire in whole seconds.
   */
  private static final long TOLERANCE_MILLIS = 2_000;

  /** The memory for the names of postponed fields. Further fields are only counted. */
  private static final int MAX_POSTPONED_BYTES = 16 << 20;

  private static final int FIELD_OVERHEAD_BYTES = 64;
  private static final String MISSING = "missing";
  private static final String TTL = "TTL";

  /** What the copy of a postponed field was like. */
  private record Found(boolean exists, Optional<Long> keyExpiry) {}

  /** Postponed fields of one key that will get the same verdict. */
  private static final class Fields {
    private final List<Bytes> names = new ArrayList<>();
    private final long firstLookupMillis;
    private long count;

    Fields(long firstLookupMillis) {
      this.firstLookupMillis = firstLookupMillis;
    }
  }

  private final Lookup target;
  private final CopyReport report;
  private final boolean mayOmitKeyTtls;
  private final InstantSource clock;
  private final Map<Item.Name, Map<Found, Fields>> postponed = new HashMap<>();
  private long postponedBytes;

  /** {@code mayOmitKeyTtls} is what the {@link Source} says of itself. */
  public Verifier(Lookup target, CopyReport report, boolean mayOmitKeyTtls) {
    this(target, report, mayOmitKeyTtls, InstantSource.system());
  }

  Verifier(Lookup target, CopyReport report, boolean mayOmitKeyTtls, InstantSource clock) {
    this.clock = clock;
    this.target = target;
    this.report = report;
    this.mayOmitKeyTtls = mayOmitKeyTtls;
  }

  @Override
  public void write(List<Item> items) {
    Iterator<Optional<Item>> found = target.find(items).iterator();
    long soon = clock.millis() + TOLERANCE_MILLIS;
    for (Item item : items) {
      Optional<Item> copy = found.next();
      Optional<String> difference = differenceOf(item, copy);
      if (difference.isEmpty()) {
        report.verified(1);
      } else if (copy.isEmpty() && item.expiresBy(soon)) {
        report.expired(item.name(), item.field());
      } else if (mayOmitKeyTtls && dependsOnKeyTtl(item, copy)) {
        postpone(item, new Found(copy.isPresent(), copy.flatMap(Item::keyExpiry)));
      } else {
        report.differs(item.name(), item.field(), difference.get(), 1);
      }
    }
  }

  private Optional<String> differenceOf(Item item, Optional<Item> copy) {
    if (copy.isEmpty()) {
      return Optional.of(MISSING);
    }
    if (!copy.get().value().equals(item.value())) {
      return Optional.of("value");
    }
    return matches(item.keyExpiry(), copy.get().keyExpiry())
            && matches(item.expiry(), copy.get().expiry())
        ? Optional.empty()
        : Optional.of(TTL);
  }

  private boolean matches(Optional<Long> original, Optional<Long> copy) {
    if (original.isEmpty() || copy.isEmpty()) {
      return original.equals(copy);
    }
    long longerMillis = copy.get() - original.get();
    return longerMillis <= TOLERANCE_MILLIS
        && (longerMillis >= -TOLERANCE_MILLIS || target.shortensTtls());
  }

  /** Returns whether another TTL of the item's hash or set would explain its difference. */
  private boolean dependsOnKeyTtl(Item item, Optional<Item> copy) {
    if (item.type() == Item.Type.STRING) {
      return false;
    }
    return copy.isEmpty()
        || differenceOf(item.withExpiries(copy.get().keyExpiry(), item.fieldExpiry()), copy)
            .isEmpty();
  }

  private void postpone(Item item, Found found) {
    Fields fields =
        postponed
            .computeIfAbsent(item.name(), _ -> new LinkedHashMap<>())
            .computeIfAbsent(found, _ -> new Fields(clock.millis()));
    fields.count++;
    Bytes name = item.field().orElseThrow();
    if (postponedBytes + sizeBytes(name) <= MAX_POSTPONED_BYTES) {
      postponedBytes += sizeBytes(name);
      fields.names.add(name);
    }
  }

  private static long sizeBytes(Bytes name) {
    return (long) name.size() + FIELD_OVERHEAD_BYTES;
  }

  /** Does nothing, because each item's key expiration is compared. */
  @Override
  public void expireCollections(List<Item> samples) {}

  @Override
  public void endCollection(Item.Name name, Optional<Long> expiry) {
    Map<Found, Fields> ofKey = postponed.remove(name);
    if (ofKey != null) {
      ofKey.forEach((found, fields) -> judge(name, expiry, found, fields));
    }
  }

  private void judge(Item.Name name, Optional<Long> expiry, Found found, Fields fields) {
    postponedBytes -= fields.names.stream().mapToLong(Verifier::sizeBytes).sum();
    // As for any item, the copy may expire a little early, and expired keys are not compared.
    long expiredBy = found.exists ? fields.firstLookupMillis : clock.millis() + TOLERANCE_MILLIS;
    if (found.exists && matches(expiry, found.keyExpiry)) {
      report.verified(fields.count);
    } else if (expiry.filter(time -> time <= expiredBy).isEmpty()) {
      String difference = found.exists ? TTL : MISSING;
      fields.names.forEach(field -> report.differs(name, Optional.of(field), difference, 1));
      if (fields.count > fields.names.size()) {
        report.differs(name, Optional.empty(), difference, fields.count - fields.names.size());
      }
    }
  }
}
