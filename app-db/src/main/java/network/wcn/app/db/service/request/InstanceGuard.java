package network.wcn.app.db.service.request;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import network.wcn.app.base.http.Readiness;
import network.wcn.app.base.http.Unready;
import network.wcn.app.db.store.IdentityFile;
import network.wcn.app.db.store.SavedReplica;
import network.wcn.domain.instance.DatabaseInstance;
import network.wcn.domain.instance.DirectoryIdentity;
import network.wcn.domain.instance.DirectoryOwner;
import network.wcn.domain.instance.OwnershipAnswer;
import network.wcn.domain.instance.OwnershipCheck;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.replica.ReplicaPhase;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.storage.StoreException;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a database from serving with a wrong or outdated directory, or as a duplicate instance.
 * Runs the {@link DatabaseInstance} state machine on the directory, and shows its verdict in {@code
 * /health/ready}. Thread-safe.
 */
public final class InstanceGuard {
  private static final Logger log = LoggerFactory.getLogger(InstanceGuard.class);

  private final IdentityFile file;
  private final SavedReplica missing;
  private final Readiness readiness;
  private final WallClock clock;
  private final Ticker ticker;
  private final Metrics.Counter outdated;

  @GuardedBy("this")
  private final DatabaseInstance instance;

  /**
   * Begins a run (one lifetime of the database server) in {@code directory}, which is open but has
   * not been used yet.
   *
   * @throws StoreException if its identity cannot be read, or a copied directory cannot be marked
   *     as incomplete
   */
  public InstanceGuard(
      Path directory,
      SavedReplica missing,
      Readiness readiness,
      Metrics metrics,
      WallClock clock,
      Ticker ticker) {
    this.file = new IdentityFile(directory);
    this.missing = missing;
    this.readiness = readiness;
    this.clock = clock;
    this.ticker = ticker;
    this.outdated = metrics.counter("wcn_db_outdated_directory");
    DirectoryIdentity identity = identityAtStart();
    boolean _ = save(identity);
    this.instance =
        new DatabaseInstance(new SecureRandom().nextLong(1, Long.MAX_VALUE), identity, new Disk());
    missing.noteStanding(instance.standing());
  }

  private DirectoryIdentity identityAtStart() {
    return switch (file.read()) {
      case IdentityFile.Content.Absent() ->
          DirectoryIdentity.adopted(missing.lastUseBeforeOpening());
      case IdentityFile.Content.Damaged(String reason) -> {
        markIncomplete("its file IDENTITY.json is damaged: " + reason);
        yield DirectoryIdentity.adopted(clock.unixSeconds());
      }
      case IdentityFile.Content.Intact(DirectoryIdentity identity, boolean isCopy) -> {
        if (isCopy) {
          markIncomplete("it is a copy, and wcn db adopt was not run on it");
        }
        yield identity;
      }
    };
  }

  private void markIncomplete(String reason) {
    if (missing.count() < ShardId.COUNT) {
      outdated.increment();
      log.atWarn()
          .addKeyValue("reason", reason)
          .log(
              "The directory may lack acknowledged writes: it serves no reads until it is"
                  + " rebuilt from other replicas");
    }
    missing.markIncomplete();
  }

  private boolean save(DirectoryIdentity identity) {
    try {
      file.write(identity);
      return true;
    } catch (IOException e) {
      // StoreHealth reports a disk that refuses writes.
      log.atDebug().setCause(e).log("The directory's identity cannot be saved");
      return false;
    }
  }

  private final class Disk implements DatabaseInstance.Disk {
    @Override
    public void markIncomplete() {
      InstanceGuard.this.markIncomplete(
          "the operator has used a different directory since this one was last in use");
    }

    @Override
    public boolean save(DirectoryIdentity identity) {
      return InstanceGuard.this.save(identity);
    }
  }

  /**
   * Answers a node's ownership check. Blocks on disk I/O.
   *
   * @throws StoreException if the disk fails
   */
  synchronized OwnershipAnswer answer(OwnershipCheck check) {
    try {
      file.owner().ifPresent(instance::setOwner);
    } catch (StoreException fault) {
      log.atDebug().setCause(fault).log("The directory's identity cannot be read again");
    }
    Optional<DirectoryOwner> before = instance.owner();
    try {
      OwnershipAnswer answer = instance.answer(check, clock.unixSeconds(), nowMillis());
      if (!answer.owner().equals(before)) {
        log.atInfo()
            .addKeyValue("owner", answer.owner().orElseThrow())
            .log("The directory is now bound to its network and operator");
      }
      return answer;
    } finally {
      missing.noteStanding(instance.standing());
      updateReadiness();
    }
  }

  /**
   * Returns the refusal for a request that names the run {@code claimedRun}, or empty to serve it.
   * Never blocks.
   */
  Optional<Refusal> refusal(OptionalLong claimedRun) {
    return missing.replica().refusalAtDatabase(claimedRun, nowMillis());
  }

  /** Updates the server's readiness. */
  public void updateReadiness() {
    ReplicaPhase phase = missing.replica().phase(nowMillis());
    updateReadiness(
        Unready.WRONG_DIRECTORY,
        phase == ReplicaPhase.WRONG_OWNER,
        "The directory belongs to a different network or operator than the nodes, so it is not served");
    updateReadiness(
        Unready.TWIN_DATABASE,
        phase == ReplicaPhase.DUPLICATE,
        "Duplicate instance: another database of this operator is in use, so this one refuses requests");
  }

  private void updateReadiness(Unready reason, boolean applies, String message) {
    if (applies && !readiness.reasons().contains(reason)) {
      log.atError().addKeyValue("advice", reason.advice()).log(message);
    }
    readiness.set(reason, applies);
  }

  private long nowMillis() {
    return TimeUnit.NANOSECONDS.toMillis(ticker.nanos());
  }
}
