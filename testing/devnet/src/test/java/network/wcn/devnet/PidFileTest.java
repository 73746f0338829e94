package network.wcn.devnet;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import network.wcn.tck.process.ChildProcess;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PidFileTest {
  @TempDir private Path directory = Path.of("");

  @Test
  void aProcessIsFoundUntilItEnds() throws Exception {
    PidFile file = new PidFile(directory.resolve("pid"));
    assertEquals(Optional.empty(), file.process());

    try (ChildProcess child = ChildProcess.start(new ProcessBuilder("cat"))) {
      file.write(child.handle());
      assertEquals(Optional.of(child.handle()), file.process());
    }

    assertEquals(Optional.empty(), file.process());
  }

  @Test
  void aLaterProcessWithTheSameIdIsNotMistakenForIt() throws Exception {
    Path path = directory.resolve("pid");
    new PidFile(path).write(ProcessHandle.current());

    Files.writeString(path, Files.readString(path).replaceFirst("\\d+\n", "1\n"));

    assertEquals(Optional.empty(), new PidFile(path).process());
  }
}
