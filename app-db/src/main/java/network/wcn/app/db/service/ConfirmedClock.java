package network.wcn.app.db.service;

import java.util.concurrent.atomic.AtomicLong;
import network.wcn.domain.record.GcCutoff;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.Retention;
import network.wcn.port.storage.engine.GcTime;
import network.wcn.port.time.WallClock;

/**
 * Tells the storage engine how far GC may go. The machine's clock counts only as far as writes
 * confirm it, and {@link GcService} limits it further. Thread-safe.
 *
 * @see Retention#confirmedSeconds
 */
public final class ConfirmedClock implements GcTime {
  private final WallClock clock;
  private final AtomicLong newestWriteSeconds = new AtomicLong();
  private volatile GcCutoff limit = GcCutoff.at(Long.MAX_VALUE);

  public ConfirmedClock(WallClock clock) {
    this.clock = clock;
  }

  /** Lets GC go no further than {@code cutoff}. Call it before the first write. */
  void limitTo(GcCutoff cutoff) {
    limit = cutoff;
  }

  /** Notes a write. A version from the future says nothing about the time, and is not kept. */
  void confirm(RecordVersion version) {
    long now = clock.unixSeconds();
    long seconds = version.unixSeconds();
    long newest = newestWriteSeconds.get();
    if (Retention.confirmsClock(seconds, now)
        && (seconds > newest || !Retention.confirmsClock(newest, now))) {
      newestWriteSeconds.set(seconds);
    }
  }

  long confirmedSeconds() {
    return Retention.confirmedSeconds(clock.unixSeconds(), newestWriteSeconds.get());
  }

  @Override
  public GcCutoff cutoff() {
    GcCutoff allowed = limit;
    return new GcCutoff(
        Math.min(confirmedSeconds(), allowed.expirySeconds()), allowed.tombstoneSeconds());
  }
}
