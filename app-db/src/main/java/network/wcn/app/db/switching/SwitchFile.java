package network.wcn.app.db.switching;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import network.wcn.app.base.input.InputException;
import network.wcn.domain.Bytes;
import network.wcn.domain.switching.SwitchState;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.port.storage.engine.StoreDirectory;

/**
 * The file {@code SWITCH}, from which a server resumes a switch after a restart.
 *
 * <pre>
 * {"format":1,"direction":DIRECTION,"phase":PHASE,"reference":ADDRESS,
 *  "bytes_per_second":20000000,"missing_since":1800000000000000}
 * </pre>
 *
 * @param reference the other database
 * @param bytesPerSecond the read rate limit of the copy; 0 for no limit
 * @param missingSince {@link LocalDatabase#missingSince} when the copy began. A change means that
 *     the database has lost data, so a copy into it then fails
 */
record SwitchFile(
    SwitchState state, DatabaseAddress reference, long bytesPerSecond, long missingSince) {
  static final String NAME = "SWITCH";
  private static final int FORMAT = 1;
  private static final ObjectMapper JSON = new ObjectMapper();

  /**
   * Reads the file in {@code directory}; nothing if no switch is under way there.
   *
   * @throws CopyException if it is damaged or of a later format, or if its host is unknown
   */
  static Optional<SwitchFile> readFrom(Path directory) {
    Path file = directory.resolve(NAME);
    try {
      return Files.exists(file) ? Optional.of(of(JSON.readTree(file.toFile()))) : Optional.empty();
    } catch (IOException | IllegalArgumentException e) {
      throw new CopyException(
          CopyException.Kind.REFUSED, file + " cannot be used: " + InputException.causeOf(e), e);
    }
  }

  static boolean existsIn(Path directory) {
    return Files.exists(directory.resolve(NAME));
  }

  private static SwitchFile of(JsonNode json) {
    int format = json.required("format").asInt();
    if (format != FORMAT) {
      throw new IllegalArgumentException(
          "it has format " + format + ", and this version reads format " + FORMAT);
    }
    return new SwitchFile(
        new SwitchState(
            SwitchState.Direction.valueOf(json.required("direction").asText()),
            SwitchState.Phase.valueOf(json.required("phase").asText())),
        DatabaseAddress.parse(json.required("reference").asText()),
        json.required("bytes_per_second").asLong(),
        json.path("missing_since").asLong());
  }

  SwitchFile withPhase(SwitchState.Phase phase) {
    return new SwitchFile(state.withPhase(phase), reference, bytesPerSecond, missingSince);
  }

  boolean isImport() {
    return state.direction() == SwitchState.Direction.FROM_REFERENCE;
  }

  void saveIn(Path directory) {
    JsonNode json =
        JSON.createObjectNode()
            .put("format", FORMAT)
            .put("direction", state.direction().name())
            .put("phase", state.phase().name())
            .put("reference", reference.toString())
            .put("bytes_per_second", bytesPerSecond)
            .put("missing_since", missingSince);
    try {
      FileTree.replace(directory.resolve(NAME), Bytes.utf8(json + "\n"));
    } catch (IOException e) {
      throw StoreDirectory.failed("writing " + directory.resolve(NAME), e);
    }
  }
}
