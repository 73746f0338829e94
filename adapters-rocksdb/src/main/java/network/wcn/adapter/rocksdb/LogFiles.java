package network.wcn.adapter.rocksdb;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Checks RocksDB's log files for damage before RocksDB opens them. RocksDB mistakes some damage for
 * the end of a file, and would drop acknowledged writes without an error.
 *
 * @see LogCheck
 */
final class LogFiles {
  private LogFiles() {}

  /**
   * Throws if the MANIFEST is damaged. For a damaged write-ahead log, {@code recovery} decides
   * whether to throw.
   */
  static void check(Path data, RocksSettings.WalRecovery recovery) throws IOException {
    if (!Files.isDirectory(data)) {
      return;
    }
    Path current = data.resolve("CURRENT");
    // Also true if CURRENT is inaccessible, so that reading it reports the cause.
    if (!Files.notExists(current)) {
      String named = Files.readString(current, StandardCharsets.ISO_8859_1).strip();
      // RocksDB itself rejects any other name.
      if (named.matches("MANIFEST-[0-9]+") && Files.exists(data.resolve(named))) {
        Path manifest = data.resolve(named);
        throwIfDamaged(manifest, LogCheck.findDamage(manifest));
      }
    }
    for (Path log : logs(data)) {
      OptionalLong damage = LogCheck.findDamage(log);
      switch (recovery) {
        case REFUSE -> throwIfDamaged(log, damage);
        case PREFIX -> {
          if (damage.isPresent()) {
            exposeDamage(log, damage.getAsLong());
          }
        }
      }
    }
  }

  private static List<Path> logs(Path data) throws IOException {
    try (Stream<Path> files = Files.list(data)) {
      return files.filter(file -> file.toString().endsWith(".log")).sorted().toList();
    }
  }

  static void throwIfDamaged(Path file, OptionalLong damage) {
    if (damage.isPresent()) {
      throw RocksFaults.damagedLog(file, damage.getAsLong());
    }
  }

  /** Changes the damaged record so that RocksDB finds the damage, too, and stops before it. */
  private static void exposeDamage(Path log, long at) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "rw")) {
      file.seek(at + LogCheck.KIND_OFFSET);
      file.write(LogCheck.WHOLE);
    }
  }
}
