package network.wcn.app.db.service;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.Retention;
import network.wcn.port.time.WallClock;

/**
 * Tells the storage engine the time by which it deletes old records. The machine's clock counts
 * only as far as writes confirm it, so that a wrong clock deletes nothing too early. Safe for use
 * by several threads.
 *
 * @see Retention#confirmedSeconds
 */
public final class ConfirmedClock implements WallClock {
  private final WallClock clock;
  private final AtomicLong newestWriteSeconds = new AtomicLong();
  private volatile BooleanSupplier isPaused = () -> false;

  public ConfirmedClock(WallClock clock) {
    this.clock = clock;
  }

  /** Lets nothing be deleted while {@code condition} holds. Call it before the first write. */
  void pauseWhile(BooleanSupplier condition) {
    isPaused = condition;
  }

  /** Notes a write. */
  void confirm(RecordVersion version) {
    long seconds = version.unixSeconds();
    if (seconds > newestWriteSeconds.get()
        && Retention.confirmsClock(seconds, clock.unixSeconds())) {
      newestWriteSeconds.accumulateAndGet(seconds, Math::max);
    }
  }

  @Override
  public long unixMicros() {
    long seconds = Retention.confirmedSeconds(clock.unixSeconds(), newestWriteSeconds.get());
    return 1_000_000 * (isPaused.getAsBoolean() ? Retention.FORGET_NOTHING : seconds);
  }
}
