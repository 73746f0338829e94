package network.wcn.tck.storage;

import static network.wcn.tck.storage.StoreAssertions.recordsOf;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.Retention;
import network.wcn.domain.record.StoredRecord;
import network.wcn.port.storage.Merge;
import network.wcn.port.storage.MergeResult;
import network.wcn.tck.process.TestTier;
import org.junit.jupiter.api.Test;

/**
 * Tests a storage engine with long random runs, and compares it with a simple model in memory.
 *
 * <p>The runs contain writes, reads, purges, reopenings and clock changes. Also, every order of
 * every small set of writes is tried. A failure names the seed; {@code -Dwcn.seed=N} runs that seed
 * alone.
 */
public abstract class ModelSuite extends StoreSuite {
  private static final int SEEDS = TestTier.size(3, 6);
  private static final int STEPS = 150;
  private static final int LARGEST_MULTISET = TestTier.size(3, 4);

  private static final int BATCH = 512;

  private PossibleRecords model = new PossibleRecords(Arbitraries.NOW);
  private long now = Arbitraries.NOW;
  private long latest = now;

  protected ModelSuite(StoreFactory factory) {
    super(factory);
  }

  @Test
  void randomRunsAgreeWithTheModel() {
    Long only = Long.getLong("wcn.seed");
    long first = only == null ? 1 + Long.getLong("wcn.seed.offset", 0) : only;
    long last = only == null ? first + SEEDS - 1 : only;
    for (long seed = first; seed <= last; seed++) {
      run(seed);
    }
  }

  private void run(long seed) {
    now = Arbitraries.NOW;
    latest = now;
    clock.set(now);
    store.close();
    store = open("seed" + seed);
    model = new PossibleRecords(now);
    Arbitraries any = new Arbitraries(seed);
    for (int step = 0; step < STEPS; step++) {
      String where = "seed " + seed + ", step " + step;
      switch (any.below(14)) {
        case 0, 1 -> moveClock(any);
        case 2 -> purge();
        case 3 -> {
          store.close();
          store = open("seed" + seed);
        }
        case 4 -> checkAll(where);
        case 5 -> checkMap(any, where);
        case 6 -> checkRead(any.key(), where);
        default -> write(any, where);
      }
    }
    checkAll("seed " + seed + ", before the end");
    purge();
    checkAll("seed " + seed + ", at the end");
  }

  /**
   * Moves the clock forward, or back by at most the leeway. After a larger jump back nothing may be
   * purged, which the contract leaves to each engine.
   */
  private void moveClock(Arbitraries any) {
    if (any.below(4) == 0) {
      now = latest - any.below((int) Retention.LEEWAY_SECONDS + 1);
    } else {
      now += any.below(4) * 3_600L + any.below(2);
    }
    latest = Math.max(latest, now);
    model.clockMovedTo(now);
    clock.set(now);
  }

  private void purge() {
    store.purge();
    model.purged();
  }

  private void write(Arbitraries any, String where) {
    List<Merge> merges = new ArrayList<>();
    int size = any.below(40);
    for (int i = 0; i < size; i++) {
      merges.add(new Merge(any.key(), any.write(now)));
    }
    List<MergeResult> results = store.apply(merges);
    assertEquals(size, results.size(), where);
    for (int i = 0; i < size; i++) {
      model.merged(merges.get(i), results.get(i), where);
    }
  }

  private void checkRead(RecordKey key, String where) {
    model.checkRecord(key, store.read(key), where);
    model.checkHeader(key, store.readHeader(key), where);
  }

  private void checkMap(Arbitraries any, String where) {
    MapKey map = new MapKey(Arbitraries.namespace(any.below(2)), any.name());
    model.checkMap(map, fields(map), where);
  }

  private void checkAll(String where) {
    model.checkAll(recordsOf(store), where);
  }

  @Test
  void allOrdersOfEveryMultisetOfWholeRecordsEndEqual() {
    List<List<StoredRecord>> orders =
        sequences(Arbitraries.conflicts().stream().filter(write -> !write.isTtlChange()).toList());
    Map<Map<StoredRecord, Integer>, Optional<StoredRecord>> ends = new HashMap<>();
    for (List<StoredRecord> order : orders) {
      ends.computeIfAbsent(multiset(order), _ -> Optional.of(ExpectedMerge.of(order)));
    }
    applyRoundByRound(orders);
    for (int i = 0; i < orders.size(); i++) {
      List<StoredRecord> order = orders.get(i);
      Optional<StoredRecord> left = store.read(Arbitraries.single("order" + i));
      assertEquals(ends.get(multiset(order)), left, () -> "order " + order);
    }
  }

  /** Returns every sequence of 1 to {@link #LARGEST_MULTISET} of {@code writes}. */
  private static List<List<StoredRecord>> sequences(List<StoredRecord> writes) {
    List<List<StoredRecord>> all = new ArrayList<>();
    List<List<StoredRecord>> shorter = List.of(List.of());
    for (int size = 1; size <= LARGEST_MULTISET; size++) {
      List<List<StoredRecord>> longer = new ArrayList<>();
      for (List<StoredRecord> sequence : shorter) {
        for (StoredRecord write : writes) {
          List<StoredRecord> next = new ArrayList<>(sequence);
          next.add(write);
          longer.add(List.copyOf(next));
        }
      }
      all.addAll(longer);
      shorter = longer;
    }
    return all;
  }

  /** Returns how often each write comes in {@code order}. */
  private static Map<StoredRecord, Integer> multiset(List<StoredRecord> order) {
    Map<StoredRecord, Integer> counts = new HashMap<>();
    order.forEach(write -> counts.merge(write, 1, Integer::sum));
    return counts;
  }

  /** Applies the first write of every order, then the second of every order, and so on. */
  private void applyRoundByRound(List<List<StoredRecord>> orders) {
    List<Merge> batch = new ArrayList<>();
    for (int round = 0; round < LARGEST_MULTISET; round++) {
      for (int i = 0; i < orders.size(); i++) {
        if (round < orders.get(i).size()) {
          batch.add(new Merge(Arbitraries.single("order" + i), orders.get(i).get(round)));
        }
        if (batch.size() == BATCH) {
          store.apply(batch);
          batch.clear();
        }
      }
    }
    store.apply(batch);
  }
}
