package network.wcn.tck.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import network.wcn.domain.Bytes;
import network.wcn.engine.KeyValueEngine;
import network.wcn.engine.KeyValueStore;
import network.wcn.harness.Extended;
import network.wcn.port.backup.EngineSettings;
import network.wcn.port.backup.StoreEngineProvider;
import network.wcn.port.storage.engine.StoreFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.opentest4j.TestAbortedException;

/** Plants typical bugs in a store, and checks that the kit names each of them. */
class PlantedBugsTest {
  private static final String LOG = "5</tmp/" + SyncCheck.STORE + "/db/log>";
  private static final String WRITE = "7 write(" + LOG + ", \"x\", 1) = 1";
  private static final String SYNC = "7 fdatasync(" + LOG + ") = 0";
  private static final String ACKNOWLEDGE = "7 write(1<pipe:[9]>, \"\\napplied 1\\n\", 11) = 11";

  /** Writes a file, but does not sync it. It is not registered either. */
  static final class NoSync implements StoreEngineProvider {
    @Override
    public String name() {
      return "no-sync";
    }

    @Override
    public Maker read(EngineSettings settings) {
      return (keepHistory, clock, _) ->
          new KeyValueEngine(
              new StoreFormat(name(), 1), (directory, _) -> open(directory), keepHistory, clock);
    }

    private static KeyValueStore open(Path directory) {
      return new MemoryKeyValueStore() {
        @Override
        public void write(Map<Bytes, Bytes> puts, Set<Bytes> deletes) throws IOException {
          Files.writeString(directory.resolve("log"), puts.toString());
        }
      };
    }
  }

  @Test
  void aCorrectStorePasses() throws Throwable {
    for (var check : KeyValueChecks.all().values()) {
      check.accept(new KeyValueChecks(new MemoryKeyValueStore()));
    }
  }

  @Extended
  @Test
  void aMissingSyncIsFound(@TempDir Path directory) {
    Throwable failure = assertThrows(Throwable.class, () -> SyncCheck.run(NoSync.class, directory));

    assumeFalse(failure instanceof TestAbortedException, failure::getMessage);
    assertThat(failure).hasMessageContainingAll("without an fsync", "db/log");
  }

  @Test
  void aSyncCountsOnlyBetweenTheLastWriteAndTheAcknowledgement() {
    assertEquals(1, SyncCheck.check(List.of(WRITE, SYNC, ACKNOWLEDGE)));
    for (List<String> calls :
        List.of(
            List.of(SYNC, WRITE, ACKNOWLEDGE),
            List.of(WRITE, ACKNOWLEDGE, SYNC),
            List.of(WRITE, SYNC, WRITE, ACKNOWLEDGE),
            List.of(WRITE, SYNC.replace("log", "other"), ACKNOWLEDGE))) {
      assertThatThrownBy(() -> SyncCheck.check(calls)).hasMessageContaining("without an fsync");
    }
  }

  @Test
  void anUnregisteredProviderIsFound() {
    assertThatThrownBy(new EngineProviderSuite(NoSync.class) {}::aServerFindsTheEngineByItsName)
        .hasMessageContaining("META-INF/services");
  }

  @Test
  void signedOrderIsFound() {
    MemoryKeyValueStore store = new MemoryKeyValueStore();
    store.rows = new TreeMap<>(Comparator.comparing(Bytes::toArray, Arrays::compare));

    assertThatThrownBy(new KeyValueChecks(store)::order).hasMessageContaining("unsigned bytes");
  }

  @Test
  void aScanThatSkipsItsFirstKeyIsFound() {
    KeyValueStore store =
        new MemoryKeyValueStore() {
          @Override
          boolean includesFirstKey() {
            return false;
          }
        };

    assertThatThrownBy(new KeyValueChecks(store)::scanBounds).hasMessageContaining("inclusive");
  }

  @Test
  void ignoredDeletesAreFound() {
    KeyValueStore store =
        new MemoryKeyValueStore() {
          @Override
          public void write(Map<Bytes, Bytes> puts, Set<Bytes> deletes) throws IOException {
            super.write(puts, Set.of());
          }
        };

    assertThatThrownBy(new KeyValueChecks(store)::overwritesAndDeletes)
        .hasMessageContaining("its deletes");
  }

  @Test
  void aSnapshotOfLiveDataIsFound() {
    KeyValueStore store =
        new MemoryKeyValueStore() {
          @Override
          NavigableMap<Bytes, Bytes> visible(NavigableMap<Bytes, Bytes> atSnapshot) {
            return rows;
          }
        };

    assertThatThrownBy(new KeyValueChecks(store)::snapshots).hasMessageContaining("later writes");
  }

  @Test
  void aCommitForEachRowIsFound() {
    CompletableFuture<Boolean> readHalfway = new CompletableFuture<>();
    KeyValueStore store =
        new MemoryKeyValueStore() {
          @Override
          public void write(Map<Bytes, Bytes> puts, Set<Bytes> deletes) throws IOException {
            for (Map.Entry<Bytes, Bytes> row : puts.entrySet()) {
              super.write(Map.ofEntries(row), deletes);
              readHalfway.join();
            }
          }

          @Override
          NavigableMap<Bytes, Bytes> visible(NavigableMap<Bytes, Bytes> atSnapshot) {
            if (atSnapshot.size() == 1) {
              readHalfway.complete(true);
            }
            return atSnapshot;
          }
        };

    assertThatThrownBy(new KeyValueChecks(store)::atomicBatches)
        .hasMessageContaining("one transaction");
  }
}
