package network.wcn.app.base.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.port.storage.engine.ProcessLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A private directory for a command's unfinished files. It is removed on close, or when the process
 * is interrupted. After {@code kill -9}, it is removed by the next command that creates a scratch
 * directory in the same parent.
 */
public final class ScratchDirectory implements Closeable {
  private static final Logger log = LoggerFactory.getLogger(ScratchDirectory.class);
  private static final String PREFIX = ".scratch-wcn-";
  private static final String LOCK_FILE = ".lock";

  private final Path path;
  private final ProcessLock lock;
  private final Thread onExit = Thread.ofPlatform().name("scratch").unstarted(this::removeOnExit);

  private ScratchDirectory(Path path) throws IOException {
    this.path = path;
    this.lock = ProcessLock.take(path, LOCK_FILE).orElseThrow();
  }

  /**
   * Creates a scratch directory in {@code parent}, which must exist, and removes abandoned ones.
   */
  public static ScratchDirectory in(Path parent) throws IOException {
    if (!Files.isDirectory(parent)) {
      throw new NoSuchFileException(parent.toString());
    }
    ScratchDirectory scratch = new ScratchDirectory(Files.createTempDirectory(parent, PREFIX));
    Runtime.getRuntime().addShutdownHook(scratch.onExit);
    for (String name : FileTree.namesIn(parent)) {
      if (name.startsWith(PREFIX)) {
        scratch.removeIfAbandoned(parent.resolve(name));
      }
    }
    return scratch;
  }

  private void removeIfAbandoned(Path other) {
    try {
      // Keep a directory that is empty or holds only the lock file, because another command may
      // have just created it and be about to lock it.
      if (Files.isDirectory(other, LinkOption.NOFOLLOW_LINKS)
          && Files.getOwner(other, LinkOption.NOFOLLOW_LINKS).equals(Files.getOwner(path))
          && !List.of(LOCK_FILE).containsAll(FileTree.namesIn(other))) {
        Optional<ProcessLock> unused = ProcessLock.take(other, LOCK_FILE);
        if (unused.isPresent()) {
          unused.get().close();
          FileTree.remove(other);
        }
      }
    } catch (IOException e) {
      log.atDebug().setCause(e).log("Could not remove the files of an interrupted command");
    }
  }

  public Path path() {
    return path;
  }

  private void removeOnExit() {
    try {
      FileTree.remove(path);
    } catch (IOException e) {
      log.atDebug().setCause(e).log("Could not remove unfinished files; the next run will");
    }
  }

  @Override
  public void close() throws IOException {
    lock.close();
    FileTree.remove(path);
    try {
      Runtime.getRuntime().removeShutdownHook(onExit);
    } catch (IllegalStateException _) {
      // The process is ending, and the hook finds nothing to do.
    }
  }
}
