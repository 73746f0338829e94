package network.wcn.gateway.connection;

import static network.wcn.harness.Waiting.await;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import network.wcn.domain.Bytes;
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
    runner.finished(large, 1 << 20);
    runner.execute(large, 100, () -> started.add("second"));
    await().until(() -> threads.getLast().getState() == Thread.State.WAITING);
    List<Bytes> shrunk = List.of(Bytes.utf8("shrunk"));
    runner.finished(shrunk, 1 << 20);
    runner.finished(shrunk, 100);
    runner.execute(shrunk, 100, () -> started.add("small"));
    await().until(() -> started.equals(List.of("first", "small")));

    end.complete(true);
    await().until(() -> started.contains("second"));
  }
}
