package network.wcn.gateway.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.gateway.lua.Script;
import network.wcn.gateway.resp.Reply;

/**
 * What one connection has watched and queued. If all of it concerns one string, {@code EXEC} is one
 * conditional write. Anything else runs step by step, where that is allowed. Not safe for use by
 * several threads.
 */
final class Transaction {
  /** The memory of a word beside its bytes. */
  private static final int WORD_OVERHEAD_BYTES = 128;

  private static final long MAX_BYTES = 32 << 20;
  private static final String SEVERAL_RECORDS = "a transaction on a hash or on several keys";
  private static final String ABORTED = "EXECABORT Transaction discarded because of: ";

  /** The replies of these commands are much larger than their requests, so they count extra. */
  private static final Set<String> SELF_DESCRIBING = Set.of("info", "command", "script");

  private static final int DESCRIPTION_BYTES = Script.MAX_SOURCE_BYTES;

  /** A watched key, with its version once that has been read. */
  private record Watched(
      Store store, Bytes key, CompletableFuture<Optional<Draft.Version>> version) {
    boolean isUnchanged(Draft now) {
      return version.isDone() && version.resultNow().equals(now.versionRead());
    }
  }

  /** A command that waits for {@code EXEC}. */
  record Queued(Command command, Arguments arguments) {}

  private final Session session;
  private final List<Watched> watched = new ArrayList<>();
  private final List<Queued> queued = new ArrayList<>();
  private boolean isOpen;
  private Optional<String> abortError = Optional.empty();
  private Optional<Bytes> firstKey = Optional.empty();
  private long sizeBytes;

  Transaction(Session session) {
    this.session = session;
  }

  /** Returns whether commands are queued, and not run. */
  boolean isOpen() {
    return isOpen;
  }

  long sizeBytes() {
    return sizeBytes;
  }

  /** Notes that a command was refused. */
  void fail() {
    if (isOpen && abortError.isEmpty()) {
      abortError = Optional.of("EXECABORT Transaction discarded because of previous errors.");
    }
  }

  void clear() {
    watched.clear();
    queued.clear();
    isOpen = false;
    abortError = Optional.empty();
    firstKey = Optional.empty();
    sizeBytes = 0;
  }

  Action queue(Command command, Arguments arguments) {
    if (command instanceof Command.OfRecords ofRecords) {
      refuseEarly(ofRecords, arguments);
    }
    count(arguments);
    if (SELF_DESCRIBING.contains(command.name())) {
      reserve(DESCRIPTION_BYTES);
    }
    queued.add(new Queued(command, arguments));
    return new Action.Answer(command.name(), new Reply.Status("QUEUED"));
  }

  /** Refuses what plainly needs several records, because phpredis hides an error from EXEC. */
  private void refuseEarly(Command.OfRecords command, Arguments arguments) {
    List<Bytes> keys = command.keys().keysIn(arguments);
    firstKey = firstKey.or(() -> keys.stream().findFirst());
    if (keys.size() == 1
        && keys.contains(firstKey.orElseThrow())
        && !command.name().startsWith("h")) {
      return;
    }
    try {
      session.store().requireNonAtomic(SEVERAL_RECORDS);
    } catch (ErrorReplyException e) {
      abortError = Optional.of(ABORTED + e.getMessage());
      throw e;
    }
  }

  private void count(Arguments arguments) {
    reserve(arguments.words().stream().mapToLong(word -> word.size() + WORD_OVERHEAD_BYTES).sum());
  }

  private void reserve(long more) {
    if (sizeBytes + more > MAX_BYTES) {
      throw new ErrorReplyException("ERR a transaction can have at most " + MAX_BYTES + " bytes");
    }
    sizeBytes += more;
  }

  Action multi(Arguments arguments) {
    if (isOpen) {
      throw new ErrorReplyException("ERR MULTI calls can not be nested");
    }
    isOpen = true;
    return ok(arguments);
  }

  Action discard(Arguments arguments) {
    if (!isOpen) {
      throw new ErrorReplyException("ERR DISCARD without MULTI");
    }
    clear();
    return ok(arguments);
  }

