package network.wcn.app.base.lifecycle;

import java.time.Duration;
import java.util.Map;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.app.base.http.Readiness;
import network.wcn.app.base.log.StandardError;
import network.wcn.app.base.memory.RealMemoryBreaker;
import network.wcn.port.time.Ticker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a server until a signal ends it, and sets the exit status.
 *
 * <p>SIGTERM, SIGINT and SIGHUP shut it down cleanly; further signals do nothing. The status is 0
 * after a signal, 78 for wrong settings or a release that is too old, 86 if the machine's owner has
 * forbidden servers ({@link Lockdown}), and 1 if the server cannot start.
 */
public final class ServerProcess {
  private static final Logger log = LoggerFactory.getLogger(ServerProcess.class);

  private static final Duration LOCKDOWN_CHECK = Duration.ofSeconds(1);

  private ServerProcess() {}

  /** Assembles a server, and registers each of its parts with {@code lifecycle}. */
  @FunctionalInterface
  public interface Starter {
    void start(Lifecycle lifecycle, Readiness readiness);
  }

  /** Runs a server until a signal ends it. Does not return. */
  public static void run(Starter starter) {
    run(System.getenv(), starter);
  }

  /** Like {@link #run(Starter)}, but reads {@code LOCKDOWN_FILE} from {@code variables}. */
  public static void run(Map<String, String> variables, Starter starter) {
    // Also needed when a command starts the server: the shutdown hook must learn of the failure.
    EntryPoint.run(() -> serve(variables, starter));
  }

  private static void serve(Map<String, String> variables, Starter starter) {
    StandardError.queue();
    RealMemoryBreaker.ofProcess().install();
    Thread.setDefaultUncaughtExceptionHandler(ServerProcess::onUncaughtException);
    Readiness readiness = new Readiness();
    Lifecycle lifecycle = new Lifecycle(readiness, Ticker.system());
    Thread hook = new Thread(() -> shutDownAndHalt(lifecycle), "shutdown");
    Runtime.getRuntime().addShutdownHook(hook);
    try {
      Lockdown lockdown = Lockdown.from(variables);
      haltIfLockedDown(lockdown);
      // On a thread of its own, so that it also ends a server that is starting or draining.
      Thread.ofPlatform().name("lockdown").daemon().start(() -> watchLockdown(lockdown, lifecycle));
      starter.start(lifecycle, readiness);
      lifecycle.markServing();
      lifecycle.awaitClosed();
    } catch (RuntimeException e) {
      if (hook.isAlive()) {
        return; // A signal came while the server started: the hook closes its parts.
      }
      throw e;
    }
  }

  private static void watchLockdown(Lockdown lockdown, Lifecycle lifecycle) {
    while (!lifecycle.awaitClosed(LOCKDOWN_CHECK)) {
      haltIfLockedDown(lockdown);
    }
  }

  /** Ends the process at once if the machine is locked down. */
  private static void haltIfLockedDown(Lockdown lockdown) {
    if (lockdown.isOn()) {
      System.err.println("Error: " + lockdown.message());
      EntryPoint.halt(ExitStatus.LOCKED_DOWN);
    }
  }

  /**
   * Logs an uncaught exception. After an {@link Error}, such as running out of memory, the server's
   * state is unreliable, so the process halts and can be restarted.
   */
  private static void onUncaughtException(Thread thread, Throwable thrown) {
    try {
      log.atError()
          .addKeyValue("thread", thread.getName())
          .setCause(thrown)
          .log("A thread ended with an error");
    } finally {
      if (thrown instanceof Error) {
        EntryPoint.halt(ExitStatus.FAILED);
      }
    }
  }

  /**
   * The shutdown hook. Halts explicitly, because the JVM would otherwise exit with 128 + signal.
   */
  private static void shutDownAndHalt(Lifecycle lifecycle) {
    lifecycle.shutDown();
    EntryPoint.halt(EntryPoint.status());
  }
}
