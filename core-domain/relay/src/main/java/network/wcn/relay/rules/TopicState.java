package network.wcn.relay.rules;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * One page of a topic as it was read from the network: some messages, and all routes and cursors.
 *
 * <p>A message "waits for" a client if it still has to be delivered to that client. It waits for
 * every client except its publisher, until that client has received it. The exception is a client
 * that subscribed after the message was published (allowing for clock skew): it gets the message
 * only if nobody has received it yet.
 *
 * <p>Publishing and subscribing use no transaction. Instead, each side writes first and then reads:
 * a publisher writes its message and reads the routes, and a subscriber writes its route and reads
 * the messages. If they act concurrently, at least one sees the other's write.
 */
public final class TopicState {
  /** Beyond this number, a client's oldest routes are removed. */
  private static final int MAX_ROUTES_PER_CLIENT = 4;

  private final List<Message> messages;
  private final Map<ClientId, Cursor> cursors = new HashMap<>();
  private final List<Route> routes;
  private final OptionalLong nextMicros;

  /** When each subscription began. */
  private final Map<ClientId, Long> subscribers = new HashMap<>();

  /**
   * Creates a page from unexpired records, in any order.
   *
   * @param nextMicros the timestamp at which the next page starts, or empty if this is the last
   */
  public TopicState(
      List<Message> messages, List<Cursor> cursors, List<Route> routes, OptionalLong nextMicros) {
    this.messages =
        messages.stream().sorted(Comparator.comparingLong(Message::publishedAtMicros)).toList();
    this.routes = List.copyOf(routes);
    this.nextMicros = nextMicros;
    routes.forEach(route -> subscribers.merge(route.client(), route.sinceMicros(), Math::min));
    cursors.stream()
        .sorted(Comparator.comparingLong(Cursor::expiresAtMicros).reversed())
        .forEach(cursor -> this.cursors.merge(cursor.client(), cursor, Cursor::merge));
  }

  /** Returns the messages, oldest first. */
  public List<Message> messages() {
    return messages;
  }

  public List<Route> routes() {
    return routes;
  }

  public OptionalLong nextMicros() {
    return nextMicros;
  }

  public Cursor cursorOf(ClientId client) {
    return cursors.getOrDefault(client, Cursor.empty(client));
  }

  /** Returns when a client's subscription began, or empty if it is not subscribed. */
  public Optional<Long> subscribedSince(ClientId client) {
    return Optional.ofNullable(subscribers.get(client));
  }

  /**
   * Returns the time before which every message of {@code publisher} has been received by some
   * client.
   */
  public long receivedUntil(ClientId publisher) {
    return cursors.values().stream()
        .filter(cursor -> !cursor.client().equals(publisher))
        .mapToLong(Cursor::untilMicros)
        .max()
        .orElse(0);
  }

  /** Returns whether a message still has to be delivered to a client. */
  public boolean isWaitingFor(Message message, ClientId client) {
    return !message.publisher().equals(client)
        && !cursorOf(client).covers(message)
        && (!message.isPublishedBefore(subscribers.getOrDefault(client, Long.MAX_VALUE))
            || !isReceived(message));
  }

  /** Returns whether anybody has received a message. */
  boolean isReceived(Message message) {
    return cursors.values().stream().anyMatch(cursor -> cursor.covers(message));
  }

  /** Returns the subscribers for which a message waits. */
  public List<ClientId> subscribersAwaiting(Message message) {
    return subscribers.keySet().stream().filter(client -> isWaitingFor(message, client)).toList();
  }

  /** Returns only routes and cursors, for keeping in memory. */
  TopicState head() {
    return new TopicState(List.of(), List.copyOf(cursors.values()), routes, OptionalLong.empty());
  }

  /**
   * Checks that a client may subscribe. An existing subscriber always may.
   *
   * @throws RefusedException if the topic has reached its subscriber limit
   */
  public void checkSubscriber(ClientId client, Limits limits) {
    if (!subscribers.containsKey(client) && subscribers.size() >= limits.maxSubscribers()) {
      throw new RefusedException(
          Refusal.SUBSCRIBER_LIMIT,
          "a topic can have at most " + limits.maxSubscribers() + " subscribers");
    }
  }

  /** Returns whether a client has a route through a relay, and it need not be renewed. */
  public boolean hasFreshRoute(ClientId client, RelayAddress relay, long nowMicros) {
    return routesOf(client).stream()
        .anyMatch(route -> route.relay().equals(relay) && !route.needsRenewal(nowMicros));
  }

  public List<Route> routesOf(ClientId client) {
    return routes.stream().filter(route -> route.client().equals(client)).toList();
  }

  /**
   * Returns the routes to remove when a client gets one through {@code relay}, to stay within the
   * limit.
   */
  public List<Route> displacedBy(ClientId client, RelayAddress relay) {
    return routesOf(client).stream()
        .filter(route -> !route.relay().location().equals(relay.location()))
        .sorted(Comparator.comparingLong(Route::writtenAtMicros).reversed())
        .skip(MAX_ROUTES_PER_CLIENT - 1)
        .toList();
  }
}
