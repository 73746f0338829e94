package network.wcn.port.storage;

import java.util.Optional;
import java.util.function.Consumer;

/** Reads a database's records one after another, to copy them to another database or a file. */
public interface ExportCursor extends AutoCloseable {
  /** Returns the next record, or empty at the end. */
  Optional<ExportedRecord> next();

  /** Passes all remaining records to {@code visitor}, and closes this cursor. */
  default void forEach(Consumer<ExportedRecord> visitor) {
    try (this) {
      for (Optional<ExportedRecord> next = next(); next.isPresent(); next = next()) {
        visitor.accept(next.get());
      }
    }
  }

  @Override
  void close();
}
