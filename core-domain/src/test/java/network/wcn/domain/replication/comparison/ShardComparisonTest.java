package network.wcn.domain.replication.comparison;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.comparison.ShardComparison.Effect;
import network.wcn.domain.replication.coordination.ReplicaGroup;
import org.junit.jupiter.api.Test;

/** Checks that neither a large shard nor a faulty replica can keep a node busy with one shard. */
class ShardComparisonTest {
  private static final ShardPage EQUAL = new ShardPage(1, List.of(), Optional.empty());

  private final ShardComparison comparison = new ShardComparison(new ShardId(1), 1_000);

  private static RecordKey key(int number) {
    Bytes field = Bytes.utf8("%05d".formatted(number));
    return new RecordKey.Field(ReplicaGroup.NAMESPACE, Bytes.empty(), field);
  }

  @Test
  void aPageThatDoesNotGoOnIsNoAnswer() {
    ShardPage whole = new ShardPage(1, List.of(), Optional.of(key(5)));
    Effect.Compare second =
        assertInstanceOf(
            Effect.Compare.class,
            comparison.onPages(comparison.begin().request(), List.of(whole, whole)));

    assertEquals(
        new Effect.Finished(false), comparison.onPages(second.request(), List.of(whole, EQUAL)));
  }

  @Test
  void aLargeShardWhoseLastRecordDiffersIsReadAboutTwice() {
    int records = 20_000;
    List<RecordKey> repaired = new ArrayList<>();
    int recordsRead = 0;

    Effect effect = comparison.begin();
    while (!(effect instanceof Effect.Finished)) {
      if (effect instanceof Effect.Compare(var request)) {
        int first = request.after().map(key -> numberOf(key) + 1).orElse(0);
        recordsRead += Math.min(request.limit(), records - first);
        List<ShardPage> pages =
            List.of(page(request, first, records), page(request, first, records - 1));
        effect = comparison.onPages(request, pages);
      } else if (effect instanceof Effect.Read(var read)) {
        repaired.add(read.recordKey());
        effect = comparison.onRead();
      }
    }

    assertEquals(new Effect.Finished(true), effect);
    assertEquals(List.of(key(records - 1)), repaired);
    assertEquals(2 * records + 1_000, recordsRead);
  }

  private static int numberOf(RecordKey key) {
    Bytes field = assertInstanceOf(RecordKey.Field.class, key).field();
    return Integer.parseInt(new String(field.unsafeArray(), StandardCharsets.UTF_8));
  }

  /** Returns the page of a replica that holds the records before {@code end}. */
  private static ShardPage page(ShardPage.Request request, int first, int end) {
    StoredRecord record =
        StoredRecord.value(Bytes.empty(), new Expiration(2_000), new RecordVersion(1));
    ShardPage.Builder page = new ShardPage.Builder(request);
    int next = first;
    while (next < end && page.add(key(next), record)) {
      next++;
    }
    return page.build();
  }

  @Test
  void manyRecordsThatOneReplicaHasMissedAreAllRepairedInOneTurn() {
    int reads = 0;
    Effect effect = comparison.begin();
    while (!(effect instanceof Effect.Finished)) {
      if (effect instanceof Effect.Compare(var request)) {
        ShardPage full =
            page(request, request.after().map(key -> numberOf(key) + 1).orElse(0), 5_000);
        effect = comparison.onPages(request, List.of(full, full, page(request, 0, 0)));
      } else {
        reads++;
        effect = comparison.onRead();
      }
    }

    assertEquals(5_000, reads);
  }

  @Test
  void inventedRecordsAreNotReadForEver() {
    Effect effect = comparison.begin();
    int reads = 0;
    int next = 0;
    while (!(effect instanceof Effect.Finished)) {
      if (effect instanceof Effect.Compare(var request)) {
        List<ShardPage.Entry> invented = new ArrayList<>();
        while (request.listed() && invented.size() < request.limit()) {
          invented.add(new ShardPage.Entry(key(next++), 7));
        }
        effect =
            comparison.onPages(
                request, List.of(EQUAL, new ShardPage(2, invented, Optional.of(key(++next)))));
      } else {
        reads++;
        effect = comparison.onRead();
      }
    }
    assertEquals(new Effect.Finished(false), effect);
    assertEquals(2_000, reads);
  }
}
