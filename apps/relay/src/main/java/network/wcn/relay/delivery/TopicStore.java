package network.wcn.relay.delivery;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.Collection;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import network.wcn.relay.rules.Content;
import network.wcn.relay.rules.Cursor;
import network.wcn.relay.rules.Message;
import network.wcn.relay.rules.RefusedException;
import network.wcn.relay.rules.RelayAddress;
import network.wcn.relay.rules.Route;
import network.wcn.relay.rules.Topic;
import network.wcn.relay.rules.TopicScan;
import network.wcn.relay.rules.TopicState;

/**
 * The mailboxes and the routing table, which all relays share.
 *
 * <p>A read sees every write that completed before the read began. Futures complete on the relay's
 * thread, and fail with {@link RefusedException}. A failed write may still take effect.
 */
public interface TopicStore {
  /** Returns the first page, which is all of a small topic. */
  CompletableFuture<TopicState> read(Topic topic);

  /** Returns a page of the messages published at or after {@code fromMicros}. */
  CompletableFuture<TopicState> read(Topic topic, long fromMicros);

  /** Returns only routes and cursors. */
  CompletableFuture<TopicState> readHead(Topic topic);

  /** Returns the content of a message, or empty if it is no longer stored. */
  CompletableFuture<Optional<Content>> content(Message message);

  /** Stores a message. Readers see it only when its content is stored. */
  CompletableFuture<?> add(Message message, Content content);

  /** Stores a cursor, replacing the one that {@code writer} stored earlier for the same client. */
  CompletableFuture<?> add(Topic topic, Cursor cursor, RelayAddress writer);

  /** Stores a route, replacing the client's earlier route to the same relay location. */
  CompletableFuture<?> add(Topic topic, Route route);

  CompletableFuture<?> remove(Topic topic, Route route);

  /**
   * Passes a page to {@code scans}, then reads further pages for as long as any scan needs them.
   * Returns the last page.
   */
  default CompletableFuture<TopicState> scan(
      Topic topic, TopicState page, Collection<? extends TopicScan> scans) {
    scans.forEach(scan -> scan.add(page));
    OptionalLong wanted = scans.stream().flatMapToLong(scan -> scan.fromMicros().stream()).min();
    return page.nextMicros().isEmpty() || wanted.isEmpty()
        ? completedFuture(page)
        : read(topic, Math.max(page.nextMicros().getAsLong(), wanted.getAsLong()))
            .thenCompose(next -> scan(topic, next, scans));
  }
}
