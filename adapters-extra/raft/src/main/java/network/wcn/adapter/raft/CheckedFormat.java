package network.wcn.adapter.raft;

import java.util.function.Consumer;
import java.util.function.Function;
import network.wcn.domain.Bytes;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.postcard.PostcardReader;
import network.wcn.wire.postcard.PostcardWriter;
import org.web3j.crypto.Hash;

/**
 * The layout of a voter's files: a line that names the format, the content, and a Keccak-256 of
 * both.
 */
enum CheckedFormat {
  SNAPSHOT("wcn-raft-snapshot 1"),
  PROGRESS("wcn-raft-progress 1"),
  BACKUP("wcn-view 1"),

  /** The same content as {@link #BACKUP}, but releases before 0.8.0 refuse it. */
  MARKED_BACKUP("wcn-view 2");

  private static final int HASH_BYTES = 32;

  private final String title;

  CheckedFormat(String title) {
    this.title = title;
  }

  Bytes encode(Consumer<PostcardWriter> content) {
    Bytes checked = header().concat(PostcardWriter.encode(content));
    return checked.concat(hash(checked));
  }

  /**
   * Reads a whole file.
   *
   * @throws MalformedMessageException if it has another format, or is damaged
   */
  <T> T decode(Bytes file, Function<PostcardReader, T> content) {
    if (!isFormatOf(file)) {
      throw new MalformedMessageException("it does not begin with \"" + title + "\"");
    }
    int end = file.size() - HASH_BYTES;
    if (end < header().size() || !hash(file.slice(0, end)).equals(file.slice(end, file.size()))) {
      throw new MalformedMessageException(
          "it is damaged or truncated: the checksum does not match");
    }
    return LedgerCodec.decode(file.slice(header().size(), end), content);
  }

  boolean isFormatOf(Bytes file) {
    return file.startsWith(header());
  }

  private Bytes header() {
    return Bytes.utf8(title + "\n");
  }

  private static Bytes hash(Bytes content) {
    return Bytes.wrap(Hash.sha3(content.toArray()));
  }
}
