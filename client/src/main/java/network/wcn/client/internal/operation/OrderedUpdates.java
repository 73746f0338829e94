package network.wcn.client.internal.operation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import network.wcn.client.OperationException;
import network.wcn.client.internal.Futures;
import network.wcn.domain.Bytes;
import network.wcn.domain.client.update.ClientTime;
import network.wcn.domain.client.update.CombinedSteps;
import network.wcn.domain.draft.DraftRun;
import network.wcn.domain.draft.KeyDraft;
import network.wcn.domain.draft.Wanted;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.KeyCondition;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Turn;
import network.wcn.domain.operation.UpdateId;
import network.wcn.domain.record.MapKey;

/**
 * Sends updates of different keys without waiting for each. A network's only replica applies each
 * only after the one before it, so they take effect in order and share a disk sync.
 *
 * <p>Each update gets one attempt, while its key's queue waits. The first one whose key is busy,
 * that needs another read or that conflicts ends the series.
 */
public final class OrderedUpdates {
  private final NamespaceOperations operations;
  private final UpdateQueues queues;

  /** The function of one key. */
  public record Update(Bytes key, Wanted wanted, Consumer<KeyDraft> function) {}

  OrderedUpdates(NamespaceOperations operations, UpdateQueues queues) {
    this.operations = operations;
    this.queues = queues;
  }

  /**
   * Runs the first of {@code updates}, whose keys must differ. Blocks.
   *
   * @return a result for each update that has or may have taken effect. The others have not run
   */
  public List<Optional<OperationException>> run(List<Update> updates) {
    List<Runnable> releases = new ArrayList<>();
    try {
      for (Update update : updates) {
        Optional<Runnable> release = queues.claim(new MapKey(operations.namespace(), update.key));
        if (release.isEmpty()) {
          break;
        }
        releases.add(release.get());
      }
      return send(updates.subList(0, releases.size()));
    } finally {
      releases.forEach(Runnable::run);
    }
  }

  private List<Optional<OperationException>> send(List<Update> updates) {
    List<CompletableFuture<DraftRun>> runs = updates.stream().map(this::prepare).toList();
    List<CompletableFuture<Optional<Answer.Decided>>> sent = new ArrayList<>();
    Optional<KeyCondition.Earlier> previous = Optional.empty();
    for (CompletableFuture<DraftRun> prepared : runs) {
      Optional<DraftRun> run =
          prepared
              .thenApply(Optional::of)
              .exceptionally(unused -> Optional.empty())
              .join()
              .filter(OrderedUpdates::isComplete);
      if (run.isEmpty()) {
        break;
      }
      Operation.UpdateKey request = requestOf(run.get().draft().result(), previous);
      queues.keyGuesses().markUnknown(request.selection().key());
      sent.add(operations.sender().decide(request));
      previous = Optional.of(new KeyCondition.Earlier(request.selection().key(), request.id()));
    }
    return resultsOf(sent);
  }

  private CompletableFuture<DraftRun> prepare(Update update) {
    MapKey key = new MapKey(operations.namespace(), update.key);
    CombinedSteps steps = operations.combine(update.wanted, update.function);
    ClientTime began = operations.now();
    return queues
        .keyGuesses()
        .runBlindly(key, steps, began)
        .map(CompletableFuture::completedFuture)
        .orElseGet(() ->
            CompletableFuture.completedFuture(update.wanted)
                .thenCompose(wanted -> operations.snapshotOf(key, wanted))
                .thenApply(loaded -> {
                  queues.keyGuesses().onSnapshot(loaded.snapshot(), began, operations.now());
                  return steps.runOn(loaded);
                }));
  }

  private static boolean isComplete(DraftRun run) {
    return run.missing().isEmpty() && run.outcomes().getFirst().failure().isEmpty();
  }

  private Operation.UpdateKey requestOf(
      KeyDraft.Result update, Optional<KeyCondition.Earlier> previous) {
    UpdateId id =
        queues.nextUpdateId(
            operations.clock().nextVersion(update.condition().selection().single()));
    return new Operation.UpdateKey(
        update.condition().withAfter(previous),
        update.change(),
        id,
        new Turn(id.time(), /* holdMillis= */ 0));
  }

  /** An update whose outcome is unknown was applied if a later one was. */
  private static List<Optional<OperationException>> resultsOf(
      List<CompletableFuture<Optional<Answer.Decided>>> sent) {
    List<Optional<OperationException>> results = new ArrayList<>();
    for (CompletableFuture<Optional<Answer.Decided>> each : sent) {
      try {
        if (Futures.await(each).isEmpty()) {
          break;
        }
        results.replaceAll(unused -> Optional.empty());
        results.add(Optional.empty());
      } catch (OperationException e) {
        if (e.kind() == OperationException.Kind.INVALID) {
          break;
        }
        results.add(Optional.of(e));
      }
    }
    return results;
  }
}
