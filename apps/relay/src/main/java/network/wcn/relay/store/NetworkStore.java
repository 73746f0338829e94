package network.wcn.relay.store;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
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
import network.wcn.relay.rules.Cursor;
import network.wcn.relay.rules.Message;
import network.wcn.relay.rules.Refusal;
import network.wcn.relay.rules.RefusedException;
import network.wcn.relay.rules.RelayAddress;
import network.wcn.relay.rules.Route;
import network.wcn.relay.rules.Topic;
import network.wcn.relay.rules.TopicState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores topics in one namespace of the network, in the format of {@link TopicRecords}. */
public final class NetworkStore implements TopicStore {
  private static final Logger log = LoggerFactory.getLogger(NetworkStore.class);
  private static final long LOG_INTERVAL_SECONDS = 60;

  /**
   * The number of fields in the first page. It is large enough for the whole of a quiet topic, and
   * small enough to read little of a busy topic's history.
   */
  private static final int FIRST_PAGE_COUNT = 16;

  private static final int PAGE_COUNT = 256;

  /**
   * Converts the entries of a topic that sort before its messages, which have an earlier format.
   */
  @FunctionalInterface
  public interface Migration {
    /** Blocks until they are converted. {@code head} has the topic's routes and cursors. */
    void convert(TopicStore store, Topic topic, List<MapEntry> entries, TopicState head);
  }

  private final AsyncRecords records;
  private final Migration migration;
  private final WallClock clock;
  private final Executor relayThread;
  private final Metrics.Counter reads;
  private final Metrics.Counter writes;
  private final Metrics.Counter failures;
  private long loggedAtSeconds;

  /** Creates a store whose futures complete on {@code relayThread}. */
  public NetworkStore(
      Records records,
      Migration migration,
      WallClock clock,
      Executor relayThread,
      Metrics metrics) {
    this.records = records.async();
    this.migration = migration;
    this.clock = clock;
    this.relayThread = relayThread;
    this.reads = metrics.counter("wcn_relay_store_operations_total", "kind", "read");
    this.writes = metrics.counter("wcn_relay_store_operations_total", "kind", "write");
    this.failures = metrics.counter("wcn_relay_store_failures_total");
  }

  @Override
  public CompletableFuture<TopicState> read(Topic topic) {
    return scanFromStart(topic, FIRST_PAGE_COUNT);
  }

  @Override
  public CompletableFuture<TopicState> read(Topic topic, long fromMicros) {
    return fromMicros == 0
        ? scanFromStart(topic, PAGE_COUNT)
        : scanFrom(topic, TopicRecords.LOG + fromMicros, PAGE_COUNT);
  }

  @Override
  public CompletableFuture<TopicState> readHead(Topic topic) {
    return scanFrom(topic, TopicRecords.HEAD, PAGE_COUNT);
  }

  /**
   * Scans the whole topic, so that no cursor passes a message that is yet to be converted. The
   * place of such an entry is its expiry.
   */
  private CompletableFuture<TopicState> scanFromStart(Topic topic, int count) {
    return scanFrom(topic, clock.unixMicros(), count);
  }

  private CompletableFuture<TopicState> scanFrom(Topic topic, long place, int count) {
    return scanFrom(
        topic, TopicRecords.before(place), count, new ArrayList<>(), OptionalLong.empty());
  }

  /**
   * Scans to the end of the map. Once a page ends among the messages, the remaining messages are
   * left for the next read, and the scan skips to the head.
   */
  private CompletableFuture<TopicState> scanFrom(
      Topic topic, Bytes after, int count, List<MapEntry> read, OptionalLong nextMicros) {
    reads.increment();
    return onRelayThread(records.hscan(TopicRecords.key(topic), count, Optional.of(after)))
        .thenCompose(page -> {
          read.addAll(page.entries());
          if (!page.hasNext() || page.entries().isEmpty()) {
            return stateOf(topic, read, nextMicros);
          }
          long place = TopicRecords.placeOf(read.getLast());
          // The next read restarts at this place, so skip only if that makes progress.
          boolean skips =
              place >= TopicRecords.LOG
                  && place < TopicRecords.HEAD
                  && place > TopicRecords.placeOf(read.getFirst());
          return skips
              ? scanFrom(
                  topic,
                  TopicRecords.before(TopicRecords.HEAD),
                  PAGE_COUNT,
                  read,
                  OptionalLong.of(place - TopicRecords.LOG))
              : scanFrom(topic, read.getLast().field(), PAGE_COUNT, read, nextMicros);
        });
  }

