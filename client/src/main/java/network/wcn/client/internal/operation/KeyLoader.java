package network.wcn.client.internal.operation;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import network.wcn.client.OperationException;
import network.wcn.client.internal.Failures;
import network.wcn.client.internal.Futures;
import network.wcn.domain.draft.DraftRun;
import network.wcn.domain.draft.KeyDraft;
import network.wcn.domain.draft.KeyTooLargeException;
import network.wcn.domain.draft.LegacyTtl;
import network.wcn.domain.draft.LoadedKey;
import network.wcn.domain.draft.Wanted;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.replication.admission.RequestLimits;

/**
 * Loads the parts of a key that functions need: runs them on a draft, and reads again with whatever
 * they missed. Blocks; not thread-safe.
 */
final class KeyLoader {
  /**
   * How many times the same read may be repeated. A repeat is needed if a map's first fields expire
   * during the read, so that too few live fields are returned.
   */
  private static final int MAX_REPEATS = 8;

  private final NamespaceOperations operations;
  private final MapKey key;
  private final RecentKeys recent;

  /** The result of running the functions, which needed no more than {@code wanted}. */
  record Loaded(DraftRun run, Wanted wanted) {}

  KeyLoader(NamespaceOperations operations, MapKey key, RecentKeys recent) {
    this.operations = operations;
    this.key = key;
    this.recent = recent;
  }

  DraftRun runOn(LoadedKey loaded, List<? extends Consumer<KeyDraft>> functions) {
    Duration maxTtl = operations.clock().maxTtl();
    return DraftRun.of(() -> new KeyDraft(loaded, operations.codec(), maxTtl), functions);
  }

  /**
   * Runs {@code functions} on the key as it is now.
   *
   * @throws KeyTooLargeException if what they need cannot be read at once
   */
  Loaded load(Wanted first, List<? extends Consumer<KeyDraft>> functions) {
    return complete(first, read(first), functions);
  }

  /** Like the other overload, but may combine the first read with those of other callers. */
  Loaded load(SharedReads shared, Wanted first, List<? extends Consumer<KeyDraft>> functions) {
    return SharedReads.canShare(first)
        ? complete(first, readWithOthers(shared, first), functions)
        : load(first, functions);
  }

  private Loaded complete(
      Wanted first, LoadedKey firstLoaded, List<? extends Consumer<KeyDraft>> functions) {
    Wanted wanted = first;
    int fieldMisses = 0;
    int repeats = 0;
    LoadedKey loaded = firstLoaded;
    while (true) {
      DraftRun run = runOn(loaded, functions);
      if (run.missing().isEmpty()) {
        recent.put(key, Optional.of(loaded));
        return new Loaded(run, wanted);
      }
      Wanted missing = run.missing().get();
      Wanted next = wanted.and(missing);
      if (next.equals(wanted) && ++repeats > MAX_REPEATS) {
        throw Failures.of(
            OperationException.Kind.TIMEOUT, "the map's fields keep expiring while they are read");
      }
      fieldMisses += missing.fields().isEmpty() ? 0 : 1;
      loaded = readAhead(next, fieldMisses);
      wanted = next;
    }
  }

  /**
   * Prefetches more of the map after repeated misses. Otherwise a function that accesses one field
   * after another would need a read for each.
   */
  private LoadedKey readAhead(Wanted wanted, int fieldMisses) {
    if (fieldMisses == 2 || fieldMisses == 3) {
      try {
        return read(wanted.and(fieldMisses == 2 ? Wanted.SMALL_MAP : Wanted.WHOLE_MAP));
      } catch (KeyTooLargeException unused) {
        // The prefetch was too large, but the required fields alone may fit.
      }
    }
    return read(wanted);
  }

  private LoadedKey read(Wanted wanted) {
    if (wanted.selectionOf(key).sizeBytes() > RequestLimits.MAX_RECORD_BYTES
        && wanted.fields().size() > 1) {
      throw KeyTooLargeException.ofBytes();
    }
    return await(wanted, () -> operations.snapshotOf(key, wanted));
  }

  private LoadedKey readWithOthers(SharedReads shared, Wanted wanted) {
    try {
      return await(wanted, () -> shared.read(key, wanted));
    } catch (KeyTooLargeException unused) {
      // The shared read was too large, but this caller's fields alone may fit.
      return read(wanted);
    }
  }

  private LoadedKey await(Wanted wanted, Supplier<CompletableFuture<LoadedKey>> read) {
    // An update writes the header before it deletes the legacy TTL notes. Reading the
    // notes first therefore cannot miss both.
    Optional<LegacyTtl> notes =
        wanted.legacyTtl() ? Optional.of(readLegacyTtl()) : Optional.empty();
    long sentUnixMillis = operations.clock().unixMillis();
    LoadedKey loaded;
    try {
      loaded = Futures.await(read.get());
    } catch (OperationException e) {
      if (e.refusal().filter(own -> own.kind() == Refusal.Kind.KEY_TOO_LARGE).isPresent()) {
        throw KeyTooLargeException.ofBytes();
      }
      throw e;
    }
    recent.onTime(loaded.snapshot().unixMillis(), sentUnixMillis, operations.clock().unixMillis());
    return notes.map(loaded::with).orElse(loaded);
  }

  private LegacyTtl readLegacyTtl() {
    return LegacyTtl.of(
        Futures.await(
            operations
                .sender()
                .runBatch(
                    LegacyTtl.readOf(key),
                    (unused, answer) -> CompletableFuture.completedFuture(answer))));
  }
}
