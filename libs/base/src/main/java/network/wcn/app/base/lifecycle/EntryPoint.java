package network.wcn.app.base.lifecycle;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.app.base.environment.ConfigurationException;
import network.wcn.app.base.environment.StandardOutput;
import network.wcn.app.base.input.InputException;
import network.wcn.app.base.log.StandardError;

/**
 * Runs the body of a {@code main} method. Whatever it throws, the process prints the cause and
 * exits with a non-zero status, even if non-daemon threads are running.
 *
 * <p>This class uses no logger, because logging may be what failed to load.
 */
public final class EntryPoint {
  /** How long shutdown hooks may run after a failure. A half-started component may never close. */
  private static final Duration CLEANUP_TIMEOUT = Duration.ofSeconds(30);

  private static final AtomicBoolean hasFailed = new AtomicBoolean();
  private static volatile int status = ExitStatus.DONE;

  private EntryPoint() {}

  /** Runs {@code program}, and returns only if it throws nothing. */
  public static void run(Runnable program) {
    run(program, CLEANUP_TIMEOUT);
  }

  /**
   * Shuts a running server down cleanly, as if its program had thrown {@code failure}. Does not
   * block.
   */
  public static void fail(RuntimeException failure) {
    if (!hasFailed.getAndSet(true)) {
      Thread.ofPlatform().name("failure").start(() -> exit(failure, CLEANUP_TIMEOUT));
    }
  }

  static void run(Runnable program, Duration cleanupTimeout) {
    try {
      StandardOutput.connect();
      program.run();
    } catch (Throwable failure) {
      exit(failure, cleanupTimeout);
    }
  }

  private static void exit(Throwable failure, Duration cleanupTimeout) {
    status = ExitStatus.FAILED;
    try {
      status = report(failure, System.err);
      StandardError.flush();
      // System.exit waits for the shutdown hooks without a time limit.
      Thread.ofPlatform().name("exit").start(() -> System.exit(status));
      boolean _ =
          Thread.interrupted(); // An interrupt that caused the failure must not skip the cleanup.
      Thread.sleep(cleanupTimeout);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      halt(status);
    }
  }

  /** Returns the status for a shutdown hook that halts the JVM: 0 unless the program has failed. */
  static int status() {
    return status;
  }

  /** Flushes the log and ends the process without running shutdown hooks. */
  static void halt(int exitStatus) {
    try {
      StandardError.flush();
    } finally {
      Runtime.getRuntime().halt(exitStatus);
    }
  }

  /** Writes why a program failed as plain text and returns the exit status. */
  static int report(Throwable failure, PrintStream out) {
    return switch (failure) {
      case ConfigurationException problems -> {
        out.println("Error: " + problems.getMessage());
        yield ExitStatus.WRONG_SETTINGS;
      }
      case TooOldException _ -> {
        out.println("Error: " + failure.getMessage());
        yield ExitStatus.WRONG_SETTINGS;
      }
      case StartException _ -> {
        out.println("Error: " + failure.getMessage());
        printCauses(failure, out);
        yield ExitStatus.FAILED;
      }
      default -> {
        out.println("Error: " + failure);
        failure.printStackTrace(out);
        yield ExitStatus.FAILED;
      }
    };
  }

  private static void printCauses(Throwable failure, PrintStream out) {
    if (failure.getCause() == null) {
      return;
    }
    out.println();
    out.println("Caused by:");
    for (Throwable cause = failure.getCause(); cause != null; cause = cause.getCause()) {
      out.println(
          "    "
              + (cause instanceof IOException files
                  ? InputException.describe(files)
                  : Objects.requireNonNullElse(cause.getMessage(), cause.toString())));
    }
  }
}
