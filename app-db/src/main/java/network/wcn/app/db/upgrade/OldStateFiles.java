package network.wcn.app.db.upgrade;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import network.wcn.app.db.manifest.Manifest;
import network.wcn.domain.Bytes;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.release.Release;
import network.wcn.domain.replica.DroppedShards;
import network.wcn.domain.replica.Loss;
import network.wcn.domain.replica.Replica;
import network.wcn.domain.replica.ReplicaPhase;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.port.storage.engine.StoreDirectory;
import network.wcn.port.storage.engine.StoreFormat;

/**
 * Reads the files in which releases up to 0.8.0 kept what is now the {@link Manifest}.
 *
 * <pre>
 *  MISSING        the time of last use (8 bytes), then the missing shards; empty after a loss
 *  MISSING.state  the name of the replica's phase
 *  MISSING.since  "1 MICROS new" or "used": the latest loss, which reveals older copies of the two
 *  DROPPED        the byte 1, the two bitmaps of dropped shards, and their CRC-32C
 *  FINALIZED      JSON with the finalized release in "network"
 *  CLOCK.written  the time of the latest write, in decimal
 * </pre>
 *
 * <p>They stay in force until a manifest has been written and {@code FORMAT} names release 0.9.0.
 * So a conversion that is interrupted, or finds no room on the disk, is simply repeated.
 */
public final class OldStateFiles {
  /** The file that marks a loss if it is empty. */
  public static final String MISSING = "MISSING";

  private static final String STATE = "MISSING.state";
  private static final String SINCE = "MISSING.since";
  private static final String DROPPED = "DROPPED";
  private static final String FINALIZED = "FINALIZED";
  private static final String WRITTEN = "CLOCK.written";
  private static final String COMMITTED = "COMMITTED";
  private static final Release FIRST_WITH_MANIFEST = new Release(0, 9, 0);
  private static final Pattern LATEST_LOSS = Pattern.compile("1 (-?[0-9]{1,18}) (new|used)\n");
  private static final Pattern RELEASE =
      Pattern.compile("\"network\":\"([0-9]{1,2}\\.[0-9]{1,2}\\.0)\"");

  private final Path directory;

  public OldStateFiles(Path directory) {
    this.directory = directory;
  }

  /** Returns whether the directory has not been converted yet. */
  public boolean areInForce() throws IOException {
    return StoreFormat.markIn(text(StoreDirectory.FORMAT_FILE).strip())
        .filter(mark -> !mark.isBefore(FIRST_WITH_MANIFEST))
        .isEmpty();
  }

  /** Returns whether the directory is new or of the first release, which wrote no such files. */
  public boolean wereNeverWritten() throws IOException {
    return !exists(MISSING)
        && !hasMarkerFile()
        && (!exists(STATE) || phase() == ReplicaPhase.COMPLETE);
  }

  private boolean hasMarkerFile() {
    return exists(SINCE) || exists(COMMITTED);
  }

  /**
   * Returns the files as a manifest; nothing if they mark a loss, are damaged or contradict each
   * other. They do not say why shards are missing, so that counts as a loss unless it is new.
   */
  public Optional<Manifest> read() throws IOException {
    Bytes missing = bytes(MISSING);
    Optional<DroppedShards> dropped = dropped();
    if (missing.size() != Long.BYTES + MissingShards.SIZE_BYTES || dropped.isEmpty()) {
      return Optional.empty();
    }
    ReplicaPhase phase = phase();
    boolean isEmpty = phase == ReplicaPhase.NEW || phase == ReplicaPhase.UNDECIDED;
    Replica replica =
        Replica.saved(
            phase,
            MissingShards.fromBytes(missing.slice(Long.BYTES, missing.size())),
            isEmpty ? Loss.Cause.EMPTY : Loss.Cause.LOST,
            dropped.get());
    String written = text(WRITTEN).strip();
    Manifest manifest =
        new Manifest(
            /* number= */ 1,
            replica,
            ByteBuffer.wrap(missing.toArray()).getLong(),
            written.matches("[0-9]{1,12}") ? Long.parseLong(written) : 0,
            RELEASE
                .matcher(text(FINALIZED))
                .results()
                .map(found -> Release.parse(found.group(1)))
                .findFirst(),
            hasMarkerFile() ? Set.of(COMMITTED) : Set.of());
    return isOlderCopy(replica) ? Optional.empty() : Optional.of(manifest);
  }

  private boolean isOlderCopy(Replica saved) throws IOException {
    Matcher latest = LATEST_LOSS.matcher(text(SINCE));
    if (!latest.matches()) {
      return exists(SINCE);
    }
    return Long.parseLong(latest.group(1)) > saved.missing().since()
        || (saved.dataPhase() == ReplicaPhase.NEW && latest.group(2).equals("used"));
  }

  private ReplicaPhase phase() throws IOException {
    String line = text(STATE);
    return Stream.of(ReplicaPhase.values())
        .filter(phase -> line.equals(phase.name() + "\n"))
        .findFirst()
        .orElse(ReplicaPhase.INCOMPLETE);
  }

  private Optional<DroppedShards> dropped() throws IOException {
    if (!exists(DROPPED)) {
      return Optional.of(DroppedShards.NONE);
    }
    Bytes file = bytes(DROPPED);
    int middle = 1 + ShardSet.SIZE_BYTES;
    int end = middle + ShardSet.SIZE_BYTES;
    if (file.size() != end + Integer.BYTES || file.at(0) != 1) {
      return Optional.empty();
    }
    CRC32C checksum = new CRC32C();
    checksum.update(file.slice(1, end).toArray());
    return Optional.of(
            new DroppedShards(
                ShardSet.fromBytes(file.slice(1, middle)),
                ShardSet.fromBytes(file.slice(middle, end))))
        .filter(_ -> (int) checksum.getValue() == ByteBuffer.wrap(file.toArray()).getInt(end));
  }

  /** Deletes the files once a manifest has replaced them. */
  public void deleteIfConverted() throws IOException {
    if (!areInForce()) {
      for (String name : List.of(MISSING, STATE, SINCE, DROPPED, FINALIZED, WRITTEN)) {
        FileTree.remove(directory.resolve(name));
      }
    }
  }

  private boolean exists(String name) {
    return Files.exists(directory.resolve(name));
  }

  private Bytes bytes(String name) throws IOException {
    Path file = directory.resolve(name);
    return Files.isRegularFile(file) ? Bytes.wrap(Files.readAllBytes(file)) : Bytes.empty();
  }

  private String text(String name) throws IOException {
    return new String(bytes(name).toArray(), StandardCharsets.ISO_8859_1);
  }
}
