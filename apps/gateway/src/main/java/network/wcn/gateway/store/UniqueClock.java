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

  /** Takes the millisecond from the replicas, as TTLs do, and the microsecond from the source. */
  long nextUnixMicrosNear(long replicaUnixMillis) {
    return next(replicaUnixMillis * 1_000 + sourceMicros() % 1_000);
  }

  private long sourceMicros() {
    return ChronoUnit.MICROS.between(Instant.EPOCH, source.instant());
  }

  private long next(long now) {
    return last.updateAndGet(
        before -> before - now > MAX_LEAD_MICROS ? now : Math.max(now, before + 1));
  }
}
