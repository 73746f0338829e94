package network.wcn.gateway.command;

import java.util.Optional;
import network.wcn.domain.Bytes;

/**
 * One of a namespace's numbered databases. Database 0 has the keys as they are, so that other
 * clients of the network see them. All else that the gateway stores begins with a prefix that no
 * text has.
 */
record Database(int index) {
  static final int COUNT = 16;
  static final Database FIRST = new Database(0);

  private static final Bytes RESERVED = Bytes.of((byte) 0xff).concat(Bytes.utf8("wcn"));
  private static final Bytes END_OF_HASH = RESERVED.concat(Bytes.utf8("e"));

  /** Returns the key under which the network has {@code key}. */
  Bytes stored(Bytes key) {
    return index == 0 && !key.startsWith(RESERVED) ? key : prefix().concat(key);
  }

  /** Returns the key that is stored so, if it is one of this database. */
  Optional<Bytes> keyOf(Bytes stored) {
    return stored.startsWith(prefix())
        ? Optional.of(stored.slice(prefix().size(), stored.size()))
        : Optional.of(stored).filter(_ -> index == 0 && !stored.startsWith(RESERVED));
  }

  private Bytes prefix() {
    return RESERVED.concat(Bytes.of((byte) index));
  }

  /** Returns the key of the records of a {@link HashLifetime}. */
  Bytes endOfHash(Bytes key) {
    return END_OF_HASH.concat(stored(key));
  }
}
