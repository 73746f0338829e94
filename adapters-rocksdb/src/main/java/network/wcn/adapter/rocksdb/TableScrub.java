package network.wcn.adapter.rocksdb;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import network.wcn.port.storage.StoreException;
import network.wcn.port.storage.engine.StoreDirectory;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;

/** Verifies the checksums of all blocks in table files, bypassing RocksDB's block cache. */
final class TableScrub {
  private static final int STEP_BYTES = 1 << 20;

  private TableScrub() {}

  static void run(Supplier<List<LiveFileMetaData>> liveFiles, IntConsumer throttle) {
    for (Path file : paths(liveFiles.get())) {
      Optional<StoreException> fault = check(file, throttle);
      // A compaction may have replaced the file meanwhile.
      if (fault.isPresent() && paths(liveFiles.get()).contains(file)) {
        throw fault.get();
      }
    }
  }

  static List<Path> paths(List<LiveFileMetaData> files) {
    return files.stream().map(file -> Path.of(file.path(), file.fileName())).toList();
  }

  /** RocksDB verifies a file at full speed, so this first reads it slowly into the page cache. */
  private static Optional<StoreException> check(Path file, IntConsumer throttle) {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] buffer = new byte[STEP_BYTES];
      for (int size = in.read(buffer); size >= 0; size = in.read(buffer)) {
        throttle.accept(size);
      }
    } catch (NoSuchFileException e) {
      return Optional.of(StoreException.ofDamage("scrubbing", e));
    } catch (FileSystemException e) {
      return Optional.of(StoreDirectory.failed("opening " + file, e));
    } catch (IOException e) {
      return Optional.of(StoreException.ofDamage("reading " + file, e)); // A bad sector.
    }
    return verify(file);
  }

  /** Returns what is wrong with a table file, if anything is. */
  static Optional<StoreException> verify(Path file) {
    try (Options options = new Options();
        SstFileReader reader = new SstFileReader(options)) {
      reader.open(file.toString());
      reader.verifyChecksum();
      return Optional.empty();
    } catch (RocksDBException e) {
      return Optional.of(RocksFaults.of("verifying " + file.getFileName(), e));
    }
  }
}
