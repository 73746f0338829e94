package network.wcn.relay.delivery;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.wcn.relay.rules.Publication;
import network.wcn.relay.rules.Topic;

/** What a client asks for. Each kind stands for several methods of the protocol. */
public sealed interface Request {
  /** Topics of a batch that count as one request. */
  int TOPICS_PER_REQUEST = 10;

  /** Returns how many requests this counts as in the rate limit. */
  default int cost() {
    return switch (this) {
      case Publish publish -> Math.max(1, publish.publications().size());
      case Subscribe(var topics) -> costOf(topics);
      case Unsubscribe(var topics) -> costOf(topics);
      case Fetch(var topics) -> costOf(topics);
      case Receive(var pushIds) -> costOf(pushIds.keySet());
    };
  }

  private static int costOf(Collection<Topic> topics) {
    return Math.ceilDiv(topics.size(), TOPICS_PER_REQUEST);
  }

  /** Publishes in order, after subscribing the caller to a topic if one is given. */
  record Publish(Optional<Topic> subscription, List<Publication> publications) implements Request {}

  record Subscribe(List<Topic> topics) implements Request {}

  record Unsubscribe(List<Topic> topics) implements Request {}

  /** Takes waiting messages without a subscription. */
  record Fetch(List<Topic> topics) implements Request {}

  /** Acknowledges pushes, also those of earlier connections. */
  record Receive(Map<Topic, Set<Long>> pushIds) implements Request {}
}
