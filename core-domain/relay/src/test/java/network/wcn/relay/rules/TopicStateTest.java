package network.wcn.relay.rules;

import static network.wcn.relay.rules.Examples.APP;
import static network.wcn.relay.rules.Examples.DAY;
import static network.wcn.relay.rules.Examples.THIRD;
import static network.wcn.relay.rules.Examples.WALLET;
import static network.wcn.relay.rules.Examples.message;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import network.wcn.domain.Bytes;
import org.junit.jupiter.api.Test;

class TopicStateTest {
  private static final Message FIRST = message("first", 1);
  private static final Message LATER = message("later", 3);

  /** Two messages in a mailbox, and two subscribers. */
  private static final Limits TWO = new Limits(100, 2, 2, 100, 100);

  private final List<Cursor> cursors = new ArrayList<>();
  private final List<Route> routes = new ArrayList<>();

  private static RelayAddress relay(int number) {
    return new RelayAddress(Bytes.of((byte) number), Bytes.utf8("key"));
  }

  private Route route(ClientId client, int relay, long atMicros) {
    routes.add(new Route(client, relay(relay), atMicros, atMicros));
    return routes.getLast();
  }

  private TopicState state() {
    return new TopicState(List.of(), cursors, routes, OptionalLong.empty());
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

  @Test
  void whatSomebodyHasReceivedWaitsOnlyForThoseWhoMayHaveSubscribedEarlier() {
    route(APP, 1, 0);
    route(WALLET, 1, 0);
    route(THIRD, 1, LATER.publishedAtMicros() + Message.MAX_CLOCK_SKEW_MICROS);
    assertEquals(Set.of(WALLET, THIRD), Set.copyOf(state().subscribersAwaiting(FIRST)));

    cursors.add(Cursor.empty(WALLET).with(FIRST).with(LATER));

    assertEquals(List.of(), state().subscribersAwaiting(FIRST));
    assertEquals(List.of(THIRD), state().subscribersAwaiting(LATER));
  }
}
