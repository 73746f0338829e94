package network.wcn.client.internal.operation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import network.wcn.client.OperationException;
import network.wcn.client.RequestId;
import network.wcn.client.internal.Failures;
import network.wcn.client.internal.Futures;
import network.wcn.domain.Bytes;
import network.wcn.domain.client.CombinedUpdate;
import network.wcn.domain.client.CombinedUpdate.Applied;
import network.wcn.domain.client.CombinedUpdate.Step;
import network.wcn.domain.client.update.RecordGuesses;
import network.wcn.domain.draft.Wanted;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Condition;
import network.wcn.domain.operation.ListedKey;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Turn;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.port.time.Ticker;

/**
 * Applies a record's queued updates, one compare-and-set attempt (round) at a time. After a
 * conflict, the next attempt claims a {@link Turn}. Blocks; not thread-safe.
 */
public final class UpdateRounds {
  private final NamespaceOperations operations;
  private final RecordKey key;
  private final RecordGuesses guesses;
  private final Ticker ticker;

  /** Present after a conflict. */
  private Optional<Turn> turn = Optional.empty();

  private long startNanos;

  UpdateRounds(
      NamespaceOperations operations, RecordKey key, RecordGuesses guesses, Ticker ticker) {
    this.operations = operations;
    this.key = key;
    this.guesses = guesses;
    this.ticker = ticker;
  }

  /** Makes one attempt. */
  RoundResult<Applied> run(List<Step> steps) {
    startNanos = ticker.nanos();
    Optional<RecordVersion> expected = steps.getFirst().expected();
    if (turn.isEmpty() && steps.size() == 1 && expected.isPresent()) {
      Optional<LiveRecord> assumed =
          Optional.of(new LiveRecord(Bytes.empty(), Expiration.NEVER, expected.get()));
      return store(
          CombinedUpdate.of(steps, assumed, /* isMap= */ false),
          new Condition(expected.get(), Optional.empty()),
          this::nextId);
    }
    return turn.isEmpty() && steps.stream().allMatch(Step::isOptimistic)
        ? runOptimistically(steps)
        : runOnRead(steps);
  }

  private RoundResult<Applied> runOptimistically(List<Step> steps) {
    Optional<RecordGuesses.Guess> guess = guesses.guess(key, operations.clock().unixMillis());
    return guess.isPresent() ? runOnGuess(steps, guess.get()) : runOnRead(steps);
  }

  private RoundResult<Applied> runOnGuess(List<Step> steps, RecordGuesses.Guess guess) {
    // Create the ID before the steps read the clock. A record that expires after the ID's time
    // fails Condition.UNUSED, so a step cannot miss a record that was live when it ran.
    RequestId id = nextId();
    CombinedUpdate update = CombinedUpdate.of(steps, guess.record(), /* isMap= */ false);
    if (!update.needsWrite()) {
      return runOnRead(steps); // Only a write would verify the guess.
    }
    try {
      Condition condition =
          guess.record().isEmpty()
              ? Condition.UNUSED
              : CombinedUpdate.unchangedSince(guess.record());
      RoundResult<Applied> result = store(update, condition, () -> id);
      switch (result) {
        case RoundResult.Finished<Applied> unused -> guesses.onRightGuess(guess);
        case RoundResult.Conflict<Applied> unused -> guesses.onWrongGuess(guess);
      }
      return result;
    } catch (OperationException e) {
      if (!Failures.mayBeLackOfSpace(e)) {
        throw e;
      }
      // If a quota or a full disk has refused the write, continue with a read. The guess may be
      // wrong, and on the real state the steps may need no write.
      guesses.onWrongGuess(guess);
      return runOnRead(steps);
    }
  }

