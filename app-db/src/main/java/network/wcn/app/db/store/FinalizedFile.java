package network.wcn.app.db.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import network.wcn.app.base.input.InputException;
import network.wcn.app.base.lifecycle.TooOldException;
import network.wcn.domain.Bytes;
import network.wcn.domain.release.Release;
import network.wcn.domain.release.ServerReleases;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Persists the release that the network has finalized, as this database's nodes report it. The file
 * {@code FINALIZED} holds JSON such as {@code {"format":1,"release":"0.9.0","network":"0.9.0"}}.
 * Only {@code network} is read: earlier releases let one operator raise {@code release}.
 * Thread-safe.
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
      return Optional.ofNullable(JSON.readTree(file.toFile()).get("network"))
          .map(JsonNode::asText)
          .map(Release::parse);
    } catch (IOException | IllegalArgumentException e) {
      log.atWarn()
          .addKeyValue("file", file)
          .addKeyValue("reason", InputException.causeOf(e))
          .log("Could not read the finalized release; the nodes will report it again");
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

  /** Returns whether {@link #adopt} would change anything. */
  public boolean isNew(Release release) {
    return !releases.finalizing(release).equals(releases);
  }

  /**
   * Records that {@code release} is finalized. This takes effect only once the file is saved.
   *
   * @throws TooOldException if this server runs an earlier release; nothing is saved then
   */
  public synchronized void adopt(Release release) {
    if (!isNew(release)) {
      return;
    }
    ServerReleases next = requireNotTooOld(releases.finalizing(release));
    String text = release.toString();
    ObjectNode json =
        JSON.createObjectNode().put("format", FORMAT).put("release", text).put("network", text);
    if (new StateFile(directory, NAME).trySave(Bytes.utf8(json + "\n"))) {
      releases = next;
      log.atInfo().addKeyValue("release", text).log("The release is finalized");
    }
  }

  /** Returns whether the network is known to be in native mode. */
  public boolean isNative() {
    return releases.finalized().isPresent();
  }
}
