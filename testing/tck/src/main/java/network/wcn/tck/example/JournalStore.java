package network.wcn.tck.example;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import network.wcn.domain.record.Retention;
import network.wcn.port.backup.CopyableStore;
import network.wcn.port.storage.Merge;
import network.wcn.port.storage.MergeResult;
import network.wcn.port.storage.PositionRange;
import network.wcn.port.storage.engine.RetentionClock;
import network.wcn.port.storage.engine.StoreDirectory;
import network.wcn.port.time.WallClock;
import network.wcn.tck.storage.FakeDisk;
import network.wcn.tck.storage.FakeRecordStore;

/**
 * Shows how to write a storage engine: keeps all records in memory, and a {@link Journal} of all
 * batches on disk.
 *
 * <p>Memory answers reads. A merge that is repeated changes nothing. So opening a database means to
 * apply its journal again, and no crash between journal and memory can do harm.
 */
final class JournalStore extends FakeRecordStore implements CopyableStore {
  private final StoreDirectory directory;
  private final RetentionClock clock;
  private Journal journal;
  private long forgotten;

  private JournalStore(StoreDirectory directory, WallClock clock) throws IOException {
    super(new FakeDisk(), clock);
    this.directory = directory;
    this.clock = RetentionClock.load(directory.root(), clock);
    if (!directory.isFresh()) {
      Journal.replay(directory.data(), super::apply);
    }
    journal = Journal.make(directory.data(), export(PositionRange.ALL));
    directory.confirm();
  }

  static JournalStore open(Path path, WallClock clock) {
    return StoreDirectory.open(
        path, JournalEngine.FORMAT, directory -> new JournalStore(directory, clock));
  }

  @Override
  public synchronized List<MergeResult> apply(List<Merge> merges) {
    append(merges);
    return super.apply(merges);
  }

  private void append(List<Merge> merges) {
    super.probe(); // Refuses if this store was closed.
    try {
      journal.append(merges);
    } catch (IOException e) {
      throw StoreDirectory.failed("writing to " + directory.root(), e);
    }
  }

  @Override
  public synchronized void probe() {
    append(List.of());
  }

  @Override
  public synchronized void forget(List<PositionRange> ranges) {
    removing(() -> super.forget(ranges));
  }

  @Override
  public synchronized void purge() {
    removing(() -> {
      if (clock.now() != Retention.FORGET_NOTHING) {
        super.purge();
      }
    });
  }

  /** Removes records from memory, and then from the journal. */
  private void removing(Runnable removal) {
    int before = size();
    removal.run();
    forgotten += before - size();
    try {
      Journal old = journal;
      journal = Journal.make(directory.data(), export(PositionRange.ALL));
      old.close();
    } catch (IOException e) {
      throw StoreDirectory.failed("rewriting " + directory.root(), e);
    }
  }

  @Override
  public synchronized void copyTo(Path target) {
    super.probe();
    StoreDirectory.make(
        target,
        JournalEngine.FORMAT,
        data -> {
          try {
            Journal.copy(directory.data(), data);
          } catch (IOException e) {
            throw StoreDirectory.failed("copying to " + target, e);
          }
        });
  }

  @Override
  public synchronized long copyBytes() {
    super.probe();
    try {
      return journal.sizeBytes();
    } catch (IOException e) {
      throw StoreDirectory.failed("measuring " + directory.root(), e);
    }
  }

  @Override
  public synchronized long forgotten() {
    return forgotten;
  }

  @Override
  public synchronized void close() {
    super.close();
    clock.save();
    try (directory) {
      journal.close();
    } catch (IOException e) {
      throw StoreDirectory.failed("closing " + directory.root(), e);
    }
  }
}
