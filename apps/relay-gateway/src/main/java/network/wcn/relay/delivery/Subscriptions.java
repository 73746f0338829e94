package network.wcn.relay.delivery;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import network.wcn.port.time.WallClock;
import network.wcn.relay.rules.ClientId;
import network.wcn.relay.rules.Limits;
import network.wcn.relay.rules.Refusal;
import network.wcn.relay.rules.RefusedException;
import network.wcn.relay.rules.RelayAddress;
import network.wcn.relay.rules.Route;
import network.wcn.relay.rules.Topic;
import network.wcn.relay.rules.TopicState;
import network.wcn.relay.rules.WakeUp;

/**
 * The subscriptions of this relay's connections, and their routes in the network.
 *
 * <p>Each subscribed topic is read again at an interval (a sweep). That finds the messages whose
 * wake-up was lost, repeats unacknowledged ones, and renews routes.
 */
final class Subscriptions {
  private static final int MAX_SWEEPS_IN_FLIGHT = 16;

  private final RelayAddress self;
  private final TopicStore store;
  private final TopicReader reader;
  private final Limits limits;
  private final long sweepIntervalMicros;
  private final WallClock clock;

  /** The topic that was swept longest ago comes first. */
  private final SequencedMap<Topic, Subscribers> topics = new LinkedHashMap<>();

  /** Topics that are swept before their turn. */
  private final SequencedSet<Topic> urgent = new LinkedHashSet<>();

  /** Topics whose sweep has failed. They become urgent at the next tick. */
  private final Set<Topic> failed = new LinkedHashSet<>();

  private final Set<Topic> sweeping = new HashSet<>();

  private record Subscribers(Set<Session> sessions, long sweptAtMicros) {}

  Subscriptions(Relay.Options options, TopicStore store, TopicReader reader, WallClock clock) {
    this.self = options.self();
    this.limits = options.limits();
    this.sweepIntervalMicros = options.sweepInterval().toNanos() / 1000;
    this.store = store;
    this.reader = reader;
    this.clock = clock;
  }

  /** Subscribes a connection, and offers it the waiting messages. */
  CompletableFuture<?> subscribe(Session session, Topic topic) {
    boolean isNew = !session.topics().contains(topic);
    if (isNew && session.topics().size() >= limits.maxSubscriptions()) {
      return CompletableFuture.failedFuture(
          new RefusedException(
              Refusal.SUBSCRIBER_LIMIT,
              "a connection has at most " + limits.maxSubscriptions() + " subscriptions"));
    }
    if (!session.isOpen()) {
      return Futures.done();
    }
    // From here on wake-ups find the session, so none falls between the read and the answer.
    session.topics().add(topic);
    topics
        .computeIfAbsent(topic, _ -> new Subscribers(new LinkedHashSet<>(2), clock.unixMicros()))
        .sessions()
        .add(session);
    return reader
        .read(topic)
        .thenCompose(state -> withRoute(session.client(), topic, state))
        .thenAccept(state -> session.offer(topic, state))
        .whenComplete((_, failure) -> {
          if (failure != null && isNew) {
            detach(session, topic);
          }
        });
  }

  /** Returns a state that was read after the client's route was stored. */
  private CompletableFuture<TopicState> withRoute(ClientId client, Topic topic, TopicState state) {
    if (hasRoute(client, state)) {
      return completedFuture(state);
    }
    state.checkSubscriber(client, limits);
    return CompletableFuture.allOf(
            store.add(topic, newRoute(client)),
            Futures.inParallel(state.displacedBy(client, self), old -> store.remove(topic, old)))
        .thenCompose(_ -> reader.read(topic))
        .thenApply(later -> {
          // The last write wins, and that may be a removal by a relay whose clock is ahead.
          if (!hasRoute(client, later)) {
            throw new RefusedException(Refusal.STORAGE, "the subscription was not stored");
          }
          return later;
        });
  }

  private boolean hasRoute(ClientId client, TopicState state) {
    return state.hasFreshRoute(client, self, clock.unixMicros());
  }

