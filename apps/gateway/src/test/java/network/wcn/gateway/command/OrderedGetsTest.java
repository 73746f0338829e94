package network.wcn.gateway.command;

import static network.wcn.gateway.command.Requests.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.wcn.client.InMemoryNetwork;
import network.wcn.client.Records;
import network.wcn.client.SkewedClients;
import network.wcn.client.WcnClient;
import network.wcn.domain.Bytes;
import network.wcn.gateway.request.Arguments;
import network.wcn.gateway.resp.Reply;
import network.wcn.gateway.store.Store;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OrderedGetsTest {
  private static final int MAX_BYTES = 8;

  private final InMemoryNetwork network = new InMemoryNetwork(Records.UNLIMITED);
  private final SecretKey key = SecretKey.random();
  private final AtomicInteger callCount = new AtomicInteger();
  private volatile Runnable beforeSecondCall = () -> {};

  @AutoClose
  private final WcnClient client =
      SkewedClients.intercepted(
          network,
          _ -> {
            if (callCount.incrementAndGet() == 2) {
              beforeSecondCall.run();
            }
          });

  @AutoClose private final WcnClient otherClient = network.connect();
  private final Store store = storeOf(client);
  private final Store other = storeOf(otherClient);
  private final OrderedGets gets = new OrderedGets();

  private Store storeOf(WcnClient own) {
    return new Store(
        own.namespace(key),
        network::now,
        new Store.Options(Records.UNLIMITED, false, false, false));
  }

  @BeforeEach
  void storeFourKeys() {
    var _ = run(store, "SET a 1; SET b 2; SET c 3; SET d 4");
    callCount.set(0);
  }

  private List<Action.Work> getsOf(String keys) {
    Command.OfRecords get = (Command.OfRecords) Commands.find("get").orElseThrow();
    return Stream.of(keys.split(" "))
        .map(name -> new Arguments(List.of(Bytes.utf8("GET"), Bytes.utf8(name))))
        .map(arguments -> Action.Work.of(get, arguments, store))
        .toList();
  }

  private static List<Reply> replies(String... values) {
    return Stream.of(values).map(Reply::of).toList();
  }

  @Test
  void fourKeysTakeTwoCalls() {
    assertEquals(replies("1", "2", "3", "4"), gets.run(getsOf("a b c d"), MAX_BYTES));
    assertEquals(2, callCount.get());
  }

  @Test
  void aKeyThatChangesAndChangesBackEndsTheSeries() {
    beforeSecondCall = () -> run(other, "SET c other; SET c 3");

    assertEquals(replies("1", "2"), gets.run(getsOf("a b c d"), MAX_BYTES));
  }

  @Test
  void aMissingKeyAHashAndALargeValueAreLeftToRunAlone() {
    var _ = run(other, "HSET hash f 1; SET large 123456789");

    for (String name : List.of("missing", "hash", "large")) {
      assertEquals(replies("1", "2", "3"), gets.run(getsOf("a b c " + name + " d"), MAX_BYTES));
    }
  }

  @Test
  void anOutageIsLeftToTheFirstCommandToReport() {
    network.setAvailable(false);

    assertThat(gets.run(getsOf("a b c"), MAX_BYTES)).isEmpty();
  }

  @Test
  void seriesGrowWhileTheySucceedAndPauseAfterAMiss() {
    List<Action.Work> pipeline = getsOf("a b c d a b c d");
    assertEquals(3, gets.lengthOf(pipeline));

    var _ = gets.run(pipeline.subList(0, 3), MAX_BYTES);
    assertEquals(6, gets.lengthOf(pipeline));

    var _ = gets.run(getsOf("missing a b"), MAX_BYTES);
    assertThat(IntStream.range(0, 17).map(_ -> gets.lengthOf(pipeline)).boxed())
        .startsWith(0)
        .endsWith(0, 3);
  }
}
