package network.wcn.relay.rules;

import static network.wcn.relay.rules.Examples.APP;
import static network.wcn.relay.rules.Examples.DAY;
import static network.wcn.relay.rules.Examples.THIRD;
import static network.wcn.relay.rules.Examples.TOPIC;
import static network.wcn.relay.rules.Examples.WALLET;
import static network.wcn.relay.rules.Examples.message;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import org.junit.jupiter.api.Test;

class TopicStateTest {
  private static final Message FIRST = message("first", 1);
  private static final Message LATER = message("later", 3);

  /** Two messages in a mailbox, and two subscribers. */
  private static final Limits TWO = new Limits(100, 2, 2, 100, 100);

  private final List<Message> messages = new ArrayList<>();
  private final List<Receipt> receipts = new ArrayList<>();
  private final List<Route> routes = new ArrayList<>();

  private static RelayAddress relay(int number) {
    return new RelayAddress(Bytes.of((byte) number), Bytes.utf8("key"));
  }

  private Route route(ClientId client, int relay, long atMicros) {
    routes.add(new Route(client, relay(relay), atMicros));
    return routes.getLast();
  }

  private TopicState state() {
    return new TopicState(messages, receipts, routes);
  }

  @Test
  void aMessageWaitsForAllButItsPublisherUntilTheyHaveAReceipt() {
    messages.addAll(List.of(LATER, FIRST));
    receipts.add(FIRST.receiptOf(WALLET));

    assertEquals(List.of(), state().waitingFor(APP));
    assertEquals(List.of(LATER), state().waitingFor(WALLET));
    assertEquals(List.of(FIRST, LATER), state().waitingFor(THIRD));
  }

  @Test
  void aRepeatedPublicationWaitsOnceInItsFirstPlace() {
    messages.addAll(List.of(FIRST, LATER, message("first", 5)));

    assertEquals(List.of(FIRST, LATER), state().waitingFor(WALLET));
  }

  @Test
  void onlySubscribersThatStillWaitAreWoken() {
    route(APP, 1, 0);
    route(WALLET, 1, 0);
    Route waiting = route(THIRD, 2, 0);
    receipts.add(FIRST.receiptOf(WALLET));

    assertEquals(List.of(waiting), state().routesFor(FIRST));
  }

  /** The message between them may have been delivered before the first one was stored. */
  @Test
  void aWakeUpNamesThePreviousMessageOfItsOwnPublisher() {
    messages.addAll(
        List.of(LATER, message(TOPIC, THIRD, "between", 2), FIRST, message("oldest", 0)));

    assertEquals(Optional.of(FIRST.id()), state().wakeUp(LATER, WALLET).previous());
  }

  @Test
  void aWakeUpNamesNoMessageOfTheSameTimeOrALaterOne() {
    messages.addAll(List.of(message("same time", 1), LATER));

    assertEquals(Optional.empty(), state().wakeUp(FIRST, WALLET).previous());
  }

  @Test
  void theWakeUpOfARepetitionNamesWhatPrecedesTheFirstPublication() {
    Message repeated = message("first", 5);
    messages.addAll(List.of(FIRST, LATER, repeated));

    assertEquals(Optional.empty(), state().wakeUp(repeated, WALLET).previous());
  }

  @Test
  void aMessageStaysUntilSomebodyHasReceivedIt() {
    messages.add(FIRST);

    assertEquals(List.of(), state().removable(FIRST));
  }

  @Test
  void aMessageLeavesWithItsRepetitionsWhenNoSubscriberWaits() {
    Message repeated = message("first", 5);
    messages.addAll(List.of(FIRST, LATER, repeated));
    route(THIRD, 1, 0);
    receipts.add(FIRST.receiptOf(WALLET));
    assertEquals(List.of(), state().removable(FIRST));

    receipts.add(FIRST.receiptOf(THIRD));
    assertEquals(List.of(FIRST, repeated), state().removable(FIRST));
  }

  @Test
  void aMailboxOverflowsWithOneMessageMoreThanItsLimit() {
    messages.addAll(List.of(FIRST, LATER));
    assertEquals(Optional.empty(), state().overflow(TWO));

    messages.add(message("one more", 9));
    assertEquals(Refusal.MAILBOX_LIMIT, state().overflow(TWO).orElseThrow().kind());
  }

  @Test
  void aFullTopicTakesOnlyItsOwnSubscribersAgain() {
    route(APP, 1, 0);
    route(APP, 2, 0);
    state().checkSubscriber(WALLET, TWO);
    route(WALLET, 1, 0);

    state().checkSubscriber(WALLET, TWO);
    assertEquals(
        Refusal.SUBSCRIBER_LIMIT,
        assertThrows(RefusedException.class, () -> state().checkSubscriber(THIRD, TWO)).kind());
  }

  @Test
  void aRouteIsFreshForADayAndOnlyForItsClientAndRelay() {
    route(WALLET, 1, DAY);

    assertTrue(state().hasFreshRoute(WALLET, relay(1), 2 * DAY - 1));
    assertFalse(state().hasFreshRoute(WALLET, relay(1), 2 * DAY));
    assertFalse(state().hasFreshRoute(WALLET, relay(2), DAY));
    assertFalse(state().hasFreshRoute(APP, relay(1), DAY));
  }

  @Test
  void aFifthRelayDisplacesTheOldestRouteOfItsClient() {
    route(APP, 1, 0);
    route(WALLET, 1, 20);
    Route oldest = route(WALLET, 2, 10);
    route(WALLET, 3, 30);
    route(WALLET, 4, 40);

    assertEquals(List.of(oldest), state().displacedBy(WALLET, relay(5)));
    assertEquals(List.of(), state().displacedBy(WALLET, relay(4)));
  }
}
