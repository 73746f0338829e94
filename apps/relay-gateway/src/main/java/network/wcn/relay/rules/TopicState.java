package network.wcn.relay.rules;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * One topic as it was read from the network: its mailbox, its receipts and its routes.
 *
 * <p>A message waits for every client but its publisher, until that client has a receipt. It leaves
 * the mailbox when it expires, or when somebody has received it and no subscriber still waits.
 *
 * <p>The network has no transactions. Instead, every party writes first and reads then: a publisher
 * its message, a subscriber its route, a receiver its receipt. Of two that act at the same time, at
 * least one sees what the other wrote.
 */
public final class TopicState {
  /** A client's routes through further relays are dropped, the oldest first. */
  private static final int MAX_ROUTES_PER_CLIENT = 4;

  /** Receipts are read with the mailbox, so they have a limit too, in multiples of its size. */
  private static final int RECEIPTS_PER_MESSAGE = 10;

  private final List<Message> messages;
  private final Set<Received> received = new HashSet<>();
  private final Set<MessageId> receivedByAnyone = new HashSet<>();
  private final List<Route> routes;
  private final Set<ClientId> subscribers = new HashSet<>();

  private record Received(MessageId message, ClientId client) {}

  /** Takes what has not expired, in any order. */
  public TopicState(List<Message> messages, List<Receipt> receipts, List<Route> routes) {
    this.messages =
        messages.stream().sorted(Comparator.comparingLong(Message::publishedAtMicros)).toList();
    this.routes = List.copyOf(routes);
    routes.forEach(route -> subscribers.add(route.client()));
    for (Receipt receipt : receipts) {
      received.add(new Received(receipt.message(), receipt.client()));
      receivedByAnyone.add(receipt.message());
    }
  }

  /** Returns the messages that wait for a client, each once, the oldest first. */
  public List<Message> waitingFor(ClientId client) {
    Set<MessageId> seen = new HashSet<>();
    return messages.stream()
        .filter(message -> waits(message, client) && seen.add(message.id()))
        .toList();
  }

  private boolean waits(Message message, ClientId client) {
    return !message.publisher().equals(client)
        && !received.contains(new Received(message.id(), client));
  }

  /** Returns the routes of the subscribers for which a message waits. */
  public List<Route> routesFor(Message message) {
    return routes.stream().filter(route -> waits(message, route.client())).toList();
  }

  /** Returns the wake-up that announces a message to a client. */
  public WakeUp wakeUp(Message message, ClientId client) {
    Optional<MessageId> previous =
        waitingFor(client).stream()
            .filter(earlier -> earlier.publisher().equals(message.publisher()))
            .takeWhile(earlier -> earlier.publishedAtMicros() < message.publishedAtMicros())
            .map(Message::id)
            .takeWhile(id -> !id.equals(message.id()))
            .reduce((_, later) -> later);
    return new WakeUp(client, message, previous);
  }

  /**
   * Returns the publications of a message if it may leave the mailbox, else none. The message must
   * have been stored before this state was read, or an earlier subscriber could be overlooked.
   */
  public List<Message> removable(Message message) {
    boolean isDone = receivedByAnyone.contains(message.id()) && routesFor(message).isEmpty();
    return isDone
        ? messages.stream().filter(each -> each.id().equals(message.id())).toList()
        : List.of();
  }

  /**
   * Checks the size of a mailbox to which a message has just been added.
   *
   * @return why that message has to be taken back, if so
   */
  public Optional<RefusedException> overflow(Limits limits) {
    int max = limits.maxMailboxMessages();
    if (messages.size() > max) {
      return mailboxFull("the mailbox of this topic is full: " + max + " messages wait");
    }
    if (received.size() > max * RECEIPTS_PER_MESSAGE) {
      return mailboxFull(
          "this topic has delivered %d messages that have not expired; use a shorter ttl"
              .formatted(max * RECEIPTS_PER_MESSAGE));
    }
    return Optional.empty();
  }

  private static Optional<RefusedException> mailboxFull(String reason) {
    return Optional.of(new RefusedException(Refusal.MAILBOX_LIMIT, reason));
  }

  /**
   * Checks that a client may subscribe. One that has subscribed before always may.
   *
   * @throws RefusedException if the topic has all the subscribers that it may have
   */
  public void checkSubscriber(ClientId client, Limits limits) {
    if (!subscribers.contains(client) && subscribers.size() >= limits.maxSubscribers()) {
      throw new RefusedException(
          Refusal.SUBSCRIBER_LIMIT,
          "a topic has at most " + limits.maxSubscribers() + " subscribers");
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

  /** Returns the routes that a client loses when it gets one through {@code relay}. */
  public List<Route> displacedBy(ClientId client, RelayAddress relay) {
    return routesOf(client).stream()
        .filter(route -> !route.relay().location().equals(relay.location()))
        .sorted(Comparator.comparingLong(Route::writtenAtMicros).reversed())
        .skip(MAX_ROUTES_PER_CLIENT - 1)
        .toList();
  }
}