  private Route newRoute(ClientId client) {
    return new Route(client, self, clock.unixMicros());
  }

  /** Ends a client's subscription: its routes through all relays are removed. */
  CompletableFuture<?> unsubscribe(Session session, Topic topic) {
    detach(session, topic);
    return reader
        .read(topic)
        .thenCompose(state ->
            Futures.inParallel(
                state.routesOf(session.client()), route -> store.remove(topic, route)));
  }

  /** Stops pushing a topic to a connection. The client's routes stay. */
  void detach(Session session, Topic topic) {
    session.forget(topic);
    Subscribers subscribers = topics.get(topic);
    if (subscribers != null
        && subscribers.sessions().remove(session)
        && subscribers.sessions().isEmpty()) {
      topics.remove(topic);
      urgent.remove(topic);
      failed.remove(topic);
    }
  }

  private List<Session> sessions(Topic topic) {
    Subscribers subscribers = topics.get(topic);
    return subscribers == null ? List.of() : List.copyOf(subscribers.sessions());
  }

  int topicCount() {
    return topics.size();
  }

  /** Offers the message of a wake-up to every connection of its client. */
  void wake(WakeUp wakeUp) {
    for (Session session : sessions(wakeUp.message().topic())) {
      if (session.client().equals(wakeUp.client())) {
        session.offer(wakeUp);
      }
    }
  }

  /** Sweeps a topic as soon as there is room. */
  void sweepNow(Topic topic) {
    if (topics.containsKey(topic) && !failed.contains(topic)) {
      urgent.add(topic);
      beginSweeps();
    }
  }

  /** Sweeps a topic after the next tick. */
  void sweepLater(Topic topic) {
    if (topics.containsKey(topic)) {
      failed.add(topic);
    }
  }

  void tick() {
    urgent.addAll(failed);
    failed.clear();
    beginSweeps();
  }

  private void beginSweeps() {
    while (sweeping.size() < MAX_SWEEPS_IN_FLIGHT) {
      Optional<Topic> next =
          urgent.stream().filter(topic -> !sweeping.contains(topic)).findFirst().or(this::nextDue);
      if (next.isEmpty()) {
        return;
      }
      sweep(next.get());
    }
  }

  private Optional<Topic> nextDue() {
    // The distance counts, so that a clock that was set back does not stop the sweeps.
    long now = clock.unixMicros();
    return topics.entrySet().stream()
        .filter(each -> !sweeping.contains(each.getKey()))
        .findFirst()
        .filter(each -> Math.abs(now - each.getValue().sweptAtMicros()) >= sweepIntervalMicros)
        .map(Map.Entry::getKey);
  }

  private void sweep(Topic topic) {
    urgent.remove(topic);
    sweeping.add(topic);
    Subscribers subscribers = Objects.requireNonNull(topics.get(topic));
    topics.putLast(topic, new Subscribers(subscribers.sessions(), clock.unixMicros()));
    var _ =
        Futures.outcome(reader.read(topic).thenCompose(state -> offerAndRenew(topic, state)))
            .thenAccept(refusal -> {
              sweeping.remove(topic);
              if (refusal.isPresent()) {
                urgent.remove(topic);
                sweepLater(topic);
              } else {
                beginSweeps();
              }
            });
  }

  private CompletableFuture<?> offerAndRenew(Topic topic, TopicState state) {
    Set<ClientId> withoutRoute = new LinkedHashSet<>();
    for (Session session : sessions(topic)) {
      session.offer(topic, state);
      if (!session.isSubscribing() && !hasRoute(session.client(), state)) {
        withoutRoute.add(session.client());
      }
    }
    if (withoutRoute.isEmpty()) {
      return Futures.done();
    }
    // Until the routes are stored, publishers do not wake this relay.
    return Futures.inParallel(withoutRoute, client -> store.add(topic, newRoute(client)))
        .thenRun(() -> sweepLater(topic));
  }
}
