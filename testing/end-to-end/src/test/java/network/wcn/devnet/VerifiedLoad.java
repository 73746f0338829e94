package network.wcn.devnet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.cli.Main;

/**
 * Runs {@code wcn bench --verify} again and again while a test changes a network. No operation may
 * fail or get a wrong answer.
 */
final class VerifiedLoad implements AutoCloseable {
  /** Loads that run at the same time need keys of their own, and the seed is a part of each key. */
  private static final AtomicLong SEEDS = new AtomicLong();

  private final CountDownLatch hasStored = new CountDownLatch(1);
  private final CountDownLatch hasRun = new CountDownLatch(1);
  private final CompletableFuture<Void> runs;
  private volatile boolean isOver;

  /** Returns once the first run has stored its records, and makes its operations. */
  VerifiedLoad(TestDevnet network, String... options) throws InterruptedException {
    List<String> words =
        new ArrayList<>(List.of("bench", "--verify", "--keys", "5", "--fields", "5"));
    words.addAll(List.of("--config", network.devnet().network().file().toString()));
    words.addAll(List.of(options));
    runs = CompletableFuture.runAsync(() -> repeat(words), task -> Thread.ofPlatform().start(task));
    hasStored.await();
  }

  private void repeat(List<String> words) {
    try {
      while (!isOver) {
        run(
            Stream.concat(
                    words.stream(), Stream.of("--seed", String.valueOf(SEEDS.incrementAndGet())))
                .toArray(String[]::new));
        hasRun.countDown();
      }
    } finally {
      hasStored.countDown();
      hasRun.countDown();
    }
  }

  private void run(String... words) {
    StringWriter told =
        new StringWriter() {
          @Override
          public void flush() {
            if (toString().contains("stored ")) {
              hasStored.countDown();
            }
          }
        };
    PrintWriter writer = new PrintWriter(told, true);
    int status = Main.commandLine(words).setOut(writer).setErr(writer).execute(words);
    System.out.println(String.join(" ", words) + "\n" + told);
    assertEquals(ExitStatus.DONE, status, told::toString);
    // The last column of a row counts its errors.
    assertTrue(
        Pattern.compile(" mix .* 0\nwrong answers: 0\n").matcher(told.toString()).find(),
        told::toString);
  }

  /** Waits until the first run has ended. */
  void awaitFirstRun() throws InterruptedException {
    hasRun.await();
  }

  /** Waits for the end of the present run, and fails if any run has. */
  @Override
  public void close() {
    isOver = true;
    runs.join();
  }
}
