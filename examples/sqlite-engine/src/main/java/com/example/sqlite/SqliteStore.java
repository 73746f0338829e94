package com.example.sqlite;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.BiPredicate;
import network.wcn.domain.Bytes;
import network.wcn.engine.KeyValueStore;
import network.wcn.port.storage.StoreException;

/**
 * Keeps rows in one SQLite table. In WAL mode a read transaction is a snapshot that blocks no
 * writer, so each snapshot borrows a connection of its own.
 */
final class SqliteStore implements KeyValueStore {
  private static final int SQLITE_READONLY = 8;
  private static final int SQLITE_CORRUPT = 11;
  private static final int SQLITE_FULL = 13;
  private static final int SQLITE_NOTADB = 26;

  private final String url;
  private final Connection writer;
  private final Deque<Connection> idleReaders = new ConcurrentLinkedDeque<>();

  SqliteStore(Path directory, boolean readOnly, int cacheKib) {
    // With "NORMAL" instead of "FULL", SQLite would acknowledge commits before it syncs them.
    url =
        "jdbc:sqlite:%s?mode=%s&journal_mode=WAL&synchronous=FULL&cache_size=-%s"
            .formatted(directory.resolve("rows.sqlite").toUri(), readOnly ? "rw" : "rwc", cacheKib);
    writer = connect();
    if (!readOnly) {
      try {
        execute(
            writer,
            "CREATE TABLE IF NOT EXISTS rows (key BLOB PRIMARY KEY, value BLOB) WITHOUT ROWID");
      } catch (SQLException e) {
        disconnect(writer);
        throw failure(e);
      }
    }
  }

  @Override
  public void write(Map<Bytes, Bytes> puts, Set<Bytes> deletes) {
    try (PreparedStatement put = writer.prepareStatement("REPLACE INTO rows VALUES (?, ?)");
        PreparedStatement delete = writer.prepareStatement("DELETE FROM rows WHERE key = ?")) {
      execute(writer, "BEGIN IMMEDIATE");
      for (Map.Entry<Bytes, Bytes> row : puts.entrySet()) {
        put.setBytes(1, row.getKey().toArray());
        put.setBytes(2, row.getValue().toArray());
        put.addBatch();
      }
      for (Bytes key : deletes) {
        delete.setBytes(1, key.toArray());
        delete.addBatch();
      }
      put.executeBatch();
      delete.executeBatch();
      execute(writer, "COMMIT");
    } catch (SQLException e) {
      try {
        execute(writer, "ROLLBACK");
      } catch (SQLException alreadyRolledBack) {
        e.addSuppressed(alreadyRolledBack);
      }
      throw failure(e);
    }
  }

  @Override
  public Snapshot snapshot() {
    Connection reader = Optional.ofNullable(idleReaders.poll()).orElseGet(this::connect);
    try {
      execute(reader, "BEGIN");
      // A transaction gets its state at its first read.
      execute(reader, "SELECT 1 FROM rows LIMIT 1");
      return new ReadTransaction(reader);
    } catch (SQLException e) {
      disconnect(reader);
      throw failure(e);
    }
  }

  @Override
  public void close() {
    idleReaders.forEach(SqliteStore::disconnect);
    disconnect(writer);
  }

  private Connection connect() {
    try {
      return DriverManager.getConnection(url);
    } catch (SQLException e) {
      throw failure(e);
    }
  }

  private static void disconnect(Connection connection) {
    try {
      connection.close();
    } catch (SQLException e) {
      throw failure(e);
    }
  }

  private static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private static StoreException failure(SQLException cause) {
    StoreException.Kind kind =
        switch (cause.getErrorCode()) {
          case SQLITE_FULL -> StoreException.Kind.DISK_FULL;
          case SQLITE_READONLY -> StoreException.Kind.READ_ONLY;
          case SQLITE_CORRUPT, SQLITE_NOTADB -> StoreException.Kind.CORRUPT;
          default -> StoreException.Kind.IO;
        };
    return new StoreException(kind, "SQLite failed: " + cause.getMessage(), cause);
  }

  private final class ReadTransaction implements Snapshot {
    private final Connection reader;

    ReadTransaction(Connection reader) {
      this.reader = reader;
    }

    @Override
    public Optional<Bytes> get(Bytes key) {
      try (PreparedStatement select =
          reader.prepareStatement("SELECT value FROM rows WHERE key = ?")) {
        select.setBytes(1, key.toArray());
        ResultSet rows = select.executeQuery();
        return rows.next() ? Optional.of(Bytes.wrap(rows.getBytes(1))) : Optional.empty();
      } catch (SQLException e) {
        throw failure(e);
      }
    }

    @Override
    public void scan(Bytes first, BiPredicate<Bytes, Bytes> visitor) {
      try (PreparedStatement select =
          reader.prepareStatement("SELECT key, value FROM rows WHERE key >= ? ORDER BY key")) {
        select.setBytes(1, first.toArray());
        ResultSet rows = select.executeQuery();
        while (rows.next()) {
          if (!visitor.test(Bytes.wrap(rows.getBytes(1)), Bytes.wrap(rows.getBytes(2)))) {
            return;
          }
        }
      } catch (SQLException e) {
        throw failure(e);
      }
    }

    @Override
    public void close() {
      try {
        execute(reader, "COMMIT");
        idleReaders.push(reader);
      } catch (SQLException e) {
        disconnect(reader);
        throw failure(e);
      }
    }
  }
}
