package network.wcn.adapter.lmdb;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.StoredRecord;
import network.wcn.wire.stored.RowCodec;
import network.wcn.wire.stored.RowKey;

/**
 * Adds checksums to each row, so that damage is noticed: LMDB has none of its own.
 *
 * <pre>
 *  0 .. 24  header, see {@link RowCodec}
 * 25 .. 28  CRC32C of the key and the header, big-endian
 * 29 .. 32  CRC32C of the key, the header and the payload, big-endian
 * 33 ..     payload
 * </pre>
 *
 * <p>There are two checksums because merges, counts and the sweep need only the header: they verify
 * it without touching the pages of a large payload. Both checksums cover the key, so that one row
 * cannot be mistaken for another.
 */
final class CheckedRow {
  private static final int CHECKSUMS_BYTES = 2 * Integer.BYTES;
  private static final int PREFIX_BYTES = RowCodec.HEADER_BYTES + CHECKSUMS_BYTES;

  private CheckedRow() {}

  static int sizeBytes(StoredRecord record) {
    return PREFIX_BYTES + record.payload().size();
  }

  static void put(ByteBuffer out, RowKey key, StoredRecord record) {
    byte[] payload = record.payload().unsafeArray();
    RowCodec.putHeader(out, record.header());
    CRC32C checksum = checksum(key, out.duplicate().flip());
    out.putInt((int) checksum.getValue());
    checksum.update(payload);
    out.putInt((int) checksum.getValue()).put(payload);
  }

  private static CRC32C checksum(RowKey key, ByteBuffer header) {
    CRC32C checksum = new CRC32C();
    checksum.update(key.content());
    checksum.update(header);
    return checksum;
  }

  /**
   * Verifies and returns the header of the row {@code value}, and advances the buffer to the second
   * checksum.
   */
  static RecordHeader header(RowKey key, ByteBuffer value) {
    checkHeader(key, value);
    return takeHeader(value);
  }

  /** Verifies the checksum of key and header, and returns it so that the payload can be added. */
  private static CRC32C checkHeader(RowKey key, ByteBuffer value) {
    int start = value.position();
    if (value.remaining() < PREFIX_BYTES) {
      throw LmdbFaults.damaged(key);
    }
    CRC32C checksum = checksum(key, value.slice(start, RowCodec.HEADER_BYTES));
    if (value.getInt(start + RowCodec.HEADER_BYTES) != (int) checksum.getValue()) {
      throw LmdbFaults.damaged(key);
    }
    return checksum;
  }

  private static RecordHeader takeHeader(ByteBuffer value) {
    RecordHeader header = RowCodec.header(value);
    value.position(value.position() + Integer.BYTES);
    return header;
  }

  /** Returns the payload's size; call {@link #header} on {@code value} first. */
  static int payloadSizeBytes(ByteBuffer value) {
    return value.remaining() - Integer.BYTES;
  }

  /**
   * Verifies and returns the record in the row {@code value}, and advances the buffer to its end.
   */
  static StoredRecord decode(RowKey key, ByteBuffer value) {
    CRC32C checksum = checkHeader(key, value);
    RecordHeader header = takeHeader(value);
    int expected = value.getInt();
    Bytes payload = Bytes.of(value);
    checksum.update(payload.unsafeArray());
    if ((int) checksum.getValue() != expected) {
      throw LmdbFaults.damaged(key);
    }
    return new StoredRecord(header, payload);
  }
}
