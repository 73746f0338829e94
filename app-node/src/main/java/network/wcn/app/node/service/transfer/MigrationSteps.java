package network.wcn.app.node.service.transfer;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import network.wcn.app.node.service.NodeAdapters;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.KeyspaceSchedule;
import network.wcn.domain.replica.ShardChange;
import network.wcn.domain.transfer.MigrationDriver;
import network.wcn.domain.transfer.TransferRecord;
import network.wcn.port.cluster.ChainException;
import network.wcn.port.cluster.ContractRefusedException;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.time.Ticker;
import network.wcn.wire.MalformedMessageException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs those steps of a {@link MigrationDriver} that call our own database or the contract, and
 * reports their outcome to it. No method blocks.
 */
final class MigrationSteps {

  private static final Logger log = LoggerFactory.getLogger(MigrationSteps.class);

  private final MigrationDriver driver;
  private final MigrationService.Parts parts;
  private final WorkerThreads workers;
  private final Ticker ticker;
  private final OwnShards ownShards;
  private final TransferRecords transferRecords;
  private final DatabaseFailures databaseFailures;

  MigrationSteps(MigrationDriver driver, MigrationService.Parts parts, WorkerThreads workers) {
    NodeAdapters adapters = parts.adapters();
    this.driver = driver;
    this.parts = parts;
    this.workers = workers;
    this.ticker = adapters.ticker();
    this.ownShards = new OwnShards(parts.database(), ticker);
    this.transferRecords =
        new TransferRecords(
            parts.database(),
            adapters.settings().chain().contract(),
            parts.operator()::id,
            adapters.clock(),
            ticker);
    this.databaseFailures = new DatabaseFailures(ticker);
  }

  void check(MissingShards known, Consumer<MissingShards> onAnswer) {
    runStep(() -> {
      MissingShards answer = ownShards.syncMissingShards(known).orElse(known);
      return () -> onAnswer.accept(answer);
    });
  }

  void load() {
    runStep(() -> {
      Optional<TransferRecord> found = transferRecords.load();
      return () -> driver.recordLoaded(found, nowUnixNanos());
    });
  }

  void save(TransferRecord record) {
    runStep(() -> {
      transferRecords.save(record);
      return () -> driver.recordSaved(nowUnixNanos());
    });
  }

  void announce(List<ShardChange> changes) {
    runStep(() -> {
      changes.forEach(ownShards::announce);
      return driver::announced;
    });
  }

  void dropShards(ShardChange change) {
    runStep(() -> {
      ownShards.dropShards(change);
      return () -> driver.shardsDropped(nowUnixNanos());
    });
  }

  void complete(long migration, ShardChange arrival) {
    boolean hasCopied = driver.status(nowUnixNanos()).shards() > 0;
    runStep(() -> {
      ownShards.announce(arrival);
      reportCompletion(migration, hasCopied);
      return () -> driver.completionAccepted(nowUnixNanos());
    });
  }

  /** Blocking work that may fail. Returns the callback that reports its success to the driver. */
  private interface Step {
    Runnable call() throws InterruptedException;
  }

  private void runStep(Step step) {
    workers.start(
        "migration-step",
        () -> {
          try {
            Runnable report = step.call();
            return () -> {
              databaseFailures.onSuccess();
              report.run();
            };
          } catch (LinkException e) {
            return () -> onDatabaseUnreachable(e);
          } catch (TransferException | MalformedMessageException e) {
            return failureReport(String.valueOf(e.getMessage()));
          } catch (ChainException e) {
            return failureReport("the contract cannot be reached: " + e.getMessage());
          } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return failureReport("interrupted");
          }
        });
  }

  private void onDatabaseUnreachable(LinkException fault) {
    if (databaseFailures.isDownAfterFailure()) {
      failureReport("the operator's database does not answer: " + fault.getMessage()).run();
    } else {
      log.atDebug().setCause(fault).log("The database is busy or starting; retrying");
      driver.stepFailed(
          "waiting for the operator's database, which is busy or starting", nowUnixNanos());
    }
  }

  private Runnable failureReport(String why) {
    return () -> {
      log.atWarn().addKeyValue("reason", why).log("A step of copying shards failed; retrying");
      driver.stepFailed(why, nowUnixNanos());
    };
  }

  private void reportCompletion(long migration, boolean hasCopied) {
    if (hasCopied) {
      // Empty shards send no records, but their source may have purged tombstones, so the
      // database must still be told that shards were copied.
      try (DatabaseWriter writer = new DatabaseWriter(parts.database(), parts.streams(), ticker)) {
        writer.sendEmptyTransfer();
      }
    }
    try {
      parts.contract().submit(new ContractCall.CompleteMigration(migration));
      log.atInfo().addKeyValue("migration", migration).log("The operator has all of its data");
    } catch (ContractRefusedException e) {
      // The migration ended or was aborted, or another node reported first. The next view
      // shows which.
      log.atInfo()
          .addKeyValue("reason", e.getMessage())
          .log("The contract no longer needs this operator to report completion of the migration");
    }
  }

  private long nowUnixNanos() {
    return KeyspaceSchedule.unixNanos(parts.adapters().clock().unixMicros());
  }
}
