package network.wcn.app.db.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import network.wcn.domain.ops.DumpProblem;
import network.wcn.port.backup.StoreEngine;
import network.wcn.port.storage.StoreException;

/** Unpacks a backup, to restore or verify it, and checks that no record is missing. */
final class Unpacking {

  private final StoreEngine engine;
  private final List<DumpSecret> secrets;

  Unpacking(StoreEngine engine, List<DumpSecret> secrets) {
    this.engine = engine;
    this.secrets = secrets;
  }

  /** Unpacks {@code dump} to {@code directory}, which is made, and reads every record there. */
  DumpManifest unpack(Path dump, Path directory) {
    DumpManifest manifest;
    try {

      Files.createDirectory(directory);
      manifest = new DumpReader(secrets).extract(dump, directory);
    } catch (IOException e) {
      throw new DumpException(DumpProblem.RESTORE_FAILED, "the backup cannot be unpacked: " + e, e);
    }
    requireEngine(manifest);
    RecordCounts found = count(directory);
    if (!found.equals(manifest.counts())) {
      throw new DumpException(
          DumpProblem.INVALID_DUMP_FILE,
          "the backup says it holds " + manifest.counts() + ", but it contains " + found);
    }
    return manifest;
  }

  /** Checks all that can be checked of {@code dump} without unpacking it. */
  DumpManifest check(Path dump) {
    DumpManifest manifest = new DumpReader(secrets).check(dump);
    requireEngine(manifest);
    return manifest;
  }

  private void requireEngine(DumpManifest manifest) {
    if (!manifest.engine().equals(engine.name())) {
      throw DumpException.invalid(
          "the backup was made with the engine %1$s, but this database uses %2$s: set STORAGE_BACKEND=%1$s"
              .formatted(manifest.engine(), engine.name()));
    }
    if (manifest.engineFormat() > engine.formatVersion()) {
      throw DumpException.invalid(
          "the backup was written by the later version %s, in format %d; this release reads formats up to %d"
              .formatted(manifest.writer(), manifest.engineFormat(), engine.formatVersion()));
    }
  }

  private RecordCounts count(Path directory) {
    try {
      return RecordCounts.of(engine.examine(directory));
    } catch (StoreException fault) {
      throw new DumpException(
          DumpProblem.INVALID_DUMP_FILE,
          "the backup's database cannot be read: " + fault.getMessage(),
          fault);
    }
  }
}
