package network.wcn.app.db.service;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import network.wcn.app.db.service.gc.GcService;
import network.wcn.app.db.store.FinalizedRelease;
import network.wcn.app.db.store.SavedReplica;
import network.wcn.domain.release.Release;
import network.wcn.domain.repair.GcState;
import network.wcn.domain.upgrade.GivenUpReplicas;
import network.wcn.port.time.WallClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops reads if peers of an earlier release may have {@linkplain GivenUpReplicas given up} this
 * database. Thread-safe.
 */
final class GivenUpCheck {
  private static final Logger log = LoggerFactory.getLogger(GivenUpCheck.class);

  private final GcService gc;
  private final FinalizedRelease finalized;
  private final SavedReplica replica;
  private final WallClock clock;

  /** Whether the present absence has stopped reads already. */
  private final AtomicBoolean hasReacted = new AtomicBoolean();

  GivenUpCheck(GcService gc, FinalizedRelease finalized, SavedReplica replica, WallClock clock) {
    this.gc = gc;
    this.finalized = finalized;
    this.replica = replica;
    this.clock = clock;
  }

  /** Only its nodes can tell a database of 0.7.0 that the network is in native mode. */
  void start() {
    GcState atStart = gc.state();
    Optional<Release> known = finalized.releases().finalized();
    long startSeconds = clock.unixSeconds();
    finalized.whenNative(() -> check(atStart, known, startSeconds));
  }

  /** A running database can be given up too, while it is partitioned or suspended. */
  void repeat() {
    GcState state = gc.state();
    if (finalized.isNative() && GivenUpReplicas.hasHadRound(state)) {
      check(state, finalized.releases().finalized(), clock.unixSeconds());
    }
  }

  private void check(GcState state, Optional<Release> known, long unixSeconds) {
    boolean mayBeGivenUp = GivenUpReplicas.mayBeGivenUp(state, known, unixSeconds);
    if (!hasReacted.getAndSet(mayBeGivenUp) && mayBeGivenUp) {
      log.warn(
          "This database has had no repair for six days, so it is rebuilt unless the other replicas were off too");
      replica.markAway();
    }
  }
}
