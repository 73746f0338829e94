package network.wcn.tck.example;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import network.wcn.port.storage.ExportCursor;
import network.wcn.port.storage.Merge;
import network.wcn.port.storage.StoreException;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.wire.stored.RowCodec;
import network.wcn.wire.stored.RowKey;
import network.wcn.wire.stored.RowTable;

/**
 * Keeps the records of a {@link JournalStore} on disk: adds each batch to a file, with its size, a
 * checksum, and for every record the table, the key and the row as all engines store it.
 */
final class Journal implements AutoCloseable {
  private static final String FILE = "journal";

  private final FileChannel file;

  private Journal(FileChannel file) {
    this.file = file;
  }

  /** Replaces the journal in {@code directory}, at once, by one that lists {@code records}. */
  static Journal make(Path directory, ExportCursor records) throws IOException {
    Path partial = directory.resolve(FILE + ".partial");
    Journal journal =
        new Journal(
            FileChannel.open(
                partial,
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.WRITE));
    try (records) {
      for (var row = records.next(); row.isPresent(); row = records.next()) {
        journal.write(List.of(new Merge(row.get().key(), row.get().record())));
      }
      journal.file.force(true);
      Files.move(partial, directory.resolve(FILE), StandardCopyOption.ATOMIC_MOVE);
      FileTree.sync(directory);
      return journal;
    } catch (IOException | RuntimeException e) {
      journal.close();
      throw e;
    }
  }

  /** Passes on all batches in {@code directory}, but for a last one that a crash cut short. */
  static void replay(Path directory, Consumer<List<Merge>> batches) throws IOException {
    Path file = directory.resolve(FILE);
    try (DataInputStream in =
        new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
      while (true) {
        ByteBuffer head = ByteBuffer.wrap(in.readNBytes(2 * Integer.BYTES));
        if (head.remaining() < 2 * Integer.BYTES) {
          return;
        }
        int size = head.getInt();
        byte[] body = in.readNBytes(Math.max(size, 0));
        if (body.length < size) {
          return;
        }
        if (checksum(body) != head.getInt()) {
          throw new StoreException(StoreException.Kind.CORRUPT, file + " is damaged");
        }
        batches.accept(decode(ByteBuffer.wrap(body)));
      }
    }
  }

  /** Adds a batch, which is on stable storage when this returns. */
  void append(List<Merge> batch) throws IOException {
    try {
      write(batch);
      file.force(false);
    } catch (IOException e) {
      // The end may be half a batch, and what followed it would not be found again.
      file.close();
      throw e;
    }
  }

  private void write(List<Merge> batch) throws IOException {
    byte[] body = encode(batch);
    ByteBuffer whole = ByteBuffer.allocate(2 * Integer.BYTES + body.length);
    whole.putInt(body.length).putInt(checksum(body)).put(body).flip();
    while (whole.hasRemaining()) {
      file.write(whole);
    }
  }

  private static int checksum(byte[] body) {
    CRC32C checksum = new CRC32C();
    checksum.update(body);
    return (int) checksum.getValue();
  }

  private static byte[] encode(List<Merge> batch) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    for (Merge merge : batch) {
      RowKey key = RowKey.of(merge.key());
      byte[] row = RowCodec.encode(merge.incoming());
      out.writeBoolean(key.table() == RowTable.FIELDS);
      out.writeInt(key.content().length);
      out.write(key.content());
      out.writeInt(row.length);
      out.write(row);
    }
    return bytes.toByteArray();
  }

  private static List<Merge> decode(ByteBuffer body) {
    List<Merge> batch = new ArrayList<>();
    while (body.hasRemaining()) {
      RowTable table = body.get() == 0 ? RowTable.RECORDS : RowTable.FIELDS;
      RowKey key = new RowKey(table, next(body));
      batch.add(new Merge(key.decode(), RowCodec.decode(ByteBuffer.wrap(next(body)))));
    }
    return batch;
  }

  private static byte[] next(ByteBuffer body) {
    byte[] bytes = new byte[body.getInt()];
    body.get(bytes);
    return bytes;
  }

  long sizeBytes() throws IOException {
    return file.size();
  }

  /** Writes the same journal into {@code directory}, which is made. */
  static void copy(Path from, Path directory) throws IOException {
    Files.createDirectory(directory);
    FileTree.sync(Files.copy(from.resolve(FILE), directory.resolve(FILE)));
    FileTree.sync(directory);
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
