package network.wcn.gateway.command;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.StreamSupport;
import network.wcn.client.OperationException;
import network.wcn.client.UpdateSeries;
import network.wcn.domain.Bytes;
import network.wcn.domain.draft.DamagedSortedSetException;
import network.wcn.domain.draft.KeyDraft;
import network.wcn.domain.draft.KeyTooLargeException;
import network.wcn.domain.draft.NotLoadedException;
import network.wcn.domain.draft.Wanted;
import network.wcn.gateway.request.ErrorReplyException;
import network.wcn.gateway.resp.Reply;
import network.wcn.gateway.store.Store;
import network.wcn.wire.encryption.UnreadableValueException;

/**
 * Runs consecutive commands of one connection in their order, without waiting for a disk sync after
 * each. Commands on one key become one atomic step. On a single machine, the steps of several keys
 * are sent together. Published messages become one batch, and reads of strings {@link OrderedGets}.
 * Not thread-safe.
 */
public final class CommandSeries {
  private static final int MIN_KEYS = 2;

  /** A larger reply ends the series, because only a command that runs alone charges its memory. */
  private static final int MAX_REPLY_BYTES = 16 << 10;

  private final OrderedGets gets = new OrderedGets();

  /** Shrinks when a series ends early, because the reads for the later keys were wasted. */
  private int maxKeys = Integer.MAX_VALUE;

  private Optional<Map.Entry<Store, UpdateSeries>> sender = Optional.empty();

  /** The consecutive commands of one key, and the replies of their latest run. */
  private static final class Step implements Consumer<KeyDraft> {
    private final List<Action.Work> commands = new ArrayList<>();
    private volatile List<Reply> replies = List.of();

    Bytes key() {
      return commands.getFirst().keys().getFirst();
    }

    boolean writes() {
      return commands.stream().anyMatch(Action.Work::writes);
    }

    Wanted wanted() {
      return Wanted.allOf(commands.stream().map(work -> work.inSeries().orElseThrow()).toList());
    }

    @Override
    public void accept(KeyDraft draft) {
      replies = NotLoadedException.mapAll(commands, work -> replyOf(work, draft));
    }

    private static Reply replyOf(Action.Work work, KeyDraft draft) {
      AtomicLong replyBytes = new AtomicLong();
      Store step =
          work.store()
              .inStep(draft)
              .metered(bytes -> {
                if (replyBytes.addAndGet(bytes) > MAX_REPLY_BYTES) {
                  throw KeyTooLargeException.ofBytes();
                }
              });
      return step.requireTtl(
          draft, ErrorReplyException.replyUnlessRefused(() -> work.steps().apply(step)));
    }

    List<Reply> repliesAfter(Optional<OperationException> failure) {
      return failure
          .map(e ->
              Collections.nCopies(commands.size(), ErrorReplyException.ofAtomicWrite(e).reply()))
          .orElse(replies);
    }
  }

  /** A scan would return all fields in a step. */
  static boolean admits(Command.OfRecords command) {
    return !command.name().endsWith("scan") && !command.name().equals("rename");
  }

  /**
   * Returns how many of the first commands to {@link #run}, or 0 if it saves nothing. Never blocks.
   */
  public int lengthOf(Iterable<Action.Work> waiting) {
    Store first = waiting.iterator().next().store();
    if (isPublication(waiting.iterator().next())) {
      return (int)
          StreamSupport.stream(waiting.spliterator(), /* parallel= */ false)
              .takeWhile(work -> isPublication(work) && work.store().isSameAs(first))
              .count();
    }
    if (OrderedGets.isGet(waiting.iterator().next())) {
      return gets.lengthOf(waiting);
    }
    int keyLimit = first.records().hasOneReplica() ? maxKeys : 1;
    SequencedSet<Bytes> keys = new LinkedHashSet<>();
    int count = 0;
    int untilLastWrite = 0;
    for (Action.Work work : waiting) {
      if (work.inSeries().isEmpty()
          || work.keys().size() != 1
          || !work.store().isSameAs(first)
          || (count == 0 && !work.writes())) {
        break;
      }
      Bytes key = work.keys().getFirst();
      boolean continuesStep = count > 0 && keys.getLast().equals(key);
      if (!continuesStep
          && (keys.size() == keyLimit || first.database().isReserved(key) || !keys.add(key))) {
        break;
      }
      count++;
      untilLastWrite = work.writes() ? count : untilLastWrite;
    }
    return untilLastWrite > 1 && first.isKnownToHaveAtomicKeys() ? untilLastWrite : 0;
  }

  private static boolean isPublication(Action.Work work) {
    return work.steps() instanceof ChannelCommands.Publication;
  }

  private static List<Reply> publish(List<Action.Work> commands) {
    List<ChannelCommands.Publication> publications =
        commands.stream().map(work -> (ChannelCommands.Publication) work.steps()).toList();
    return commands
        .getFirst()
        .store()
        .broker()
        .publish(
            publications.stream().map(ChannelCommands.Publication::message).toList(),
            publications.getFirst().publisher());
  }

  /** Returns the replies of the first commands. The others have had no effect. Blocks. */
  public List<Reply> run(List<Action.Work> commands) {
    if (isPublication(commands.getFirst())) {
      return publish(commands);
    }
    if (OrderedGets.isGet(commands.getFirst())) {
      return gets.run(commands, MAX_REPLY_BYTES);
    }
    List<Step> steps = new ArrayList<>();
    for (Action.Work work : commands) {
      if (steps.isEmpty() || !steps.getLast().key().equals(work.keys().getFirst())) {
        steps.add(new Step());
      }
      steps.getLast().commands.add(work);
    }
    Store store = commands.getFirst().store();
    List<Optional<OperationException>> results =
        steps.size() == 1 ? runAlone(steps.getFirst(), store) : runTogether(steps, store);
    List<Reply> replies = new ArrayList<>();
    for (int i = 0; i < results.size(); i++) {
      // A read is sent as an update, which a full disk refuses.
      if (i < results.size() - 1 || results.get(i).isEmpty() || steps.get(i).writes()) {
        replies.addAll(steps.get(i).repliesAfter(results.get(i)));
      }
    }
    return replies;
  }

  private static List<Optional<OperationException>> runAlone(Step step, Store store) {
    try {
      store
          .records()
          .key(store.location(step.key()))
          .loading(step.wanted())
          .update(draft -> {
            step.accept(draft);
            return step;
          });
      return List.of(Optional.empty());
    } catch (OperationException e) {
      return e.kind() == OperationException.Kind.INVALID ? List.of() : List.of(Optional.of(e));
    } catch (ErrorReplyException
        | KeyTooLargeException
        | UnreadableValueException
        | DamagedSortedSetException _) {
      return List.of();
    }
  }

  private List<Optional<OperationException>> runTogether(List<Step> steps, Store store) {
    sender =
        sender
            .filter(known -> known.getKey().isSameAs(store))
            .or(() -> Optional.of(Map.entry(store, store.records().series())));
    UpdateSeries series = sender.orElseThrow().getValue();
    steps.forEach(step -> series.add(store.location(step.key()), step.wanted(), step));
    List<Optional<OperationException>> results = series.run();
    maxKeys = Math.max(MIN_KEYS, 2 * results.size());
    return results;
  }
}
