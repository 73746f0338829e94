package network.wcn.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import network.wcn.port.backup.CopyableStore;
import network.wcn.port.backup.StoreEngine;
import network.wcn.port.storage.ExportCursor;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.port.storage.engine.OpenGate;
import network.wcn.port.storage.engine.RetentionClock;
import network.wcn.port.storage.engine.StoreDirectory;
import network.wcn.port.storage.engine.StoreFormat;
import network.wcn.port.time.WallClock;

/**
 * A complete storage engine on top of a {@link KeyValueStore}. It adds merging, maps, GC, exports,
 * online copies, checksums, detection of lost files, and the directory's lock and format.
 *
 * @see "docs/develop/adapters.md#a-storage-engine"
 */
public final class KeyValueEngine implements StoreEngine {
  private final StoreFormat format;
  private final KeyValueStore.Opener opener;
  private final boolean keepHistory;
  private final WallClock clock;

  /**
   * Creates an engine, and opens nothing yet.
   *
   * @param format the engine's name, and the version of the store's files, from 1
   * @param keepHistory whether to disable background GC
   */
  public KeyValueEngine(
      StoreFormat format, KeyValueStore.Opener opener, boolean keepHistory, WallClock clock) {
    this.format = format;
    this.opener = opener;
    this.keepHistory = keepHistory;
    this.clock = clock;
  }

  /** Returns the opener, with which the test kit checks the store on its own. */
  public KeyValueStore.Opener opener() {
    return opener;
  }

  @Override
  public String name() {
    return format.engine();
  }

  @Override
  public int formatVersion() {
    return format.number();
  }

  @Override
  public CopyableStore open(Path directory) {
    return StoreDirectory.open(directory, format, this::openLocked);
  }

  private CopyableStore openLocked(StoreDirectory directory) throws IOException {
    RetentionClock gcClock = RetentionClock.load(directory.root(), clock);
    if (!directory.isFresh()) {
      // Record the current format first, because opening the store may upgrade its files.
      directory.confirm();
    }
    RowStore rows = RowStore.open(opener, directory.data(), /* readOnly= */ false);
    try {
      if (directory.isFresh()) {
        directory.confirm();
      }
    } catch (RuntimeException e) {
      rows.close();
      throw e;
    }
    KeyValueRecordStore store = new KeyValueRecordStore(this, directory, gcClock, rows);
    if (!keepHistory) {
      store.startBackgroundGc();
    }
    return store;
  }

  @Override
  public Optional<String> findLoss(Path directory, long commitPosition) {
    if (commitPosition == 0) {
      return Optional.empty();
    }
    Path data = StoreDirectory.dataOf(directory, format);
    try {
      if (Files.notExists(data) || FileTree.namesIn(data).isEmpty()) {
        return Optional.of("the files in " + data + " are missing");
      }
    } catch (IOException e) {
      throw StoreDirectory.failed("listing " + data, e);
    }
    try (RowStore rows = RowStore.open(opener, data, /* readOnly= */ true)) {
      return rows.commits() >= commitPosition
          ? Optional.empty()
          : Optional.of(
              "the files in %s end at commit %d instead of %d"
                  .formatted(data, rows.commits(), commitPosition));
    }
  }

  @Override
  public ExportCursor examine(Path directory) {
    RowStore rows =
        RowStore.open(opener, StoreDirectory.dataOf(directory, format), /* readOnly= */ true);
    try {
      return new OpenGate()
          .guard(new RecordCursor(rows, List.of(KeyRange.ALL_RECORDS), rows::close));
    } catch (RuntimeException e) {
      rows.close();
      throw e;
    }
  }

  /** Writes a snapshot of {@code source} to a new database. */
  void copy(RowStore source, Path target) {
    StoreDirectory.make(
        target,
        format,
        data -> {
          try (RowStore copy =
              RowStore.open(opener, Files.createDirectory(data), /* readOnly= */ false)) {
            copyRecords(source, copy);
            FileTree.sync(data);
          } catch (IOException e) {
            throw StoreDirectory.failed("copying to " + target, e);
          }
        });
  }

  private static void copyRecords(RowStore source, RowStore copy) {
    try (RowStore.View view = source.view()) {
      Optional<KeyRange> rest = Optional.of(KeyRange.ALL_RECORDS);
      while (rest.isPresent()) {
        RowStore.Page page = view.page(rest.get(), Integer.MAX_VALUE);
        copy.write(
            page.rows().stream().collect(Collectors.toMap(RowStore.Row::key, source::decode)),
            Set.of());
        rest = page.rest();
      }
    }
  }
}
