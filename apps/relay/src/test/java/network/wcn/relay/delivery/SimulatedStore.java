package network.wcn.relay.delivery;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import network.wcn.relay.rules.Content;
import network.wcn.relay.rules.Cursor;
import network.wcn.relay.rules.Message;
import network.wcn.relay.rules.Refusal;
import network.wcn.relay.rules.RefusedException;
import network.wcn.relay.rules.RelayAddress;
import network.wcn.relay.rules.Route;
import network.wcn.relay.rules.Topic;
import network.wcn.relay.rules.TopicState;

/** The network of a simulation: operations take a random time, and may fail. */
final class SimulatedStore {
  private static final int PAGE = 32;

  final Map<Message, Content> messages = new LinkedHashMap<>();

  int operationCount;
  int messagesRead;

  private final Map<List<Object>, Cursor> cursors = new LinkedHashMap<>();
  private final Map<Topic, List<Route>> routes = new HashMap<>();
  private final Simulation world;

  SimulatedStore(Simulation world) {
    this.world = world;
  }

  TopicState head(Topic topic) {
    return page(topic, _ -> false, 0);
  }

  private TopicState page(Topic topic, Predicate<Message> isWanted, int size) {
    long now = world.unixMicros();
    List<Message> all =
        messages.keySet().stream()
            .filter(message ->
                isWanted.test(message) && message.topic().equals(topic) && !message.isExpired(now))
            .toList();
    OptionalLong next =
        all.stream().mapToLong(Message::publishedAtMicros).sorted().skip(size).findFirst();
    List<Message> page =
        all.stream()
            .filter(message -> message.publishedAtMicros() < next.orElse(Long.MAX_VALUE))
            .toList();
    messagesRead += page.size();
    return new TopicState(
        page,
        cursors.entrySet().stream()
            .filter(each -> each.getKey().contains(topic))
            .map(Map.Entry::getValue)
            .filter(cursor -> cursor.expiresAtMicros() > now)
            .toList(),
        routes(topic),
        next);
  }

  List<Route> routes(Topic topic) {
    return routes.computeIfAbsent(topic, _ -> new ArrayList<>());
  }

  /**
   * Returns the store of one process. After a crash it sends nothing, but what it has sent still
   * arrives.
   */
  TopicStore of(BooleanSupplier isAlive) {
    return new TopicStore() {
      private <T> CompletableFuture<T> run(Supplier<T> operation) {
        if (!isAlive.getAsBoolean()) {
          return new CompletableFuture<>();
        }
        operationCount++;
        CompletableFuture<T> result = new CompletableFuture<>();
        Runnable fail =
            () -> result.completeExceptionally(new RefusedException(Refusal.STORAGE, "simulated"));
        world.soon(() -> {
          Runnable end = fail;
          if (!world.isDown && !world.isFaulty(0.02)) {
            T value = operation.get();
            end = world.isFaulty(0.02) ? fail : () -> result.complete(value);
          }
          world.soon(isAlive, end);
        });
        return result;
      }

      @Override
      public CompletableFuture<TopicState> read(Topic topic) {
        return run(() -> page(topic, message -> true, 4));
      }

      @Override
      public CompletableFuture<TopicState> read(Topic topic, long fromMicros) {
        return run(() -> page(topic, message -> message.publishedAtMicros() >= fromMicros, PAGE));
      }

      @Override
      public CompletableFuture<TopicState> readHead(Topic topic) {
        return run(() -> head(topic));
      }

      @Override
      public CompletableFuture<Optional<Content>> content(Message message) {
        return run(() ->
            messages.entrySet().stream()
                .filter(each -> each.getKey().withoutContent().equals(message))
                .map(Map.Entry::getValue)
                .findFirst());
      }

      @Override
      public CompletableFuture<?> add(Message message, Content content) {
        return run(() -> messages.put(message, content) == null);
      }

      @Override
      public CompletableFuture<?> add(Topic topic, Route route) {
        return run(() -> {
          removeLike(topic, route);
          return routes(topic).add(route);
        });
      }

      @Override
      public CompletableFuture<?> add(Topic topic, Cursor cursor, RelayAddress writer) {
        return run(() -> cursors.put(List.of(topic, cursor.client(), writer), cursor) == null);
      }

      @Override
      public CompletableFuture<?> remove(Topic topic, Route route) {
        return run(() -> removeLike(topic, route));
      }
    };
  }

  private boolean removeLike(Topic topic, Route route) {
    return routes(topic)
        .removeIf(
            each -> each.client().equals(route.client()) && each.relay().equals(route.relay()));
  }
}