  private RoundResult<Applied> runOnRead(List<Step> steps) {
    List<Operation> reads = new ArrayList<>(List.of(new Operation.Get(key)));
    if (key instanceof RecordKey.Single && steps.stream().anyMatch(Step::isOptimistic)) {
      reads.add(new Operation.HScan(key.namespace(), key.key(), 1, Optional.empty()));
    }
    List<Answer> answers =
        Futures.await(
            operations
                .sender()
                .runBatch(
                    new Operation.Batch(reads, 1, /* stopsIfFound= */ true),
                    (unused, answer) -> CompletableFuture.completedFuture(answer)));
    Optional<LiveRecord> read = ((Answer.Found) answers.getFirst()).record();
    Optional<LiveRecord> exact = operations.withOwnExpiration(key, read);
    guesses.remember(key, exact);
    boolean isMap = ListedKey.lives(answers.getLast());
    CombinedUpdate update = CombinedUpdate.of(steps, exact, isMap);
    // Without a write, only an atomic read completes an open update and makes an expiry final.
    if (!update.needsWrite()
        && operations.hasAtomicKeys()
        && !readAtomically(Wanted.NOTHING)
            .map(LiveRecord::version)
            .equals(read.map(LiveRecord::version))) {
      read = readAtomically(Wanted.VALUES);
      update = CombinedUpdate.of(steps, read, isMap);
    }
    return store(update, CombinedUpdate.unchangedSince(read), this::nextId);
  }

  private Optional<LiveRecord> readAtomically(Wanted wanted) {
    Wanted named =
        key instanceof RecordKey.Field field
            ? wanted.and(Wanted.fields(List.of(field.field())))
            : wanted;
    return Futures.await(
            operations
                .withMajorityReads()
                .snapshotOf(new MapKey(key.namespace(), key.key()), named))
        .snapshot()
        .named()
        .getLast();
  }

  private RequestId nextId() {
    return operations.clock().nextRequestId(key);
  }

  private RoundResult<Applied> store(
      CombinedUpdate update, Condition condition, Supplier<RequestId> requestId) {
    Optional<Turn> claimed = turn;
    turn = Optional.empty();
    if (!update.needsWrite()) {
      return resultsOf(update);
    }
    RequestId id = requestId.get();
    Turn ownTurn = claimed.orElseGet(() -> new Turn(id.time(), 0));
    Optional<Answer.Decided> written =
        operations
            .sender()
            .decide(
                new Operation.Update(
                    writeOf(key, update.finalRecord(), id),
                    condition,
                    id.random(),
                    ownTurn,
                    guesses.acknowledgedId(key),
                    update.ttls()));
    if (written.isEmpty()) {
      // Finding that the key is in use is a wrong guess, not a lost race.
      turn =
          Optional.of(
              condition.equals(Condition.UNUSED)
                  ? ownTurn
                  : ownTurn.afterLoss(ticker.nanos() - startNanos));
      return new RoundResult.Conflict<>();
    }
    CombinedUpdate stored = update.writtenAs(written.get());
    guesses.remember(key, stored.finalRecord(), condition.holdsOnlyOnce() ? id.random() : 0);
    return resultsOf(stored);
  }

  private static RoundResult<Applied> resultsOf(CombinedUpdate update) {
    return new RoundResult.Finished<>(
        update.outcomes().stream().map(UpdateRounds::toFuture).toList());
  }

  private static CompletableFuture<Applied> toFuture(CombinedUpdate.Outcome outcome) {
    return switch (outcome) {
      case Applied applied -> CompletableFuture.completedFuture(applied);
      // Unwrapped, a function's CancellationException would mark the future as cancelled.
      case CombinedUpdate.Failed(Throwable cause) ->
          CompletableFuture.failedFuture(
              cause instanceof CompletionException ? cause : new CompletionException(cause));
    };
  }

  public static Operation.Write writeOf(RecordKey key, Optional<LiveRecord> next, RequestId id) {
    return next.<Operation.Write>map(
            record -> new Operation.Set(key, record.value(), record.expiration(), id.time()))
        .orElseGet(() -> new Operation.Del(key, id.time()));
  }
}
