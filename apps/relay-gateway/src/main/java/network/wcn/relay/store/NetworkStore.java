package network.wcn.relay.store;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import network.wcn.client.AsyncRecords;
import network.wcn.client.OperationException;
import network.wcn.client.Records;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.record.TimeToLive;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.time.WallClock;
import network.wcn.relay.delivery.TopicStore;
import network.wcn.relay.rules.Content;
import network.wcn.relay.rules.Message;
import network.wcn.relay.rules.Receipt;
import network.wcn.relay.rules.Refusal;
import network.wcn.relay.rules.RefusedException;
import network.wcn.relay.rules.Route;
import network.wcn.relay.rules.Topic;
import network.wcn.relay.rules.TopicState;

/** Keeps the topics in one namespace, as {@link TopicRecords} says. */
public final class NetworkStore implements TopicStore {
  private static final int PAGE_COUNT = 2000;

  private final AsyncRecords records;
  private final WallClock clock;
  private final Executor relayThread;
  private final Metrics.Counter failures;

  /** Makes a store whose futures end on {@code relayThread}. */
  public NetworkStore(Records records, WallClock clock, Executor relayThread, Metrics metrics) {
    this.records = records.async();
    this.clock = clock;
    this.relayThread = relayThread;
    this.failures = metrics.counter("wcn_relay_store_failures_total");
  }

  @Override
  public CompletableFuture<TopicState> read(Topic topic) {
    Bytes cursor = TopicRecords.cursor(clock.unixMicros());
    return onRelayThread(readFrom(topic, cursor, new ArrayList<>()));
  }

  private CompletableFuture<TopicState> readFrom(Topic topic, Bytes cursor, List<MapEntry> read) {
    return records
        .hscan(TopicRecords.key(topic), PAGE_COUNT, Optional.of(cursor))
        .thenCompose(page -> {
          read.addAll(page.entries());
          return page.hasNext() && !page.entries().isEmpty()
              ? readFrom(topic, read.getLast().field(), read)
              : completedFuture(TopicRecords.state(topic, read));
        });
  }

  @Override
  public CompletableFuture<Optional<Content>> content(Message message) {
    return onRelayThread(records.get(TopicRecords.contentKey(message)))
        .thenApply(found -> found.map(LiveRecord::value).flatMap(TopicRecords::content));
  }

  @Override
  public CompletableFuture<?> add(Message message, Content content) {
    Duration ttl = until(message.expiresAtMicros());
    Supplier<CompletableFuture<?>> entry =
        () -> set(message.topic(), TopicRecords.field(message), TopicRecords.value(message), ttl);
    if (message.inline().isPresent()) {
      return entry.get();
    }
    Bytes key = TopicRecords.contentKey(message);
    return onRelayThread(records.set(key, TopicRecords.value(content), ttl))
        .thenCompose(_ -> entry.get());
  }

  @Override
  public CompletableFuture<?> add(Topic topic, Receipt receipt) {
    return set(topic, TopicRecords.field(receipt), Bytes.empty(), until(receipt.expiresAtMicros()));
  }

  @Override
  public CompletableFuture<?> add(Topic topic, Route route) {
    return set(topic, TopicRecords.field(route), TopicRecords.value(route), Route.LIFETIME);
  }

  @Override
  public CompletableFuture<?> remove(Message message) {
    CompletableFuture<?> entry = delete(message.topic(), TopicRecords.field(message));
    return message.inline().isPresent()
        ? entry
        : entry.thenCompose(_ -> onRelayThread(records.del(TopicRecords.contentKey(message))));
  }

  @Override
  public CompletableFuture<?> remove(Topic topic, Route route) {
    return delete(topic, TopicRecords.field(route));
  }

  private CompletableFuture<?> set(Topic topic, Bytes field, Bytes value, Duration ttl) {
    return onRelayThread(records.hset(TopicRecords.key(topic), field, value, ttl));
  }

  private CompletableFuture<?> delete(Topic topic, Bytes field) {
    return onRelayThread(records.hdel(TopicRecords.key(topic), field));
  }

  private Duration until(long expiresAtMicros) {
    long seconds = Math.ceilDiv(expiresAtMicros - clock.unixMicros(), 1_000_000);
    return Duration.ofSeconds(Math.clamp(seconds, 1, TimeToLive.MAX.toSeconds()));
  }

  /** Returns a plain future: the callbacks of the library's would run on threads of their own. */
  private <T> CompletableFuture<T> onRelayThread(CompletableFuture<T> operation) {
    CompletableFuture<T> result = new CompletableFuture<>();
    var _ =
        operation.whenCompleteAsync(
            (value, failure) -> {
              if (failure == null) {
                result.complete(value);
              } else {
                result.completeExceptionally(translate(failure));
              }
            },
            relayThread);
    return result;
  }

  /** Clients get only the kind of a failure: its message names the network's nodes. */
  private Throwable translate(Throwable failure) {
    failures.increment();
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return cause instanceof OperationException failed
        ? new RefusedException(Refusal.STORAGE, "the relay's network has failed: " + failed.kind())
        : failure;
  }
}
