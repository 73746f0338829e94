package network.wcn.app.network.folder;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.network.plan.Machine;
import network.wcn.app.network.plan.NetworkPlan;
import network.wcn.cli.setup.SecretFolder;
import network.wcn.domain.Bytes;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.port.storage.engine.ProcessLock;

/**
 * Lets a command that creates a network's directory be repeated after an interruption.
 *
 * <p>Before it writes anything else, it lists the names that it is about to create in a marker
 * file. The plan is the last file that it writes. So a marker without a plan means that the listed
 * files are incomplete, and the next command deletes them. Nothing else is ever deleted.
 */
public final class NewDirectory implements Closeable {
  private static final String MARKER = ".unfinished";
  private static final String LOCK = ".unfinished.lock";

  private final NetworkDirectory directory;
  private final ProcessLock lock;

  private NewDirectory(NetworkDirectory directory, ProcessLock lock) {
    this.directory = directory;
    this.lock = lock;
  }

  /** Begins the owner's directory, with a folder for each machine. */
  public static NewDirectory begin(NetworkDirectory directory, NetworkPlan plan)
      throws IOException {
    Stream<String> hosts = plan.machines().stream().map(Machine::host);
    return begin(directory, hosts, () -> directory.requireNoConflict(plan));
  }

  /** Begins a directory that is also the folder of its only machine, and so must be empty. */
  public static NewDirectory beginSingle(NetworkDirectory directory) throws IOException {
    return begin(directory, FolderWriter.names(), () -> requireEmpty(directory.path()));
  }

  @FunctionalInterface
  private interface ConflictCheck {
    void run() throws IOException;
  }

  private static NewDirectory begin(
      NetworkDirectory directory, Stream<String> names, ConflictCheck conflictCheck)
      throws IOException {
    Path path = directory.path();
    if (!isUnfinished(path)) {
      // Check before creating anything, so that a refused directory stays untouched.
      conflictCheck.run();
    }
    SecretFolder.create(path);
    ProcessLock lock =
        ProcessLock.take(path, LOCK)
            .orElseThrow(() -> new CommandException("another command is writing " + path));
    NewDirectory newDirectory = new NewDirectory(directory, lock);
    try {
      newDirectory.discardUnfinished();
      conflictCheck.run();
      String list =
          Stream.concat(NetworkDirectory.RESERVED_NAMES.stream(), names)
              .collect(Collectors.joining("\n"));
      SecretFolder.write(path.resolve(MARKER), Bytes.utf8(list));
      return newDirectory;
    } catch (IOException | RuntimeException e) {
      lock.close();
      throw e;
    }
  }

  private static void requireEmpty(Path path) throws IOException {
    // A new file system has lost+found.
    if (Files.exists(path)
        && !FileTree.namesIn(path).stream()
            .allMatch(name -> name.equals("lost+found") || name.startsWith(MARKER))) {
      throw new CommandException(
          path + " is neither empty nor a machine's directory; choose another --dir");
    }
  }

  /** Returns whether a command started to create this directory and has not completed it. */
  public static boolean isUnfinished(Path path) {
    return Files.exists(path.resolve(MARKER))
        && Files.notExists(new NetworkDirectory(path).planFile());
  }

  private void discardUnfinished() throws IOException {
    Path path = directory.path();
    if (!isUnfinished(path)) {
      return;
    }
    List<String> listed = Files.readAllLines(path.resolve(MARKER));
    List<Path> leftovers =
        FileTree.namesIn(path).stream()
            .filter(name -> listed.contains(name.replaceFirst("\\.partial$", "")))
            .map(path::resolve)
            .toList();
    for (Path folder : Stream.concat(Stream.of(path), leftovers.stream()).toList()) {
      if (FolderWriter.hasRun(folder)) {
        throw new CommandException(
            "%s is incomplete, but a server has run in %s; move it away".formatted(path, folder));
      }
    }
    for (Path leftover : leftovers) {
      FileTree.remove(leftover);
    }
    Files.delete(path.resolve(MARKER));
  }

  /** Must be called once the plan is stored. */
  public void finish() throws IOException {
    Files.delete(directory.path().resolve(MARKER));
    Files.delete(directory.path().resolve(LOCK));
  }

  @Override
  public void close() {
    lock.close();
  }
}
