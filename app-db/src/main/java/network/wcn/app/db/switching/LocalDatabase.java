package network.wcn.app.db.switching;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import network.wcn.app.db.store.RestorableStore;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.StoredRecord;
import network.wcn.port.storage.ExportCursor;
import network.wcn.port.storage.Merge;
import network.wcn.port.storage.MergeResult;
import network.wcn.port.storage.PositionRange;
import network.wcn.port.storage.engine.StoreDirectory;

/** A wcn-java database that this process has open, as the source or the target of a copy. */
public final class LocalDatabase implements CopyTarget {
  private final RestorableStore store;
  private final Path directory;
  private final Function<List<Merge>, Optional<Refusal>> writer;

  /** Uses the {@code store} in {@code directory}, which its caller keeps open. */
  public LocalDatabase(RestorableStore store, Path directory) {
    this(store, directory, records -> apply(store, records));
  }

  /** Uses the store of a server: {@code writer} stores records, or returns why it cannot. */
  public LocalDatabase(
      RestorableStore store, Path directory, Function<List<Merge>, Optional<Refusal>> writer) {
    this.store = store;
    this.directory = directory;
    this.writer = writer;
  }

  private static Optional<Refusal> apply(RestorableStore store, List<Merge> records) {
    for (MergeResult result : store.apply(records)) {
      if (result instanceof MergeResult.Refused(String reason)) {
        return Optional.of(Refusal.invalid(reason));
      }
    }
    return Optional.empty();
  }

  /**
   * Returns whether the store holds any records besides the nodes' metadata about this database.
   */
  boolean hasClientRecords() {
    try (ExportCursor cursor = read(PositionRange.ALL)) {
      for (var next = cursor.next(); next.isPresent(); next = cursor.next()) {
        if (!next.get().key().namespace().equals(Namespace.OF_NODES)) {
          return true;
        }
      }
      return false;
    }
  }

  /** Records that this database lacks acknowledged writes. */
  void markIncomplete() {
    store.missing().markIncomplete();
  }

  /** Returns a number that changes whenever records may have been lost here. */
  long missingSince() {
    return store.missing().missingShards().since();
  }

  void removeSwitchFile() {
    try {
      store.manifest().deleteFile(SwitchFile.NAME);
    } catch (IOException e) {
      throw StoreDirectory.failed("removing " + directory.resolve(SwitchFile.NAME), e);
    }
  }

  /** Removes all records. */
  void clear() {
    store.forget(List.of(PositionRange.ALL));
  }

  /** Refuses a directory that may lack records, because its copy would lack them, too. */
  public void requireComplete() {
    var _ = Checkpoint.completeIn(directory);
    if (LiveSwitch.leavesIncomplete(directory)) {
      throw new CopyException(
          CopyException.Kind.INCOMPLETE_SOURCE,
          name()
              + " only passes requests on to a database of the reference, which has the records");
    }
    if (store.missing().count() > 0) {
      throw new CopyException(
          CopyException.Kind.INCOMPLETE_SOURCE,
          name()
              + " may lack data: it is new, is a copy, or was restored. Start it, then wait until its nodes are ready");
    }
  }

  @Override
  public String name() {
    return directory.toAbsolutePath().normalize().toString();
  }

  @Override
  public ExportCursor read(PositionRange range) {
    return store.export(range);
  }

  @Override
  public Optional<StoredRecord> find(RecordKey key) {
    return store.read(key);
  }

  @Override
  public void write(List<Merge> records) {
    Optional<Refusal> refusal = writer.apply(records);
    if (refusal.isPresent()) {
      String reason = refusal.get().message().orElse("no reason");
      throw new CopyException(
          CopyException.Kind.REFUSED,
          refusal.get().isInvalid()
              ? "this engine cannot hold a record of the source: "
                  + reason
                  + ". Use an empty directory with the engine rocksdb"
              : name() + " refused the write: " + reason);
    }
  }

  @Override
  public Optional<Checkpoint> checkpoint() {
    return Checkpoint.readFrom(directory);
  }

  @Override
  public void save(Checkpoint checkpoint) {
    if (checkpoint.progress().isComplete()) {
      store.missing().markComplete();
    } else if (checkpoint().isEmpty()) {
      markIncomplete();
    }
    checkpoint.saveIn(directory);
  }
}
