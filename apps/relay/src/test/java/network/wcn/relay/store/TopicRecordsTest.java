package network.wcn.relay.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import network.wcn.client.InMemoryNetwork;
import network.wcn.client.Records;
import network.wcn.client.WcnClient;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.port.metrics.Metrics;
import network.wcn.relay.rules.ClientId;
import network.wcn.relay.rules.Content;
import network.wcn.relay.rules.Cursor;
import network.wcn.relay.rules.Message;
import network.wcn.relay.rules.MessageId;
import network.wcn.relay.rules.Position;
import network.wcn.relay.rules.Publication;
import network.wcn.relay.rules.RelayAddress;
import network.wcn.relay.rules.Route;
import network.wcn.relay.rules.Topic;
import network.wcn.relay.rules.TopicState;
import network.wcn.relay.upgrade.TopicMigration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Format 2 as it is stored. Later releases must read these bytes. */
class TopicRecordsTest {
  private static final Topic TOPIC = new Topic("a".repeat(64));
  private static final ClientId APP = new ClientId(Bytes.fromHex("11".repeat(32)));
  private static final ClientId WALLET = new ClientId(Bytes.fromHex("22".repeat(32)));
  private static final Content CONTENT = new Content(Bytes.utf8("hi"), 1108, Bytes.utf8("j"));
  private static final Route ROUTE =
      new Route(
          WALLET,
          new RelayAddress(
              Bytes.fromHex("00000000000000000000ffff7f0000011f90"),
              Bytes.fromHex("55".repeat(32))),
          0x80,
          0);

  private final WcnClient client = new InMemoryNetwork().connect();
  private final Records records = client.namespace(Namespace.parse("0x" + "01".repeat(20) + "/0"));
  private final Bytes key = Bytes.utf8("relay/1/" + TOPIC.hex());
  private final long nowMicros = 0x100;
  private final NetworkStore store =
      new NetworkStore(
          records, new TopicMigration(records), () -> nowMicros, Runnable::run, Metrics.none());

  @AfterEach
  void close() {
    client.close();
  }

  private void put(String field, String value) {
    records.hset(key, Bytes.fromHex(field), Bytes.fromHex(value), Duration.ofHours(1));
  }

  @Test
  void aReadPassesWhatItDoesNotKnow() {
    store.add(TOPIC, ROUTE).join();
    put("ff".repeat(74), "00");
    put("00000000000003006d" + "66".repeat(64), "00");
    put("40000000000003006d" + "66".repeat(64), "00");
    put("7fffffffffffffff72" + "66".repeat(64), "00");
    put("7fffffffffffffff7a" + "66".repeat(64), "00");

    TopicState state = store.read(TOPIC).join();
    assertEquals(List.of(), state.messages());
    assertEquals(List.of(ROUTE), state.routes());
  }

  @Test
  void writesAndReadsFormat2() {
    Message message =
        new Message(
            TOPIC,
            MessageId.beginningWith(Bytes.fromHex("44".repeat(32))),
            APP,
            0x100,
            0x100 + 30_000_000,
            3,
            Optional.of(CONTENT),
            new Position(5, 6));
    Route route = new Route(WALLET, ROUTE.relay(), 0x80, 0x70);
    Cursor cursor =
        new Cursor(
            WALLET,
            1,
            List.of(new Cursor.Span(2, 3, 4, 5)),
            List.of(new Cursor.Recent(6, 7)),
            0x7000000);
    String ofWallet = ROUTE.relay().location().toHex() + "00".repeat(14) + "22".repeat(32);

    store.add(message, CONTENT).join();
    store.add(TOPIC, route).join();
    store.add(TOPIC, cursor, ROUTE.relay()).join();

    Map<String, String> found = new HashMap<>();
    records
        .scan(key)
        .forEach(entry -> found.put(entry.field().toHex(), entry.record().value().toHex()));
    assertEquals(
        Map.of(
            "40000000000001006d"
                + "44".repeat(16)
                + "0000000000000005000000060000001e"
                + "11".repeat(32),
            "00000000000001000000000300000454000000016a6869",
            "7fffffffffffffff63" + ofWallet,
            "0000000000000001000000000700000000000001"
                + "000000000000000200000003000000040000000000000005"
                + "00000000000000060000000000000007",
            "7fffffffffffffff72" + ofWallet,
            "0000000000000080" + "55".repeat(32) + "0000000000000070"),
        found);
    TopicState state = store.read(TOPIC).join();
    assertEquals(
        List.of(List.of(message), List.of(route), cursor),
        List.of(state.messages(), state.routes(), state.cursorOf(WALLET)));
  }

  @ParameterizedTest
  @ValueSource(ints = {1_001, 16_384, 16_385})
  void aContentIsFoundAgain(int size) {
    Content content = new Content(Bytes.utf8("x".repeat(size)), 1, Bytes.empty());
    Message message =
        Message.of(new Publication(TOPIC, content, 2_592_000), APP, nowMicros, new Position(1, 0));

    store.add(message, content).join();

    assertEquals(Optional.of(content), store.content(message.withoutContent()).join());
  }

  @Test
  void everyPageOfALongTopicHasItsRoutes() {
    store.add(TOPIC, ROUTE).join();
    for (int n = 0; n < 300; n++) {
      store
          .add(
              Message.of(new Publication(TOPIC, CONTENT, 300), APP, n, new Position(1, n)), CONTENT)
          .join();
    }

    TopicState first = store.read(TOPIC).join();
    TopicState second = store.read(TOPIC, first.nextMicros().orElseThrow()).join();
    TopicState last = store.read(TOPIC, second.nextMicros().orElseThrow()).join();

    assertEquals(OptionalLong.empty(), last.nextMicros());
    assertEquals(
        300,
        Stream.of(first, second, last)
            .flatMap(page -> page.messages().stream())
            .distinct()
            .count());
    List.of(first, second, last).forEach(page -> assertEquals(List.of(ROUTE), page.routes()));
  }
}
