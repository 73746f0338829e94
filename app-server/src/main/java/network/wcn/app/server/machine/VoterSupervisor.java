package network.wcn.app.server.machine;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import network.wcn.app.base.lifecycle.StartException;
import network.wcn.app.voter.VoterServer;
import network.wcn.port.thread.FatalErrors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a machine's voter, and starts it again after it has stopped by itself. A separate voter ends
 * its process then; here node and database go on serving.
 */
final class VoterSupervisor implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(VoterSupervisor.class);
  private static final Duration RESTART_PAUSE = Duration.ofSeconds(30);

  private final VoterServer server;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("voter-supervisor").daemon().factory());
  private volatile Part current = new Part("voter");

  @GuardedBy("this")
  private boolean isClosed;

  VoterSupervisor(VoterServer server) {
    this.server = server;
  }

  Part current() {
    return current;
  }

  /** Starts the voter for the first time, or throws {@link StartException}. */
  synchronized void start() {
    if (!isClosed) {
      current.start((lifecycle, readiness, ports) ->
          server.start(lifecycle, readiness, ports, () -> later(this::stopForNow, Duration.ZERO)));
    }
  }

  private synchronized void later(Runnable task, Duration delay) {
    if (!isClosed) {
      Future<?> _ =
          thread.schedule(FatalErrors.reporting(task), delay.toMillis(), TimeUnit.MILLISECONDS);
    }
  }

  private void stopForNow() {
    current.lifecycle.shutDown();
    log.atWarn()
        .addKeyValue("advice", "if the owner has removed this voter, delete voter.env and restart")
        .log(
            "The voter is started again in {} s; node and database go on",
            RESTART_PAUSE.toSeconds());
    later(this::restart, RESTART_PAUSE);
  }

  private synchronized void restart() {
    if (isClosed) {
      return;
    }
    current = new Part("voter");
    try {
      start();
    } catch (RuntimeException e) {
      log.error("The voter does not start", e);
      stopForNow();
    }
  }

  @Override
  public void close() {
    synchronized (this) {
      isClosed = true;
    }
    thread.shutdownNow();
    current.lifecycle.shutDown();
  }
}
