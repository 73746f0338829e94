package network.wcn.client;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import network.wcn.client.internal.operation.NamespaceOperations;
import network.wcn.domain.Bytes;
import network.wcn.domain.draft.DraftRun;
import network.wcn.domain.draft.KeyDraft;
import network.wcn.domain.draft.KeyTooLargeException;
import network.wcn.domain.draft.Wanted;
import org.jspecify.annotations.Nullable;

/**
 * Atomic reads and updates of everything stored under one key: several fields of its map, the map's
 * TTL, and its single record. Thread-safe. Methods block and fail as those of {@link RecordHandle}
 * do.
 *
 * <pre>{@code
 * boolean isMoved = records.key("cart:7").update(cart -> {
 *   Optional<Bytes> item = cart.map().field("wanted").value();
 *   item.ifPresent(value -> {
 *     cart.map().field("wanted").delete();
 *     cart.map().field("bought").set(value, Duration.ofDays(1));
 *   });
 *   return item.isPresent();
 * });
 * }</pre>
 *
 * <p>A function may be called several times: on a guess of the key's state, on a partly read key,
 * and after each conflict. Each call may run on the caller's thread or on another one. Only its
 * last call counts, so it must be fast and free of side effects, and must not keep the draft. If it
 * throws, nothing is changed. A function that uses more of the key than one atomic step can cover
 * fails with {@link KeyTooLargeException}.
 *
 * <p>This needs a network that {@linkplain Records#hasAtomicKeys has atomic keys}.
 *
 * @see "docs/use/atomic-keys.md"
 */
public final class KeyHandle {
  private final NamespaceOperations operations;
  private final Bytes key;
  private final Wanted wanted;

  KeyHandle(NamespaceOperations operations, Bytes key, Wanted wanted) {
    this.operations = operations;
    this.key = key;
    this.wanted = wanted;
  }

  /**
   * Returns a handle that prefetches {@code parts} with its first read, which saves later reads.
   */
  public KeyHandle loading(Wanted parts) {
    return new KeyHandle(operations, key, parts);
  }

  /**
   * Applies {@code function} to one snapshot of the key, and returns its result.
   *
   * @throws IllegalStateException if the function changes the draft
   */
  public <T extends @Nullable Object> T read(Function<KeyDraft, T> function) {
    LastResult<T> last = new LastResult<>(function);
    DraftRun run = operations.readKey(key, wanted, last);
    if (run.draft().isChanged()) {
      throw new IllegalStateException("a read cannot change the key; use update");
    }
    return last.getOrThrow(run.outcomes().getFirst());
  }

  /**
   * Stores all changes that {@code function} makes to the draft, provided that nothing that it has
   * read has changed, and returns its result. This client's updates of a key run one after another,
   * and queued ones are combined into one write.
   */
  @CanIgnoreReturnValue
  public <T extends @Nullable Object> T update(Function<KeyDraft, T> function) {
    LastResult<T> last = new LastResult<>(function);
    return last.getOrThrow(RecordHandle.await(operations.updateKey(key, wanted, last)));
  }

  /**
   * Starts an {@link #update} without blocking, for callers on an event loop. {@code function} may
   * run on the caller's thread, and the future's callbacks on a network thread, so <b>neither may
   * block</b>.
   */
  public <T extends @Nullable Object> CompletableFuture<T> startUpdate(
      Function<KeyDraft, T> function) {
    LastResult<T> last = new LastResult<>(function);
    return operations.updateKey(key, wanted, last).thenApply(last::getOrThrow);
  }

  /**
   * Runs {@code reads} while atomic updates of the key wait, each for at most a second. This gives
   * a long read of a busy key its chance, and guarantees nothing: compare the key's stamp before
   * and after.
   */
  public <T> T pausingUpdates(Supplier<T> reads) {
    return operations.pausingUpdates(key, reads);
  }

  /** Wraps a function, and keeps the result of its latest call. */
  private static final class LastResult<T extends @Nullable Object> implements Consumer<KeyDraft> {
    private final Function<KeyDraft, T> function;
    private volatile List<T> result = List.of();

    LastResult(Function<KeyDraft, T> function) {
      this.function = function;
    }

    @Override
    public void accept(KeyDraft draft) {
      try {
        result = Collections.singletonList(function.apply(draft));
      } catch (Error e) {
        // An Error must reach the caller, not kill the thread that serves the key's queue.
        throw new CompletionException(e);
      }
    }

    T getOrThrow(DraftRun.Outcome outcome) {
      RuntimeException failure = outcome.failure().orElse(null);
      if (failure instanceof CompletionException && failure.getCause() instanceof Error error) {
        throw error;
      }
      if (failure != null) {
        throw failure;
      }
      return result.getFirst();
    }
  }
}
