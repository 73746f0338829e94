package network.wcn.app.db.formats;

import static network.wcn.tck.storage.StoreAssertions.recordsOf;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import network.wcn.app.db.store.GcFile;
import network.wcn.app.db.store.RestorableStore;
import network.wcn.app.db.store.StoreListener;
import network.wcn.harness.Extended;
import network.wcn.port.time.WallClock;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Opens the database of one of three machines of release 0.7.0. The network was finalized, took
 * writes from the gateway, ran {@code wcn network repair}, and was killed.
 */
@Extended
class FinalizedReplicaIT {
  private static final WallClock SOON_AFTER = () -> 1_798_866_200_000_000L;
  private static final long REPAIRED_AT_SECONDS = 1_798_866_133;

  @TempDir Path directory;

  @BeforeEach
  void unpack() throws IOException {
    FormatFixtures.unpack("rocksdb-2.killed-e22e38d34.zip", directory);
  }

  private RestorableStore open() {
    return new RestorableStore(
        FormatFixtures.engines().getFirst(), directory, SOON_AFTER, StoreListener.NONE);
  }

  @Test
  void itNeedsNoRefillAndKnowsUpToWhenItHasThePeersRecords() {
    try (RestorableStore store = open()) {
      assertThat(store.missing().count()).isZero();
      assertThat(recordsOf(store)).map(row -> row.record().payload().toUtf8()).contains("hello");
      assertThat(GcFile.read(directory, store).history().orElseThrow().peers())
          .containsOnlyKeys(0, 2)
          .allSatisfy((_, peer) -> {
            assertThat(peer.fetchedSeconds()).isEqualTo(REPAIRED_AT_SECONDS);
            assertThat(peer.confirmedSeconds()).isEqualTo(REPAIRED_AT_SECONDS);
          });
    }
  }

  /** In 0.7.0 one operator could finalize alone, so its file does not prove the network's mode. */
  @Test
  void itLearnsTheFinalizedReleaseOnlyFromItsNodes() {
    try (RestorableStore store = open()) {
      assertThat(store.manifest().get().finalized()).isEmpty();
    }
  }
}
