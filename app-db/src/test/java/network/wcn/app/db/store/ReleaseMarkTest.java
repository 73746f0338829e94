package network.wcn.app.db.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.wcn.port.storage.engine.StoreDirectory;
import network.wcn.port.storage.engine.StoreFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReleaseMarkTest {
  @TempDir private Path directory;

  private void open(int format) {
    try (StoreDirectory opened =
        StoreDirectory.open(directory, new StoreFormat("test", format), taken -> taken)) {
      opened.confirm();
    }
  }

  @Test
  void anEngineThatUpgradesItsFormatKeepsTheMark() throws IOException {
    Files.writeString(directory.resolve("FORMAT"), "test 1 (needs release 0.8.0 or later)\n");

    open(1);
    open(2);

    assertThat(directory.resolve("FORMAT")).hasContent("test 2 (needs release 0.8.0 or later)");
  }

  @Test
  void theMarkOfALaterReleaseIsNeverLoweredAndKeepsThisOneOut() throws IOException {
    open(1);

    Files.writeString(directory.resolve("FORMAT"), "test 1 (needs release 99.0.0 or later)\n");
    ReleaseMark.set(directory);

    assertThatThrownBy(() -> open(1)).hasMessageContaining("needs release 99.0.0");
  }
}
