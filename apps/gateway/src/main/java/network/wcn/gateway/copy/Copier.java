package network.wcn.gateway.copy;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.wcn.domain.Bytes;

/**
 * Moves items in batches of limited size. Writing an item twice has the same effect as writing it
 * once, so an interrupted copy can be repeated.
 */
public final class Copier {
  private static final int BATCH_ITEMS = 2000;
  private static final int BATCH_BYTES = 4 << 20;

  private record Identity(Item.Name name, Optional<Bytes> field) {}

  private final Target target;
  private final CopyReport report;
  private final Map<Identity, Item> batch = new LinkedHashMap<>();
  private final Map<Item.Name, Long> completeHashes = new HashMap<>();
  private Optional<Item> lastField = Optional.empty();
  private long batchBytes;

  private Copier(Target target, CopyReport report) {
    this.target = target;
    this.report = report;
  }

  public static void copy(Source source, Target target, CopyReport report) {
    Copier copier = new Copier(target, report);
    source.read(copier::add);
    copier.completeHash();
    copier.flush();
  }

  private void add(Item item) {
    if (item.expiry().filter(expiry -> expiry <= System.currentTimeMillis()).isPresent()) {
      report.expired(item.name(), item.field());
      return;
    }
    if (item.field().isEmpty() || !lastField.map(Item::name).equals(Optional.of(item.name()))) {
      completeHash();
    }
    lastField = item.field().map(_ -> item);
    batch.put(new Identity(item.name(), item.field()), item);
    batchBytes += item.sizeBytes();
    if (batch.size() >= BATCH_ITEMS || batchBytes >= BATCH_BYTES) {
      flush();
    }
  }

  /** A hash gets its TTL last. If it expired halfway, the remaining fields would never expire. */
  private void completeHash() {
    lastField.ifPresent(
        last -> last.keyExpiry().ifPresent(expiry -> completeHashes.put(last.name(), expiry)));
  }

  private void flush() {
    target.write(List.copyOf(batch.values()));
    target.expireHashes(Map.copyOf(completeHashes));
    batch.clear();
    completeHashes.clear();
    batchBytes = 0;
  }
}
