package network.wcn.gateway.store;

import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Returns a later microsecond with each call, unless its source is set back. Thread-safe. */
final class UniqueClock {
  /** A larger step back is followed, because time would otherwise stand still for as long. */
  private static final long MAX_LEAD_MICROS = 1_000_000;

  /** How old the replicas' time in a draft usually is, at most. */
  private static final long MAX_DRAFT_AGE_MICROS = 50_000;

  private final InstantSource source;
  private final AtomicLong last = new AtomicLong();

  UniqueClock(InstantSource source) {
    this.source = source;
  }

  long nextUnixMicros() {
    return next(sourceMicros());
  }

  /** Takes the millisecond from the replicas if the source disagrees with them, as TTLs do. */
  long nextUnixMicrosNear(long replicaUnixMillis) {
    long own = sourceMicros();
    long ofReplicas = replicaUnixMillis * 1_000;
    boolean agrees = own >= ofReplicas && own <= ofReplicas + MAX_DRAFT_AGE_MICROS;
    return next(agrees ? own : ofReplicas + own % 1_000);
  }

  private long sourceMicros() {
    return ChronoUnit.MICROS.between(Instant.EPOCH, source.instant());
  }

  private long next(long now) {
    return last.updateAndGet(
        before -> before - now > MAX_LEAD_MICROS ? now : Math.max(now, before + 1));
  }
}
