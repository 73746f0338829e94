package network.wcn.app.db.switching;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import network.wcn.app.base.input.InputException;
import network.wcn.domain.Bytes;
import network.wcn.domain.switching.CopyProgress;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.port.storage.engine.StoreDirectory;

/**
 * The source and progress of a copy, saved in its target. Our databases keep it in the file {@code
 * IMPORT}, and a database of the reference keeps it in a record that clients cannot read.
 *
 * <pre>
 * {"format":1,"source":NAME,"phase":PHASE,"next_shard":640,"saved_at":UNIX_SECONDS}
 * </pre>
 *
 * @param source see {@link CopySource#name}
 * @param progress how far the copy is
 */
public record Checkpoint(String source, CopyProgress progress) {
  private static final String FILE = "IMPORT";
  private static final int FORMAT = 1;
  private static final ObjectMapper JSON = new ObjectMapper();

  /**
   * Reads the checkpoint in {@code directory}, or returns empty if no import has written one.
   *
   * @throws CopyException if it is damaged, or of a later format
   */
  static Optional<Checkpoint> readFrom(Path directory) {
    Path file = directory.resolve(FILE);
    try {
      return Files.exists(file)
          ? Optional.of(decode(Bytes.wrap(Files.readAllBytes(file)), file.toString()))
          : Optional.empty();
    } catch (IOException e) {
      throw StoreDirectory.failed("reading " + file, e);
    }
  }

  /**
   * Returns the progress of the import that created {@code directory}, or empty if there was none.
   *
   * @throws CopyException if that import is unfinished, so that the directory may not be used
   */
  public static Optional<CopyProgress> completeIn(Path directory) {
    Optional<CopyProgress> progress = readFrom(directory).map(Checkpoint::progress);
    if (progress.isPresent() && !progress.get().isComplete()) {
      throw new CopyException(
          CopyException.Kind.INCOMPLETE_SOURCE,
          directory
              + " holds an unfinished import. Finish it with \"wcn db import --final\", see"
              + " docs/deploy/switching.md");
    }
    return progress;
  }

  void saveIn(Path directory) {
    Path file = directory.resolve(FILE);
    try {
      FileTree.replace(file, encode());
    } catch (IOException e) {
      throw StoreDirectory.failed("writing " + file, e);
    }
  }

  Bytes encode() {
    return Bytes.utf8(
        JSON.createObjectNode()
                .put("format", FORMAT)
                .put("source", source)
                .put("phase", progress.phase().name())
                .put("next_shard", progress.nextShard())
                .put("saved_at", progress.savedAtUnixSeconds())
            + "\n");
  }

  static Checkpoint decode(Bytes encoded, String where) {
    try {
      JsonNode json = JSON.readTree(encoded.toArray());
      int format = json.required("format").asInt();
      if (format != FORMAT) {
        throw new CopyException(
            CopyException.Kind.WRONG_TARGET,
            "%s has format %s, and this version reads format %s".formatted(where, format, FORMAT));
      }
      return new Checkpoint(
          json.required("source").asText(),
          new CopyProgress(
              CopyProgress.Phase.valueOf(json.required("phase").asText()),
              json.required("next_shard").asInt(),
              json.required("saved_at").asLong()));
    } catch (IOException | IllegalArgumentException e) {
      throw new CopyException(
          CopyException.Kind.WRONG_TARGET, where + " is damaged: " + InputException.causeOf(e), e);
    }
  }
}
