package network.wcn.app.backup;

import java.time.Instant;
import network.wcn.adapter.raft.ViewBackup;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.wire.postcard.PostcardReader;
import network.wcn.wire.postcard.PostcardWriter;

/**
 * The header of a network backup. It is not encrypted, and holds only what every node already
 * publishes.
 *
 * @param view includes the sealed plan, in which the owner finds the key of {@code maker}
 * @param maker the account with whose key the records are encrypted
 * @param begunAt the start of the backup; it contains every write acknowledged before this time
 * @see "docs/reference/backup-formats.md#network-backup"
 */
public record BackupHeader(ViewBackup view, OperatorId maker, Instant begunAt) {
  static final Bytes MAGIC = Bytes.utf8("WCNNET");

  /** The newest format. Format 1 has the same layout. */
  static final int FORMAT = 2;

  Bytes encode() {
    return PostcardWriter.encode(out -> {
      out.bytes(view.encode());
      out.fixed(maker.address());
      out.u64(begunAt.getEpochSecond());
    });
  }

  static BackupHeader decode(Bytes bytes) {
    PostcardReader in = new PostcardReader(bytes);
    return new BackupHeader(
        ViewBackup.decode(in.bytes()),
        new OperatorId(in.fixed(OperatorId.SIZE_BYTES)),
        Instant.ofEpochSecond(in.u64()));
  }
}
