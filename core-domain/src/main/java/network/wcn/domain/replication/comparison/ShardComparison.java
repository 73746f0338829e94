package network.wcn.domain.replication.comparison;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordOrder;
import network.wcn.domain.replication.coordination.Coordination;

/**
 * Compares the replicas of one shard and repairs records that differ, even if nobody reads them
 * (anti-entropy).
 *
 * <p>Replicas send a hash for each page of records. Where the hashes differ they list the page's
 * records, and those that are not the same everywhere are read one after another through an
 * ordinary {@link Coordination}. So deletions spread like values, and the rules for old values are
 * those of reads.
 *
 * <p>After the first difference, a hash covers only as many records as a list. Else replicas would
 * hash the rest of the shard again after every list, and the work would grow with its square.
 *
 * <p>Only one request or read runs at a time.
 */
public final class ShardComparison {
  /** Records under one hash: nearly always the whole shard. */
  private static final int HASHED_RECORDS = 100_000;

  /** Records per list: about 60 kB. */
  private static final int LISTED_RECORDS = 1_000;

  /**
   * The most records to read that only one replica lists, since a faulty one could invent any
   * number. The rest is left to the shard's next turn, and to full repair.
   */
  private static final int MAX_LONE_RECORDS = 2_000;

  /** What a comparison wants done next. */
  public sealed interface Effect {
    /** Ask every replica for a page and report all of them at once. */
    record Compare(ShardPage.Request request) implements Effect {}

    /** Carry out a read and report that it has ended, well or not. */
    record Read(Operation.RecordRead read) implements Effect {}

    /**
     * Nothing is left to do.
     *
     * @param isCompared whether the whole shard was; else too few replicas answered, or too much
     *     differed
     */
    record Finished(boolean isCompared) implements Effect {}
  }

  private final ShardId shard;
  private final long nowUnixSeconds;
  private final Deque<Difference> differing = new ArrayDeque<>();
  private Optional<RecordKey> after = Optional.empty();
  private int hashedRecords = HASHED_RECORDS;
  private boolean atEnd;
  private int loneRecords;

  /** A record that differs, and whether only one replica lists it. */
  private record Difference(RecordKey key, boolean isLone) {}

  /**
   * Prepares a comparison.
   *
   * @param nowUnixSeconds the time at which all replicas decide what has expired
   */
  public ShardComparison(ShardId shard, long nowUnixSeconds) {
    this.shard = shard;
    this.nowUnixSeconds = nowUnixSeconds;
  }

  public Effect.Compare begin() {
    return compare(false);
  }

  private Effect.Compare compare(boolean listed) {
    return new Effect.Compare(
        new ShardPage.Request(
            shard, after, listed ? LISTED_RECORDS : hashedRecords, listed, nowUnixSeconds));
  }

  /** Takes the pages of all replicas that answered and returns the next effect. */
  public Effect onPages(ShardPage.Request request, List<ShardPage> answers) {
    List<ShardPage> pages = answers.stream().filter(page -> page.isAnswerTo(request)).toList();
    if (pages.size() < 2) {
      return new Effect.Finished(false); // Nobody to compare with: the next visit will do it.
    }
    boolean equal = pages.stream().distinct().count() == 1;
    if (!equal && !request.listed()) {
      hashedRecords = LISTED_RECORDS;
      return compare(true);
    }
    Optional<RecordKey> end =
        pages.stream().flatMap(page -> page.coveredUntil().stream()).min(RecordOrder.INSTANCE);
    if (!equal) {
      differing.addAll(differences(pages, end));
    }
    atEnd = end.isEmpty();
    after = end;
    return next();
  }

  /** Returns the records up to {@code end} that not all pages have alike. */
  private static List<Difference> differences(List<ShardPage> pages, Optional<RecordKey> end) {
    SortedMap<RecordKey, Map<Long, Integer>> hashes = new TreeMap<>(RecordOrder.INSTANCE);
    for (ShardPage page : pages) {
      for (ShardPage.Entry entry : page.records()) {
        hashes
            .computeIfAbsent(entry.key(), _ -> new LinkedHashMap<>())
            .merge(entry.hash(), 1, Integer::sum);
      }
    }
    List<Difference> differing = new ArrayList<>();
    hashes.forEach((key, counts) -> {
      boolean isCovered = end.isEmpty() || RecordOrder.INSTANCE.compare(key, end.get()) <= 0;
      if (isCovered && !counts.containsValue(pages.size())) {
        differing.add(new Difference(key, counts.size() == 1 && counts.containsValue(1)));
      }
    });
    return differing;
  }

  /** Notes that a read has ended and returns the next effect. */
  public Effect onRead() {
    return next();
  }

  private Effect next() {
    if (!differing.isEmpty()) {
      Difference next = differing.remove();
      if (next.isLone() && ++loneRecords > MAX_LONE_RECORDS) {
        return new Effect.Finished(false);
      }
      return new Effect.Read(new Operation.Get(next.key()));
    }
    return atEnd ? new Effect.Finished(true) : compare(false);
  }
}
