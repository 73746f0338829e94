package network.wcn.app.db.backup;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.wcn.tck.process.ChildProcess;

/** A small file system for tests. Where none can be mounted, the test is skipped. */
public record SizedDisk(Path root) implements AutoCloseable {
  public static SizedDisk mount(Path root, int megabytes) throws IOException, InterruptedException {
    Files.createDirectories(root);
    String options = "size=" + megabytes + "m,mode=700";
    try (ChildProcess mount =
        ChildProcess.start(
            new ProcessBuilder("mount", "-t", "tmpfs", "-o", options, "none", root.toString()))) {
      assumeTrue(mount.awaitExit() == 0, "only root can mount");
    }
    return new SizedDisk(root);
  }

  /** Takes all free space but {@code leftBytes}. */
  public void fill(long leftBytes) throws IOException {
    long free = Files.getFileStore(root).getUsableSpace();
    Files.write(root.resolve("other-files"), new byte[Math.toIntExact(free - leftBytes)]);
  }

  @Override
  public void close() throws IOException {
    new ProcessBuilder("umount", "--lazy", root.toString()).start().onExit().join();
  }
}
