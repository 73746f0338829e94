package network.wcn.port.memory;

/** Holds {@link MemoryBreaker#ofProcess}. */
final class InstalledBreaker {
  @SuppressWarnings("NonFinalStaticField") // Like the heap that it guards, it is process-wide.
  static volatile MemoryBreaker current = MemoryBreaker.NONE;

  private InstalledBreaker() {}
}
