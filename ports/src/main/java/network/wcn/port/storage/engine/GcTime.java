package network.wcn.port.storage.engine;

import network.wcn.domain.record.GcCutoff;
import network.wcn.domain.record.Retention;
import network.wcn.port.time.WallClock;

/**
 * The clock that a database server gives to its storage engine. Its plain time is safe for every
 * decision of GC. An engine that uses {@link RetentionClock#cutoff} instead also frees expired
 * payloads while another replica holds up tombstone GC.
 */
public interface GcTime extends WallClock {
  /** Returns how far GC may go now. */
  GcCutoff cutoff();

  @Override
  default long unixMicros() {
    long seconds = cutoff().tombstoneSeconds();
    return 1_000_000 * (seconds > 0 ? seconds : Retention.FORGET_NOTHING);
  }
}
