package network.wcn.relay.delivery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.relay.rules.Content;
import network.wcn.relay.rules.Limits;
import network.wcn.relay.rules.Outbox;
import network.wcn.relay.rules.Publication;
import network.wcn.relay.rules.Refusal;
import network.wcn.relay.rules.Route;
import network.wcn.relay.rules.Topic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

  private long waitingCount() {
    return world.store.messages.keySet().stream()
        .filter(message -> !world.store.head(TOPIC).subscribersAwaiting(message).isEmpty())
        .count();
  }

  private void request(String... texts) {
    app.request(
        new Request.Publish(
            Optional.empty(),
            Stream.of(texts)
                .map(text ->
                    new Publication(TOPIC, new Content(Bytes.utf8(text), 0, Bytes.empty()), 300))
                .toList()));
    world.run(Duration.ofSeconds(6));
  }

  private void limitMailboxes(int max) {
    world.limits = new Limits(1 << 20, max, 100, 100, 300);
    world.crash(0);
    app.connect(0);
    settle();
  }

  private Refusal lastRefusal() {
    return assertInstanceOf(Answer.Refused.class, app.answers.getLast()).refusal().kind();
  }

  @Test
  void aSmallMessageReachesAnotherRelayWithAWriteAndARead() {
    wallet.acknowledges = false;
    world.store.operationCount = 0;
    publish("first");
    publish("second");
    assertEquals(2 + 2, world.store.operationCount);
    assertEquals(List.of("first", "second"), wallet.pushed);
  }

  @Test
  void aMessageLongAfterTheSubscriptionReadsTheTopicFirst() {
    wallet.acknowledges = false;
    world.run(SWEEP.plusSeconds(10));
    world.store.operationCount = 0;

    publish("late");

    assertEquals(1 + 2, world.store.operationCount);
    assertEquals(List.of("late"), wallet.pushed);
  }

  @Test
  void aSweepStoresNoCursorForASingleMessage() {
    publish("sign");
    settle();
    world.store.operationCount = 0;

    world.run(SWEEP);

    assertEquals(2, world.store.operationCount, "one read by each relay");
  }

  @Test
  void aSlowSubscriptionHoldsBackNoPushOfAnotherTopic() {
    app.setReading(false);
    wallet.publish("signature");
    settle();
    world.isDown = true;
    app.request(new Request.Subscribe(List.of(new Topic("b".repeat(64)))));

    app.setReading(true);

    assertEquals(List.of("signature"), app.pushed);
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
    assertEquals(1, waitingCount());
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
    assertEquals(1, waitingCount());

    offline.connect(3);
    settle();
    offline.request(new Request.Unsubscribe(List.of(TOPIC)));
    settle();
    publish("second");
    assertEquals(List.of("first"), offline.pushed);
    assertEquals(0, waitingCount());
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

  @Test
  void aMessageCostsAboutOneOperationWhateverCameBefore() {
    world.isFast = true;
    world.store.operationCount = 0;
    IntStream.range(0, 3_000).forEach(n -> app.publish("m" + n));
    world.run(Duration.ofSeconds(15));
    assertEquals(3_000, wallet.pushed.size());
    assertTrue(world.store.operationCount < 3_100, "operations: " + world.store.operationCount);
    world.run(SWEEP);
    world.store.messagesRead = 0;

    app.connect(2);
    wallet.connect(3);
    publish("one more");
    world.run(SWEEP);

    assertEquals(List.of("one more"), wallet.pushed.subList(3_000, wallet.pushed.size()));
    assertTrue(world.store.messagesRead < 50, "read: " + world.store.messagesRead);
  }

  @Test
  void aRequestIsAnsweredAfterAMinuteWithoutTheNetworkAndRefusedAfterItsHold() {
    world.isDown = true;
    request("late");
    world.run(Duration.ofMinutes(1));
    assertEquals(List.of(), app.answers);
    world.isDown = false;
    world.run(Duration.ofSeconds(5));
    assertEquals(List.of(new Answer.Done()), app.answers);
    assertEquals(List.of("late"), wallet.pushed);

    world.isDown = true;
    request("too late");
    world.run(Duration.ofMinutes(2));
    assertEquals(Refusal.STORAGE, lastRefusal());
  }

  @Test
  void aSubscriberThatNeverReturnsFillsNoMailbox() {
    connected("gone", 2).disconnect();
    limitMailboxes(2);

    List.of("1", "2", "3", "4", "5").forEach(this::request);

    assertEquals(5, wallet.pushed.size());
  }

  @Test
  void nothingOfARefusedBatchIsStored() {
    limitMailboxes(2);
    wallet.acknowledges = false;
    request("1");

    request("2", "3");

    assertEquals(Refusal.MAILBOX_LIMIT, lastRefusal());
    assertEquals(1, world.store.messages.size());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aTabThatUnsubscribesDelaysNoOtherTab(int relay) {
    connected("wallet", relay).request(new Request.Unsubscribe(List.of(TOPIC)));
    settle();

    publish("sign");

    assertEquals(List.of("sign"), wallet.pushed);
  }

  @Test
  void onlyASubscriberThatIsAwayIsNotified() {
    world.isFast = true;
    SimulatedClient phone = connected("phone", 2);
    phone.disconnect();

    request("ping", "sign");

    assertEquals(List.of(phone.id), world.notified);
  }

  @Test
  void aRepeatedPublicationNotifiesOnce() {
    world.isFast = true;
    wallet.disconnect();

    request("sign", "sign");
    request("sign", "sign another");

    assertEquals(List.of(wallet.id, wallet.id), world.notified);
  }
}
