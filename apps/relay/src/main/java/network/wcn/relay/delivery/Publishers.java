package network.wcn.relay.delivery;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import network.wcn.relay.rules.Caller;
import network.wcn.relay.rules.Publication;
import network.wcn.relay.rules.Topic;
import network.wcn.relay.rules.TopicState;

/** Publishes for one connection, and caches a {@link Publisher} for each recently used topic. */
final class Publishers {
  private static final int MAX_TOPICS = 64;
  private static final Duration IDLE_TIME = Duration.ofSeconds(30);

  private final Context context;
  private final Caller caller;

  /** Least recently used first. */
  private final SequencedMap<Topic, Publisher> byTopic = new LinkedHashMap<>();

  /** The topics used since the last {@link #dropIdle}. */
  private final Set<Topic> used = new HashSet<>();

  Publishers(Context context, Caller caller) {
    this.context = context;
    this.caller = caller;
  }

  /** Stores publications, in order within each topic. If a limit refuses one, none is stored. */
  CompletableFuture<?> publish(List<Publication> publications, long arrivedAtNanos) {
    RequestRetrier retrier = new RequestRetrier(context, arrivedAtNanos);
    Map<Topic, List<Publication>> grouped =
        publications.stream().collect(Collectors.groupingBy(Publication::topic));
    Map<Topic, Publisher> chosen = new HashMap<>();
    Function<Topic, Publisher> publisher =
        topic -> chosen.computeIfAbsent(topic, this::publisherOf);
    return Futures.inParallel(
            grouped.entrySet(),
            each ->
                retrier.retry(() ->
                    publisher.apply(each.getKey()).checkRoom(each.getValue(), arrivedAtNanos)))
        .thenRun(() ->
            context
                .options()
                .budgets()
                .chargePublications(caller, publications, context.timers().nanos()))
        .thenCompose(_ ->
            Futures.inParallel(
                grouped.values(),
                ofTopic ->
                    Futures.inOrder(
                        ofTopic,
                        each -> retrier.retry(() -> publisher.apply(each.topic()).publish(each)))));
  }

  /**
   * Initializes the topic's publisher if {@code page} is the whole topic, which saves a read before
   * the first message.
   */
  void prepare(Topic topic, TopicState page) {
    if (page.nextMicros().isEmpty() && !byTopic.containsKey(topic)) {
      publisherOf(topic).startFrom(page);
    }
  }

  private Publisher publisherOf(Topic topic) {
    if (byTopic.isEmpty()) {
      context.timers().after(IDLE_TIME, this::dropIdle);
    }
    Publisher publisher =
        byTopic.computeIfAbsent(topic, _ -> new Publisher(context, caller.client(), topic));
    byTopic.putLast(topic, publisher);
    used.add(topic);
    if (byTopic.size() > MAX_TOPICS) {
      used.remove(byTopic.pollFirstEntry().getKey());
    }
    return publisher;
  }

  private void dropIdle() {
    byTopic.keySet().retainAll(used);
    used.clear();
    if (!byTopic.isEmpty()) {
      context.timers().after(IDLE_TIME, this::dropIdle);
    }
  }
}
