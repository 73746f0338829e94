package network.wcn.harness.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * One JVM that runs test classes with JUnit's console launcher.
 *
 * @param module the working directory
 * @param reports where JUnit's reports and the output of the tests go
 * @param timeout after which the JVM and all its child processes are killed; zero for no limit
 */
record Fork(
    Path module,
    List<String> javaOptions,
    Tier tier,
    List<String> classes,
    Path reports,
    Duration timeout) {
  private static final Duration THREAD_DUMP_TIMEOUT = Duration.ofSeconds(30);

  Path output() {
    return reports.resolve("output.txt");
  }

  /** Runs the tests. A JVM that hangs, crashes or exits early counts as one more failure. */
  Results run() throws IOException, InterruptedException {
    Files.createDirectories(reports);
    Process jvm =
        new ProcessBuilder(command())
            .directory(module.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output().toFile())
            .start();
    jvm.getOutputStream().close();
    if (!timeout.isZero() && !jvm.waitFor(timeout)) {
      Path threads = dumpThreads(jvm);
      List<ProcessHandle> descendants = jvm.descendants().toList();
      jvm.destroyForcibly().waitFor();
      descendants.forEach(ProcessHandle::destroyForcibly);
      return failure(
          "was killed after %d s; its threads are in %s".formatted(timeout.toSeconds(), threads));
    }
    int status = jvm.waitFor();
    Results results = Results.read(reports);
    boolean hasFinished = Files.exists(reports.resolve("TEST-junit-jupiter.xml"));
    if (hasFinished && (status == 0 || results.hasFailures())) {
      return results;
    }
    return results.plus(
        failure("ended unexpectedly with status %d; see %s".formatted(status, output())));
  }

  private Results failure(String what) {
    return Results.failure(module.toString(), "The test JVM " + what);
  }

  private List<String> command() {
    List<String> command = new ArrayList<>(List.of(jdkProgram("java")));
    command.addAll(javaOptions);
    command.addAll(
        List.of(
            "org.junit.platform.console.ConsoleLauncher",
            "execute",
            "--disable-banner",
            "--disable-ansi-colors",
            "--details=testfeed",
            "--include-classname=.*",
            "--reports-dir=" + reports.toAbsolutePath()));
    command.addAll(tier.tagOptions());
    classes.forEach(name -> command.add("--select-class=" + name));
    return command;
  }

  private Path dumpThreads(Process jvm) throws IOException, InterruptedException {
    Path file = reports.resolve("threads.txt");
    Process jcmd =
        new ProcessBuilder(jdkProgram("jcmd"), Long.toString(jvm.pid()), "Thread.print")
            .redirectErrorStream(true)
            .redirectOutput(file.toFile())
            .start();
    if (!jcmd.waitFor(THREAD_DUMP_TIMEOUT)) {
      jcmd.destroyForcibly();
    }
    return file;
  }

  private static String jdkProgram(String name) {
    return Path.of(System.getProperty("java.home"), "bin", name).toString();
  }
}
