package network.wcn.engine;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import network.wcn.port.storage.ExportCursor;
import network.wcn.port.storage.ExportedRecord;

/**
 * Reads the records of some ranges from one snapshot. Its pages grow, so that a short scan reads
 * little.
 */
final class RecordCursor implements ExportCursor {
  private static final int MIN_PAGE_ROWS = 16;
  private static final int MAX_PAGE_ROWS = 1_024;

  private final RowStore store;
  private final RowStore.View view;
  private final Runnable afterClose;
  private final Deque<KeyRange> ranges;
  private final Deque<RowStore.Row> rows = new ArrayDeque<>();
  private int pageRows = MIN_PAGE_ROWS;

  RecordCursor(RowStore store, List<KeyRange> ranges) {
    this(store, ranges, () -> {});
  }

  RecordCursor(RowStore store, List<KeyRange> ranges, Runnable afterClose) {
    this.store = store;
    this.ranges = new ArrayDeque<>(ranges);
    this.afterClose = afterClose;
    this.view = store.view();
  }

  @Override
  public Optional<ExportedRecord> next() {
    while (rows.isEmpty() && !ranges.isEmpty()) {
      RowStore.Page page = view.page(ranges.getFirst(), pageRows);
      ranges.removeFirst();
      page.rest().ifPresent(ranges::addFirst);
      rows.addAll(page.rows());
      pageRows = Math.min(2 * pageRows, MAX_PAGE_ROWS);
    }
    return Optional.ofNullable(rows.poll())
        .map(row -> new ExportedRecord(RowFormat.decodeKey(row.key()), store.decode(row)));
  }

  @Override
  public void close() {
    try {
      view.close();
    } finally {
      afterClose.run();
    }
  }
}
