package network.wcn.app.db.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import network.wcn.app.base.input.InputException;
import network.wcn.domain.Bytes;
import network.wcn.domain.repair.GcState;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.storage.GcStateCodec;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a database's {@link GcState} in the file {@code GC} of its directory. */
public final class GcFile {
  static final String NAME = "GC";

  private static final Logger log = LoggerFactory.getLogger(GcFile.class);

  private GcFile() {}

  /**
   * Reads the state of an open database. Without a readable file, the state starts from the time of
   * the database's last use.
   */
  public static GcState read(Path directory, RestorableStore store) {
    return read(directory)
        .orElseGet(() -> GcState.lastUsedAt(store.missing().lastUseBeforeOpening()));
  }

  /** Returns the saved state, or empty if the file is missing or damaged. */
  public static Optional<GcState> read(Path directory) {
    Path file = directory.resolve(NAME);
    try {
      return Optional.of(GcStateCodec.decode(Bytes.wrap(Files.readAllBytes(file))));
    } catch (NoSuchFileException _) {
      return Optional.empty();
    } catch (IOException | MalformedMessageException e) {
      log.atWarn()
          .addKeyValue("file", file)
          .addKeyValue("reason", InputException.causeOf(e))
          .log("Could not read the state of tombstone GC");
      return Optional.empty();
    }
  }

  /** Saves the state if possible. GC has to go on even if the disk is too full for that. */
  public static void save(Path directory, GcState state) {
    boolean _ = new StateFile(directory, NAME).trySave(GcStateCodec.encode(state));
  }
}
