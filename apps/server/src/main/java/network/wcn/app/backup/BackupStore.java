package network.wcn.app.backup;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;

/** Where backups are kept: a folder, or a bucket. Its {@code toString} names it for people. */
public interface BackupStore extends AutoCloseable {
  /** Writes a file's content, and may close the stream. */
  @FunctionalInterface
  interface Content {
    void writeTo(OutputStream out) throws IOException;
  }

  /** Stores a file durably. If that fails, none is left. */
  void write(String name, Content content) throws IOException;

  InputStream read(String name) throws IOException;

  long sizeBytes(String name) throws IOException;

  List<String> names() throws IOException;

  void delete(String name) throws IOException;

  @Override
  default void close() {}
}
