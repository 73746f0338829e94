package network.wcn.engine;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.GcCutoff;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.Retention;
import network.wcn.domain.record.StoredRecord;
import network.wcn.port.storage.StoreException;

/**
 * Removes records a page at a time, so that writes can run in between. The caller excludes other
 * writers during each call.
 */
final class Sweeper {
  private static final int PAGE_ROWS = 2_000;

  private final RowStore store;
  private final AtomicLong removed = new AtomicLong();

  Sweeper(RowStore store) {
    this.store = store;
  }

  long removed() {
    return removed.get();
  }

  /** Deletes the first page of {@code range}, and returns the rest. */
  Optional<KeyRange> delete(KeyRange range) {
    RowStore.Page page = firstPage(range);
    write(Map.of(), page.rows().stream().map(RowStore.Row::key).collect(Collectors.toSet()));
    return page.rest();
  }

  /** Runs GC on the first page of {@code range}, and returns the rest. Damaged rows stay. */
  Optional<KeyRange> collect(KeyRange range, GcCutoff cutoff, Consumer<StoreException> onDamage) {
    if (cutoff.equals(GcCutoff.NONE)) {
      return Optional.empty();
    }
    RowStore.Page page = firstPage(range);
    Map<Bytes, StoredRecord> emptied = new HashMap<>();
    Set<Bytes> deletes = new HashSet<>();
    for (RowStore.Row row : page.rows()) {
      try {
        RecordHeader header = store.decode(row).header();
        switch (cutoff.verdictOn(header)) {
          case KEEP -> {}
          case DROP_PAYLOAD ->
              emptied.put(
                  row.key(), new StoredRecord(Retention.withoutPayload(header), Bytes.empty()));
          case REMOVE -> deletes.add(row.key());
        }
      } catch (StoreException damage) {
        onDamage.accept(damage);
      }
    }
    write(emptied, deletes);
    return page.rest();
  }

  private RowStore.Page firstPage(KeyRange range) {
    try (RowStore.View view = store.view()) {
      return view.page(range, PAGE_ROWS);
    }
  }

  private void write(Map<Bytes, StoredRecord> puts, Set<Bytes> deletes) {
    if (!puts.isEmpty() || !deletes.isEmpty()) {
      store.write(puts, deletes);
      removed.addAndGet(deletes.size());
    }
  }
}
