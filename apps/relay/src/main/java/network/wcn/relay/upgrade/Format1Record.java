package network.wcn.relay.upgrade;

import java.nio.ByteBuffer;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.MapEntry;
import network.wcn.relay.rules.ClientId;
import network.wcn.relay.rules.MessageId;

/**
 * A message or receipt as release 0.4.0 stored it in a topic's map. Later relays also wrote
 * receipts for those messages.
 *
 * <pre>
 *          8 bytes  kind  32 bytes    32 bytes   value
 * message  expiry   'm'   message ID  publisher  time (8), size (4), the content if it is small
 * receipt  expiry   'a'   message ID  receiver   nothing
 * </pre>
 *
 * <p>Any other content is a separate record, whose key is the map's key followed by the field.
 */
record Format1Record(Bytes field, Bytes value) {
  private static final int KIND_AT = 8;
  private static final int ID_AT = 9;
  private static final int CLIENT_AT = 41;
  private static final int CONTENT_AT = 12;

  static Format1Record of(MapEntry entry) {
    return new Format1Record(entry.field(), entry.record().value());
  }

  boolean isMessage() {
    return field.at(KIND_AT) == 'm' && value.size() >= CONTENT_AT;
  }

  boolean isReceipt() {
    return field.at(KIND_AT) == 'a';
  }

  long expiresAtMicros() {
    return ByteBuffer.wrap(field.unsafeArray()).getLong();
  }

  MessageId id() {
    return MessageId.beginningWith(field.slice(ID_AT, CLIENT_AT));
  }

  ClientId client() {
    return new ClientId(field.slice(CLIENT_AT, field.size()));
  }

  long publishedAtMicros() {
    return ByteBuffer.wrap(value.unsafeArray()).getLong();
  }

  int sizeBytes() {
    return ByteBuffer.wrap(value.unsafeArray()).getInt(Long.BYTES);
  }

  /** Returns the encoded content, which is empty if it is a separate record. */
  Bytes inlineContent() {
    return value.slice(CONTENT_AT, value.size());
  }
}
