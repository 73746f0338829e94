package network.wcn.app.db.backup;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;
import network.wcn.app.base.environment.BuildVersion;
import network.wcn.app.db.store.IdentityFile;
import network.wcn.domain.Bytes;
import network.wcn.domain.instance.DirectoryOwner;
import network.wcn.domain.release.Release;
import network.wcn.domain.release.ReleaseFence;
import network.wcn.port.backup.StoreEngine;

/**
 * Lists what a backup contains, so that a restore notices damage. Stored within the backup.
 *
 * @param roundSeconds the latest round of repair that has compared its records; 0 if none is known
 */
public record BackupManifest(
    String engine,
    int engineFormat,
    Instant createdAt,
    String writer,
    RecordCounts counts,
    List<Entry> files,
    Optional<DirectoryOwner> owner,
    long roundSeconds) {

  /** The newest format. Its member {@code finalized} is the oldest release that may restore it. */
  private static final int FORMAT = 2;

  private static final int BUFFER_BYTES = 256 << 10;
  private static final ObjectMapper JSON = new ObjectMapper();

  /** A file in a backup. Its path is relative, with slashes as separators. */
  public record Entry(String path, long sizeBytes, Bytes sha256) {
    /**
     * Copies a file and returns its entry. Calls {@code beforeWriting} with the size of each chunk.
     */
    static Entry copy(String path, InputStream in, OutputStream out, IntConsumer beforeWriting)
        throws IOException {
      MessageDigest digest;
      try {
        digest = MessageDigest.getInstance("SHA-256");
      } catch (NoSuchAlgorithmException e) {
        throw new IllegalStateException("SHA-256 is part of every JDK", e);
      }
      long size = 0;
      byte[] buffer = new byte[BUFFER_BYTES];
      for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
        beforeWriting.accept(read);
        digest.update(buffer, 0, read);
        out.write(buffer, 0, read);
        size += read;
      }
      return new Entry(path, size, Bytes.wrap(digest.digest()));
    }
  }

  public BackupManifest {
    files = List.copyOf(files);
  }

  /** Returns the manifest for a copy made by {@code engine}, with no files listed yet. */
  public static BackupManifest of(StoreEngine engine, Instant createdAt, RecordCounts counts) {
    String writer = BuildVersion.current().text();
    return new BackupManifest(
        engine.name(),
        engine.formatVersion(),
        createdAt,
        writer,
        counts,
        List.of(),
        Optional.empty(),
        /* roundSeconds= */ 0);
  }

  BackupManifest withRound(long unixSeconds) {
    return new BackupManifest(
        engine, engineFormat, createdAt, writer, counts, files, owner, unixSeconds);
  }

  BackupManifest withFiles(List<Entry> entries) {
    return new BackupManifest(
        engine, engineFormat, createdAt, writer, counts, entries, owner, roundSeconds);
  }

  BackupManifest withOwner(Optional<DirectoryOwner> next) {
    return new BackupManifest(
        engine, engineFormat, createdAt, writer, counts, files, next, roundSeconds);
  }

  public long sizeBytes() {
    return files.stream().mapToLong(Entry::sizeBytes).sum();
  }

  Bytes encode() {
    ObjectNode root = JSON.createObjectNode();
    root.put("format", FORMAT);
    root.put("finalized", ReleaseFence.OWN.toString());
    root.put("engine", engine);
    root.put("engine_format", engineFormat);
    root.put("created_at", createdAt.toString());
    root.put("writer", writer);
    root.put("singles", counts.singles());
    root.put("fields", counts.fields());
    owner.ifPresent(known -> IdentityFile.putOwner(root, known));
    if (roundSeconds != 0) {
      root.put("repair_round", roundSeconds);
    }
    ArrayNode array = root.putArray("files");
    for (Entry file : files) {
      array
          .addObject()
          .put("path", file.path())
          .put("size", file.sizeBytes())
          .put("sha256", file.sha256().toHex());
    }
    try {
      return Bytes.wrap(JSON.writeValueAsBytes(root));
    } catch (JacksonException e) {
      throw new IllegalStateException("a manifest cannot be written", e);
    }
  }

  static BackupManifest decode(byte[] json) {
    try {
      JsonNode root = JSON.readTree(json);
      int format = root.required("format").asInt();
      if (format > FORMAT) {
        throw BackupException.invalid(
            "the backup has format " + format + ", but this release reads formats up to " + FORMAT);
      }
      Optional<Release> finalized =
          format == FORMAT
              ? Optional.of(Release.parse(root.required("finalized").asText()))
              : Optional.empty();
      if (finalized.filter(ReleaseFence.OWN::isBefore).isPresent()) {
        throw BackupException.invalid("the backup needs release " + finalized.get() + " or later");
      }
      List<Entry> files = new ArrayList<>();
      for (JsonNode file : root.required("files")) {
        files.add(
            new Entry(
                file.required("path").asText(),
                file.required("size").asLong(),
                Bytes.fromHex(file.required("sha256").asText())));
      }
      return new BackupManifest(
          root.required("engine").asText(),
          root.required("engine_format").asInt(),
          Instant.parse(root.required("created_at").asText()),
          root.required("writer").asText(),
          new RecordCounts(root.required("singles").asLong(), root.required("fields").asLong()),
          files,
          IdentityFile.ownerIn(root),
          root.path("repair_round").asLong());
    } catch (IOException | IllegalArgumentException | DateTimeException e) {
      throw BackupException.invalid("the manifest cannot be read: " + e.getMessage());
    }
  }
}
