package network.wcn.app.base.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.tck.process.ChildProcess;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScratchDirectoryTest {
  @TempDir private Path parent;

  /** A command that works until it is stopped. */
  static final class Worker {
    private Worker() {}

    static void main(String[] arguments) throws Exception {
      try (ScratchDirectory scratch = ScratchDirectory.in(Path.of(arguments[0]))) {
        Files.writeString(scratch.path().resolve("half"), "half");
        System.out.println("working");
        Thread.currentThread().join();
      }
    }
  }

  private ChildProcess worker() throws Exception {
    ChildProcess worker = ChildProcess.start(ChildProcess.java(Worker.class, parent.toString()));
    var _ = worker.awaitLine(Pattern.compile("working"));
    return worker;
  }

  @Test
  void anInterruptedCommandLeavesNothing() throws Exception {
    try (ChildProcess worker = worker()) {
      int _ = worker.terminate();
    }

    assertEquals(List.of(), FileTree.namesIn(parent));
  }

  @Test
  void theNextCommandRemovesTheFilesOfAKilledOneButNotOfARunningOne() throws Exception {
    try (ChildProcess worker = worker()) {
      ScratchDirectory.in(parent).close();
      assertEquals(1, FileTree.namesIn(parent).size());
      int _ = worker.kill();
    }

    ScratchDirectory.in(parent).close();

    assertEquals(List.of(), FileTree.namesIn(parent));
  }
}
