package network.wcn.gateway.command;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.wcn.client.OperationException;
import network.wcn.client.RecordHandle;
import network.wcn.domain.Bytes;
import network.wcn.domain.draft.KeyTooLargeException;
import network.wcn.domain.draft.Wanted;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.record.Expiration;
import network.wcn.gateway.request.Arguments;
import network.wcn.gateway.request.ErrorReplyException;
import network.wcn.gateway.resp.Reply;
import network.wcn.gateway.store.DraftHash;
import network.wcn.gateway.store.Hash;
import network.wcn.gateway.store.HashContent;
import network.wcn.gateway.store.KeyType;
import network.wcn.gateway.store.PeakMeter;
import network.wcn.gateway.store.Store;

/**
 * Runs a single-key command as one atomic step, or as several if it is too large for one. In a
 * network without atomic keys, or inside a step, the handler is called directly.
 */
final class AtomicCommands {
  private static final Set<String> CONDITIONS = Set.of("nx", "xx", "fnx", "fxx");

  private AtomicCommands() {}

  /** Wraps {@code command} so that its handler runs as one atomic step. */
  static Command.OfRecords inOneStep(Command.OfRecords command) {
    return command.withHandler((store, arguments) -> run(command, store, arguments));
  }

  /** Returns the handler for a command that replies with a whole hash or set, as of one moment. */
  static Command.Handler ofSnapshot(
      KeyType type, Wanted wanted, BiFunction<Store, HashContent, Reply> read) {
    return ofContent(
        type,
        wanted,
        read,
        (store, arguments) ->
            PagedReads.snapshot(
                store,
                arguments.key(),
                metered -> read.apply(metered, pagesOf(type, metered, arguments))));
  }

  /**
   * Returns the handler for a command that samples or counts a hash or set. The read is atomic if
   * the key fits into one step, and otherwise proceeds page by page.
   */
  static Command.Handler ofContent(
      KeyType type, Wanted wanted, BiFunction<Store, HashContent, Reply> read) {
    return ofContent(
        type,
        wanted,
        read,
        (store, arguments) -> read.apply(store, pagesOf(type, store, arguments)));
  }

  private static Command.Handler ofContent(
      KeyType type,
      Wanted wanted,
      BiFunction<Store, HashContent, Reply> read,
      Command.Handler ofLarge) {
    return (store, arguments) -> {
      if (sizeIfStillLarge(store, arguments).isPresent()) {
        return ofLarge.run(store, arguments);
      }
      try {
        return store.read(
            arguments.key(), wanted, step -> read.apply(step, contentOf(type, step, arguments)));
      } catch (KeyTooLargeException e) {
        store.rethrowInStep(e);
        store.largeMaps().add(store.storedHash(arguments.key()));
        return ofLarge.run(store, arguments);
      }
    };
  }

  /**
   * Returns the handler that counts a hash or set. An atomic read lists every name, so it is tried
   * only if the databases' own count shows that the key may fit into one step.
   */
  static Command.Handler ofSize(KeyType type) {
    Command.Handler whole = ofContent(type, Wanted.WHOLE_MAP, HashCommands::size);
    return (store, arguments) -> {
      if (store.isInStep() || !store.mode().coversWholeKeys()) {
        return whole.run(store, arguments);
      }
      OptionalLong ofLarge = sizeIfStillLarge(store, arguments);
      if (ofLarge.isPresent()) {
        requireType(type, store, arguments);
        return Reply.of(ofLarge.getAsLong());
      }
      Optional<Long> ofSmall = countIfSmall(type, store, arguments);
      if (ofSmall.isPresent()) {
        return Reply.of(ofSmall.get());
      }
      // That count can overlap a step that replaces every field.
      OptionalLong size = store.largeMaps().countIfLarge(store.storedHash(arguments.key()));
      return size.isPresent() ? Reply.of(size.getAsLong()) : whole.run(store, arguments);
    };
  }

  private static OptionalLong sizeIfStillLarge(Store store, Arguments arguments) {
    return store.isInStep() || !store.isKnownToHaveAtomicKeys()
        ? OptionalLong.empty()
        : store.largeMaps().countIfStillLarge(store.storedHash(arguments.key()));
  }