  private CompletableFuture<TopicState> stateOf(
      Topic topic, List<MapEntry> read, OptionalLong nextMicros) {
    List<MapEntry> old =
        read.stream().filter(entry -> TopicRecords.placeOf(entry) < TopicRecords.LOG).toList();
    TopicState state = TopicRecords.state(topic, read, nextMicros);
    if (old.isEmpty()) {
      return completedFuture(state);
    }
    return onRelayThread(
            CompletableFuture.runAsync(
                () -> migration.convert(this, topic, old, state),
                Thread.ofVirtual().name("relay-migration")::start))
        .thenCompose(_ -> scanFrom(topic, TopicRecords.LOG, PAGE_COUNT));
  }

  @Override
  public CompletableFuture<Optional<Content>> content(Message message) {
    reads.increment();
    if (message.sizeBytes() > Message.MAX_INLINE_BYTES) {
      return onRelayThread(records.get(TopicRecords.contentKey(message)))
          .thenApply(found -> found.map(LiveRecord::value).flatMap(TopicRecords::content));
    }
    Bytes field = TopicRecords.field(message);
    return onRelayThread(records.hget(TopicRecords.key(message.topic()), field))
        .thenApply(found ->
            found
                .flatMap(record -> TopicRecords.message(message.topic(), field, record.value()))
                .flatMap(Message::inline));
  }

  @Override
  public CompletableFuture<?> add(Message message, Content content) {
    Duration ttl = ttlUntil(message.expiresAtMicros());
    Supplier<CompletableFuture<?>> entry =
        () -> set(message.topic(), TopicRecords.field(message), TopicRecords.value(message), ttl);
    if (message.inline().isPresent()) {
      return entry.get();
    }
    writes.increment();
    Bytes key = TopicRecords.contentKey(message);
    return onRelayThread(records.set(key, TopicRecords.value(content), ttl))
        .thenCompose(_ -> entry.get());
  }

  @Override
  public CompletableFuture<?> add(Topic topic, Route route) {
    return set(topic, TopicRecords.field(route), TopicRecords.value(route), Route.LIFETIME);
  }

  @Override
  public CompletableFuture<?> add(Topic topic, Cursor cursor, RelayAddress writer) {
    return set(
        topic,
        TopicRecords.field(cursor, writer),
        CursorCodec.encode(cursor),
        ttlUntil(cursor.expiresAtMicros()));
  }

  @Override
  public CompletableFuture<?> remove(Topic topic, Route route) {
    writes.increment();
    return onRelayThread(records.hdel(TopicRecords.key(topic), TopicRecords.field(route)));
  }

  private CompletableFuture<?> set(Topic topic, Bytes field, Bytes value, Duration ttl) {
    writes.increment();
    return onRelayThread(records.hset(TopicRecords.key(topic), field, value, ttl));
  }

  private Duration ttlUntil(long expiresAtMicros) {
    long seconds = Math.ceilDiv(expiresAtMicros - clock.unixMicros(), 1_000_000);
    return Duration.ofSeconds(Math.clamp(seconds, 1, TimeToLive.MAX.toSeconds()));
  }

  /**
   * Moves a result to the relay's thread. Returns a plain future, because the client library's
   * futures run callbacks on their own threads.
   */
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

  /**
   * Converts a failure into a refusal. Clients get only its kind, because its message names the
   * network's nodes.
   */
  private Throwable translate(Throwable failure) {
    failures.increment();
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (!(cause instanceof OperationException failed)) {
      return failure;
    }
    if (Math.abs(clock.unixSeconds() - loggedAtSeconds) >= LOG_INTERVAL_SECONDS) {
      loggedAtSeconds = clock.unixSeconds();
      log.atWarn()
          .addKeyValue("cause", failed.getMessage())
          .log("An operation in the network failed");
    }
    return new RefusedException(
        Refusal.STORAGE, "the relay's network has failed: " + failed.kind());
  }
}
