package network.wcn.relay.store;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.relay.rules.ClientId;
import network.wcn.relay.rules.Cursor;

/**
 * The bytes of a cursor, big-endian.
 *
 * <pre>
 * until (8), expiry (8), the number of spans (4)
 * each span            stream (8), first (4), last (4), time of the last (8)
 * each recent message  push ID (8), until (8)
 * </pre>
 */
final class CursorCodec {
  private static final int HEAD_BYTES = 20;
  private static final int SPAN_BYTES = 24;
  private static final int RECENT_BYTES = 16;

  private CursorCodec() {}

  static Bytes encode(Cursor cursor) {
    ByteBuffer out =
        ByteBuffer.allocate(
            HEAD_BYTES
                + SPAN_BYTES * cursor.spans().size()
                + RECENT_BYTES * cursor.recent().size());
    out.putLong(cursor.untilMicros())
        .putLong(cursor.expiresAtMicros())
        .putInt(cursor.spans().size());
    cursor
        .spans()
        .forEach(span ->
            out.putLong(span.stream())
                .putInt(span.first())
                .putInt(span.last())
                .putLong(span.lastAtMicros()));
    cursor.recent().forEach(each -> out.putLong(each.pushId()).putLong(each.untilMicros()));
    return Bytes.wrap(out.array());
  }

  /** Returns nothing if the bytes are malformed. */
  static Optional<Cursor> decode(ClientId client, Bytes value) {
    ByteBuffer in = ByteBuffer.wrap(value.unsafeArray());
    try {
      long untilMicros = in.getLong();
      long expiresAtMicros = in.getLong();
      List<Cursor.Span> spans = new ArrayList<>();
      for (int left = in.getInt(); left > 0; left--) {
        spans.add(new Cursor.Span(in.getLong(), in.getInt(), in.getInt(), in.getLong()));
      }
      List<Cursor.Recent> recent = new ArrayList<>();
      while (in.hasRemaining()) {
        recent.add(new Cursor.Recent(in.getLong(), in.getLong()));
      }
      return Optional.of(new Cursor(client, untilMicros, spans, recent, expiresAtMicros));
    } catch (BufferUnderflowException _) {
      return Optional.empty();
    }
  }
}
