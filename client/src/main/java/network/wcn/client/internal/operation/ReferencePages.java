package network.wcn.client.internal.operation;

import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import network.wcn.client.OperationException;
import network.wcn.client.internal.Failures;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.FieldOrder;
import network.wcn.domain.replication.reads.PageLimits;

/**
 * Mends the pages that a node of the reference returns if its replicas differ. They are in another
 * order than cursors follow, and can be empty although more fields follow.
 */
final class ReferencePages {
  private static final int WIDENING_FACTOR = 16;

  private ReferencePages() {}

  static CompletableFuture<Answer> read(
      Operation.HScan scan, Function<Operation, CompletableFuture<Answer>> send) {
    return read(scan, Math.max(1, scan.count()), send);
  }

  private static CompletableFuture<Answer> read(
      Operation.HScan scan, int wanted, Function<Operation, CompletableFuture<Answer>> send) {
    return send.apply(scan)
        .thenCompose(answer -> {
          MapPage page = ((Answer.Page) answer).page();
          return page.entries().isEmpty() && page.hasNext()
              ? read(wider(scan), wanted, send)
              : CompletableFuture.completedFuture(new Answer.Page(firstOf(page, wanted)));
        });
  }

  private static Operation.HScan wider(Operation.HScan scan) {
    if (scan.count() >= PageLimits.MAX_ENTRIES_OF_REFERENCE) {
      throw Failures.of(
          OperationException.Kind.NETWORK,
          "the replicas differ in too many fields for a node of the reference; use a wcn-java node");
    }
    int count =
        Math.min(Math.max(1, scan.count()) * WIDENING_FACTOR, PageLimits.MAX_ENTRIES_OF_REFERENCE);
    return new Operation.HScan(scan.mapKey(), count, scan.cursor());
  }

  private static MapPage firstOf(MapPage page, int count) {
    List<MapEntry> entries =
        page.entries().stream()
            .sorted(Comparator.comparing(MapEntry::field, FieldOrder.INSTANCE))
            .limit(count)
            .toList();
    return new MapPage(entries, page.hasNext() || entries.size() < page.entries().size());
  }
}
