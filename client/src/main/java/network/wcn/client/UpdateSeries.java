package network.wcn.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import network.wcn.client.internal.operation.OrderedUpdates;
import network.wcn.domain.Bytes;
import network.wcn.domain.draft.KeyDraft;
import network.wcn.domain.draft.Wanted;

/**
 * Atomic updates of different keys that take effect in order, without waiting for each other. It is
 * an optimization for a network of one machine: each function is called once or twice, on the
 * caller's thread or a network thread, and the series ends early if that is not enough. Not
 * thread-safe.
 */
public final class UpdateSeries {
  private final OrderedUpdates sender;
  private final List<OrderedUpdates.Update> updates = new ArrayList<>();

  UpdateSeries(OrderedUpdates sender) {
    this.sender = sender;
  }

  /** Adds an update of a key that is not in the series yet. It may also only read. */
  public void add(Bytes key, Wanted wanted, Consumer<KeyDraft> function) {
    updates.add(new OrderedUpdates.Update(key, wanted, function));
  }

  /**
   * Runs the first updates, and empties the series. Blocks.
   *
   * @return the failure, if any, of each update that was run. The others have had no effect
   */
  public List<Optional<OperationException>> run() {
    List<OrderedUpdates.Update> added = List.copyOf(updates);
    updates.clear();
    return sender.run(added);
  }
}
