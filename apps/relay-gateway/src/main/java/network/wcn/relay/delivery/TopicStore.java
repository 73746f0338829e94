package network.wcn.relay.delivery;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import network.wcn.relay.rules.Content;
import network.wcn.relay.rules.Message;
import network.wcn.relay.rules.Receipt;
import network.wcn.relay.rules.RefusedException;
import network.wcn.relay.rules.Route;
import network.wcn.relay.rules.Topic;
import network.wcn.relay.rules.TopicState;

/**
 * The mailboxes and the routing table, which all relays share.
 *
 * <p>A read sees every write that ended before it began. Futures end on the relay's thread, and
 * fail with {@link RefusedException}. A write that failed may take effect all the same.
 */
public interface TopicStore {
  CompletableFuture<TopicState> read(Topic topic);

  /** Returns the content of a message that is not inline, unless the message has left. */
  CompletableFuture<Optional<Content>> content(Message message);

  /** Stores a message. Readers see it only when its content is stored. */
  CompletableFuture<?> add(Message message, Content content);

  CompletableFuture<?> add(Topic topic, Receipt receipt);

  /** Stores a route, in place of the client's earlier one through the same location. */
  CompletableFuture<?> add(Topic topic, Route route);

  CompletableFuture<?> remove(Message message);

  CompletableFuture<?> remove(Topic topic, Route route);
}
