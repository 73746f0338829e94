package network.wcn.gateway.connection;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import network.wcn.gateway.command.Action;
import network.wcn.gateway.command.CommandSeries;
import network.wcn.gateway.resp.Reply;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets the commands of one connection take effect in their order. Each starts when the one before
 * it has finished, unless they can form a {@link CommandSeries}. Runs on the connection's event
 * loop.
 */
final class SerialOrder {
  private static final Logger log = LoggerFactory.getLogger(SerialOrder.class);

  /**
   * A command that has not started.
   *
   * @param mayJoinSeries whether it is small, and the connection has had no outage
   * @param end takes its reply if it has run in a series, in place of {@code start}
   */
  record Entry(
      Action.Work work, BooleanSupplier mayJoinSeries, Runnable start, Consumer<Reply> end) {}

  private final Executor loop;
  private final CommandRunner workers;
  private final CommandSeries series = new CommandSeries();
  private final Deque<Entry> waiting = new ArrayDeque<>();
  private int runningCount;

  /** How many commands run alone next, because a series has failed at them. */
  private int aloneCount;

  SerialOrder(Executor loop, CommandRunner workers) {
    this.loop = loop;
    this.workers = workers;
  }

  void add(Entry entry) {
    waiting.add(entry);
    if (runningCount == 0 && entry.work.writes()) {
      // Let the rest of a pipeline arrive.
      runningCount = 1;
      loop.execute(this::finish);
    } else {
      startNext();
    }
  }

  /** Records that a command has finished. */
  void finish() {
    runningCount--;
    startNext();
  }

  private void startNext() {
    if (runningCount > 0 || waiting.isEmpty()) {
      return;
    }
    runningCount = 1;
    boolean isAlone =
        aloneCount > 0 || waiting.size() == 1 || !waiting.element().mayJoinSeries.getAsBoolean();
    int length =
        isAlone
            ? 0
            : series.lengthOf(() ->
                waiting.stream()
                    .takeWhile(entry -> entry.mayJoinSeries.getAsBoolean())
                    .map(Entry::work)
                    .iterator());
    if (length == 0) {
      aloneCount = Math.max(0, aloneCount - 1);
      waiting.remove().start.run();
      return;
    }
    List<Action.Work> commands = waiting.stream().limit(length).map(Entry::work).toList();
    workers.execute(
        List.of(),
        /* requestBytes= */ 0,
        () -> {
          List<Reply> replies = repliesOf(commands);
          loop.execute(() -> onSeries(commands, replies));
        });
  }

  private List<Reply> repliesOf(List<Action.Work> commands) {
    try {
      return series.run(commands);
    } catch (RuntimeException e) {
      log.error("A series of commands failed", e);
      return Collections.nCopies(
          commands.size(), new Reply.Failure("UNKNOWN the gateway has failed; its log says why"));
    }
  }

  private void onSeries(List<Action.Work> commands, List<Reply> replies) {
    List<Action.Work> left = commands.subList(replies.size(), commands.size());
    aloneCount =
        (int) left.stream().takeWhile(work -> work.keys().equals(left.getFirst().keys())).count();
    runningCount += replies.size();
    replies.forEach(reply -> waiting.remove().end.accept(reply));
    finish();
  }
}
