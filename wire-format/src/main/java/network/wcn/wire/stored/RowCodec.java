package network.wcn.wire.stored;

import java.nio.ByteBuffer;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.wire.MalformedMessageException;

/**
 * Encodes and decodes a record as our storage engines keep it: a header of fixed size, then the
 * value.
 *
 * <pre>
 *  0       kind: 0x10 nothing, 0x11 value, 0x12 tombstone; the upper half is the format's number
 *  1 .. 8  expiration, seconds, big-endian
 *  9 .. 16 version of the expiration, microseconds, big-endian
 * 17 .. 24 version of the payload, microseconds, big-endian; 0 if there is none
 * 25 ..    payload
 * </pre>
 *
 * <p>A row whose expiration has a {@linkplain Expiration#detail detail} has format 2: its kind is
 * 0x20 to 0x22, bytes 1 and 2 hold the detail, and bytes 3 to 8 the seconds.
 */
public final class RowCodec {
  /** Size of the header that every row begins with. */
  public static final int HEADER_BYTES = 25;

  private static final byte FIRST_KIND = 0x10;
  private static final byte FIRST_DETAILED_KIND = 0x20;
  private static final int CODE_MASK = 0x0f;
  private static final int SECONDS_BITS = 48;

  private RowCodec() {}

  public static byte[] encode(StoredRecord row) {
    byte[] value = new byte[size(row)];
    put(ByteBuffer.wrap(value), row);
    return value;
  }

  public static int size(StoredRecord row) {
    return HEADER_BYTES + row.payload().size();
  }

  public static void put(ByteBuffer out, StoredRecord row) {
    putHeader(out, row.header());
    out.put(row.payload().unsafeArray());
  }

  public static void putHeader(ByteBuffer out, RecordHeader header) {
    long detail = header.expiration().detail();
    out.put((byte) ((detail == 0 ? FIRST_KIND : FIRST_DETAILED_KIND) + header.kind().code()))
        .putLong((detail << SECONDS_BITS) | header.expiration().unixSeconds())
        .putLong(header.expirationVersion().micros())
        .putLong(header.payloadVersion().micros());
  }

  private static PayloadKind kind(byte code) {
    if (!isKind(code)) {
      throw new MalformedMessageException(
          "a stored row begins with 10 to 12 or 20 to 22, got " + Integer.toHexString(code & 0xff));
    }
    return PayloadKind.BY_CODE.get(code & CODE_MASK);
  }

  /**
   * Reads the header at the start of {@code value}, and advances the position past it.
   *
   * @throws MalformedMessageException if the row is too short or inconsistent
   */
  public static RecordHeader header(ByteBuffer value) {
    if (value.remaining() < HEADER_BYTES) {
      throw new MalformedMessageException(
          "a stored row has at least 25 bytes, this one has " + value.remaining());
    }
    return header(value.get(), value.getLong(), value.getLong(), value.getLong());
  }

  /**
   * Decodes a header from the four numbers with which a row begins.
   *
   * @throws MalformedMessageException if the numbers contradict each other
   */
  public static RecordHeader header(byte kind, long expiration, long version, long payloadVersion) {
    try {
      return new RecordHeader(
          kind(kind),
          new RecordVersion(payloadVersion),
          kind < FIRST_DETAILED_KIND
              ? new Expiration(expiration)
              : new Expiration(expiration & ((1L << SECONDS_BITS) - 1))
                  .withDetail((int) (expiration >>> SECONDS_BITS)),
          new RecordVersion(version));
    } catch (IllegalArgumentException e) {
      throw new MalformedMessageException("a stored row contradicts itself: " + e.getMessage());
    }
  }

  /** Returns whether a row can begin with {@code kind}. */
  public static boolean isKind(byte kind) {
    int first = kind & ~CODE_MASK;
    return (first == FIRST_KIND || first == FIRST_DETAILED_KIND)
        && (kind & CODE_MASK) < PayloadKind.BY_CODE.size();
  }

  /**
   * Decodes a record from all remaining bytes of {@code value}.
   *
   * @throws MalformedMessageException if the row is too short or inconsistent
   */
  public static StoredRecord decode(ByteBuffer value) {
    RecordHeader header = header(value);
    Bytes payload = Bytes.of(value);
    if (header.kind() != PayloadKind.VALUE && !payload.isEmpty()) {
      throw new MalformedMessageException(
          "a row of kind " + header.kind() + " carries " + payload.size() + " bytes");
    }
    return new StoredRecord(header, payload);
  }
}
