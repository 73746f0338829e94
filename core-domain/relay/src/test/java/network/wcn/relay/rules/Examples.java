package network.wcn.relay.rules;

import java.util.List;
import java.util.OptionalLong;
import network.wcn.domain.Bytes;

/** Clients, topics and messages for the tests of the rules. */
final class Examples {
  static final long SECOND = 1_000_000;
  static final long DAY = 86_400 * SECOND;
  static final Topic TOPIC = new Topic("a".repeat(64));
  static final Topic OTHER_TOPIC = new Topic("b".repeat(64));
  static final ClientId APP = new ClientId(Bytes.utf8("app"));
  static final ClientId WALLET = new ClientId(Bytes.utf8("wallet"));
  static final ClientId THIRD = new ClientId(Bytes.utf8("third"));

  private Examples() {}

  /** Returns a message that lives for 300 seconds. */
  static Message message(Topic topic, ClientId publisher, String text, long atMicros) {
    Content content = new Content(Bytes.utf8(text), 0, Bytes.empty());
    return Message.of(
        new Publication(topic, content, 300),
        publisher,
        atMicros,
        new Position(text.hashCode(), 0));
  }

  /** Returns a message of the app. */
  static Message message(String text, long atMicros) {
    return message(TOPIC, APP, text, atMicros);
  }

  static Publication publication(String text, long ttlSeconds) {
    return new Publication(TOPIC, new Content(Bytes.utf8(text), 0, Bytes.empty()), ttlSeconds);
  }

  /** Returns a message of the app's one stream, which has one each second. */
  static Message numbered(int number) {
    return Message.of(
        publication("m" + number, 300), APP, number * SECOND, new Position(7, number));
  }

  static Route route(ClientId client) {
    return new Route(client, new RelayAddress(Bytes.empty(), Bytes.empty()), 0, 0);
  }

  /** Returns a whole topic to which the app and the wallet are subscribed. */
  static TopicState page(List<Message> messages, Cursor... cursors) {
    return new TopicState(
        messages, List.of(cursors), List.of(route(APP), route(WALLET)), OptionalLong.empty());
  }
}