  private static Optional<Long> countIfSmall(KeyType type, Store store, Arguments arguments) {
    try {
      return store.read(
          arguments.key(),
          Wanted.SMALL_MAP,
          step -> ((DraftHash) contentOf(type, step, arguments)).sizeIfSmall());
    } catch (KeyTooLargeException _) {
      return Optional.empty();
    }
  }

  /**
   * Returns the first page of a scan from one step, so that a small key is read atomically. Returns
   * nothing if the page does not fit, if a step is already running, or if the network has no atomic
   * keys.
   *
   * @param count is called after the check of the key's type
   */
  static Optional<MapPage> firstPage(
      KeyType type, Store store, Arguments arguments, IntSupplier count) {
    if (store.isInStep()) {
      return Optional.empty();
    }
    try {
      return store.read(
          arguments.key(),
          Wanted.SMALL_MAP.and(Wanted.VALUES),
          step -> {
            if (!(contentOf(type, step, arguments) instanceof DraftHash content)) {
              return Optional.empty();
            }
            int wanted = count.getAsInt();
            MapPage page = content.firstPage(Math.min(wanted, KeySelection.MAX_MAP_FIELDS));
            return Optional.of(page)
                .filter(_ -> !page.hasNext() || page.entries().size() == wanted);
          });
    } catch (KeyTooLargeException _) {
      return Optional.empty();
    }
  }

  /**
   * Writes each key in a step of its own, and returns the results in order. A refusal says that
   * nothing was changed, so beside a step that may have been applied it becomes a partial write.
   */
  static <K, T> List<T> writeEach(Store store, Collection<K> keys, Function<K, T> write) {
    Queue<RuntimeException> failures = new ConcurrentLinkedQueue<>();
    List<T> results =
        store
            .each(
                keys,
                key -> {
                  try {
                    return failures.isEmpty() ? Optional.of(write.apply(key)) : Optional.<T>empty();
                  } catch (ErrorReplyException | KeyTooLargeException e) {
                    failures.add(e);
                    return Optional.<T>empty();
                  }
                })
            .stream()
            .flatMap(Optional::stream)
            .toList();
    if (failures.isEmpty()) {
      return results;
    }
    boolean mayHaveWritten =
        (!results.isEmpty() && !store.isInStep())
            || failures.stream()
                .anyMatch(e -> e instanceof ErrorReplyException error && error.isUnknownOutcome());
    throw mayHaveWritten
        ? ErrorReplyException.ofPartialWrite(failures.element())
        : failures.element();
  }

  /** Checks the key's type, and returns its hash or set for reads in pages. */
  static HashContent pagesOf(KeyType type, Store store, Arguments arguments) {
    if (store.isInStep()) {
      return contentOf(type, store, arguments);
    }
    requireType(type, store, arguments);
    return store.storedHash(arguments.key());
  }

  private static void requireType(KeyType type, Store store, Arguments arguments) {
    Hash _ =
        store.read(
            arguments.key(),
            Wanted.NOTHING,
            step -> {
              Hash content = contentOf(type, step, arguments);
              content.requireType();
              return content;
            });
  }

  private static Hash contentOf(KeyType type, Store store, Arguments arguments) {
    return store.map(arguments, type);
  }

  private static Reply run(Command.OfRecords command, Store store, Arguments arguments) {
    return run(command, store, arguments, /* isPart= */ false);
  }

  private static Reply run(
      Command.OfRecords command, Store store, Arguments arguments, boolean isPart) {
    Wanted wanted = command.wantedFor(arguments);
    Function<Store, Reply> steps = step -> command.handler().run(step, arguments);
    try {
      return command.writes()
          ? store.update(arguments.key(), wanted, steps)
          : store.read(arguments.key(), wanted, steps);
    } catch (KeyTooLargeException e) {
      store.rethrowInStep(e);
      return runInParts(command, store, arguments, isPart).orElseThrow(() -> e);
    }
  }

