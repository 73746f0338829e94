package network.wcn.relay.delivery;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import network.wcn.relay.rules.Backlog;
import network.wcn.relay.rules.ClientId;
import network.wcn.relay.rules.Cursor;
import network.wcn.relay.rules.Message;
import network.wcn.relay.rules.Outbox;
import network.wcn.relay.rules.Refusal;
import network.wcn.relay.rules.RefusedException;
import network.wcn.relay.rules.RelayAddress;
import network.wcn.relay.rules.Route;
import network.wcn.relay.rules.Topic;
import network.wcn.relay.rules.TopicState;
import network.wcn.relay.rules.WakeUp;

/** The subscriptions of this relay's connections, and their routes in the network. */
final class Subscriptions {

  private final Context context;
  private final RelayAddress self;
  private final TopicStore store;
  private final Cursors cursors;
  private final Sweeps sweeps;
  private final Map<Topic, Map<Session, Cursors.Entry>> topics = new HashMap<>();

  Subscriptions(Context context, Cursors cursors) {
    this.context = context;
    this.self = context.options().self();
    this.store = context.store();
    this.cursors = cursors;
    this.sweeps = new Sweeps(context, this::sweep);
  }

  Sweeps sweeps() {
    return sweeps;
  }

  int topicCount() {
    return topics.size();
  }

  /**
   * Subscribes a connection, and offers it the waiting messages.
   *
   * @param whenRead receives the topic's first page
   */
  CompletableFuture<Boolean> subscribe(
      Session session, Topic topic, Consumer<TopicState> whenRead) {
    boolean isNew = !session.topics().contains(topic);
    int max = context.limits().maxSubscriptions();
    if (isNew && session.topics().size() >= max) {
      return CompletableFuture.failedFuture(
          new RefusedException(
              Refusal.SUBSCRIBER_LIMIT, "a connection can have at most " + max + " subscriptions"));
    }
    if (!session.isOpen()) {
      return completedFuture(false);
    }
    // Register the session before reading, so that no wake-up is missed between
    // the read and the reply.
    session.topics().add(topic);
    sweeps.add(topic);
    Map<Session, Cursors.Entry> subscribers =
        topics.computeIfAbsent(topic, _ -> new LinkedHashMap<>(2));
    Backlog backlog =
        subscribers
            .computeIfAbsent(session, _ -> cursors.acquire(topic, session.client()))
            .newBacklog(Outbox.CAPACITY);
    return store
        .read(topic)
        .thenCompose(page -> ensureRoute(session, topic, page))
        .thenCompose(page -> {
          whenRead.accept(page);
          return offer(topic, subscribers, page, Map.of(session, backlog));
        })
        .thenApply(_ -> true)
        .whenComplete((_, failure) -> {
          if (failure != null && isNew) {
            detach(session, topic);
          }
        });
  }

  /**
   * Stores the client's route unless it is fresh, and returns a first page that was read with the
   * route in place.
   */
  private CompletableFuture<TopicState> ensureRoute(Session session, Topic topic, TopicState page) {
    ClientId client = session.client();
    if (hasRoute(client, page)) {
      return completedFuture(page);
    }
    page.checkSubscriber(client, context.limits());
    if (page.subscribedSince(client).isEmpty()) {
      context.options().budgets().chargeSubscription(session.caller(), context.timers().nanos());
    }
    return CompletableFuture.allOf(
            store.add(topic, newRoute(client, page)),
            Futures.inParallel(page.displacedBy(client, self), old -> store.remove(topic, old)))
        .thenCompose(_ -> store.read(topic))
        .thenApply(later -> {
          // Last write wins, so a removal by a relay whose clock is ahead can hide the route.
          if (!hasRoute(client, later)) {
            throw new RefusedException(Refusal.STORAGE, "the subscription was not stored");
          }
          return later;
        });
  }

  private boolean hasRoute(ClientId client, TopicState page) {
    return page.hasFreshRoute(client, self, context.nowMicros());
  }

  private Route newRoute(ClientId client, TopicState page) {
    long now = context.nowMicros();
    return new Route(client, self, now, page.subscribedSince(client).orElse(now));
  }

