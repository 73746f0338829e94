package network.wcn.relay.delivery;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import network.wcn.port.time.WallClock;
import network.wcn.relay.rules.ClientId;
import network.wcn.relay.rules.Content;
import network.wcn.relay.rules.Limits;
import network.wcn.relay.rules.Message;
import network.wcn.relay.rules.MessageId;
import network.wcn.relay.rules.Publication;
import network.wcn.relay.rules.RefusedException;
import network.wcn.relay.rules.Route;
import network.wcn.relay.rules.Topic;
import network.wcn.relay.rules.TopicState;

/** Puts messages into mailboxes, and takes them out when they are received. */
final class Mailboxes {
  private static final int MAX_FETCH_MESSAGES = 100;
  private static final int MAX_FETCH_BYTES = 1 << 20;

  private final TopicStore store;
  private final TopicReader reader;
  private final WakeUpSender wakeUps;
  private final Limits limits;
  private final WallClock clock;
  private long lastPublishedAtMicros;
  private int receiptsInFlight;

  Mailboxes(
      TopicStore store, TopicReader reader, WakeUpSender wakeUps, Limits limits, WallClock clock) {
    this.store = store;
    this.reader = reader;
    this.wakeUps = wakeUps;
    this.limits = limits;
    this.clock = clock;
  }

  /**
   * Stores a message, and wakes the relays of its subscribers.
   *
   * <p>The read that finds the routes also finds the mailbox's size. So a message is written before
   * it is known to fit, and is taken back if it does not.
   */
  CompletableFuture<?> publish(ClientId publisher, Publication publication) {
    Message message = Message.of(publication, publisher, nextPublishedAt());
    return store
        .add(message, publication.content())
        .thenCompose(_ -> reader.read(message.topic()))
        .thenCompose(state -> announce(message, state));
  }

  /** Returns a time after that of the last message, unless the clock was set back by much. */
  private long nextPublishedAt() {
    long now = clock.unixMicros();
    boolean isClose = lastPublishedAtMicros - now < 1_000_000;
    lastPublishedAtMicros = isClose ? Math.max(now, lastPublishedAtMicros + 1) : now;
    return lastPublishedAtMicros;
  }

  private CompletableFuture<?> announce(Message message, TopicState state) {
    Optional<RefusedException> overflow = state.overflow(limits);
    if (overflow.isPresent()) {
      return store.remove(message).thenCompose(_ -> CompletableFuture.failedFuture(overflow.get()));
    }
    for (Route route : state.routesFor(message)) {
      wakeUps.send(route.relay(), state.wakeUp(message, route.client()));
    }
    // A repeated publication may have been received already.
    return Futures.inParallel(state.removable(message), store::remove);
  }

  /** Stores a receipt, and removes the message if it waits for nobody else. */
  CompletableFuture<?> receive(ClientId client, Message message) {
    receiptsInFlight++;
    return store
        .add(message.topic(), message.receiptOf(client))
        .thenCompose(_ -> reader.read(message.topic()))
        .thenCompose(state -> Futures.inParallel(state.removable(message), store::remove))
        .whenComplete((_, _) -> receiptsInFlight--);
  }

  /** Stores the receipts of the waiting messages that have these push IDs. */
  CompletableFuture<?> receive(ClientId client, Topic topic, Set<Long> pushIds) {
    return reader
        .read(topic)
        .thenApply(state ->
            state.waitingFor(client).stream()
                .filter(message -> pushIds.contains(message.id().pushId()))
                .toList())
        .thenCompose(named -> Futures.inParallel(named, message -> receive(client, message)));
  }

  boolean isStoringReceipts() {
    return receiptsInFlight > 0;
  }

  /** Returns as many of a client's waiting messages as fit into one answer. */
  CompletableFuture<Answer.Fetched> fetch(ClientId client, List<Topic> topics) {
    List<Message> found = new ArrayList<>();
    return Futures.inParallel(
            new LinkedHashSet<>(topics),
            topic ->
                reader
                    .read(topic)
                    .thenAccept(state -> {
                      if (found.size() <= MAX_FETCH_MESSAGES) {
                        found.addAll(state.waitingFor(client));
                      }
                    }))
        .thenCompose(_ -> {
          List<Message> page = firstPage(found);
          return withContents(page)
              .thenApply(all -> new Answer.Fetched(all, page.size() < found.size()));
        });
  }

  private static List<Message> firstPage(List<Message> messages) {
    int count = 0;
    long bytes = 0;
    while (count < Math.min(messages.size(), MAX_FETCH_MESSAGES) && bytes < MAX_FETCH_BYTES) {
      bytes += messages.get(count++).sizeBytes();
    }
    return messages.subList(0, count);
  }

  /** Returns the messages in their order, without those whose content has left the network. */
  CompletableFuture<List<Delivery>> withContents(List<Message> messages) {
    Map<MessageId, Content> large = new HashMap<>();
    return Futures.inParallel(
            messages.stream().filter(message -> message.inline().isEmpty()).toList(),
            message ->
                store
                    .content(message)
                    .thenAccept(found -> found.ifPresent(each -> large.put(message.id(), each))))
        .thenApply(_ ->
            messages.stream()
                .flatMap(message ->
                    message
                        .inline()
                        .or(() -> Optional.ofNullable(large.get(message.id())))
                        .map(content -> new Delivery(message, content))
                        .stream())
                .toList());
  }
}