  /**
   * Splits the command's fields into two halves and runs each. Returns empty if the command cannot
   * be split.
   */
  private static Optional<Reply> runInParts(
      Command.OfRecords command, Store store, Arguments arguments, boolean isPart) {
    Command.Keys keys = command.keys();
    int first = keys.firstField(arguments);
    int count = (arguments.count() - first) / keys.fieldStep();
    if (keys.fieldsIn(arguments).isEmpty() || hasFieldCondition(command, arguments, first)) {
      return Optional.empty();
    }
    if (!keys.hasWellFormedFields(arguments)) {
      throw ErrorReplyException.argumentCount(command.name());
    }
    if (count == 1) {
      return writePlainly(command, store, arguments);
    }
    if (!isPart && command.writes() && command.wanted().values()) {
      checkValuesFitReply(store, arguments.key(), arguments.from(first));
    }
    int middle = first + count / 2 * keys.fieldStep();
    Reply head = run(command, store, keys.withFields(arguments, first, middle), /* isPart= */ true);
    Reply tail;
    try {
      tail =
          run(
              command,
              store,
              keys.withFields(arguments, middle, arguments.count()),
              /* isPart= */ true);
    } catch (ErrorReplyException | KeyTooLargeException | OperationException e) {
      throw command.writes() ? ErrorReplyException.ofPartialWrite(e) : e;
    }
    if (head instanceof Reply.Array(var left) && tail instanceof Reply.Array(var right)) {
      return Optional.of(new Reply.Array(Stream.concat(left.stream(), right.stream()).toList()));
    }
    boolean areCounts = keys != Command.Keys.COUNTED_PAIRS;
    return Optional.of(
        areCounts && head instanceof Reply.Int(long left) && tail instanceof Reply.Int(long right)
            ? Reply.of(left + right)
            : tail);
  }

  /** Reads the values first, because those that a step has deleted are lost if the reply fails. */
  private static void checkValuesFitReply(Store store, Bytes key, List<Bytes> fields) {
    Command.OfRecords hmget = (Command.OfRecords) Commands.find("hmget").orElseThrow();
    List<Bytes> words = new ArrayList<>(List.of(Bytes.utf8(hmget.name()), key));
    words.addAll(fields);
    PeakMeter memory = new PeakMeter(store::reserve);
    Reply _ = hmget.handler().run(store.metered(memory.newRun()), new Arguments(words));
    memory.shrinkTo(0);
  }

  /**
   * Returns whether {@code HSETEX} has a condition, which applies to all its fields together and so
   * prevents splitting.
   */
  private static boolean hasFieldCondition(
      Command.OfRecords command, Arguments arguments, int end) {
    return command.keys() == Command.Keys.COUNTED_PAIRS
        && IntStream.range(2, end).mapToObj(arguments::option).anyMatch(CONDITIONS::contains);
  }

  /**
   * Writes one field without an atomic step, because a plain write allows a value that is a few KiB
   * larger.
   */
  private static Optional<Reply> writePlainly(
      Command.OfRecords command, Store store, Arguments arguments) {
    if (!Set.of("hset", "hmset", "hsetex").contains(command.name())) {
      return Optional.empty();
    }
    Bytes key = arguments.key();
    Bytes value = arguments.words().getLast();
    Bytes name = arguments.at(arguments.count() - 2);
    RecordHandle field = store.records().at(store.location(key), name);
    // A dry run with an empty value determines the reply and the expiration.
    List<Bytes> words = new ArrayList<>(arguments.words());
    words.set(words.size() - 1, Bytes.empty());
    Map.Entry<Reply, Optional<Expiration>> planned =
        store.updateAt(
            store.location(key),
            command.wantedFor(arguments),
            draft -> {
              // An emptied hash can still have a header with its old TTL. Deleting the field resets
              // that.
              Runnable undo =
                  draft.map().exists() ? draft.savepoint() : draft.map().field(name)::delete;
              Reply reply =
                  store.requireTtl(
                      draft, command.handler().run(store.inStep(draft), new Arguments(words)));
              // An exact copy of the hash's TTL would count as the field's own.
              Optional<Expiration> expiration =
                  draft
                      .map()
                      .field(name)
                      .expiration()
                      .map(own ->
                          own.unixMillis() == draft.map().expiration().unixMillis()
                              ? Expiration.ofDefault(own.unixSeconds())
                              : own);
              undo.run();
              return Map.entry(reply, expiration);
            });
    planned.getValue().ifPresent(expiration -> field.set(value, expiration));
    return Optional.of(planned.getKey());
  }
}
