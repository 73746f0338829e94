package network.wcn.gateway.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import network.wcn.client.OperationException;
import network.wcn.client.Pipeline;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.gateway.resp.Reply;
import network.wcn.gateway.store.Store;
import network.wcn.wire.encryption.UnreadableValueException;

/**
 * Answers consecutive {@code GET}s of one connection in two round trips, as if each had run after
 * the one before it. Not thread-safe.
 *
 * <p>It reads all keys together, and then all again. The values whose versions have not changed
 * were all current at one moment between the two reads. The first key that has changed, or is
 * missing and so has no version, ends the series.
 */
final class OrderedGets {
  /** Fewer commands take no more round trips when they run one by one. */
  private static final int MIN_KEYS = 3;

  private static final int MAX_KEYS = 32;

  /** How many commands run one by one after a series that has saved nothing. */
  private static final int PAUSE_COMMANDS = 16;

  /** Grows while series succeed, because the size of a value is unknown until it has been read. */
  private int maxKeys = MIN_KEYS;

  private int pausedCommands;

  static boolean isGet(Action.Work work) {
    return work.command().equals("get");
  }

  /** Returns how many of the first commands to {@link #run}, or 0 if it saves nothing. */
  int lengthOf(Iterable<Action.Work> waiting) {
    Store first = waiting.iterator().next().store();
    // A single machine has no round trips to save.
    if (!first.isKnownToHaveAtomicKeys() || first.records().hasOneReplica()) {
      return 0;
    }
    if (pausedCommands > 0) {
      pausedCommands--;
      return 0;
    }
    int count = 0;
    for (Action.Work work : waiting) {
      if (count == maxKeys
          || !isGet(work)
          || !work.store().records().equals(first.records())
          || work.store().database().isReserved(work.keys().getFirst())) {
        break;
      }
      count++;
    }
    return count < MIN_KEYS ? 0 : count;
  }

  /** Returns the replies of the first commands, each of at most {@code maxBytes}. Blocks. */
  List<Reply> run(List<Action.Work> commands, int maxBytes) {
    List<LiveRecord> first = readUntilMissing(commands, maxBytes);
    List<LiveRecord> second =
        first.size() < MIN_KEYS
            ? List.of()
            : readUntilMissing(commands.subList(0, first.size()), maxBytes);

    List<Reply> replies = new ArrayList<>();
    for (int i = 0; i < second.size() && second.get(i).equals(first.get(i)); i++) {
      replies.add(Reply.of(second.get(i).value()));
    }
    maxKeys = Math.clamp(2L * replies.size(), MIN_KEYS, MAX_KEYS);
    pausedCommands = replies.size() < MIN_KEYS ? PAUSE_COMMANDS : 0;
    return replies;
  }

  private static List<LiveRecord> readUntilMissing(List<Action.Work> commands, int maxBytes) {
    Pipeline call = commands.getFirst().store().records().pipeline();
    List<Supplier<Optional<LiveRecord>>> reads =
        commands.stream()
            .map(work -> call.get(work.store().storedString(work.keys().getFirst()).record()))
            .toList();
    try {
      call.run();
      return reads.stream()
          .map(read -> read.get().filter(found -> found.value().size() <= maxBytes))
          .takeWhile(Optional::isPresent)
          .map(Optional::orElseThrow)
          .toList();
    } catch (OperationException | UnreadableValueException _) {
      return List.of(); // The command that has failed reports this when it runs alone.
    }
  }
}
