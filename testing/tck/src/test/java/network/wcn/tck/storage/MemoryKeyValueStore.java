package network.wcn.tck.storage;

import java.io.IOException;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import network.wcn.domain.Bytes;
import network.wcn.engine.KeyValueStore;

/** A correct store without files, for tests that change one thing about it. */
class MemoryKeyValueStore implements KeyValueStore {
  volatile NavigableMap<Bytes, Bytes> rows = new TreeMap<>();

  NavigableMap<Bytes, Bytes> visible(NavigableMap<Bytes, Bytes> atSnapshot) {
    return atSnapshot;
  }

  boolean includesFirstKey() {
    return true;
  }

  @Override
  public Snapshot snapshot() {
    NavigableMap<Bytes, Bytes> atSnapshot = rows;
    return new Snapshot() {
      @Override
      public Optional<Bytes> get(Bytes key) {
        return Optional.ofNullable(visible(atSnapshot).get(key));
      }

      @Override
      public void scan(Bytes first, BiPredicate<Bytes, Bytes> visitor) {
        boolean _ =
            visible(atSnapshot).tailMap(first, includesFirstKey()).entrySet().stream()
                .allMatch(row -> visitor.test(row.getKey(), row.getValue()));
      }

      @Override
      public void close() {}
    };
  }

  @Override
  public void write(Map<Bytes, Bytes> puts, Set<Bytes> deletes) throws IOException {
    NavigableMap<Bytes, Bytes> next = new TreeMap<>(rows);
    next.putAll(puts);
    deletes.forEach(next::remove);
    rows = next;
  }

  @Override
  public void close() {}
}
