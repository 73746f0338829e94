package network.wcn.client.internal.operation;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import network.wcn.client.OperationException;
import network.wcn.client.internal.Futures;
import network.wcn.domain.draft.DraftRun;
import network.wcn.domain.draft.KeyDraft;
import network.wcn.domain.draft.KeyTooLargeException;
import network.wcn.domain.draft.LegacyTtl;
import network.wcn.domain.draft.LoadedKey;
import network.wcn.domain.draft.Wanted;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Turn;
import network.wcn.domain.operation.UpdateId;
import network.wcn.domain.record.MapKey;
import network.wcn.port.time.Ticker;

/**
 * Applies a key's queued atomic updates, one attempt (round) at a time. The first attempt may run
 * on a guessed state, which saves a read. After a conflict, the next attempt claims a {@link Turn}.
 * Not thread-safe.
 */
final class KeyRounds implements SerialQueues.Rounds<KeyRounds.Step, DraftRun.Outcome> {
  private static final System.Logger LOG = System.getLogger(KeyRounds.class.getName());

  /** One update; {@code wanted} is what it is expected to read. */
  record Step(NamespaceOperations operations, Wanted wanted, Consumer<KeyDraft> function) {}

  private final MapKey key;
  private final UpdateQueues queues;
  private final RecentKeys recent;
  private final Ticker ticker;

  /** Present after a conflict. */
  private Optional<Turn> turn = Optional.empty();

  /** The parts of the key that the previous, failed attempt needed. */
  private Wanted previouslyNeeded = Wanted.NOTHING;

  /** Whether the current attempt has used its guess, and has to read the key. */
  private boolean hasGuessed;

  KeyRounds(MapKey key, UpdateQueues queues, Ticker ticker) {
    this.key = key;
    this.queues = queues;
    this.recent = queues.recentKeys();
    this.ticker = ticker;
  }

  @Override
  public CompletableFuture<Optional<DraftRun.Outcome>> tryAtOnce(Step step) {
    return tryGuess(step.operations, List.of(step.function))
        .thenApply(applied -> applied.map(run -> run.outcomes().getFirst()));
  }

  @Override
  public List<CompletableFuture<DraftRun.Outcome>> run(List<Step> queued) {
    List<Step> steps = combinable(queued);
    try {
      return attempt(steps).stream().map(CompletableFuture::completedFuture).toList();
    } catch (KeyTooLargeException e) {
      previouslyNeeded = Wanted.NOTHING;
      return steps.size() == 1
          ? List.of(CompletableFuture.failedFuture(e))
          : run(steps.subList(0, steps.size() / 2));
    } finally {
      hasGuessed = false;
    }
  }

  /** Returns the longest prefix of steps that use the same cipher and fit into one read. */
  private static List<Step> combinable(List<Step> queued) {
    NamespaceOperations first = queued.getFirst().operations;
    int fields = queued.getFirst().wanted.fields().size();
    int count = 1;
    for (; count < queued.size() && queued.get(count).operations.encryptsLike(first); count++) {
      fields += queued.get(count).wanted.fields().size();
      if (fields > KeySelection.MAX_MAP_FIELDS) {
        break;
      }
    }
    return queued.subList(0, count);
  }

  private List<DraftRun.Outcome> attempt(List<Step> steps) {
    NamespaceOperations operations = steps.getFirst().operations;

    List<Consumer<KeyDraft>> functions = steps.stream().map(Step::function).toList();
    Optional<DraftRun> guessed = Futures.await(tryGuess(operations, functions));
    if (guessed.isPresent()) {
      return guessed.get().outcomes();
    }
    long startNanos = ticker.nanos();
    Wanted wanted = Wanted.allOf(steps.stream().map(Step::wanted).toList()).and(previouslyNeeded);
    KeyLoader.Loaded read = new KeyLoader(operations, key, recent).load(wanted, functions);
    Optional<Turn> claimed = turn;
    turn = Optional.empty();
    previouslyNeeded = Wanted.NOTHING;
    if (!read.run().draft().isChanged()) {
      return read.run().outcomes();
    }
    UpdateId id = nextId(operations);
    Turn ownTurn = claimed.orElseGet(() -> new Turn(id.time(), 0));
    KeyDraft.Result update = read.run().draft().result();
    if (Futures.await(store(operations, update, id, ownTurn))) {
      if (update.replacesLegacyTtl()) {
        deleteLegacyTtl(operations);
      }
      return read.run().outcomes();
    }
    turn = Optional.of(ownTurn.afterLoss(ticker.nanos() - startNanos));
    previouslyNeeded = read.wanted();
    return List.of();
  }

  /**
   * Runs the functions on the key's likely state, if there is a guess. Completes with their results
   * if the update was applied, and otherwise with empty.
   */
  private CompletableFuture<Optional<DraftRun>> tryGuess(
      NamespaceOperations operations, List<Consumer<KeyDraft>> functions) {
    Optional<LoadedKey> guess =
        turn.isPresent() || hasGuessed
            ? Optional.empty()
            : recent.guess(key, operations.clock().unixMillis());
    hasGuessed = true;
    if (guess.isEmpty()) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    DraftRun run = new KeyLoader(operations, key, recent).runOn(guess.get(), functions);
    // Replicas verify a guess only as the condition of a write, so an update that changes nothing
    // must read the key. The guess is also dropped if choosing a version would block to sample the
    // nodes' time.
    if (run.missing().isPresent() || !run.draft().isChanged() || operations.clock().mayBlock()) {
      previouslyNeeded = run.missing().orElseGet(run.draft()::used);
      return CompletableFuture.completedFuture(Optional.empty());
    }
    UpdateId id = nextId(operations);
    return store(operations, run.draft().result(), id, new Turn(id.time(), 0))
        .exceptionally(KeyRounds::asConflictIfRefused)
        .thenApply(wasRight -> {
          recent.recordOutcome(guess.get(), wasRight);
          if (wasRight) {
            return Optional.of(run);
          }
          previouslyNeeded = run.draft().used();
          return Optional.empty();
        });
  }

  /**
   * Lets the attempt continue with a read if a quota or a full disk has refused its write. The
   * guess may be wrong, and on the real state the steps may need no write.
   */
  private static boolean asConflictIfRefused(Throwable failure) {
    Throwable cause = Futures.unwrap(failure);
    if (cause instanceof OperationException e
        && (e.kind() == OperationException.Kind.INVALID
            || e.kind() == OperationException.Kind.INTERNAL)) {
      return false;
    }
    throw new CompletionException(cause);
  }

  private UpdateId nextId(NamespaceOperations operations) {
    return queues.nextUpdateId(operations.clock().nextVersion(operations.single(key.key())));
  }

  /** Sends the update, and completes with whether it was applied. */
  private CompletableFuture<Boolean> store(
      NamespaceOperations operations, KeyDraft.Result update, UpdateId id, Turn ownTurn) {
    recent.put(key, Optional.empty());
    return operations
        .sender()
        .decide(new Operation.UpdateKey(update.condition(), update.change(), id, ownTurn))
        .thenApply(written -> {
          if (written.isPresent()) {
            recent.put(key, update.after());
          }
          return written.isPresent();
        });
  }

  /**
   * Deletes the record in which earlier releases stored the map's TTL. A failure is only logged,
   * because the update has been applied and its caller must not repeat it.
   */
  private void deleteLegacyTtl(NamespaceOperations operations) {
    try {
      Futures.await(operations.del(LegacyTtl.noteOf(key)));
    } catch (OperationException e) {
      LOG.log(System.Logger.Level.DEBUG, "The former TTL of a map could not be deleted", e);
    }
  }
}