  /**
   * Ends a client's subscription, unless the client has another subscribed connection here. The
   * other relays on its routes are woken, and store their route again if they have a subscribed
   * connection.
   */
  CompletableFuture<?> unsubscribe(Session session, Topic topic) {
    detach(session, topic);
    ClientId client = session.client();
    if (!sessions(topic, client).isEmpty()) {
      return Futures.done();
    }
    return store
        .readHead(topic)
        .thenCompose(head ->
            Futures.inParallel(
                head.routesOf(client),
                route ->
                    store
                        .remove(topic, route)
                        .whenComplete((_, _) ->
                            context.wakeUps().send(route.relay(), WakeUp.toRead(client, topic)))));
  }

  /** Stops pushing a topic to a connection. The client's routes stay. */
  void detach(Session session, Topic topic) {
    session.removeTopic(topic);
    Map<Session, Cursors.Entry> subscribers = topics.get(topic);
    if (subscribers != null) {
      Optional.ofNullable(subscribers.remove(session)).ifPresent(Cursors.Entry::release);
      if (subscribers.isEmpty()) {
        topics.remove(topic);
        sweeps.remove(topic);
      }
    }
  }

  private List<Session> sessions(Topic topic, ClientId client) {
    Map<Session, Cursors.Entry> subscribers = topics.get(topic);
    return subscribers == null
        ? List.of()
        : subscribers.keySet().stream().filter(session -> session.client().equals(client)).toList();
  }

  /** Offers the message of a wake-up to every connection of its client. */
  void wake(WakeUp wakeUp) {
    Message message = wakeUp.message();
    for (Session session : sessions(message.topic(), wakeUp.client())) {
      Map<Session, Cursors.Entry> subscribers = Objects.requireNonNull(topics.get(message.topic()));
      Cursors.Entry entry = Objects.requireNonNull(subscribers.get(session));
      Cursor cursor = entry.cursor();
      if (!entry.isLoaded()) {
        sweeps.sweepNow(message.topic());
      } else if (!cursor.lists(message)) {
        session.offer(
            new WakeUp(
                wakeUp.client(), message, wakeUp.previous().filter(id -> !cursor.lists(id))));
      }
    }
  }

  private CompletableFuture<?> sweep(Topic topic) {
    Map<Session, Cursors.Entry> subscribers = Objects.requireNonNull(topics.get(topic));
    Map<Session, Backlog> backlogs = new LinkedHashMap<>();
    subscribers.forEach(
        (session, cursor) -> backlogs.put(session, cursor.newBacklog(Outbox.CAPACITY)));
    long from =
        subscribers.values().stream()
            .mapToLong(entry -> entry.cursor().untilMicros())
            .min()
            .orElseThrow();
    return store
        .read(topic, from)
        .thenCompose(page -> offer(topic, subscribers, page, backlogs))
        .thenCompose(page -> renewRoutes(topic, subscribers, page));
  }

  /**
   * Continues the scan from the first page, offers each connection its undelivered messages, and
   * returns the last page.
   */
  private CompletableFuture<TopicState> offer(
      Topic topic,
      Map<Session, Cursors.Entry> subscribers,
      TopicState first,
      Map<Session, Backlog> backlogs) {
    return store
        .scan(topic, first, backlogs.values())
        .thenApply(last -> {
          backlogs.forEach((session, backlog) ->
              Optional.ofNullable(subscribers.get(session))
                  .ifPresent(
                      cursor -> session.offer(topic, cursor.applyRead(backlog), backlog.end())));
          return last;
        });
  }

  private CompletableFuture<?> renewRoutes(
      Topic topic, Map<Session, Cursors.Entry> subscribers, TopicState page) {
    List<ClientId> withoutRoute =
        subscribers.keySet().stream()
            .filter(session -> !session.isSubscribing(topic) && !hasRoute(session.client(), page))
            .map(Session::client)
            .distinct()
            .toList();
    if (withoutRoute.isEmpty()) {
      return Futures.done();
    }
    // Publishers did not wake this relay while the routes were missing, so sweep again.
    return Futures.inParallel(withoutRoute, client -> store.add(topic, newRoute(client, page)))
        .thenRun(() -> sweeps.sweepLater(topic));
  }
}
