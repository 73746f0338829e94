package network.wcn.tck.storage;

/** Ends the test kit's child processes, in which an engine may have started non-daemon threads. */
final class ChildExit {
  private ChildExit() {}

  /** Makes the process print the cause and exit with status 1 if the calling thread throws. */
  static void onFailure() {
    Thread.currentThread()
        .setUncaughtExceptionHandler((_, failure) -> {
          try {
            failure.printStackTrace();
          } finally {
            Runtime.getRuntime().halt(1);
          }
        });
  }
}
