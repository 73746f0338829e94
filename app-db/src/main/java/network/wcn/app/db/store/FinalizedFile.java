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
import network.wcn.domain.release.ReleaseFence;
import network.wcn.domain.release.ServerReleases;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Persists the finalized release, which determines the storage formats that a database may write.
 * The file {@code FINALIZED} holds JSON such as {@code {"format":1,"release":"0.7.0"}}. Earlier
 * releases have to read the file, so fields may be added but none may change. The field {@code
 * network} is the release that the whole network has finalized, and not only this operator. The
 * directory also gets a {@link ReleaseMark}. Thread-safe.
 */
public final class FinalizedFile {
  private static final String NAME = "FINALIZED";
  private static final int FORMAT = 1;
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Logger log = LoggerFactory.getLogger(FinalizedFile.class);

  private final Path directory;
  private volatile ServerReleases releases;
  private volatile Optional<Release> ofNetwork;

  /**
   * Reads the file. Call this before the engine opens the directory.
   *
   * @throws TooOldException if a later release than {@code installed} is finalized
   */
  public FinalizedFile(Path directory, Release installed) {
    this.directory = directory;
    Optional<Saved> saved = read(directory.resolve(NAME));
    this.releases = requireNotTooOld(new ServerReleases(installed, saved.map(Saved::release)));
    this.ofNetwork = saved.flatMap(Saved::ofNetwork);
  }

  private record Saved(Release release, Optional<Release> ofNetwork) {}

  private static Optional<Saved> read(Path file) {
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    try {
      JsonNode json = JSON.readTree(file.toFile());
      return Optional.of(
          new Saved(
              Release.parse(json.required("release").asText()),
              Optional.ofNullable(json.get("network")).map(JsonNode::asText).map(Release::parse)));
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
   * Returns the release that the whole network has finalized, as this database's nodes report it.
   */
  public Optional<Release> ofNetwork() {
    return ofNetwork;
  }

  /** Returns whether {@link #adoptFromNetwork} would change anything. */
  public boolean isNewToNetwork(Release release) {
    return ofNetwork.map(known -> known.isBefore(release)).orElse(true);
  }

  /** Like {@link #finalizeAt}, for a release that the whole network has finalized. */
  public synchronized void adoptFromNetwork(Release release) {
    if (isNewToNetwork(release)) {
      save(releases.finalizing(release), Optional.of(release));
    }
  }

  /** Marks the open directory again, in case its FORMAT file was put back from an older copy. */
  public synchronized void restoreMark() {
    try {
      mark(releases);
    } catch (IOException e) {
      log.atWarn().setCause(e).log("Could not mark the directory as finalized");
    }
  }

  private void mark(ServerReleases next) throws IOException {
    Optional<Release> mark = new ReleaseFence(next.finalized()).mark();
    if (mark.isPresent()) {
      ReleaseMark.raise(directory, mark.get());
    }
  }

  /**
   * Records that {@code release} is finalized. This takes effect only once the file is saved.
   *
   * @throws TooOldException if this server runs an earlier release; nothing is saved then
   */
  public synchronized void finalizeAt(Release release) {
    ServerReleases next = releases.finalizing(release);
    if (!next.equals(releases)) {
      save(next, ofNetwork);
    }
  }

  private void save(ServerReleases next, Optional<Release> nextOfNetwork) {
    requireNotTooOld(next);
    String finalized = next.finalized().orElseThrow().toString();
    ObjectNode json = JSON.createObjectNode().put("format", FORMAT).put("release", finalized);
    nextOfNetwork.ifPresent(release -> json.put("network", release.toString()));
    try {
      mark(next);
    } catch (IOException e) {
      log.atDebug().setCause(e).log("Could not mark the directory as finalized");
      return;
    }
    if (new StateFile(directory, NAME).trySave(Bytes.utf8(json + "\n"))) {
      releases = next;
      ofNetwork = nextOfNetwork;
      log.atInfo().addKeyValue("release", finalized).log("The release is finalized");
    }
  }
}
