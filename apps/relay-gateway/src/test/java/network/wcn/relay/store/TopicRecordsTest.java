package network.wcn.relay.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.wcn.client.InMemoryNetwork;
import network.wcn.client.Records;
import network.wcn.client.WcnClient;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.port.metrics.Metrics;
import network.wcn.relay.rules.ClientId;
import network.wcn.relay.rules.Content;
import network.wcn.relay.rules.Message;
import network.wcn.relay.rules.MessageId;
import network.wcn.relay.rules.Publication;
import network.wcn.relay.rules.RelayAddress;
import network.wcn.relay.rules.Route;
import network.wcn.relay.rules.Topic;
import network.wcn.relay.rules.TopicState;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Format 1 as it is stored. Later releases must read these bytes. */
class TopicRecordsTest {
  private static final Topic TOPIC = new Topic("a".repeat(64));
  private static final ClientId APP = new ClientId(Bytes.fromHex("11".repeat(32)));
  private static final ClientId WALLET = new ClientId(Bytes.fromHex("22".repeat(32)));
  private static final ClientId OTHER = new ClientId(Bytes.fromHex("33".repeat(32)));
  private static final Content CONTENT = new Content(Bytes.utf8("hi"), 1108, Bytes.utf8("j"));
  private static final Message MESSAGE =
      new Message(
          TOPIC,
          new MessageId(Bytes.fromHex("44".repeat(32))),
          APP,
          0x100,
          0x200,
          3,
          Optional.of(CONTENT));
  private static final Route ROUTE =
      new Route(
          WALLET,
          new RelayAddress(
              Bytes.fromHex("00000000000000000000ffff7f0000011f90"),
              Bytes.fromHex("55".repeat(32))),
          0x80);
  private static final Map<String, String> STORED =
      Map.of(
          "00000000000002006d" + "44".repeat(32) + "11".repeat(32),
          "0000000000000100" + "00000003" + "00000454" + "00000001" + "6a" + "6869",
          "000000000727100061" + "44".repeat(32) + "33".repeat(32),
          "",
          "7fffffffffffffff72"
              + "00000000000000000000ffff7f0000011f90"
              + "00".repeat(14)
              + "22".repeat(32),
          "0000000000000080" + "55".repeat(32));

  private final WcnClient client = new InMemoryNetwork().connect();
  private final Records records = client.namespace(Namespace.parse("0x" + "01".repeat(20) + "/0"));
  private final Bytes key = Bytes.utf8("relay/1/" + TOPIC.hex());
  private long nowMicros = 0x100;
  private final NetworkStore store =
      new NetworkStore(records, () -> nowMicros, Runnable::run, Metrics.none());

  @AfterEach
  void close() {
    client.close();
  }

  private void put(String field, String value) {
    records.hset(key, Bytes.fromHex(field), Bytes.fromHex(value), Duration.ofHours(1));
  }

  @Test
  void writesFormat1() {
    store.add(MESSAGE, CONTENT).join();
    store.add(TOPIC, MESSAGE.receiptOf(OTHER)).join();
    store.add(TOPIC, ROUTE).join();
    Map<String, String> found = new HashMap<>();
    records
        .scan(key)
        .forEach(entry -> found.put(entry.field().toHex(), entry.record().value().toHex()));
    assertEquals(STORED, found);
  }

  @Test
  void readsFormat1AndPassesWhatItDoesNotKnow() {
    STORED.forEach(this::put);
    put("ff".repeat(74), "00");
    put("00000000000003006d" + "66".repeat(64), "00");
    put("7fffffffffffffff72" + "66".repeat(64), "00");
    put("7fffffffffffffff7a" + "66".repeat(64), "00");

    TopicState state = store.read(TOPIC).join();
    assertEquals(List.of(MESSAGE), state.waitingFor(WALLET));
    assertEquals(List.of(), state.waitingFor(OTHER));
    assertEquals(List.of(ROUTE), state.routesFor(MESSAGE));

    nowMicros = 0x201;
    assertEquals(List.of(), store.read(TOPIC).join().waitingFor(WALLET));
  }

  @Test
  void aLargeContentIsARecordOfItsOwnAndLeavesWithItsMessage() {
    Content large = new Content(Bytes.utf8("x".repeat(1001)), 1, Bytes.empty());
    Message message = Message.of(new Publication(TOPIC, large, 2_592_000), APP, nowMicros);
    store.add(message, large).join();
    store.add(TOPIC, message.receiptOf(OTHER)).join();
    assertEquals(List.of(message), store.read(TOPIC).join().waitingFor(WALLET));
    assertEquals(
        "00000001" + "00000000" + "78".repeat(1001),
        records.get(key.concat(TopicRecords.field(message))).orElseThrow().value().toHex());

    store.remove(message).join();
    assertEquals(Optional.empty(), store.content(message).join());
  }
}
