package network.wcn.domain.replication.reads;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.FieldFilter;
import network.wcn.domain.record.FieldOrder;
import network.wcn.domain.record.FieldVisitor;
import network.wcn.domain.record.MapHeader;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordReader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.harness.Seeds;
import org.junit.jupiter.api.Test;

class FieldScannerTest implements RecordReader {
  private static final MapKey MAP = new MapKey(Namespace.OF_NODES, Bytes.utf8("map"));
  private static final PageLimits LIMITS = new PageLimits(3, 1, 1_000);

  private final NavigableMap<Bytes, RecordHeader> fields = new TreeMap<>(FieldOrder.INSTANCE);
  private final FieldSummaries summaries = new FieldSummaries(4);
  private Runnable duringScan = () -> {};
  private long version;
  private int visited;

  private static Bytes name(int field) {
    return Bytes.utf8("f" + field);
  }

  private void store(int field, Expiration expiration) {
    RecordHeader header =
        StoredRecord.value(Bytes.empty(), expiration, new RecordVersion(++version)).header();
    fields.put(name(field), header);
    summaries.onStored(MAP.field(name(field)), header);
  }

  private ReplicaMetadata.OfFields expiringBefore(
      long second, FieldSummaries cache, Optional<Bytes> after) {
    return new FieldScanner(
            new FieldFilter(MapHeader.NONE, RecordVersion.NONE, second, 0), LIMITS, cache)
        .scan(this, MAP, after);
  }

  @Test
  void aSecondScanReadsOnlyTheSegmentsThatMayMatch() {
    IntStream.range(0, 400).forEach(field -> store(field, Expiration.NEVER));
    var _ = expiringBefore(100, summaries, Optional.empty());
    store(7, Expiration.NEVER);
    store(200, new Expiration(50));
    visited = 0;

    assertThat(expiringBefore(100, summaries, Optional.empty()))
        .isEqualTo(
            new ReplicaMetadata.OfFields(
                new RecordVersion(402), List.of(name(200)), false, Optional.empty()));
    assertThat(visited).isEqualTo(4);
  }

  @Test
  void aWriteThatAScanHasMissedIsFoundByTheNext() {
    IntStream.range(0, 8).forEach(field -> store(field, Expiration.NEVER));
    duringScan =
        () -> {
          store(1, new Expiration(50));
          duringScan = () -> {};
        };

    assertThat(expiringBefore(100, summaries, Optional.empty()).names()).isEmpty();
    assertThat(expiringBefore(100, summaries, Optional.empty()).names()).containsExactly(name(1));
  }

  @Test
  void theCacheNeverChangesWhichFieldsAreFound() {
    SplittableRandom random = new SplittableRandom(Seeds.first(1));
    for (int step = 0; step < 5_000; step++) {
      store(
          random.nextInt(60),
          random.nextInt(12) == 0 ? new Expiration(random.nextInt(1, 100)) : Expiration.NEVER);
      fields.remove(name(random.nextInt(200)));
      long before = random.nextInt(100);
      Optional<Bytes> after =
          Optional.of(name(random.nextInt(60))).filter(_ -> random.nextBoolean());

      assertThat(expiringBefore(before, summaries, after).names())
          .isEqualTo(expiringBefore(before, new FieldSummaries(), after).names());
    }
  }

  @Override
  public Optional<StoredRecord> read(RecordKey key) {
    throw new AssertionError("a scan reads no values");
  }

  @Override
  public Optional<RecordHeader> readHeader(RecordKey key) {
    throw new AssertionError("a scan looks nothing up");
  }

  @Override
  public void visitMap(MapKey map, Optional<Bytes> after, FieldVisitor visitor) {
    var snapshot = new TreeMap<>(after.map(cursor -> fields.tailMap(cursor, false)).orElse(fields));
    duringScan.run();
    for (var field : snapshot.entrySet()) {
      visited++;
      if (!visitor.visit(field.getKey(), field.getValue(), 0, Bytes::empty)) {
        return;
      }
    }
  }
}
