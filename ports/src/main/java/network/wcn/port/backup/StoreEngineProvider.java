package network.wcn.port.backup;

import network.wcn.port.metrics.Metrics;
import network.wcn.port.time.WallClock;

/**
 * Adds a storage engine to the database server through a jar on the class path.
 *
 * <p>The server finds providers with {@link java.util.ServiceLoader}: a jar on its class path holds
 * the class, public and with a public constructor without parameters, and a file {@code
 * META-INF/services/network.wcn.port.backup.StoreEngineProvider} with the class's name in it.
 * {@code STORAGE_BACKEND} selects the engine, for the server and for its commands.
 *
 * <p>Settings may be read more than once in a process, each time by one thread and with a new
 * provider. Every provider that is found is instantiated and asked for its name; only the chosen
 * one is asked to {@link #read}. None of this may open a file, start a thread or wait: that begins
 * with {@link StoreEngine#open}. An exception that this interface does not name is a bug and ends
 * the process.
 */
public interface StoreEngineProvider {
  /**
   * Returns the value of {@code STORAGE_BACKEND} that selects this engine, ignoring case. It must
   * equal {@link StoreEngine#name}, which is recorded in backups. The name must be constant, unique
   * on the class path, and consist of lower-case letters, digits and hyphens.
   */
  String name();

  /**
   * Reads the engine's own settings, and reports any problems to {@code settings}.
   *
   * @param settings must not be used after this call returns
   * @return a factory for the configured engine. It is never called if any setting of the server is
   *     invalid
   */
  Maker read(EngineSettings settings);

  /** A factory for a configured engine. */
  @FunctionalInterface
  interface Maker {
    /**
     * Returns the engine, whose databases are directories with a file {@code FORMAT}, locked while
     * they are open, as {@link StoreEngine#open} says.
     *
     * @param keepHistory whether to disable background GC, leaving it to {@link
     *     network.wcn.port.storage.RecordStore#purge} ({@code STORAGE_KEEP_HISTORY})
     * @param clock the clock for expiry and {@link network.wcn.domain.record.Retention}
     * @param metrics for counters that outlive one open store. An open store reports its own
     *     through {@link network.wcn.port.storage.RecordStore#metrics}. Command-line tools discard
     *     metrics
     */
    StoreEngine make(boolean keepHistory, WallClock clock, Metrics metrics);
  }
}
