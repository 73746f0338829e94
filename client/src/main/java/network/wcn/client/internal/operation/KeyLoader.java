package network.wcn.client.internal.operation;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import network.wcn.client.OperationException;
import network.wcn.client.internal.Failures;
import network.wcn.client.internal.Futures;
import network.wcn.domain.client.update.ClientTime;
import network.wcn.domain.client.update.KeyGuesses;
import network.wcn.domain.client.update.KeyLoad;
import network.wcn.domain.client.update.LoadEffect;
import network.wcn.domain.draft.KeyTooLargeException;
import network.wcn.domain.draft.LoadedKey;
import network.wcn.domain.draft.Wanted;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.reference.MapTtl;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;

/** Runs the reads that a {@link KeyLoad} asks for. Blocks. */
final class KeyLoader {
  /** Enough reads for any map that fits into one step. The deadline applies to further ones. */
  private static final int USUAL_READS = 6;

  private final NamespaceOperations operations;
  private final MapKey key;
  private final KeyLoad load;
  private final KeyGuesses guesses;
  private final Ticker ticker;
  private final TimeoutTimer timer;
  private final Deadline deadline;
  private int readCount;

  KeyLoader(NamespaceOperations operations, UpdateQueues queues, MapKey key, KeyLoad load) {
    this.operations = operations;
    this.key = key;
    this.load = load;
    this.guesses = queues.keyGuesses();
    this.ticker = queues.ticker();
    this.timer = queues.timer();
    this.deadline = queues.newDeadline();
  }

  /**
   * Runs {@code first} and all effects that follow.
   *
   * @throws KeyTooLargeException if what the steps need cannot be read at once
   */
  LoadEffect.Loaded runFrom(LoadEffect first) {
    LoadEffect next = first;
    while (true) {
      switch (next) {
        case LoadEffect.ReadNote() -> next = load.onNote(hasNote());
        case LoadEffect.Read(Wanted wanted) ->
            next = read(() -> operations.snapshotOf(key, wanted));
        case LoadEffect.ReadShared(Wanted wanted) ->
            next = read(() -> operations.sharedReads().read(key, wanted));
        case LoadEffect.Loaded loaded -> {
          timer.await(loaded.run().doubtAboutTime());
          return loaded;
        }
        case LoadEffect.TooLarge(KeyTooLargeException cause) -> throw cause;
        case LoadEffect.NotConverted() ->
            throw Failures.of(
                OperationException.Kind.NETWORK,
                "the map is in an earlier format, which the upgraded nodes are converting; try again");
        case LoadEffect.FieldsKeepExpiring() ->
            throw Failures.of(
                OperationException.Kind.TIMEOUT,
                "the map's fields keep changing or expiring while they are read");
      }
    }
  }

  private LoadEffect read(Supplier<CompletableFuture<LoadedKey>> send) {
    if (++readCount > USUAL_READS && deadline.hasPassed(ticker)) {
      throw Failures.of(
          OperationException.Kind.TIMEOUT,
          "the step still needed more fields after "
              + (readCount - 1)
              + " reads; nothing was changed");
    }
    ClientTime sent = operations.now();
    LoadedKey answer;
    try {
      answer = Futures.await(send.get());
    } catch (OperationException e) {
      if (e.refusal().filter(own -> own.kind() == Refusal.Kind.KEY_TOO_LARGE).isPresent()) {
        return load.onTooLarge();
      }
      throw e;
    }
    // A nearest read has the time of one replica, whose clock may be wrong.
    if (!operations.readsNearest()) {
      guesses.onSnapshot(answer.snapshot(), sent, operations.now());
    }
    return load.onRead(answer);
  }

  private boolean hasNote() {
    Answer note =
        Futures.await(operations.sender().run(() -> new Operation.Get(MapTtl.noteOf(key))));
    return ((Answer.Found) note).record().isPresent();
  }
}
