package network.wcn.adapter.raft;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import network.wcn.port.storage.engine.FileTree;

/**
 * Syncs the directories of one Raft group. Ratis syncs the content of its files, but never a
 * directory, so a power cut could undo the creation of a log segment or the rename that stores a
 * vote.
 *
 * @param group the directory {@code raft/BOOTSTRAP_ID}
 */
record RatisDirectories(Path group) {
  /** Makes the names of the vote, the list of members and the log segments durable. */
  void syncLog() throws IOException {
    FileTree.sync(group.resolve(StoredLog.LOG_DIRECTORY));
  }

  /** Also makes the snapshots durable, and the path from the voter's directory to all of these. */
  void syncAll() throws IOException {
    syncLog();
    Path storage = group.resolveSibling("");
    for (Path directory :
        List.of(
            group.resolve(StoredLog.SNAPSHOT_DIRECTORY),
            group,
            storage,
            storage.resolveSibling(""))) {
      if (Files.isDirectory(directory)) {
        FileTree.sync(directory);
      }
    }
  }
}
