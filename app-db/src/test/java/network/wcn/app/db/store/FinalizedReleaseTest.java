package network.wcn.app.db.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import network.wcn.app.base.lifecycle.TooOldException;
import network.wcn.domain.release.Release;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FinalizedReleaseTest {
  private static final Release OLD = new Release(0, 7, 0);
  private static final Release NEW = new Release(0, 8, 0);

  @TempDir private Path parent;

  @Test
  void neitherARestartNorAnOutdatedClusterViewUndoesIt() {
    try (UsedDirectory database = new UsedDirectory(parent, "lmdb")) {
      FinalizedRelease finalized = new FinalizedRelease(database.store().manifest(), NEW);
      finalized.adopt(NEW);
      finalized.adopt(OLD);

      database.restart();

      assertThat(database.store().manifest().get().finalized()).contains(NEW);
    }
  }

  @Test
  void aReleaseAfterTheInstalledOneIsNotSaved() {
    try (UsedDirectory database = new UsedDirectory(parent, "lmdb")) {
      FinalizedRelease finalized = new FinalizedRelease(database.store().manifest(), OLD);

      assertThatThrownBy(() -> finalized.adopt(NEW)).isInstanceOf(TooOldException.class);
      assertThat(finalized.isNative()).isFalse();
    }
  }
}
