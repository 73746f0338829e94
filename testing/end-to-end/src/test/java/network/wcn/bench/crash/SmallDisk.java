package network.wcn.bench.crash;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import network.wcn.tck.process.ChildProcess;

/**
 * Makes a file system of 64 MiB in memory, which a test can fill.
 *
 * <p>It is mounted in a namespace of its own, which root may make and, on most systems, everybody.
 * A process that does nothing holds the namespace.
 */
final class SmallDisk implements AutoCloseable {
  private static final Pattern MOUNTED = Pattern.compile("^mounted$");
  private static final byte[] PIECE = new byte[64 << 10];

  private final ChildProcess holder;
  private final Path directory;

  private SmallDisk(ChildProcess holder, Path directory) {
    this.holder = holder;
    this.directory = directory;
  }

  /**
   * Mounts it on a directory.
   *
   * @throws IOException if this machine does not let us, with what it said
   */
  static SmallDisk mount(Path directory) throws IOException, InterruptedException {
    ChildProcess holder =
        ChildProcess.start(
            new ProcessBuilder(
                "unshare",
                "--mount",
                "--map-root-user",
                "sh",
                "-c",
                "mount -t tmpfs -o size=64m tmpfs \"$0\" && echo mounted && exec cat",
                directory.toString()));
    holder.awaitLine(MOUNTED);
    return new SmallDisk(holder, directory);
  }

  /** Returns the words before a command that shall see the disk. */
  List<String> words() {
    return List.of(
        "nsenter",
        "--target=" + holder.handle().pid(),
        "--mount",
        "--user",
        "--preserve-credentials");
  }

  /** Returns a file that takes space, as this process sees it. */
  private Path ballast() {
    return Path.of("/proc", Long.toString(holder.handle().pid()), "root" + directory, "ballast");
  }

  /** Writes until nothing more can be written; may be called again. */
  void fill() {
    try (OutputStream ballast =
        Files.newOutputStream(ballast(), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
      while (true) {
        ballast.write(PIECE);
      }
    } catch (IOException _) {
      // Full.
    }
  }

  void free() throws IOException {
    Files.delete(ballast());
  }

  void setReadOnly(boolean isReadOnly) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(words());
    String way = isReadOnly ? "remount,ro" : "remount,rw";
    command.addAll(List.of("mount", "-o", way, directory.toString()));
    ChildProcess.run(new ProcessBuilder(command));
  }

  @Override
  public void close() {
    holder.close();
  }
}
