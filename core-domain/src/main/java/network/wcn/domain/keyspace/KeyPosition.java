package network.wcn.domain.keyspace;

import com.dynatrace.hash4j.hashing.Hasher64;
import com.dynatrace.hash4j.hashing.Hashing;
import network.wcn.domain.Bytes;

/** Hashes a record's key to 64 bits. This position decides which operators store the record. */
public final class KeyPosition {
  static final Hasher64 XXH3 = Hashing.xxh3_64();

  private KeyPosition() {}

  /**
   * Returns the position of a key.
   *
   * <p>XXH3-64, seed 0, over the key's length (8 bytes, little-endian) and then the key. The
   * namespace is left out; a map's fields share the position of its key. Coordinators and databases
   * must agree on this to the bit.
   *
   * @param key any length, including empty
   * @return unsigned 64-bit position
   * @see "docs/internals/keyspace.md#positions-and-shards"
   */
  public static long of(Bytes key) {
    byte[] hashed = new byte[Long.BYTES + key.size()];
    // The length is an int, so its upper four bytes stay zero.
    for (int i = 0; i < Integer.BYTES; i++) {
      hashed[i] = (byte) (key.size() >>> (Byte.SIZE * i));
    }
    System.arraycopy(key.unsafeArray(), 0, hashed, Long.BYTES, key.size());
    return XXH3.hashBytesToLong(hashed);
  }
}
