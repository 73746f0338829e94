package network.wcn.relay.delivery;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import network.wcn.relay.rules.Content;
import network.wcn.relay.rules.Message;
import network.wcn.relay.rules.Receipt;
import network.wcn.relay.rules.Refusal;
import network.wcn.relay.rules.RefusedException;
import network.wcn.relay.rules.Route;
import network.wcn.relay.rules.Topic;
import network.wcn.relay.rules.TopicState;

/** The network of a simulation: operations take a random time, and may fail. */
final class SimulatedStore {
  final Map<Message, Content> messages = new LinkedHashMap<>();

  /** Each with the time at which it was first stored. */
  final Map<Receipt, Long> receipts = new LinkedHashMap<>();

  int operationCount;

  private final Map<Receipt, Topic> receiptTopics = new HashMap<>();
  private final Map<Topic, List<Route>> routes = new HashMap<>();
  private final Simulation world;

  SimulatedStore(Simulation world) {
    this.world = world;
  }

  private TopicState state(Topic topic) {
    long now = world.unixMicros();
    return new TopicState(
        messages.keySet().stream()
            .filter(message -> message.topic().equals(topic) && !message.isExpired(now))
            .toList(),
        receipts.keySet().stream()
            .filter(each -> topic.equals(receiptTopics.get(each)) && each.expiresAtMicros() > now)
            .toList(),
        routes(topic));
  }

  List<Route> routes(Topic topic) {
    return routes.computeIfAbsent(topic, _ -> new ArrayList<>());
  }

  /** Returns the store of one process. Its writes still arrive after it has crashed. */
  TopicStore of(BooleanSupplier isAlive) {
    return new TopicStore() {
      private <T> CompletableFuture<T> run(Supplier<T> operation) {
        operationCount++;
        CompletableFuture<T> result = new CompletableFuture<>();
        Runnable fail =
            () -> result.completeExceptionally(new RefusedException(Refusal.STORAGE, "simulated"));
        world.soon(() -> {
          Runnable end = fail;
          if (!world.isFaulty(0.02)) {
            T value = operation.get();
            end = world.isFaulty(0.02) ? fail : () -> result.complete(value);
          }
          world.soon(isAlive, end);
        });
        return result;
      }

      @Override
      public CompletableFuture<TopicState> read(Topic topic) {
        return run(() -> state(topic));
      }

      @Override
      public CompletableFuture<Optional<Content>> content(Message message) {
        return run(() -> Optional.ofNullable(messages.get(message)));
      }

      @Override
      public CompletableFuture<?> add(Message message, Content content) {
        return run(() -> messages.put(message, content) == null);
      }

      @Override
      public CompletableFuture<?> add(Topic topic, Receipt receipt) {
        receiptTopics.put(receipt, topic);
        return run(() -> receipts.putIfAbsent(receipt, world.unixMicros()) == null);
      }

      @Override
      public CompletableFuture<?> add(Topic topic, Route route) {
        return run(() -> {
          removeLike(topic, route);
          return routes(topic).add(route);
        });
      }

      @Override
      public CompletableFuture<?> remove(Message message) {
        return run(() -> messages.remove(message) != null);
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
