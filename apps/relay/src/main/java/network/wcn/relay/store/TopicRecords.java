package network.wcn.relay.store;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.MapEntry;
import network.wcn.relay.rules.ClientId;
import network.wcn.relay.rules.Content;
import network.wcn.relay.rules.Cursor;
import network.wcn.relay.rules.Message;
import network.wcn.relay.rules.MessageId;
import network.wcn.relay.rules.Position;
import network.wcn.relay.rules.RelayAddress;
import network.wcn.relay.rules.Route;
import network.wcn.relay.rules.Topic;
import network.wcn.relay.rules.TopicState;

/**
 * Encodes the relay's records, in format 2.
 *
 * <p>A topic is one map under the key {@code relay/1/<topic>}. Each field has 73 bytes; numbers are
 * big-endian, and times are microseconds:
 *
 * <pre>
 *          place (8)        kind  32 bytes         32 bytes    value
 * message  2^62 + its time  'm'   see below        publisher   time (8), size (4), content
 * cursor   2^63 - 1         'c'   location, zeros  receiver    see {@link CursorCodec}
 * route    2^63 - 1         'r'   location, zeros  subscriber  time (8), the relay's key (32),
 *                                                              subscribed since (8; 0 if absent)
 * </pre>
 *
 * <p>The "place" is a field's sort key. In a message, the first 32-byte column holds the first half
 * of the ID (16), the stream (8), the number (4) and the {@code ttl} in seconds (4).
 *
 * <p>A content is encoded as its tag (4), the size of its attestation (4), the attestation and the
 * text. A large content is a separate record, whose key is the map's key followed by the field.
 *
 * <p>Fields of equal size are sorted by their bytes. A scan that starts at a cursor's time
 * therefore reads no earlier message, and ends with the cursors and routes (the head).
 */
public final class TopicRecords {
  /** The size of every field. */
  public static final int FIELD_SIZE_BYTES = 73;

  /** The place at which the messages begin. */
  static final long LOG = 1L << 62;

  /** The place of the cursors and routes. */
  static final long HEAD = Long.MAX_VALUE;

  private static final byte MESSAGE = 'm';
  private static final byte CURSOR = 'c';
  private static final byte ROUTE = 'r';
  private static final int ID_SIZE_BYTES = 32;

  private TopicRecords() {}

  public static Bytes key(Topic topic) {
    return Bytes.utf8("relay/1/" + topic.hex());
  }

  static Bytes contentKey(Message message) {
    return key(message.topic()).concat(field(message));
  }

  /** Returns a field that sorts just before all fields at a place. */
  static Bytes before(long place) {
    return Bytes.wrap(ByteBuffer.allocate(FIELD_SIZE_BYTES).putLong(place).array());
  }

  public static Bytes field(Message message) {
    Position position = message.position();
    ByteBuffer id =
        ByteBuffer.allocate(ID_SIZE_BYTES)
            .put(message.id().hash().unsafeArray(), 0, MessageId.USED_BYTES)
            .putLong(position.stream())
            .putInt(position.number())
            .putInt((int) ((message.expiresAtMicros() - message.publishedAtMicros()) / 1_000_000));
    return field(
        LOG + message.publishedAtMicros(), MESSAGE, Bytes.wrap(id.array()), message.publisher());
  }

  static Bytes field(Route route) {
    return field(HEAD, ROUTE, padded(route.relay()), route.client());
  }

  static Bytes field(Cursor cursor, RelayAddress writer) {
    return field(HEAD, CURSOR, padded(writer), cursor.client());
  }

  private static Bytes field(long place, byte kind, Bytes id, ClientId client) {
    return Bytes.wrap(
        ByteBuffer.allocate(FIELD_SIZE_BYTES)
            .putLong(place)
            .put(kind)
            .put(id.unsafeArray())
            .put(client.publicKey().unsafeArray())
            .array());
  }

  private static Bytes padded(RelayAddress relay) {
    return Bytes.wrap(Arrays.copyOf(relay.location().unsafeArray(), ID_SIZE_BYTES));
  }

  /** Returns the place of an entry, or {@link #HEAD} if its field is malformed. */
  static long placeOf(MapEntry entry) {
    long place = entry.field().size() == FIELD_SIZE_BYTES ? Field.of(entry.field()).place() : HEAD;
    return place < 0 ? HEAD : place;
  }

