package network.wcn.domain.repair;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import network.wcn.domain.Bytes;
import network.wcn.domain.Sha256;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.keyspace.KeyPosition;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordOrder;
import network.wcn.domain.record.Retention;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.listing.KeyScan;
import network.wcn.domain.replication.reads.RecordHasher;

/**
 * Reads a database's records for a {@link RepairSession}, one bounded page at a time.
 *
 * <p>A <em>long key</em> cannot end a page, because a range with such bounds would not fit into a
 * message. Its record is therefore in no bucket, but is hashed and read alone, by the key's digest.
 *
 * @param pageRecords how many records a page has at most
 */
public record RepairScan(KeyScan.Records records, int pageRecords) {
  /** With eight records in each bucket, comparing costs little more than a byte per record. */
  public static final int PAGE_RECORDS = 8_192;

  static final int BUCKETS = 1_024;

  private static final long MAX_HASHED_BYTES = 32 << 20;
  private static final long MAX_SENT_BYTES = 1 << 20;
  private static final int MAX_SHORT_KEY_BYTES = 1 << 20;

  /** The size of a record's header and namespace, roughly. */
  private static final int OVERHEAD_BYTES = 60;

  /** A request may ask for a page of at most this many times the usual size. */
  private static final int MAX_SCALE = 2;

  /**
   * Returns whether repair covers this record. Paxos ballots and the nodes' own records differ
   * between replicas by design.
   */
  static boolean isReplicated(RecordKey key) {
    return !key.namespace().equals(Namespace.OF_BALLOTS)
        && !key.namespace().equals(Namespace.OF_NODES);
  }

  private static boolean isLong(RecordKey key) {
    return key.sizeBytes() > MAX_SHORT_KEY_BYTES;
  }

  private static Bytes digestOf(RecordKey key) {
    Bytes field =
        key instanceof RecordKey.Field fieldKey ? Sha256.of(fieldKey.field()) : Bytes.empty();
    return Sha256.of(key.namespace().toBytes(), Sha256.of(key.key()), field);
  }

  /** Returns the hashes of the first page of the requested range. */
  public RepairReply.Hashes hash(RepairRequest.Hash request) {
    long now = request.nowUnixSeconds();
    int scale = Math.clamp(request.scale(), 1, MAX_SCALE);
    Page page = new Page(scale * pageRecords, scale * MAX_HASHED_BYTES);
    Map<Integer, Long> sums = new HashMap<>();
    Map<Bytes, Long> ofLongKeys = new HashMap<>();
    LongSummaryStatistics heldTombstoneBytes = new LongSummaryStatistics();
    walk(
        request.range(),
        (key, record) -> {
          if (!page.add(key, record)) {
            return false;
          }
          if (RecordRepair.isCompared(key, record, now, request.gcHorizonSeconds())) {
            RecordHasher hash = new RecordHasher();
            hash.add(
                key, record.header(), record.isLive(now) ? record.payload() : Bytes.empty(), now);
            if (isLong(key)) {
              ofLongKeys.put(digestOf(key), hash.value());
            } else {
              sums.merge(bucketOf(key), hash.value(), Long::sum);
            }
            heldTombstoneBytes.accept(
                record.isLive(now) || !Retention.isDayOld(record.header(), now)
                    ? 0
                    : key.sizeBytes() + OVERHEAD_BYTES);
          }
          return true;
        });
    return new RepairReply.Hashes(
        sums, page.count, heldTombstoneBytes.getSum(), page.cutAt, ofLongKeys);
  }

  /** Returns the first records of the requested buckets, or that of the long key. */
  public RepairReply.Rows read(RepairRequest.Read request) {
    Set<Integer> buckets = new HashSet<>(request.buckets());
    Page page = new Page(pageRecords, MAX_SENT_BYTES);
    List<RepairReply.Row> rows = new ArrayList<>();
    walk(
        request.range(),
        (key, record) -> {
          if (isLong(key)
              && request.longKey().filter(wanted -> wanted.equals(digestOf(key))).isPresent()) {
            rows.add(new RepairReply.Row(key, record));
            return false;
          }
          if (isLong(key) || !buckets.contains(bucketOf(key))) {
            return true;
          }
          boolean fits = page.add(key, record);
          if (fits) {
            rows.add(new RepairReply.Row(key, record));
          }
          return fits;
        });
    return new RepairReply.Rows(rows, page.cutAt.isPresent());
  }

  private static int bucketOf(RecordKey key) {
    long field = key instanceof RecordKey.Field fieldKey ? KeyPosition.of(fieldKey.field()) : 0;
    return Math.floorMod(KeyPosition.of(key.key()) + field, BUCKETS);
  }

  /** Passes the replicated records of a range to {@code visitor}, until it returns false. */
  private void walk(RepairRange range, BiPredicate<RecordKey, StoredRecord> visitor) {
    int first = range.after().map(key -> ShardId.of(key.key()).index()).orElse(0);
    int last = range.until().map(key -> ShardId.of(key.key()).index()).orElse(ShardId.COUNT);
    boolean[] shouldContinue = {true};
    for (ShardSet.Range run : runsOf(range)) {
      if (shouldContinue[0] && run.last().index() >= first && run.first().index() <= last) {
        Optional<RecordKey> after = range.after().filter(unused -> run.first().index() <= first);
        Optional<RecordKey> until = range.until().filter(unused -> run.last().index() >= last);
        records.walk(
            run,
            after,
            (key, record) -> {
              boolean isPastEnd =
                  until.isPresent() && RecordOrder.INSTANCE.compare(key, until.get()) > 0;
              boolean isSkipped =
                  !isReplicated(key) || (after.isPresent() && key.equals(after.get()));
              shouldContinue[0] = !isPastEnd && (isSkipped || visitor.test(key, record));
              return shouldContinue[0];
            });
      }
    }
  }

  /**
   * Returns the runs of consecutive shards to scan. Each run costs a seek, so if there are
   * thousands and the whole database fits into one page, a single scan filters out the empty runs.
   */
  private List<ShardSet.Range> runsOf(RepairRange range) {
    List<ShardSet.Range> runs = range.shards().ranges();
    if (runs.size() < BUCKETS || range.after().isPresent()) {
      return runs;
    }
    Page page = new Page(pageRecords, MAX_HASHED_BYTES);
    NavigableSet<ShardId> occupied = new TreeSet<>();
    records.walk(
        ShardSet.ALL.ranges().getFirst(),
        Optional.empty(),
        (key, record) -> {
          occupied.add(ShardId.of(key.key()));
          return page.add(key, record);
        });
    return page.cutAt.isPresent()
        ? runs
        : runs.stream()
            .filter(run -> !occupied.subSet(run.first(), true, run.last(), true).isEmpty())
            .toList();
  }

  /** Counts records until a limit is reached. All fit until one can end the page. */
  private static final class Page {
    private final int maxCount;
    private long bytesLeft;
    private int count;
    private Optional<RecordKey> last = Optional.empty();
    private Optional<RecordKey> cutAt = Optional.empty();

    Page(int maxCount, long maxBytes) {
      this.maxCount = maxCount;
      this.bytesLeft = maxBytes;
    }

    boolean add(RecordKey key, StoredRecord record) {
      bytesLeft -= key.sizeBytes() + record.payload().size() + OVERHEAD_BYTES;
      if (last.isPresent() && (count >= maxCount || bytesLeft < 0)) {
        cutAt = last;
        return false;
      }
      count++;
      last = isLong(key) ? last : Optional.of(key);
      return true;
    }
  }
}
