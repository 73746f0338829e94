package network.wcn.app.node.service.transfer;

import java.time.Duration;
import java.util.Optional;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;

/**
 * Tells a busy database from one that is down. Copied records can keep a healthy one from saving
 * the progress in time, and a starting one has yet to accept its node. Not thread-safe.
 */
final class DatabaseFailures {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final Ticker ticker;
  private Optional<Deadline> patientUntil = Optional.empty();

  DatabaseFailures(Ticker ticker) {
    this.ticker = ticker;
  }

  void answered() {
    patientUntil = Optional.empty();
  }

  /** Notes a call without an answer, and returns whether none has had one for 30 seconds. */
  boolean isDownAfterFailure() {
    patientUntil = patientUntil.or(() -> Optional.of(Deadline.after(ticker, PATIENCE)));
    return patientUntil.orElseThrow().hasPassed(ticker);
  }
}
