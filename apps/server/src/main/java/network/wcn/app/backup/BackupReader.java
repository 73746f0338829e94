package network.wcn.app.backup;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.DateTimeException;
import java.util.Optional;
import java.util.function.Consumer;
import network.wcn.domain.Bytes;
import network.wcn.domain.release.Release;
import network.wcn.domain.release.ReleaseFence;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.onchain.ReleaseSettings;
import network.wcn.wire.storage.DataItem;
import network.wcn.wire.storage.DataTransferCodec;

/** Reads a network's backup, and checks every byte of it. */
public final class BackupReader {
  private static final int MAX_PART_BYTES = 32 << 20;

  private final InputStream in;
  private final Bytes encodedHeader;
  private final BackupHeader header;

  /** Reads the header from {@code source}, which the caller closes. */
  public BackupReader(InputStream source) throws IOException {
    this.in = UnreadableBackupException.wrapFailuresOf(source);
    if (!Bytes.wrap(in.readNBytes(BackupHeader.MAGIC.size())).equals(BackupHeader.MAGIC)) {
      throw new IOException("it was not written by wcn network backup");
    }
    if (in.read() > BackupHeader.FORMAT) {
      throw new IOException("a later release wrote it; upgrade wcn");
    }
    try {
      this.encodedHeader = readPart(new DataInputStream(in));
      this.header = BackupHeader.decode(encodedHeader);
    } catch (IOException | MalformedMessageException | DateTimeException e) {
      throw damaged(e);
    }
    Optional<Release> needed = ReleaseSettings.in(header.view().view().settings()).finalized();
    if (needed.filter(ReleaseFence.OWN::isBefore).isPresent()) {
      throw new IOException("it needs release " + needed.get() + " or later; upgrade wcn");
    }
  }

  /** Returns the header, which {@link #read} authenticates. */
  public BackupHeader header() {
    return header;
  }

  /** Passes all records to {@code receiver}, and returns their number. */
  public long read(AccountCipher cipher, Consumer<DataItem.Frame> receiver) throws IOException {
    if (!cipher.account().equals(header.maker())) {
      throw new IOException("it was written for another machine");
    }
    try {
      DataInputStream records = new DataInputStream(cipher.decrypting(in, encodedHeader));
      long count = 0;
      for (Bytes next = readPart(records); next.size() > 0; next = readPart(records), count++) {
        receiver.accept((DataItem.Frame) DataTransferCodec.decodeItem(next));
      }
      return count;
    } catch (IOException e) {
      throw damaged(e);
    }
  }

  private static Bytes readPart(DataInputStream from) throws IOException {
    int size = from.readInt();
    if (size < 0 || size > MAX_PART_BYTES) {
      throw new IOException("a part has " + size + " bytes");
    }
    byte[] part = new byte[size];
    from.readFully(part);
    return Bytes.wrap(part);
  }

  private static IOException damaged(Exception cause) {
    return cause instanceof UnreadableBackupException unreadable
        ? unreadable
        : new IOException("it is damaged or truncated", cause);
  }
}
