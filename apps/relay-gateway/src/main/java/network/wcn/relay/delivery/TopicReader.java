package network.wcn.relay.delivery;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import network.wcn.relay.rules.Topic;
import network.wcn.relay.rules.TopicState;

/** Reads topics, with one read of each under way. Those who ask meanwhile share the next read. */
final class TopicReader {
  private final TopicStore store;

  /** The topics that are being read, each with those who wait for the read after that. */
  private final Map<Topic, List<CompletableFuture<TopicState>>> reading = new HashMap<>();

  TopicReader(TopicStore store) {
    this.store = store;
  }

  /** Returns the result of a read that begins no earlier than this call. */
  CompletableFuture<TopicState> read(Topic topic) {
    CompletableFuture<TopicState> result = new CompletableFuture<>();
    List<CompletableFuture<TopicState>> next = reading.get(topic);
    if (next == null) {
      begin(topic, List.of(result));
    } else {
      next.add(result);
    }
    return result;
  }

  private void begin(Topic topic, List<CompletableFuture<TopicState>> waiting) {
    List<CompletableFuture<TopicState>> next = new ArrayList<>();
    reading.put(topic, next);
    var _ =
        store
            .read(topic)
            .whenComplete((state, failure) -> {
              for (CompletableFuture<TopicState> result : waiting) {
                if (failure == null) {
                  result.complete(state);
                } else {
                  result.completeExceptionally(failure);
                }
              }
              reading.remove(topic);
              if (!next.isEmpty()) {
                begin(topic, next);
              }
            });
  }
}
