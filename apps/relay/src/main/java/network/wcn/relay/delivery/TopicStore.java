package network.wcn.relay.delivery;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.Collection;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import network.wcn.relay.rules.Content;
import network.wcn.relay.rules.Cursor;
import network.wcn.relay.rules.Message;
import network.wcn.relay.rules.Receipt;
import network.wcn.relay.rules.RefusedException;
import network.wcn.relay.rules.RelayAddress;
import network.wcn.relay.rules.Route;
import network.wcn.relay.rules.Topic;
import network.wcn.relay.rules.TopicScan;
import network.wcn.relay.rules.TopicState;

/**
 * The mailboxes and the routing table, which all relays share.
 *
 * <p>A read sees every write that ended before it began. Futures end on the relay's thread, and
 * fail with {@link RefusedException}. A write that failed may take effect all the same.
 */
public interface TopicStore {
  /** Returns the first page: all of a small topic. Only it has the messages of relays of 0.4.0. */
  CompletableFuture<TopicState> read(Topic topic);

  /** Returns a page of the messages from a time on. */
  CompletableFuture<TopicState> read(Topic topic, long fromMicros);

  /** Returns only routes and cursors. */
  CompletableFuture<TopicState> readHead(Topic topic);

  /** Returns the content of a message, unless it has left the network. */
  CompletableFuture<Optional<Content>> content(Message message);

  /** Stores a message. Readers see it only when its content is stored. */
  CompletableFuture<?> add(Message message, Content content);

  CompletableFuture<?> add(Topic topic, Receipt receipt);

  /** Stores a cursor, in place of the one that this relay has stored for the client. */
  CompletableFuture<?> add(Topic topic, Cursor cursor, RelayAddress writer);

  /** Stores a route, in place of the client's earlier one through the same location. */
  CompletableFuture<?> add(Topic topic, Route route);

  CompletableFuture<?> remove(Topic topic, Route route);

  /**
   * Gives a page to {@code scans}, and then as many further ones as they need. Returns the last.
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
