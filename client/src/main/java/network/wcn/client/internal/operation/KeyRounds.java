package network.wcn.client.internal.operation;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import network.wcn.client.OperationException;
import network.wcn.client.internal.Failures;
import network.wcn.client.internal.Futures;
import network.wcn.domain.InvariantException;
import network.wcn.domain.client.update.CombinedSteps;
import network.wcn.domain.client.update.KeyLoad;
import network.wcn.domain.client.update.KeyUpdater;
import network.wcn.domain.client.update.KeyUpdater.GuessResult;
import network.wcn.domain.client.update.UpdateEffect;
import network.wcn.domain.draft.DraftRun;
import network.wcn.domain.draft.KeyTooLargeException;
import network.wcn.domain.draft.LoadedKey;
import network.wcn.domain.draft.Wanted;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.UpdateId;
import network.wcn.domain.record.MapKey;

/** Runs the effects of a {@link KeyUpdater} for a key's queued updates. Not thread-safe. */
final class KeyRounds implements SerialQueues.Rounds<KeyRounds.Queued, DraftRun.Outcome> {

  /** One update, and the operations of its caller. */
  record Queued(NamespaceOperations operations, CombinedSteps.Step step) {}

  private final MapKey key;
  private final UpdateQueues queues;
  private final KeyUpdater updater;

  KeyRounds(MapKey key, UpdateQueues queues) {
    this.key = key;
    this.queues = queues;
    this.updater = new KeyUpdater(key, queues.keyGuesses());
  }

  /** Tries only a guess. If the key has to be read, {@link #run} continues from there. */
  @Override
  public CompletableFuture<Optional<DraftRun.Outcome>> tryAtOnce(Queued first) {
    NamespaceOperations operations = first.operations;
    CombinedSteps steps = operations.combine(List.of(first.step));
    if (!(updater.begin(steps, operations.now()) instanceof UpdateEffect.WriteGuess write)) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    return writeGuess(operations, write)
        .thenApply(Supplier::get)
        .thenApply(KeyRounds::outcomeOfGuess);
  }

  private Supplier<UpdateEffect> notApplied(NamespaceOperations operations, GuessResult result) {
    return () -> updater.onGuessResult(result, operations.now().nanos());
  }

  /** An empty result runs the update again, so it must mean that nothing was applied. */
  private static Optional<DraftRun.Outcome> outcomeOfGuess(UpdateEffect next) {
    return switch (next) {
      case UpdateEffect.Finish finish -> Optional.of(finish.outcomes().getFirst());
      case UpdateEffect.MustRead unused -> Optional.empty();
      default -> throw new InvariantException("a guess cannot lead to " + next.getClass());
    };
  }

  @Override
  public RoundResult<DraftRun.Outcome> run(List<Queued> queued) {
    NamespaceOperations operations = queued.getFirst().operations;
    CombinedSteps steps = operations.combine(queued.stream().map(Queued::step).toList());
    UpdateEffect next = updater.begin(steps, operations.now());
    while (true) {
      switch (next) {
        case UpdateEffect.WriteGuess write ->
            next = Futures.await(writeGuess(operations, write)).get();
        case UpdateEffect.MustRead() -> next = updater.load(steps, queues.ticker().nanos());
        case UpdateEffect.ReadNearest(Wanted wanted) -> next = readNearest(operations, wanted);
        case UpdateEffect.Load(KeyLoad load) -> next = load(operations, load);
        case UpdateEffect.Write write -> next = write(operations, write);
        case UpdateEffect.Finish(List<DraftRun.Outcome> outcomes) -> {
          return new RoundResult.Finished<>(
              outcomes.stream().map(CompletableFuture::completedFuture).toList());
        }
        case UpdateEffect.Retry() -> {
          return new RoundResult.Conflict<>();
        }
      }
    }
  }

  @Override
  public void onFailure() {
    updater.onFailure();
  }

  /** Completes with the event for the updater, which is not thread-safe. Never blocks. */
  private CompletableFuture<Supplier<UpdateEffect>> writeGuess(
      NamespaceOperations operations, UpdateEffect.WriteGuess write) {
    if (operations.clock().mayBlock()) {
      // The request's ID needs a version, which would wait for a sample of the nodes' time.
      return CompletableFuture.completedFuture(notApplied(operations, GuessResult.NOT_SENT));
    }
    return operations
        .sender()
        .decide(write.request(nextId(operations)))
        .handle((written, failure) -> {
          if (failure == null) {
            return written.isPresent()
                ? () -> updater.onGuessApplied(written.get())
                : notApplied(operations, GuessResult.CONFLICT);
          }
          Throwable cause = Futures.unwrap(failure);
          if (Failures.mayBeLackOfSpace(cause)) {
            return notApplied(operations, GuessResult.REFUSED);
          }
          throw new CompletionException(cause);
        });
  }

  private UpdateEffect readNearest(NamespaceOperations operations, Wanted wanted) {

    Optional<LoadedKey> answer = Optional.empty();
    try {
      answer = Optional.of(Futures.await(operations.withNearestReads().snapshotOf(key, wanted)));
    } catch (OperationException e) {
      if (e.kind() != OperationException.Kind.INVALID) {
        throw e;
      }
    }
    return updater.onNearestRead(answer, operations.now());
  }

  private UpdateEffect load(NamespaceOperations operations, KeyLoad load) {
    try {
      return updater.onLoaded(new KeyLoader(operations, queues, key, load).runFrom(load.start()));
    } catch (KeyTooLargeException e) {
      return updater.onTooLarge(e, queues.ticker().nanos());
    }
  }

  private UpdateEffect write(NamespaceOperations operations, UpdateEffect.Write write) {
    Operation.UpdateKey request = write.request(nextId(operations));
    try {
      return Futures.await(operations.sender().decide(request)).isPresent()
          ? updater.onApplied()
          : updater.onConflict(request, queues.ticker().nanos());
    } catch (OperationException e) {
      if (e.kind() != OperationException.Kind.INVALID) {
        throw e;
      }
      return updater.onRejected(e, queues.ticker().nanos());
    }
  }

  private UpdateId nextId(NamespaceOperations operations) {
    return queues.nextUpdateId(operations.clock().nextVersion(operations.single(key.key())));
  }
}
