package network.wcn.app.db.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.wcn.app.base.command.CommandShell;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.tck.process.CommandRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DatabaseOptionsTest {
  @TempDir private Path directory;

  private CommandRun list(String options) {
    String words = "backup list --dir %1$s/data --dump-dir %1$s/dumps ".formatted(directory);
    return CommandRun.of(
        _ -> CommandShell.of(new DatabaseCommand()), "", (words + options).split(" ", -1));
  }

  @Test
  void settingAnUnknownVariableIsWrongUsage() {
    CommandRun run = list("--set BACKUP_DAYS=30");

    assertEquals(ExitStatus.WRONG_USAGE, run.status());
    assertTrue(run.err().contains("--set BACKUP_DAYS: no such setting"), run.err());
    assertEquals(ExitStatus.DONE, list("--set backup_retention_days=30").status());
  }

  @Test
  void aPasswordFileReplacesThePassword() throws IOException {
    Path file = Files.writeString(directory.resolve("password"), "long enough to count\r\n");

    CommandRun run = list("--set ADMIN_PASSWORD=short --password-file " + file);

    assertEquals(ExitStatus.DONE, run.status(), run.err());
    assertFalse(run.told().contains("is set together with"));
  }
}
