package network.wcn.port.storage.engine;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.GcCutoff;
import network.wcn.domain.record.Retention;
import network.wcn.port.time.WallClock;

/**
 * Provides the time for tombstone GC, and pauses GC while the machine's clock is wrong.
 *
 * <p>A wrong clock can make every record look expired. So the latest time ever seen is stored
 * beside the database, and nothing is purged while the clock is far behind it. Reads and writes do
 * not depend on this.
 *
 * <p>If the clock was once far ahead, {@link #now} allows no GC until the real time catches up, or
 * the file is deleted while the database is closed. In a server, {@link #cutoff} comes from the
 * {@link GcTime}, and has no such limit.
 */
public final class RetentionClock {
  /** The file that holds the latest time. */
  public static final String FILE = "CLOCK";

  private static final long SAVE_INTERVAL_SECONDS = 60;

  private final WallClock clock;
  private final Path file;
  private final AtomicLong latest;
  private volatile long lastSavedSeconds;

  private RetentionClock(WallClock clock, Path file, long latest) {
    this.clock = clock;
    this.file = file;
    this.latest = new AtomicLong(latest);
  }

  /** Loads the time that an earlier process saved in {@code directory}, if it is readable. */
  public static RetentionClock load(Path directory, WallClock clock) throws IOException {
    return new RetentionClock(clock, directory.resolve(FILE), savedSeconds(directory));
  }

  /** Returns the latest time that was saved in {@code directory}; 0 if none can be read. */
  public static long savedSeconds(Path directory) throws IOException {
    Path file = directory.resolve(FILE);
    String text = Files.exists(file) ? Files.readString(file, ISO_8859_1).strip() : "";
    return text.matches("[0-9]{1,12}") ? Long.parseLong(text) : 0;
  }

  /** Returns seconds since the Unix epoch, or {@link Retention#FORGET_NOTHING}. */
  public long now() {
    long now = clock.unixSeconds();
    return Retention.unlessSetBack(now, latest.accumulateAndGet(now, Math::max));
  }

  /** Returns how far GC may go now. This frees space sooner than {@link #now} does. */
  public GcCutoff cutoff() {
    long now = now();
    return clock instanceof GcTime time ? time.cutoff() : GcCutoff.at(now);
  }

  /** Returns how many seconds the clock is behind the latest second that was seen, usually 0. */
  public long secondsBehind() {
    long seconds =
        clock instanceof GcTime time ? time.cutoff().expirySeconds() : clock.unixSeconds();
    latest.accumulateAndGet(clock.unixSeconds(), Math::max);
    return seconds == Retention.FORGET_NOTHING ? 0 : Math.max(0, latest.get() - seconds);
  }

  /** Saves the time if that was not done for a minute; call it every second. */
  public void saveRegularly() {
    if (secondsBehind() == 0 && latest.get() - lastSavedSeconds >= SAVE_INTERVAL_SECONDS) {
      save();
    }
  }

  /** Saves the latest time for the next process. Losing the latest seconds does no harm. */
  public void save() {
    latest.accumulateAndGet(clock.unixSeconds(), Math::max);
    lastSavedSeconds = latest.get();
    try {
      FileTree.replace(file, Bytes.utf8(lastSavedSeconds + "\n"));
    } catch (IOException unused) {
      // For example a full disk. The next process starts from the time saved earlier.
    }
  }
}
