package network.wcn.app.node.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import network.wcn.app.base.command.CommandShell;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LockdownCommandTest {
  @TempDir private Path directory;

  private int run(Path file, String... arguments) {
    return CommandShell.of(new NodeCommand(Map.of("LOCKDOWN_FILE", file.toString())))
        .execute(arguments);
  }

  @Test
  void aLockdownLastsUntilItIsCleared() throws Exception {
    Path file = directory.resolve("lockdown");

    assertEquals(0, run(file, "lockdown", "--reason", "someone was here"));
    assertEquals("someone was here\n", Files.readString(file));

    assertEquals(0, run(file, "lockdown", "--clear"));
    assertFalse(Files.exists(file));
  }

  @Test
  void failsWhereTheFileCannotBeWritten() throws IOException {
    Path noDirectory = Files.createFile(directory.resolve("file"));

    assertEquals(1, run(noDirectory.resolve("lockdown"), "lockdown"));
  }

  @Test
  void aMissingDirectoryDoesNotPreventALockdown() {
    Path file = directory.resolve("missing").resolve("lockdown");

    assertEquals(0, run(file, "lockdown"));
    assertTrue(Files.exists(file));
  }
}
