package network.wcn.app.node.service.membership;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import javax.inject.Inject;
import javax.inject.Singleton;
import network.wcn.app.base.http.Readiness;
import network.wcn.app.base.http.Unready;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.replication.admission.PeerClocks;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects that this node's clock is wrong, using the times that other operators' nodes report with
 * their heartbeats. While the clock is wrong, the node neither serves clients nor changes data on
 * its own initiative, because it would misjudge which records have expired. Thread-safe.
 */
@Singleton
public final class ClockCheck {
  private static final Logger log = LoggerFactory.getLogger(ClockCheck.class);

  private final WallClock clock;
  private final Ticker ticker;
  private final Readiness readiness;

  @GuardedBy("this")
  private final PeerClocks peers = new PeerClocks();

  private volatile Verdict verdict = new Verdict(0, false);

  /**
   * A cached result, valid while the wall clock's offset from the ticker is {@code startSeconds}.
   */
  private record Verdict(long startSeconds, boolean isWrong) {}

  @Inject
  public ClockCheck(WallClock clock, Ticker ticker, Readiness readiness, Metrics metrics) {
    this.clock = clock;
    this.ticker = ticker;
    this.readiness = readiness;
    metrics.gauge("wcn_node_clock_behind_seconds", this::secondsBehind);
  }

  private synchronized double secondsBehind() {
    return peers.millisBehind(clock.unixMicros() / 1_000, tickerMillis()) / 1_000.0;
  }

  private long tickerMillis() {
    return TimeUnit.NANOSECONDS.toMillis(ticker.nanos());
  }

  /**
   * Records the time that a node of another operator has just reported. Its reply has taken up to
   * {@code roundTrip}, so only a difference that this cannot explain counts.
   */
  public synchronized void onTime(
      ClusterView view, OperatorId operator, long unixMillis, Duration roundTrip) {
    long theirsNow =
        Math.clamp(
            clock.unixMicros() / 1_000,
            unixMillis,
            Math.max(unixMillis, unixMillis + roundTrip.toMillis()));
    PeerClocks.votingSlot(view, operator)
        .ifPresent(slot -> peers.onTime(slot, theirsNow, tickerMillis()));
    update();
  }

  /** Returns whether the clock is known to be wrong. */
  public boolean isWrong() {
    Verdict last = verdict;
    return last.startSeconds == startSeconds() ? last.isWrong : update();
  }

  /** Returns the wall clock's offset from the ticker, which changes when the clock is set. */
  private long startSeconds() {
    return clock.unixSeconds() - tickerMillis() / 1_000;
  }

  private synchronized boolean update() {
    long startSeconds = startSeconds();
    boolean wasWrong = verdict.isWrong;
    boolean isWrong = peers.isOwnWrong(clock.unixMicros() / 1_000, tickerMillis());
    verdict = new Verdict(startSeconds, isWrong);
    if (isWrong != wasWrong) {
      readiness.set(Unready.CLOCK_WRONG, isWrong);
      if (isWrong) {
        log.atError()
            .addKeyValue("seconds_behind", secondsBehind())
            .log("This machine's clock differs from the other operators' clocks; synchronize it");
      } else {
        log.info("This machine's clock is in sync again");
      }
    }
    return isWrong;
  }
}
