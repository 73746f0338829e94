package network.wcn.devnet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import network.wcn.tck.process.ChildProcess;

/** Sends Redis commands to gateways, and has Porcupine check the replies against a model. */
final class RedisHistory implements AutoCloseable {
  private static final Pattern PROGRESS = Pattern.compile("^\\d+ answered");

  private final ChildProcess checker;

  /** Starts a caller for each role. Without {@code roles}, the commands are random. */
  RedisHistory(String name, List<String> ports, String... roles)
      throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(GoProgram.build("redis-checker").toString());
    for (String role : roles) {
      builder.command().addAll(List.of("-role", role));
    }
    builder.command().add(GoProgram.RESULTS.resolve(name).toString());
    builder.command().addAll(ports);
    this.checker = ChildProcess.start(builder);
  }

  /** Waits for that many hundreds of replies from now on. */
  void awaitReplies(int hundreds) throws IOException, InterruptedException {
    while (checker.hasNextLine()) {
      var _ = checker.nextLine();
    }
    for (int i = 0; i < hundreds; i++) {
      var _ = checker.awaitLine(PROGRESS);
    }
  }

  /** Stops the callers, and returns {@link GoProgram#LEGAL} or {@link GoProgram#ILLEGAL}. */
  int check() throws IOException, InterruptedException {
    checker.tell("stop");
    int status = checker.awaitExit();
    List<String> report = checker.lines().stream().filter(PROGRESS.asPredicate().negate()).toList();
    report.forEach(System.out::println);
    assertThat(status)
        .as("the checker's status after %s", report)
        .isIn(GoProgram.LEGAL, GoProgram.ILLEGAL);
    return status;
  }

  boolean hasPrinted(Pattern line) {
    return checker.lines().stream().anyMatch(line.asPredicate());
  }

  @Override
  public void close() {
    checker.close();
  }
}
