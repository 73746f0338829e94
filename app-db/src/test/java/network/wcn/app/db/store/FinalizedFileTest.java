package network.wcn.app.db.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.wcn.app.base.lifecycle.TooOldException;
import network.wcn.domain.release.Release;
import network.wcn.port.storage.engine.StoreDirectory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FinalizedFileTest {
  private static final Path FORMAT_1 = Path.of("src/test/resources/formats/finalized-1");
  private static final Release OLD = new Release(0, 7, 0);
  private static final Release NEW = new Release(0, 8, 0);

  @TempDir private Path directory;

  @BeforeEach
  void makeADatabase() throws IOException {
    Files.writeString(directory.resolve(StoreDirectory.FORMAT_FILE), "rocksdb 1\n");
  }

  @Test
  void format1IsWrittenAndOpensInALaterRelease() {
    new FinalizedFile(directory, OLD).finalizeAt(OLD);

    assertThat(directory.resolve("FINALIZED")).hasSameBinaryContentAs(FORMAT_1);
    assertThat(new FinalizedFile(directory, NEW).releases().finalized()).contains(OLD);
  }

  @Test
  void aDatabaseCanBeDowngradedUntilItIsFinalized() {
    FinalizedFile upgraded = new FinalizedFile(directory, NEW);
    upgraded.finalizeAt(OLD);
    assertThat(new FinalizedFile(directory, OLD).releases().isTooOld()).isFalse();

    upgraded.finalizeAt(NEW);

    assertThatThrownBy(() -> new FinalizedFile(directory, OLD))
        .isInstanceOf(TooOldException.class)
        .hasMessageContaining("runs release 0.7.0, but release 0.8.0 has been finalized");
  }

  @Test
  void anOutdatedClusterViewDoesNotUndoIt() {
    FinalizedFile file = new FinalizedFile(directory, NEW);
    file.finalizeAt(NEW);

    file.finalizeAt(OLD);

    assertThat(new FinalizedFile(directory, NEW).releases().finalized()).contains(NEW);
  }

  @Test
  void aReleaseAfterTheInstalledOneIsNotSaved() {
    assertThatThrownBy(() -> new FinalizedFile(directory, OLD).finalizeAt(NEW))
        .isInstanceOf(TooOldException.class);

    assertThat(directory.resolve("FINALIZED")).doesNotExist();
  }

  @Test
  void aDamagedFileIsWrittenAgain() throws IOException {
    Files.writeString(directory.resolve("FINALIZED"), "{\"format\":1,\"rel");

    new FinalizedFile(directory, OLD).finalizeAt(OLD);

    assertThat(directory.resolve("FINALIZED")).hasSameBinaryContentAs(FORMAT_1);
  }

  @Test
  void theDirectoryIsMarkedOnceNoReleaseThatRefusesMarksMayOpenIt() {
    FinalizedFile file = new FinalizedFile(directory, NEW);

    file.finalizeAt(OLD);
    assertThat(directory.resolve("FORMAT")).hasContent("rocksdb 1");
    file.finalizeAt(NEW);
    assertThat(directory.resolve("FORMAT")).hasContent("rocksdb 1 (needs release 0.8.0 or later)");
  }

  @Test
  void aMarkThatWasLostIsRestored() throws IOException {
    new FinalizedFile(directory, NEW).finalizeAt(NEW);
    makeADatabase();

    new FinalizedFile(directory, NEW).restoreMark();

    assertThat(ReleaseMark.of(directory)).contains(NEW);
  }

  @Test
  void theNetworksReleaseIsKeptApartFromTheOperators() {
    FinalizedFile file = new FinalizedFile(directory, NEW);
    file.finalizeAt(NEW);
    assertThat(file.ofNetwork()).isEmpty();

    file.adoptFromNetwork(OLD);

    FinalizedFile reopened = new FinalizedFile(directory, NEW);
    assertThat(reopened.ofNetwork()).contains(OLD);
    assertThat(reopened.releases().finalized()).contains(NEW);
  }
}
