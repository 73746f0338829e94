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
 * <p>Replicas send a hash for each page of records. Where the hashes differ, they list the page's
 * records. Each record that differs is then read through an ordinary {@link Coordination}, whose
 * read repair fixes it. Tombstones therefore spread like values, and old values follow the same
 * rules as in a client's read.
 *
 * <p>After the first difference, a hash covers only as many records as a list. Otherwise replicas
 * would hash the rest of the shard again after every list, which takes quadratic time.
 *
 * <p>Only one request or read runs at a time.
 */
public final class ShardComparison {
  /** How many records one hash covers. This is nearly always the whole shard. */
  private static final int HASHED_RECORDS = 100_000;

  /** Records per list: about 60 kB. */
  private static final int LISTED_RECORDS = 1_000;

  /**
   * The limit on reads of records that only one replica lists, since a faulty replica could invent
   * any number of them. The rest is left to the shard's next comparison, and to full repair.
   */
  private static final int MAX_LONE_RECORDS = 2_000;

  /** The next action for the caller. */
  public sealed interface Effect {
    /**
     * Request a page from every replica, and pass all replies to {@link ShardComparison#onPages}.
     */
    record Compare(ShardPage.Request request) implements Effect {}

    /** Run a read, and call {@link ShardComparison#onRead} when it has succeeded or failed. */
    record Read(Operation.RecordRead read) implements Effect {}

    /**
     * Nothing is left to do.
     *
     * @param isCompared whether the whole shard was compared; false if too few replicas replied, or
     *     too many records differed
     */
    record Finished(boolean isCompared) implements Effect {}
  }

  private final ShardId shard;
  private final long nowUnixSeconds;
  private final Deque<Difference> pendingDifferences = new ArrayDeque<>();
  private Optional<RecordKey> cursor = Optional.empty();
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
    return compare(/* listsRecords= */ false);
  }

  private Effect.Compare compare(boolean listsRecords) {
    return new Effect.Compare(
        new ShardPage.Request(
            shard,
            cursor,
            listsRecords ? LISTED_RECORDS : hashedRecords,
            listsRecords,
            nowUnixSeconds));
  }

  /** Compares the pages of all replicas that replied, and returns the next effect. */
  public Effect onPages(ShardPage.Request request, List<ShardPage> answers) {
    List<ShardPage> pages = answers.stream().filter(page -> page.isAnswerTo(request)).toList();
    if (pages.size() < 2) {
      return new Effect.Finished(
          /* isCompared= */ false); // Nothing to compare; the next cycle tries again.
    }
    boolean arePagesEqual = pages.stream().distinct().count() == 1;
    if (!arePagesEqual && !request.listed()) {
      hashedRecords = LISTED_RECORDS;
      return compare(/* listsRecords= */ true);
    }
    Optional<RecordKey> end =
        pages.stream().flatMap(page -> page.coveredUntil().stream()).min(RecordOrder.INSTANCE);
    if (!arePagesEqual) {
      pendingDifferences.addAll(differences(pages, end));
    }
    atEnd = end.isEmpty();
    cursor = end;
    return next();
  }

  /** Returns the records up to {@code end} that are not identical in all pages. */
  private static List<Difference> differences(List<ShardPage> pages, Optional<RecordKey> end) {
    SortedMap<RecordKey, Map<Long, Integer>> replicaCountsByHash =
        new TreeMap<>(RecordOrder.INSTANCE);
    for (ShardPage page : pages) {
      for (ShardPage.Entry entry : page.records()) {
        replicaCountsByHash
            .computeIfAbsent(entry.key(), unused -> new LinkedHashMap<>())
            .merge(entry.hash(), 1, Integer::sum);
      }
    }
    List<Difference> differing = new ArrayList<>();
    replicaCountsByHash.forEach((key, counts) -> {
      boolean isCovered = end.isEmpty() || RecordOrder.INSTANCE.compare(key, end.get()) <= 0;
      if (isCovered && !counts.containsValue(pages.size())) {
        boolean isLone = counts.size() == 1 && counts.containsValue(1);
        differing.add(new Difference(key, isLone));
      }
    });
    return differing;
  }

  /** Reports that a read has ended, and returns the next effect. */
  public Effect onRead() {
    return next();
  }

  private Effect next() {
    if (!pendingDifferences.isEmpty()) {
      Difference next = pendingDifferences.remove();
      if (next.isLone() && ++loneRecords > MAX_LONE_RECORDS) {
        return new Effect.Finished(/* isCompared= */ false);
      }
      return new Effect.Read(new Operation.Get(next.key()));
    }
    return atEnd ? new Effect.Finished(/* isCompared= */ true) : compare(/* listsRecords= */ false);
  }
}
