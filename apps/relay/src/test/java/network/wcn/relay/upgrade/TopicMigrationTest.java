package network.wcn.relay.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import network.wcn.client.InMemoryNetwork;
import network.wcn.client.Records;
import network.wcn.client.WcnClient;
import network.wcn.domain.Bytes;
import network.wcn.port.metrics.Metrics;
import network.wcn.relay.rules.ClientId;
import network.wcn.relay.rules.Cursor;
import network.wcn.relay.rules.Message;
import network.wcn.relay.rules.RelayAddress;
import network.wcn.relay.rules.Topic;
import network.wcn.relay.rules.TopicState;
import network.wcn.relay.store.NetworkStore;
import network.wcn.relay.store.TopicRecords;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Starts with a topic that the relay of 0.4.0 stored. Two subscribers acknowledged "both", and only
 * the wallet "half". Three more messages followed, each with a shorter TTL than the one before. The
 * fixture's columns are key, field and value in hex, and the TTL in seconds.
 */
class TopicMigrationTest {
  private static final Path FIXTURE = Path.of("src/test/resources/topic-0.4.0.csv");
  private static final long NOW_MICROS = 1_799_152_078_000_000L;
  private static final Topic TOPIC = new Topic("a".repeat(64));
  private static final ClientId WALLET =
      client("8139770ea87d175f56a35466c34c7ecccb8d8a91b4ee37a25df60f5b8fc9b394");
  private static final ClientId THIRD =
      client("ed4928c628d1c2c6eae90338905995612959273a5c63f93636c14614ac8737d1");
  private static final String LARGE = "x".repeat(1_001);

  private final InMemoryNetwork network = new InMemoryNetwork();
  private final WcnClient client = network.connect();
  private final Records records = client.records();
  private final NetworkStore store = storeWith(() -> {});

  private static ClientId client(String hex) {
    return new ClientId(Bytes.fromHex(hex));
  }

  private NetworkStore storeWith(Runnable afterEachCall) {
    return new NetworkStore(
        records,
        new TopicMigration(records),
        () -> NOW_MICROS,
        result -> {
          afterEachCall.run();
          result.run();
        },
        Metrics.none());
  }

  @BeforeEach
  void loadTheFixture() throws IOException {
    load("");
  }

  private void load(String fieldPattern) throws IOException {
    for (String line : Files.readAllLines(FIXTURE)) {
      String[] columns = line.split(",", -1);
      Bytes key = Bytes.fromHex(columns[0]);
      Duration ttl = Duration.ofSeconds(Long.parseLong(columns[3]));
      if (columns[1].isEmpty()) {
        records.set(key, Bytes.fromHex(columns[2]), ttl);
      } else if (columns[1].matches(fieldPattern + ".*")) {
        records.hset(key, Bytes.fromHex(columns[1]), Bytes.fromHex(columns[2]), ttl);
      }
    }
  }

  @AfterEach
  void close() {
    client.close();
  }

  private List<String> waitingFor(ClientId subscriber, TopicState state) {
    return state.messages().stream()
        .filter(message -> state.isWaitingFor(message, subscriber))
        .map(message -> store.content(message).join().orElseThrow().text().toUtf8())
        .toList();
  }

  private void assertConverted(TopicState state) {
    assertThat(waitingFor(WALLET, state)).containsExactly("first", LARGE, "last");
    assertThat(waitingFor(THIRD, state)).containsExactly("half", "first", LARGE, "last");
    assertThat(records.scan(TopicRecords.key(TOPIC)))
        .as("no field of format 1")
        .allMatch(entry -> entry.field().at(0) != 0);
  }

  @Test
  void eachSubscriberGetsWhatItHasNotReceivedInOrder() {
    TopicState state = store.read(TOPIC).join();

    assertConverted(state);
    assertThat(state.messages())
        .extracting(
            message -> (message.expiresAtMicros() - message.publishedAtMicros()) / 1_000_000)
        .containsExactly(86_400L, 90_000L, 80_000L, 70_000L);
    assertThat(state.subscribedSince(WALLET)).contains(0L);
  }

  @Test
  void aSweepOfANewSubscriptionConvertsToo() {
    assertConverted(store.read(TOPIC, 0).join());
  }

  @Test
  void messagesArriveAlthoughCursorsHavePassedTheirTime() {
    RelayAddress relay = store.readHead(TOPIC).join().routes().getFirst().relay();
    for (ClientId each : List.of(WALLET, THIRD)) {
      Cursor passed = new Cursor(each, NOW_MICROS, List.of(), List.of(), 2 * NOW_MICROS);
      store.add(TOPIC, passed, relay).join();
    }

    assertConverted(store.read(TOPIC).join());
  }

  /** The first call is the read. Two cursors and four messages follow, and then the deletes. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7})
  void anInterruptedConversionIsRepeated(int lastCall) {
    AtomicInteger calls = new AtomicInteger();
    NetworkStore failing =
        storeWith(() -> {
          if (calls.incrementAndGet() == lastCall) {
            network.setAvailable(false);
          }
        });
    assertThat(failing.read(TOPIC)).failsWithin(Duration.ofMinutes(1));
    network.setAvailable(true);

    assertConverted(store.read(TOPIC).join());
  }

  @Test
  void receiptsThatAreLeftWithoutTheirMessagesChangeNothing() throws IOException {
    List<Message> converted = store.read(TOPIC).join().messages();
    load(".{16}61");

    TopicState state = store.read(TOPIC).join();

    assertConverted(state);
    assertThat(state.messages()).isEqualTo(converted);
  }
}
