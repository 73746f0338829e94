package network.wcn.gateway.store;

import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Returns a later microsecond with each call, unless its source is set back. Thread-safe. */
final class UniqueClock {
  /** A larger step back is followed, because time would otherwise stand still for as long. */
  private static final long MAX_LEAD_MICROS = 1_000_000;

  private final InstantSource source;
  private final AtomicLong last = new AtomicLong();

  UniqueClock(InstantSource source) {
    this.source = source;
  }

  long nextUnixMicros() {
    return next(sourceMicros());
  }

  /** Returns the microsecond of the replicas' millisecond that is nearest to the source's time. */
  long nextUnixMicrosNear(long replicaUnixMillis) {
    return next(
        Math.clamp(sourceMicros(), replicaUnixMillis * 1_000, replicaUnixMillis * 1_000 + 999));
  }

  private long sourceMicros() {
    return ChronoUnit.MICROS.between(Instant.EPOCH, source.instant());
  }

  private long next(long now) {
    return last.updateAndGet(
        before -> before - now > MAX_LEAD_MICROS ? now : Math.max(now, before + 1));
  }
}
