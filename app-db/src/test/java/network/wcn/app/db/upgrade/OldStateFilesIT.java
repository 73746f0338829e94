package network.wcn.app.db.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import network.wcn.app.db.formats.FormatFixtures;
import network.wcn.app.db.manifest.Manifest;
import network.wcn.app.db.store.RestorableStore;
import network.wcn.app.db.store.StoreListener;
import network.wcn.domain.release.Release;
import network.wcn.domain.replica.DroppedShards;
import network.wcn.domain.replica.Loss;
import network.wcn.domain.replica.ReplicaPhase;
import network.wcn.harness.Extended;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.port.time.WallClock;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Converts the database of one of three machines of release 0.8.0. The network took a write through
 * its gateway, and was killed.
 */
@Extended
class OldStateFilesIT {
  private static final String FIXTURE = "rocksdb-2.killed-b78a37510.zip";
  private static final Path FORMATS = Path.of("src/test/resources/formats");
  private static final List<String> OLD_FILES =
      List.of("MISSING", "MISSING.state", "MISSING.since", "FINALIZED", "CLOCK.written");

  @TempDir private Path directory;
  @TempDir private Path converted;

  @BeforeEach
  void unpack() throws IOException {
    FormatFixtures.unpack(FIXTURE, directory);
  }

  private static Manifest open(Path database) {
    try (RestorableStore store =
        new RestorableStore(
            FormatFixtures.engines().getFirst(),
            database,
            WallClock.system(),
            StoreListener.NONE)) {
      return store.manifest().get();
    }
  }

  private void assertConverts() {
    for (int opening = 0; opening < 2; opening++) {
      Manifest manifest = open(directory);
      assertThat(manifest.replica().dataPhase()).isEqualTo(ReplicaPhase.COMPLETE);
      assertThat(manifest.finalized()).contains(new Release(0, 8, 0));
      assertThat(manifest.actedAtSeconds()).isPositive();
      assertThat(manifest.files()).containsOnly("COMMITTED", "GC", "IDENTITY.json");
      assertThat(OLD_FILES).noneMatch(name -> Files.exists(directory.resolve(name)));
    }
  }

  private Optional<Loss.Cause> causeAtOpening() {
    return open(directory).replica().loss().map(Loss::cause);
  }

  /** The conversion writes the manifest, then FORMAT, and then deletes the old files. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3})
  void aConversionThatIsKilledAfterAnyStepIsFinished(int steps) throws IOException {
    FormatFixtures.unpack(FIXTURE, converted);
    var _ = open(converted);
    for (String name : List.of("MANIFEST", "FORMAT").subList(0, Math.min(steps, 2))) {
      Files.copy(
          converted.resolve(name), directory.resolve(name), StandardCopyOption.REPLACE_EXISTING);
    }
    if (steps == 3) {
      Files.delete(directory.resolve("MISSING"));
    }

    assertConverts();
  }

  @Test
  void aDirectoryWithoutRoomForAManifestServesAndIsConvertedLater() throws IOException {
    Files.createDirectories(directory.resolve("MANIFEST.partial/in the way"));
    assertThat(causeAtOpening()).isEmpty();
    assertThat(directory.resolve("FORMAT")).content().contains("0.8.0");

    FileTree.remove(directory.resolve("MANIFEST.partial"));

    assertConverts();
  }

  @ParameterizedTest
  @ValueSource(strings = {"MISSING", "COMMITTED"})
  void aMissingOldFileIsALoss(String name) throws IOException {
    Files.delete(directory.resolve(name));

    assertThat(causeAtOpening()).contains(Loss.Cause.LOST);
  }

  @ParameterizedTest
  @CsvSource({
    "MISSING, ''",
    "DROPPED, damaged",
    "MISSING.since, damaged",
    "MISSING.since, 1 9000000000000000 used"
  })
  void aLossThatTheOldFilesShowIsKept(String name, String line) throws IOException {
    Files.writeString(directory.resolve(name), line.isEmpty() ? "" : line + "\n");

    assertThat(causeAtOpening()).contains(Loss.Cause.LOST);
    assertThat(causeAtOpening()).contains(Loss.Cause.LOST);
  }

  @Test
  void anOlderFormatFileDoesNotBringTheOldFilesBack() throws IOException {
    byte[] old = Files.readAllBytes(directory.resolve("FORMAT"));
    assertConverts();

    Files.write(directory.resolve("FORMAT"), old);

    assertThat(causeAtOpening()).contains(Loss.Cause.LOST);
  }

  @Test
  void droppedShardsAreKept() throws IOException {
    Files.copy(FORMATS.resolve("dropped-1"), directory.resolve("DROPPED"));
    assertConverts();

    DroppedShards dropped = open(directory).replica().dropped();

    assertThat(List.of(dropped.movedAway().count(), dropped.incoming().count()))
        .containsExactly(8, 8);
  }

  @Test
  void aReleaseThatOneOperatorHasFinalizedIsNotTheNetworks() throws IOException {
    Files.copy(
        FORMATS.resolve("finalized-1"),
        directory.resolve("FINALIZED"),
        StandardCopyOption.REPLACE_EXISTING);

    assertThat(open(directory).finalized()).isEmpty();
  }
}
