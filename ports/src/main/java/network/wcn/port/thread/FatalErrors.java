package network.wcn.port.thread;

/**
 * Reports errors of tasks that an executor runs; without this they would be lost.
 *
 * <p>After an error such as exhausted memory the state of the process is unknown. Servers exit when
 * one reaches the handler of uncaught exceptions.
 */
public final class FatalErrors {
  private FatalErrors() {}

  /** Returns {@code task}, whose errors also go to the thread's handler of uncaught exceptions. */
  public static Runnable reporting(Runnable task) {
    return () -> {
      try {
        task.run();
      } catch (Error e) {
        Thread thread = Thread.currentThread();
        thread.getUncaughtExceptionHandler().uncaughtException(thread, e);
        throw e;
      }
    };
  }
}
