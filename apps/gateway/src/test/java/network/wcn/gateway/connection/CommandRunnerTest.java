package network.wcn.gateway.connection;

import static network.wcn.harness.Waiting.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import network.wcn.domain.Bytes;
import network.wcn.gateway.command.Action;
import network.wcn.gateway.lua.Script;
import network.wcn.gateway.scheduler.Caller;
import network.wcn.gateway.scheduler.ScriptJob;
import network.wcn.gateway.scheduler.ScriptScheduler;
import network.wcn.port.metrics.Metrics;
import org.junit.jupiter.api.Test;

class CommandRunnerTest {
  @Test
  void aReadOfALargeValueWaitsForALargeCommandWhileSmallOnesPass() {
    List<Thread> threads = new ArrayList<>();
    List<String> started = new CopyOnWriteArrayList<>();
    CompletableFuture<Boolean> end = new CompletableFuture<>();
    CommandRunner runner =
        new CommandRunner(task -> threads.add(Thread.startVirtualThread(task)), 1 << 20);
    runner.execute(
        List.of(),
        8 << 20,
        () -> {
          started.add("first");
          end.join();
        });
    await().until(() -> started.size() == 1);

    List<Bytes> large = List.of(Bytes.utf8("large"));
    runner.recordSize(large, 1 << 20);
    runner.execute(large, 100, () -> started.add("second"));
    await().until(() -> threads.getLast().getState() == Thread.State.WAITING);
    List<Bytes> shrunk = List.of(Bytes.utf8("shrunk"));
    runner.recordSize(shrunk, 1 << 20);
    runner.recordSize(shrunk, 100);
    runner.execute(shrunk, 100, () -> started.add("small"));
    await().until(() -> started.equals(List.of("first", "small")));

    end.complete(true);
    await().until(() -> started.contains("second"));
  }

  @Test
  void aLargeCommandDoesNotWaitForALargeScript() {
    CommandRunner runner = new CommandRunner(Thread::startVirtualThread, 1 << 20);
    ScriptJob job =
        new ScriptScheduler(() -> 0, () -> 0, Duration.ofSeconds(1), 1 << 20, 2, Metrics.none())
            .newJob(new Caller(Bytes.empty(), 1));
    CompletableFuture<Boolean> hasScriptStarted = new CompletableFuture<>();
    CompletableFuture<Boolean> hasCommandRun = new CompletableFuture<>();
    runner.start(
        workOf(job),
        8 << 20,
        new BufferBudget(1 << 20).open(),
        Runnable::run,
        _ -> {
          hasScriptStarted.complete(true);
          hasCommandRun.join();
        });
    hasScriptStarted.join();

    runner.execute(List.of(), 8 << 20, () -> hasCommandRun.complete(true));

    await().until(hasCommandRun::isDone);
  }

  @Test
  void aTransactionThatChangesItsLaneMidwayDoesNotDeadlockWithAScript() {
    Script.loadInterpreter();
    List<Thread> threads = new ArrayList<>();
    CommandRunner runner =
        new CommandRunner(task -> threads.add(Thread.startVirtualThread(task)), 512 << 10);
    ScriptScheduler scheduler =
        new ScriptScheduler(() -> 0, () -> 0, Duration.ofHours(1), 48 << 20, 2, Metrics.none());
    List<CompletableFuture<Boolean>> gates = new ArrayList<>();
    AtomicInteger finished = new AtomicInteger();
    for (boolean isTransaction : List.of(false, true)) {
      ScriptJob job = scheduler.newJob(new Caller(Bytes.empty(), gates.size()));
      CompletableFuture<Boolean> gate = new CompletableFuture<>();
      gates.add(gate);
      Supplier<Integer> large =
          () ->
              job.run(
                  new Script(Bytes.empty()),
                  meter -> {
                    meter.checkMemory(8 << 20);
                    return finished.incrementAndGet();
                  });
      runner.start(
          workOf(job),
          512 << 10,
          new BufferBudget(1 << 20).open(),
          Runnable::run,
          _ -> {
            gate.join();
            var _ = isTransaction ? job.repeat(large) : large.get();
          });
      await().until(() -> threads.getLast().getState() == Thread.State.WAITING);
    }

    gates.getFirst().complete(true);
    await().until(() -> threads.getFirst().getState() != Thread.State.RUNNABLE);
    gates.getLast().complete(true);

    await().until(() -> finished.get() == 2);
  }

  @SuppressWarnings("NullAway") // The runner does not look at the steps of a script.
  private static Action.Work workOf(ScriptJob job) {
    return new Action.Work(
        "eval", List.of(), Set.of(), true, null, null, null, Optional.of(job), Optional.empty());
  }
}
