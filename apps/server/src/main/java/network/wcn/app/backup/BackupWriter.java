package network.wcn.app.backup;

import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import network.wcn.adapter.raft.ViewBackup;
import network.wcn.domain.Bytes;
import network.wcn.wire.storage.DataItem;
import network.wcn.wire.storage.DataTransferCodec;

/** Writes a network backup. Readers reject it unless {@link #finish} was called. */
public final class BackupWriter {
  private final DataOutputStream records;

  /**
   * Writes the header to {@code out}. The caller must close {@code out} unless it calls {@link
   * #finish}.
   */
  public BackupWriter(OutputStream out, ViewBackup view, AccountCipher cipher, Instant begunAt)
      throws IOException {
    Bytes header = new BackupHeader(view, cipher.account(), begunAt).encode();
    out.write(BackupHeader.MAGIC.unsafeArray());
    out.write(BackupHeader.FORMAT);
    write(new DataOutputStream(out), header);
    this.records = new DataOutputStream(cipher.encrypting(out, header));
  }

  private static void write(DataOutputStream out, Bytes part) throws IOException {
    out.writeInt(part.size());
    out.write(part.unsafeArray());
  }

  /** Adds a record, or throws {@link UncheckedIOException}. */
  public void add(DataItem.Frame record) {
    try {
      write(records, DataTransferCodec.encodeItem(record));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Writes the end marker, and closes the stream. */
  public void finish() throws IOException {
    write(records, Bytes.empty());
    records.close();
  }
}
