package network.wcn.client.internal.operation;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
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
 * Blocks; not thread-safe.
 */
final class KeyRounds {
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

  KeyRounds(MapKey key, UpdateQueues queues, Ticker ticker) {
    this.key = key;
    this.queues = queues;
    this.recent = queues.recentKeys();
    this.ticker = ticker;
  }

  /** See {@link SerialQueues.Rounds#run}. */
  List<CompletableFuture<DraftRun.Outcome>> run(List<Step> queued) {
    List<Step> steps = combinable(queued);
    try {
      return attempt(steps).stream().map(CompletableFuture::completedFuture).toList();
    } catch (KeyTooLargeException e) {
      previouslyNeeded = Wanted.NOTHING;
      return steps.size() == 1
          ? List.of(CompletableFuture.failedFuture(e))
          : run(steps.subList(0, steps.size() / 2));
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
    KeyLoader loader = new KeyLoader(operations, key, recent);
    List<Consumer<KeyDraft>> functions = steps.stream().map(Step::function).toList();
    Optional<LoadedKey> guess =
        turn.isPresent() ? Optional.empty() : recent.guess(key, operations.clock().unixMillis());
    if (guess.isPresent()) {
      DraftRun run = loader.runOn(guess.get(), functions);
      // Replicas verify a guess only as the condition of a write, so an update that changes nothing
      // must read the key.
      if (run.missing().isEmpty()
          && run.draft().isChanged()
          && tryStoreGuess(operations, guess.get(), run)) {
        return run.outcomes();
      }
      previouslyNeeded = run.missing().orElseGet(run.draft()::used);
    }
    long startNanos = ticker.nanos();
    Wanted wanted = Wanted.allOf(steps.stream().map(Step::wanted).toList()).and(previouslyNeeded);
    KeyLoader.Loaded read = loader.load(wanted, functions);
    Optional<Turn> claimed = turn;
    turn = Optional.empty();
    previouslyNeeded = Wanted.NOTHING;
    if (!read.run().draft().isChanged()) {
      return read.run().outcomes();
    }
    UpdateId id = nextId(operations);
    Turn ownTurn = claimed.orElseGet(() -> new Turn(id.time(), 0));
    if (store(operations, read.run(), id, ownTurn)) {
      return read.run().outcomes();
    }
    turn = Optional.of(ownTurn.afterLoss(ticker.nanos() - startNanos));
    previouslyNeeded = read.wanted();
    return List.of();
  }

  private boolean tryStoreGuess(NamespaceOperations operations, LoadedKey guess, DraftRun run) {
    UpdateId id = nextId(operations);
    boolean wasRight = false;
    try {
      wasRight = store(operations, run, id, new Turn(id.time(), 0));
    } catch (OperationException e) {
      // If a quota or a full disk has refused the write, continue with a read. The guess may be
      // wrong, and on the real state the steps may need no write.
      if (e.kind() != OperationException.Kind.INVALID
          && e.kind() != OperationException.Kind.INTERNAL) {
        throw e;
      }
    }
    recent.recordOutcome(guess, wasRight);
    return wasRight;
  }

  private UpdateId nextId(NamespaceOperations operations) {
    return queues.nextUpdateId(operations.clock().nextVersion(operations.single(key.key())));
  }

  private boolean store(NamespaceOperations operations, DraftRun run, UpdateId id, Turn ownTurn) {
    KeyDraft.Result result = run.draft().result();
    recent.put(key, Optional.empty());
    if (!operations
        .sender()
        .decide(new Operation.UpdateKey(result.condition(), result.change(), id, ownTurn))) {
      return false;
    }
    recent.put(key, result.after());
    if (result.replacesLegacyTtl()) {
      deleteLegacyTtl(operations);
    }
    return true;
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
