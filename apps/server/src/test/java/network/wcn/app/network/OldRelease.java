package network.wcn.app.network;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A checkout of an earlier release. It is taken from Git's history and builds itself at first use,
 * unless {@code -Dwcn.old=PREFIX} names built checkouts, such as {@code PREFIX0.6.0}.
 */
record OldRelease(Path checkout) {
  private static final Path PROJECT = Path.of("../..").toAbsolutePath().normalize();

  static OldRelease of(String version, String commit) throws IOException {
    String prefix = System.getProperty("wcn.old");
    if (prefix != null) {
      return new OldRelease(Path.of(prefix + version));
    }
    Path checkout = PROJECT.resolve(".build/releases/checkout-" + version);
    if (Files.notExists(checkout.resolve("wcn"))) {
      Files.createDirectories(checkout);
      String _ =
          run(new ProcessBuilder(
                      "bash",
                      "-c",
                      "set -o pipefail; git archive $0 | tar -x -C \"$1\"",
                      commit,
                      checkout.toString())
                  .directory(PROJECT.toFile()))
              .done();
    }
    return new OldRelease(checkout);
  }

  ProcessBuilder command(String words) {
    ProcessBuilder command = new ProcessBuilder(checkout.resolve("wcn").toString());
    command.command().addAll(List.of(words.split(" ", -1)));
    command.environment().put("JAVA_HOME", System.getProperty("java.home"));
    command.environment().put("WCN_JAVA_OPTS", "-XX:TieredStopAtLevel=1");
    return command;
  }

  /** Runs a command to its end. The result's output includes the errors. */
  Commands.Result run(String words) throws IOException {
    return run(command(words));
  }

  private static Commands.Result run(ProcessBuilder command) throws IOException {
    Process process = command.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Commands.Result(process.onExit().join().exitValue(), output, "");
  }
}
