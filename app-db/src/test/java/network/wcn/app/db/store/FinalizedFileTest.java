package network.wcn.app.db.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.wcn.app.base.lifecycle.TooOldException;
import network.wcn.domain.release.Release;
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
    Files.writeString(directory.resolve("FORMAT"), "rocksdb 2\n");
  }

  @Test
  void aReleaseThatOneOperatorHasFinalizedIsNotTheNetworks() throws IOException {
    Files.copy(FORMAT_1, directory.resolve("FINALIZED"));

    assertThat(new FinalizedFile(directory, NEW).isNative()).isFalse();
  }

  @Test
  void aServerBeforeTheFinalizedReleaseDoesNotStart() {
    FinalizedFile upgraded = new FinalizedFile(directory, NEW);
    upgraded.adopt(OLD);
    assertThat(new FinalizedFile(directory, OLD).releases().isTooOld()).isFalse();

    upgraded.adopt(NEW);

    assertThatThrownBy(() -> new FinalizedFile(directory, OLD))
        .isInstanceOf(TooOldException.class)
        .hasMessageContaining("runs release 0.7.0, but release 0.8.0 has been finalized");
  }

  @Test
  void anOutdatedClusterViewDoesNotUndoIt() {
    FinalizedFile file = new FinalizedFile(directory, NEW);
    file.adopt(NEW);

    file.adopt(OLD);

    assertThat(new FinalizedFile(directory, NEW).releases().finalized()).contains(NEW);
  }

  @Test
  void aReleaseAfterTheInstalledOneIsNotSaved() {
    assertThatThrownBy(() -> new FinalizedFile(directory, OLD).adopt(NEW))
        .isInstanceOf(TooOldException.class);

    assertThat(directory.resolve("FINALIZED")).doesNotExist();
  }

  @Test
  void aDamagedFileIsWrittenAgain() throws IOException {
    Files.writeString(directory.resolve("FINALIZED"), "{\"format\":1,\"rel");

    new FinalizedFile(directory, OLD).adopt(OLD);

    assertThat(new FinalizedFile(directory, NEW).releases().finalized()).contains(OLD);
  }
}
