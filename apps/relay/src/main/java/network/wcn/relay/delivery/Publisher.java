package network.wcn.relay.delivery;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import network.wcn.relay.rules.ClientId;
import network.wcn.relay.rules.Message;
import network.wcn.relay.rules.MessageId;
import network.wcn.relay.rules.Publication;
import network.wcn.relay.rules.Publications;
import network.wcn.relay.rules.Refusal;
import network.wcn.relay.rules.RefusedException;
import network.wcn.relay.rules.Route;
import network.wcn.relay.rules.Topic;
import network.wcn.relay.rules.TopicState;

/**
 * Stores the messages that one connection publishes in one topic, and wakes the subscribers'
 * relays.
 *
 * <p>After a write, the relays in the cached routes are woken at once. The routes are then read
 * again, to find new subscribers. Messages in quick succession share that read.
 */
final class Publisher {
  private static final Duration ROUTES_INTERVAL = Duration.ofMillis(500);

  /** A subscriber whose receipt is not stored after this delay is assumed to be offline. */
  private static final Duration NOTIFICATION_DELAY = Duration.ofSeconds(3);

  /** How long the SDKs retry a publish that has no reply. */
  private static final Duration SDK_RETRY_WINDOW = Duration.ofMinutes(1);

  private final Context context;
  private final TopicStore store;
  private final Topic topic;
  private final Publications topicCache;

  /** The routes through which the latest message was announced. */
  private final Set<Route> woken = new HashSet<>();

  /** The messages for which a notification was scheduled within {@link #SDK_RETRY_WINDOW}. */
  private final Set<MessageId> notified = new HashSet<>();

  private Optional<Stored> latest = Optional.empty();
  private boolean isLoaded;
  private long readAtNanos;
  private boolean isRouteCheckScheduled;

  private record Stored(Message message, Optional<Message> previous) {}

  Publisher(Context context, ClientId client, Topic topic) {
    this.context = context;
    this.store = context.store();
    this.topic = topic;
    this.topicCache = new Publications(client, context.options().random().nextLong());
  }

  /**
   * Initializes from a read of the whole topic that has just finished, which saves the first read.
   */
  void startFrom(TopicState whole) {
    topicCache.add(whole);
    isLoaded = true;
    readAtNanos = context.timers().nanos();
  }

  /**
   * Fails unless the publications fit into the mailbox. Before refusing, it waits for other relays
   * to store their pending receipts, and checks again.
   *
   * @param arrivedAtNanos when the request arrived
   */
  CompletableFuture<Boolean> checkRoom(List<Publication> more, long arrivedAtNanos) {
    int max = context.limits().maxMailboxMessages();
    BooleanSupplier fits = () -> topicCache.hasRoomFor(more, max, context.nowMicros());
    CompletableFuture<?> read =
        isLoaded ? (fits.getAsBoolean() ? Futures.done() : readHead()) : readAll();
    return read.thenCompose(_ -> {
      if (fits.getAsBoolean()) {
        return completedFuture(true);
      }
      Duration wait =
          Cursors.WRITE_DELAY.multipliedBy(2).minusNanos(context.timers().nanos() - arrivedAtNanos);
      return context
          .timers()
          .after(wait)
          .thenCompose(_ -> readAll())
          .thenApply(_ -> {
            if (!fits.getAsBoolean()) {
              throw new RefusedException(
                  Refusal.MAILBOX_LIMIT,
                  "the mailbox of this topic is full: the limit is "
                      + max
                      + " undelivered messages per client");
            }
            return true;
          });
    });
  }

  private CompletableFuture<?> readAll() {
    readAtNanos = context.timers().nanos();
    return store
        .read(topic)
        .thenCompose(page -> store.scan(topic, page, List.of(topicCache)))
        .thenRun(() -> isLoaded = true);
  }

  private CompletableFuture<?> readHead() {
    readAtNanos = context.timers().nanos();
    return store.readHead(topic).thenAccept(topicCache::add);
  }

  CompletableFuture<Boolean> publish(Publication publication) {
    long beganNanos = context.timers().nanos();
    Message message = topicCache.next(publication, context.nowMicros());
    if (topicCache.isDelivered(message)) {
      return completedFuture(true);
    }
    return store
        .add(message, publication.content())
        .thenApply(_ -> {
          if (context.timers().nanos() - beganNanos > Message.MAX_WRITE_MICROS * 1_000) {
            throw new RefusedException(Refusal.STORAGE, "the relay's network is too slow");
          }
          latest = Optional.of(new Stored(message, topicCache.latest()));
          topicCache.markStored(message);
          woken.clear();
          wake();
          scheduleRouteCheck();
          scheduleNotification(new Delivery(message, publication.content()));
          return true;
        });
  }

  /**
   * Sends a wake-up for the latest message on each route that has not had one. The wake-up includes
   * the previous message's ID, so that the receiving relay can detect a gap.
   */
  private void wake() {
    Stored stored = latest.orElseThrow();
    for (Route route : topicCache.routes()) {
      if (woken.add(route)) {
        context
            .wakeUps()
            .send(route.relay(), topicCache.wakeUp(route, stored.message, stored.previous));
      }
    }
  }

  /**
   * Schedules a read of the routes, to wake new subscribers. If it fails, their relays find the
   * messages in a sweep.
   */
  private void scheduleRouteCheck() {
    if (isRouteCheckScheduled) {
      return;
    }
    isRouteCheckScheduled = true;
    Runnable check =
        () -> {
          isRouteCheckScheduled = false;
          var _ = Futures.outcome(readHead().thenRun(this::wake));
        };
    Duration wait = ROUTES_INTERVAL.minusNanos(context.timers().nanos() - readAtNanos);
    if (wait.isPositive() && !woken.isEmpty()) {
      context.timers().after(wait, check);
    } else {
      check.run();
    }
  }

  /**
   * Schedules push notifications for subscribers that have stored no receipt after a delay. This
   * also covers a client that is connected but suspended, and one whose relay has failed.
   */
  private void scheduleNotification(Delivery delivery) {
    MessageId id = delivery.message().id();
    context
        .options()
        .notifier()
        .filter(notifier -> notifier.wants(delivery.content()) && notified.add(id))
        .ifPresent(notifier -> {
          context.timers().after(SDK_RETRY_WINDOW, () -> notified.remove(id));
          var _ =
              Futures.outcome(
                  context
                      .timers()
                      .after(NOTIFICATION_DELAY)
                      .thenCompose(_ -> store.readHead(topic))
                      .thenAccept(head ->
                          head.subscribersAwaiting(delivery.message())
                              .forEach(client -> notifier.send(client, delivery))));
        });
  }
}
