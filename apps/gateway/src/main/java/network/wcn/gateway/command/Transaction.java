package network.wcn.gateway.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.RecordVersion;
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

  /** A watched key, with its version once that has been read. */
  private record Watched(
      Store store, Bytes key, CompletableFuture<Optional<RecordVersion>> version) {
    boolean isUnchanged(Draft now) {
      return version.isDone() && version.resultNow().equals(now.versionRead());
    }
  }

  private final Supplier<Store> selected;
  private final List<Watched> watched = new ArrayList<>();
  private final List<Action> queued = new ArrayList<>();
  private boolean isOpen;
  private boolean hasFailed;
  private long sizeBytes;

  Transaction(Supplier<Store> selected) {
    this.selected = selected;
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
    hasFailed |= isOpen;
  }

  void clear() {
    watched.clear();
    queued.clear();
    isOpen = false;
    hasFailed = false;
    sizeBytes = 0;
  }

  Action queue(Action action, Arguments arguments) {
    count(arguments);
    queued.add(action);
    return new Action.Answer(action.command(), new Reply.Status("QUEUED"));
  }

  private void count(Arguments arguments) {
    long more =
        arguments.words().stream().mapToLong(word -> word.size() + WORD_OVERHEAD_BYTES).sum();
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
      return queue(ok(arguments), arguments);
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
            .map(key -> new Watched(selected.get(), key, new CompletableFuture<>()))
            .toList();
    watched.addAll(added);
    return new Action.Work(
        "watch",
        keys,
        Set.of(),
        /* writes= */ false,
        selected.get(),
        store -> {
          Store.forEach(
              added,
              each -> {
                Optional<RecordVersion> version =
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
    Run run = new Run(List.copyOf(watched), List.copyOf(queued));
    boolean isAborted = hasFailed;
    clear();
    if (isAborted) {
      throw new ErrorReplyException("EXECABORT Transaction discarded because of previous errors.");
    }
    return new Action.Work(
        arguments.name(), run.keys(), Set.of(), /* writes= */ true, selected.get(), run::on);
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
                    ? replies(store.ofOnly(draft))
                    : Reply.Nil.OF_ARRAY);
      }
      if (work().findAny().isPresent()) {
        store.requireNonAtomic("EXECABORT A transaction on a hash or on several keys");
      }
      boolean isUnchanged =
          watched.stream()
              .allMatch(each ->
                  each.isUnchanged(each.store.storedString(each.key).draft())
                      && !each.store.hash(each.key).exists());
      return isUnchanged ? replies(store) : Reply.Nil.OF_ARRAY;
    }

    /** The commands of hashes are those that begin with an H. */
    private boolean isOfOneString(Store store) {
      return keys().size() == 1
          && work().noneMatch(each -> each.command().startsWith("h"))
          && watched.stream().allMatch(each -> each.store.isSameAs(store))
          && !store.hash(keys().getFirst()).exists();
    }

    private Reply replies(Store store) {
      return new Reply.Array(
          queued.stream()
              .map(action ->
                  switch (action) {
                    case Action.Answer answer -> answer.reply();
                    case Action.Work work -> work.runOn(store);
                  })
              .toList());
    }
  }
}
