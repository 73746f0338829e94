package network.wcn.tck.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import network.wcn.domain.Bytes;
import network.wcn.engine.KeyValueStore;
import org.junit.jupiter.api.function.ThrowingConsumer;

/**
 * Checks each rule of {@link KeyValueStore} on an empty store, so that a failure names the rule
 * instead of its consequence for records.
 */
record KeyValueChecks(KeyValueStore store) {
  private static final Bytes A = Bytes.fromHex("0a");
  private static final Bytes B = Bytes.fromHex("0b");
  private static final Bytes OLD = Bytes.utf8("old");
  private static final Bytes NEW = Bytes.utf8("new");
  private static final int CONCURRENT_BATCHES = 100;

  static Map<String, ThrowingConsumer<KeyValueChecks>> all() {
    return new TreeMap<>(
        Map.<String, ThrowingConsumer<KeyValueChecks>>of(
            "order",
            KeyValueChecks::order,
            "scan bounds",
            KeyValueChecks::scanBounds,
            "overwrites and deletes",
            KeyValueChecks::overwritesAndDeletes,
            "snapshots",
            KeyValueChecks::snapshots,
            "atomic batches",
            KeyValueChecks::atomicBatches));
  }

  private List<String> scan(String first, int count) throws IOException {
    List<String> keys = new ArrayList<>();
    try (KeyValueStore.Snapshot snapshot = store.snapshot()) {
      snapshot.scan(Bytes.fromHex(first), (key, _) -> keys.add(key.toHex()) && keys.size() < count);
    }
    return keys;
  }

  void order() throws IOException {
    List<String> keys = List.of("01", "0100", "01ff", "02", "7f", "80", "ff");
    for (String key : keys.reversed()) {
      store.write(Map.of(Bytes.fromHex(key), OLD), Set.of());
    }
    assertEquals(
        keys,
        scan("00", Integer.MAX_VALUE),
        "Keys must sort as unsigned bytes, as in Arrays.compareUnsigned, and a prefix comes first");
  }

  void scanBounds() throws IOException {
    store.write(Map.of(A, OLD, B, OLD), Set.of());
    assertEquals(List.of("0b"), scan("0b", 2), "A scan must begin at its first key, inclusive");
    assertEquals(
        List.of("0b"), scan("0a00", 2), "A scan from a missing key must begin at the next one");
    assertEquals(List.of("0a"), scan("00", 1), "A scan must stop when the visitor returns false");
  }

  void overwritesAndDeletes() throws IOException {
    store.write(Map.of(A, OLD, B, OLD), Set.of());
    store.write(Map.of(A, NEW), Set.of(B, Bytes.utf8("missing")));
    try (KeyValueStore.Snapshot snapshot = store.snapshot()) {
      assertEquals(Optional.of(NEW), snapshot.get(A), "A put must replace the stored value");
      assertEquals(Optional.empty(), snapshot.get(B), "A batch must also apply its deletes");
    }
  }

  void snapshots() throws IOException {
    store.write(Map.of(A, OLD), Set.of());
    try (KeyValueStore.Snapshot snapshot = store.snapshot()) {
      store.write(Map.of(A, NEW), Set.of());
      assertEquals(
          Optional.of(OLD),
          snapshot.get(A),
          "A snapshot must not see later writes. Some databases fix a transaction's state only at its first read");
    }
  }

  void atomicBatches() throws IOException, InterruptedException, ExecutionException {
    try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
      Future<Integer> writer =
          thread.submit(() -> {
            for (int i = 0; i < CONCURRENT_BATCHES; i++) {
              Bytes value = Bytes.of((byte) i);
              store.write(Map.of(A, value, B, value), Set.of());
            }
            return CONCURRENT_BATCHES;
          });
      while (!writer.isDone()) {
        try (KeyValueStore.Snapshot snapshot = store.snapshot()) {
          assertEquals(
              snapshot.get(A),
              snapshot.get(B),
              "A snapshot saw a part of a batch. Write each batch in one transaction");
        }
      }
      writer.get();
    }
  }
}
