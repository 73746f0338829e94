package network.wcn.tck.storage;

import java.util.concurrent.atomic.AtomicLong;
import network.wcn.port.time.WallClock;

/** A clock that tests set, to see when a storage engine removes expired records. */
final class SettableClock implements WallClock {
  private final AtomicLong seconds;

  SettableClock(long unixSeconds) {
    seconds = new AtomicLong(unixSeconds);
  }

  void set(long unixSeconds) {
    seconds.set(unixSeconds);
  }

  @Override
  public long unixMicros() {
    return seconds.get() * 1_000_000;
  }
}
