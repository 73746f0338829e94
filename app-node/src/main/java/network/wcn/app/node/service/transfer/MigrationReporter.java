package network.wcn.app.node.service.transfer;

import java.time.Duration;
import java.util.Optional;
import network.wcn.app.base.http.Unready;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.transfer.MigrationStatus;
import network.wcn.port.time.Ticker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the progress of a migration or a rebuild, and keeps it for the status page. Any thread may
 * call {@link #progress}.
 */
final class MigrationReporter {

  private static final Logger log = LoggerFactory.getLogger(MigrationReporter.class);
  private static final Duration PROGRESS_LOG_INTERVAL = Duration.ofSeconds(30);

  private final Ticker ticker;
  private Optional<String> databaseProblem = Optional.empty();
  private Optional<PeerId> otherDriver = Optional.empty();
  private long copyingSinceNanos;
  private long progressLoggedNanos;
  private volatile MigrationProgress progress = MigrationProgress.NONE;

  MigrationReporter(Ticker ticker) {
    this.ticker = ticker;
  }

  MigrationProgress progress() {
    return progress;
  }

  void onOtherMigration() {
    progress = new MigrationProgress(progress.status(), 0, 0, Duration.ZERO, Optional.empty());
  }

  void onCopyingStarted() {
    copyingSinceNanos = ticker.nanos();
    progressLoggedNanos = copyingSinceNanos;
    databaseProblem = Optional.empty();
  }

  void setDatabaseProblem(Optional<String> problem) {
    databaseProblem = problem;
  }

  void publish(MigrationStatus status, Optional<ShardCopier> copier) {
    if (status.phase() == MigrationStatus.Phase.STANDING_BY
        && !status.otherDriver().equals(otherDriver)) {
      log.atWarn()
          .addKeyValue("node", status.otherDriver().get())
          .log(
              "Another node of this operator drives the migration; only one should hold the"
                  + " signing key. This node takes over if the other is silent for 30 s");
    }
    otherDriver = status.otherDriver();
    if (status.isViewUnconfirmed() && !progress.status().isViewUnconfirmed()) {
      log.atWarn()
          .addKeyValue("reason", status.problem().orElseThrow())
          .log("The cluster view is not confirmed");
    }
    if (!status.awaited().isEmpty() && !status.awaited().equals(progress.status().awaited())) {
      log.atWarn()
          .addKeyValue("slots", status.awaited())
          .log("The rebuild is waiting for operators that may hold the only copy of some records");
    }
    if (!status.lost().isEmpty() && !status.lost().equals(progress.status().lost())) {
      log.atError()
          .addKeyValue("slots", status.lost())
          .addKeyValue("advice", Unready.UNFILLED.advice())
          .log("Too many replicas have lost data; reads fail until their owners accept that");
    }
    progress =
        copier
            .map(activeCopier ->
                new MigrationProgress(
                    status,
                    activeCopier.records(),
                    activeCopier.bytes(),
                    Duration.ofNanos(ticker.nanos() - copyingSinceNanos),
                    databaseProblem))
            .orElseGet(() -> progress.with(status));
    copier.ifPresent(activeCopier -> logProgress(status, activeCopier));
  }

  private void logProgress(MigrationStatus status, ShardCopier activeCopier) {
    boolean isDue = ticker.nanos() - progressLoggedNanos >= PROGRESS_LOG_INTERVAL.toNanos();
    if (isDue && status.copied() < status.shards()) {
      progressLoggedNanos = ticker.nanos();
      log.atInfo()
          .addKeyValue("shards", status.copied())
          .addKeyValue("of", status.shards())
          .addKeyValue("records", activeCopier.records())
          .addKeyValue("bytes", activeCopier.bytes())
          .log("Copying shards");
    }
  }
}