  public static Bytes value(Message message) {
    ByteBuffer head = ByteBuffer.allocate(Long.BYTES + Integer.BYTES);
    return Bytes.wrap(head.putLong(message.publishedAtMicros()).putInt(message.sizeBytes()).array())
        .concat(message.inline().map(TopicRecords::value).orElse(Bytes.empty()));
  }

  static Bytes value(Route route) {
    return Bytes.wrap(
        ByteBuffer.allocate(2 * Long.BYTES + ID_SIZE_BYTES)
            .putLong(route.writtenAtMicros())
            .put(route.relay().key().unsafeArray())
            .putLong(route.sinceMicros())
            .array());
  }

  static Bytes value(Content content) {
    return Bytes.wrap(
        ByteBuffer.allocate(2 * Integer.BYTES + content.sizeBytes())
            .putInt((int) content.tag())
            .putInt(content.attestation().size())
            .put(content.attestation().unsafeArray())
            .put(content.text().unsafeArray())
            .array());
  }

  /** Returns the state of a topic. Fields of other kinds, and malformed ones, are left out. */
  static TopicState state(Topic topic, List<MapEntry> entries, OptionalLong nextMicros) {
    List<Message> messages = new ArrayList<>();
    List<Cursor> cursors = new ArrayList<>();
    List<Route> routes = new ArrayList<>();
    for (MapEntry entry : entries) {
      if (entry.field().size() != FIELD_SIZE_BYTES) {
        continue;
      }
      Field field = Field.of(entry.field());
      Bytes value = entry.record().value();
      switch (field.kind()) {
        case MESSAGE -> message(topic, entry.field(), value).ifPresent(messages::add);
        case CURSOR -> CursorCodec.decode(field.client(), value).ifPresent(cursors::add);
        case ROUTE -> route(field, value).ifPresent(routes::add);
        default -> {}
      }
    }
    return new TopicState(messages, cursors, routes, nextMicros);
  }

  private record Field(long place, byte kind, Bytes id, ClientId client) {
    static Field of(Bytes field) {
      ByteBuffer in = ByteBuffer.wrap(field.unsafeArray());
      return new Field(
          in.getLong(), in.get(), take(in, ID_SIZE_BYTES), new ClientId(take(in, ID_SIZE_BYTES)));
    }
  }

  /** Reads a message from a field of the right size, unless its value is malformed. */
  public static Optional<Message> message(Topic topic, Bytes fieldBytes, Bytes value) {
    if (value.size() < Long.BYTES + Integer.BYTES) {
      return Optional.empty();
    }
    Field field = Field.of(fieldBytes);
    ByteBuffer in = ByteBuffer.wrap(value.unsafeArray());
    long time = in.getLong();
    int size = in.getInt();
    Optional<Content> content = content(Bytes.of(in));
    ByteBuffer rest = ByteBuffer.wrap(field.id().unsafeArray()).position(MessageId.USED_BYTES);
    Position position = new Position(rest.getLong(), rest.getInt());
    return Optional.of(
        new Message(
            topic,
            MessageId.beginningWith(field.id()),
            field.client(),
            time,
            time + rest.getInt() * 1_000_000L,
            size,
            content,
            position));
  }

  private static Optional<Route> route(Field field, Bytes value) {
    if (value.size() < Long.BYTES + ID_SIZE_BYTES) {
      return Optional.empty();
    }
    ByteBuffer in = ByteBuffer.wrap(value.unsafeArray());
    long writtenAtMicros = in.getLong();
    Bytes location = field.id().slice(0, RelayAddress.LOCATION_SIZE_BYTES);
    return Optional.of(
        new Route(
            field.client(),
            new RelayAddress(location, take(in, ID_SIZE_BYTES)),
            writtenAtMicros,
            in.remaining() < Long.BYTES ? 0 : in.getLong()));
  }

  public static Optional<Content> content(Bytes value) {
    if (value.size() < 2 * Integer.BYTES) {
      return Optional.empty();
    }
    ByteBuffer in = ByteBuffer.wrap(value.unsafeArray());
    long tag = Integer.toUnsignedLong(in.getInt());
    int attestationSize = in.getInt();
    if (attestationSize < 0 || attestationSize > in.remaining()) {
      return Optional.empty();
    }
    Bytes attestation = take(in, attestationSize);
    return Optional.of(new Content(take(in, in.remaining()), tag, attestation));
  }

  private static Bytes take(ByteBuffer in, int size) {
    byte[] taken = new byte[size];
    in.get(taken);
    return Bytes.wrap(taken);
  }
}