  Action unwatch(Arguments arguments) {
    if (isOpen) {
      return queue(Commands.find(arguments.name()).orElseThrow(), arguments);
    }
    clear();
    return ok(arguments);
  }

  private static Action ok(Arguments arguments) {
    return new Action.Answer(arguments.name(), Reply.OK);
  }

  Action watch(Arguments arguments) {
    if (isOpen) {
      throw new ErrorReplyException("ERR WATCH inside MULTI is not allowed");
    }
    count(arguments);
    List<Bytes> keys = arguments.from(1).stream().distinct().toList();
    List<Watched> added =
        keys.stream()
            .map(key -> new Watched(session.store(), key, new CompletableFuture<>()))
            .toList();
    watched.addAll(added);
    return new Action.Work(
        "watch",
        keys,
        Set.of(),
        /* writes= */ false,
        session.store(),
        store -> {
          Store.forEach(
              added,
              each -> {
                Optional<Draft.Version> version =
                    store.storedString(each.key).draft().versionRead();
                if (version.isEmpty() && store.hash(each.key).exists()) {
                  throw Unsupported.CONDITION.refusalOf("WATCH of a hash");
                }
                each.version.complete(version);
              });
          return Reply.OK;
        });
  }

  Action exec(Arguments arguments) {
    if (!isOpen) {
      throw new ErrorReplyException("ERR EXEC without MULTI");
    }
    List<Watched> conditions = List.copyOf(watched);
    List<Queued> commands = List.copyOf(queued);
    Optional<String> error = abortError;
    clear();
    if (error.isPresent()) {
      throw new ErrorReplyException(error.get());
    }
    AtomicBoolean hasRun = new AtomicBoolean();
    Run run = new Run(conditions, session.actionsOf(commands, hasRun::get));
    Store first = run.work().map(Action.Work::store).findFirst().orElseGet(session::store);
    return new Action.Work(
        arguments.name(),
        run.keys(),
        Set.of(),
        /* writes= */ true,
        first,
        store -> {
          Reply reply = run.on(store);
          hasRun.set(reply instanceof Reply.Array);
          return reply;
        });
  }

  private record Run(List<Watched> watched, List<Action> queued) {
    private Stream<Action.Work> work() {
      return queued.stream().filter(Action.Work.class::isInstance).map(Action.Work.class::cast);
    }

    List<Bytes> keys() {
      return work().anyMatch(each -> each.keys().isEmpty())
          ? List.of()
          : Stream.concat(
                  watched.stream().map(Watched::key), work().flatMap(each -> each.keys().stream()))
              .distinct()
              .toList();
    }

    Reply on(Store store) {
      if (isOfOneString(store)) {
        return store
            .string(keys().getFirst())
            .atomically(draft ->
                watched.stream().allMatch(each -> each.isUnchanged(draft))
                    ? replies(work ->
                        ErrorReplyException.replyUnlessRefused(
                            () -> work.steps().apply(store.ofOnly(draft))))
                    : Reply.Nil.OF_ARRAY);
      }
      if (work().findAny().isPresent()) {
        try {
          store.requireNonAtomic(SEVERAL_RECORDS);
        } catch (ErrorReplyException e) {
          return new Reply.Failure(ABORTED + e.getMessage());
        }
      }
      boolean isUnchanged =
          watched.stream()
              .allMatch(each ->
                  each.isUnchanged(each.store.storedString(each.key).draft())
                      && !each.store.hash(each.key).exists());
      return isUnchanged
          ? replies(work -> work.runOn(store.in(work.store().database())))
          : Reply.Nil.OF_ARRAY;
    }

    /** The commands of hashes are those that begin with an H. */
    private boolean isOfOneString(Store store) {
      return keys().size() == 1
          && work().noneMatch(each -> each.command().startsWith("h"))
          && work().allMatch(each -> each.store().isSameAs(store))
          && watched.stream().allMatch(each -> each.store.isSameAs(store))
          && !store.hash(keys().getFirst()).exists();
    }

    private Reply replies(Function<Action.Work, Reply> run) {
      return new Reply.Array(
          queued.stream()
              .map(action ->
                  switch (action) {
                    case Action.Answer answer -> answer.reply();
                    case Action.Work work -> run.apply(work);
                  })
              .toList());
    }
  }
}
