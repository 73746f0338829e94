package network.wcn.relay.store;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.MapEntry;
import network.wcn.relay.rules.ClientId;
import network.wcn.relay.rules.Content;
import network.wcn.relay.rules.Message;
import network.wcn.relay.rules.MessageId;
import network.wcn.relay.rules.Receipt;
import network.wcn.relay.rules.RelayAddress;
import network.wcn.relay.rules.Route;
import network.wcn.relay.rules.Topic;
import network.wcn.relay.rules.TopicState;

/**
 * Format 1 of the relay's records.
 *
 * <p>A topic is one map under the key {@code relay/1/<topic>}. Each field has 73 bytes, and numbers
 * are big-endian:
 *
 * <pre>
 *           expiry (8)  kind (1)  32 bytes          32 bytes    value
 * message   in micros   'm'       message ID        publisher   published at (8), size (4), content
 * receipt   in micros   'a'       message ID        receiver    nothing
 * route     2^63 - 1    'r'       location, zeros   subscriber  written at (8), the relay's key (32)
 * </pre>
 *
 * <p>A content is its tag (4), the size of its attestation (4), the attestation and the text. A
 * large one is a single record, whose key is that of the map followed by the field.
 *
 * <p>Fields of one size are sorted by their bytes. So a scan that begins at the present time passes
 * none of the expired fields, which the network keeps for a day. And no two publications share a
 * field, so relays never write the same message.
 */
public final class TopicRecords {
  /** The size of every field. */
  public static final int FIELD_SIZE_BYTES = 73;

  private static final byte MESSAGE = 'm';
  private static final byte RECEIPT = 'a';
  private static final byte ROUTE = 'r';
  private static final int ID_SIZE_BYTES = 32;

  private TopicRecords() {}

  static Bytes key(Topic topic) {
    return Bytes.utf8("relay/1/" + topic.hex());
  }

  static Bytes contentKey(Message message) {
    return key(message.topic()).concat(field(message));
  }

  /** Returns the cursor behind which the fields lie that have not expired. */
  static Bytes cursor(long nowMicros) {
    return Bytes.wrap(ByteBuffer.allocate(FIELD_SIZE_BYTES).putLong(nowMicros).array());
  }

  public static Bytes field(Message message) {
    return field(message.expiresAtMicros(), MESSAGE, message.id().hash(), message.publisher());
  }

  static Bytes field(Receipt receipt) {
    return field(receipt.expiresAtMicros(), RECEIPT, receipt.message().hash(), receipt.client());
  }

  static Bytes field(Route route) {
    Bytes location = route.relay().location();
    Bytes padded = Bytes.wrap(Arrays.copyOf(location.unsafeArray(), ID_SIZE_BYTES));
    return field(Long.MAX_VALUE, ROUTE, padded, route.client());
  }

  private static Bytes field(long expiresAtMicros, byte kind, Bytes id, ClientId client) {
    return Bytes.wrap(
        ByteBuffer.allocate(FIELD_SIZE_BYTES)
            .putLong(expiresAtMicros)
            .put(kind)
            .put(id.unsafeArray())
            .put(client.publicKey().unsafeArray())
            .array());
  }

  public static Bytes value(Message message) {
    ByteBuffer head = ByteBuffer.allocate(Long.BYTES + Integer.BYTES);
    return Bytes.wrap(head.putLong(message.publishedAtMicros()).putInt(message.sizeBytes()).array())
        .concat(message.inline().map(TopicRecords::value).orElse(Bytes.empty()));
  }

  static Bytes value(Route route) {
    return Bytes.wrap(ByteBuffer.allocate(Long.BYTES).putLong(route.writtenAtMicros()).array())
        .concat(route.relay().key());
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
  static TopicState state(Topic topic, List<MapEntry> entries) {
    List<Message> messages = new ArrayList<>();
    List<Receipt> receipts = new ArrayList<>();
    List<Route> routes = new ArrayList<>();
    for (MapEntry entry : entries) {
      if (entry.field().size() != FIELD_SIZE_BYTES) {
        continue;
      }
      Field field = Field.of(entry.field());
      Bytes value = entry.record().value();
      switch (field.kind()) {
        case MESSAGE -> message(topic, entry.field(), value).ifPresent(messages::add);
        case RECEIPT ->
            receipts.add(
                new Receipt(new MessageId(field.id()), field.client(), field.expiresAtMicros()));
        case ROUTE -> route(field, value).ifPresent(routes::add);
        default -> {}
      }
    }
    return new TopicState(messages, receipts, routes);
  }

  private record Field(long expiresAtMicros, byte kind, Bytes id, ClientId client) {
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
    return Optional.of(
        new Message(
            topic,
            new MessageId(field.id()),
            field.client(),
            in.getLong(),
            field.expiresAtMicros(),
            in.getInt(),
            content(Bytes.of(in))));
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
            field.client(), new RelayAddress(location, take(in, ID_SIZE_BYTES)), writtenAtMicros));
  }

  static Optional<Content> content(Bytes value) {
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
