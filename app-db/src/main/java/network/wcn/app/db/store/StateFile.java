package network.wcn.app.db.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.wcn.domain.Bytes;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.port.storage.engine.StoreDirectory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A small file in a database's directory. The database keeps serving if it cannot be saved. */
record StateFile(Path directory, String name) {

  private static final Logger log = LoggerFactory.getLogger(StateFile.class);

  /** Replaces the file atomically and durably, and returns whether that has worked. */
  boolean trySave(Bytes content) {
    // A directory that was emptied must stay empty, or the engine would refuse to open it.
    if (!Files.exists(directory.resolve(StoreDirectory.FORMAT_FILE))) {
      return false;
    }
    try {
      FileTree.replace(directory.resolve(name), content);
      return true;
    } catch (IOException e) {
      log.atDebug()
          .addKeyValue("file", directory.resolve(name))
          .setCause(e)
          .log("Could not save a state file");
      return false;
    }
  }
}
