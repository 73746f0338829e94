package network.wcn.app.db.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import network.wcn.app.base.input.InputException;
import network.wcn.app.base.lifecycle.TooOldException;
import network.wcn.domain.Bytes;
import network.wcn.domain.release.Release;
import network.wcn.domain.release.ServerReleases;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.port.storage.engine.StoreDirectory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Persists the finalized release, which determines the storage formats that a database may write.
 * The file {@code FINALIZED} holds JSON such as {@code {"format":1,"release":"0.7.0"}}. Earlier
 * releases have to read the file, so fields may be added but none may change. Thread-safe.
 */
public final class FinalizedFile {
  private static final String NAME = "FINALIZED";
  private static final int FORMAT = 1;
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Logger log = LoggerFactory.getLogger(FinalizedFile.class);

  private final Path directory;
  private volatile ServerReleases releases;

  /**
   * Reads the file. Call this before the engine opens the directory.
   *
   * @throws TooOldException if a later release than {@code installed} is finalized
   */
  public FinalizedFile(Path directory, Release installed) {
    this.directory = directory;
    this.releases = requireNotTooOld(new ServerReleases(installed, read(directory.resolve(NAME))));
  }

  private static Optional<Release> read(Path file) {
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    try {
      JsonNode json = JSON.readTree(file.toFile());
      return Optional.of(Release.parse(json.required("release").asText()));
    } catch (IOException | IllegalArgumentException e) {
      log.atWarn()
          .addKeyValue("file", file)
          .addKeyValue("reason", InputException.causeOf(e))
          .log("Could not read the finalized release. In a mixed network, run wcn node finalize");
      return Optional.empty();
    }
  }

  private static ServerReleases requireNotTooOld(ServerReleases releases) {
    if (releases.isTooOld()) {
      throw new TooOldException("database", releases);
    }
    return releases;
  }

  public ServerReleases releases() {
    return releases;
  }

  /**
   * Records that {@code release} is finalized. This takes effect only once the file is saved.
   *
   * @throws TooOldException if this server runs an earlier release; nothing is saved then
   */
  public synchronized void finalizeAt(Release release) {
    ServerReleases next = requireNotTooOld(releases.finalizing(release));
    // A directory that was emptied must stay empty, or the engine would refuse to open it.
    if (next.equals(releases) || !Files.exists(directory.resolve(StoreDirectory.FORMAT_FILE))) {
      return;
    }
    String finalized = next.finalized().orElseThrow().toString();
    try {
      FileTree.replace(
          directory.resolve(NAME),
          Bytes.utf8(
              JSON.createObjectNode().put("format", FORMAT).put("release", finalized) + "\n"));
      releases = next;
      log.atInfo().addKeyValue("release", finalized).log("The release is finalized");
    } catch (IOException e) {
      log.atDebug().setCause(e).log("Could not save the finalized release");
    }
  }
}
