package network.wcn.relay.delivery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import network.wcn.relay.rules.Outbox;
import network.wcn.relay.rules.Route;
import network.wcn.relay.rules.Topic;
import org.junit.jupiter.api.Test;

/** Single histories, each of one rule. */
class DeliveryTest {
  private static final Topic TOPIC = new Topic("a".repeat(64));
  private static final Duration SWEEP = Duration.ofSeconds(60);

  private final Simulation world = new Simulation(1, 6, SWEEP);
  private final SimulatedClient app = connected("app", 0);
  private final SimulatedClient wallet = connected("wallet", 1);

  private SimulatedClient connected(String name, int relay) {
    SimulatedClient client = new SimulatedClient(world, name, TOPIC);
    client.connect(relay);
    settle();
    return client;
  }

  private void settle() {
    world.run(Duration.ofSeconds(3));
  }

  private void publish(String text) {
    app.publish(text);
    settle();
  }

  @Test
  void aSmallMessageReachesAnotherRelayWithTwoOperations() {
    wallet.acknowledges = false;
    world.store.operationCount = 0;
    publish("first");
    publish("second");
    assertEquals(2 + 2, world.store.operationCount);
    assertEquals(List.of("first", "second"), wallet.pushed);
  }

  @Test
  void aLostWakeUpDelaysAMessageUntilTheNextSweep() {
    world.isCut = true;
    publish("sign");
    assertEquals(List.of(), wallet.pushed);

    world.run(SWEEP);
    assertEquals(List.of("sign"), wallet.pushed);
  }

  @Test
  void theNextWakeUpBringsTheMessageOfALostOneFirst() {
    world.isCut = true;
    publish("first");
    world.isCut = false;
    publish("second");
    assertEquals(List.of("first", "second"), wallet.pushed);
  }

  @Test
  void aMessageIsRepeatedUntilItExpires() {
    wallet.acknowledges = false;
    publish("sign");
    world.run(Duration.ofSeconds(310));
    int count = wallet.pushed.size();
    assertTrue(count >= 5, wallet.pushed.toString());

    world.run(Duration.ofMinutes(10));
    assertEquals(count, wallet.pushed.size());
  }

  @Test
  void aRepeatedPublicationIsNotDeliveredAgain() {
    publish("sign");
    wallet.connect(2);
    world.run(Duration.ofSeconds(60));
    publish("sign");
    world.run(Duration.ofMinutes(10));
    assertEquals(List.of("sign"), wallet.pushed);
    assertEquals(Map.of(), world.store.messages);
  }

  @Test
  void aReceiptOutlivesARepetitionThatWaitsForSomebodyElse() {
    connected("offline", 2).disconnect();
    publish("sign");
    world.run(Duration.ofSeconds(90));
    publish("sign");
    world.run(Duration.ofMinutes(10));
    assertEquals(List.of("sign"), wallet.pushed);
  }

  @Test
  void aFetchWhoseConnectionHasEndedTakesNothing() {
    wallet.acknowledges = false;
    publish("sign");
    wallet.request(new Request.Fetch(List.of(TOPIC)));
    wallet.disconnect();
    settle();
    assertEquals(1, world.store.messages.size());
  }

  @Test
  void everyTabOfAClientGetsTheMessage() {
    List<SimulatedClient> tabs = List.of(wallet, connected("wallet", 1), connected("wallet", 2));
    publish("sign");
    tabs.forEach(tab -> assertEquals(List.of("sign"), tab.pushed));
  }

  @Test
  void aMessageWaitsForAnOfflineSubscriberButNotForOneThatHasLeft() {
    SimulatedClient offline = connected("offline", 2);
    offline.disconnect();
    publish("first");
    assertEquals(1, world.store.messages.size());

    offline.connect(3);
    settle();
    offline.request(new Request.Unsubscribe(List.of(TOPIC)));
    settle();
    publish("second");
    assertEquals(List.of("first"), offline.pushed);
    assertEquals(Map.of(), world.store.messages);
  }

  @Test
  void aBacklogLargerThanTheOutboxArrivesInOrderWithoutASweep() {
    wallet.disconnect();
    List<String> texts = IntStream.range(0, 2 * Outbox.CAPACITY).mapToObj(n -> "m" + n).toList();
    texts.forEach(app::publish);
    world.run(Duration.ofSeconds(150));
    wallet.connect(1);
    world.run(SWEEP.dividedBy(2));
    assertEquals(texts, wallet.pushed);
  }

  @Test
  void aConnectedClientKeepsItsRouteFresh() {
    world.run(Duration.ofHours(25));
    for (Route route : world.store.routes(TOPIC)) {
      assertTrue(
          world.unixMicros() - route.writtenAtMicros()
              < Duration.ofHours(2).toSeconds() * 1_000_000);
    }
    assertEquals(2, world.store.routes(TOPIC).size());
  }

  @Test
  void aClientKeepsOnlyItsNewestRoutes() {
    for (int relay = 2; relay < 6; relay++) {
      wallet.connect(relay);
      settle();
    }
    assertEquals(
        List.of("02", "03", "04", "05"),
        world.store.routes(TOPIC).stream()
            .filter(route -> route.client().equals(wallet.id))
            .map(route -> route.relay().location().toHex())
            .toList());
  }
}
