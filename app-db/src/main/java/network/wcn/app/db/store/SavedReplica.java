package network.wcn.app.db.store;

import network.wcn.domain.instance.DatabaseInstance;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.replica.Replica;
import network.wcn.domain.replica.ReplicaEvent;
import network.wcn.domain.replica.ShardChange;
import network.wcn.port.storage.StoreException;
import network.wcn.port.time.WallClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a database's {@link Replica} state machine, which tracks the shards that the database lacks,
 * and keeps its state in the manifest. Thread-safe.
 */
public final class SavedReplica {
  private static final Logger log = LoggerFactory.getLogger(SavedReplica.class);

  private final ManifestFile manifest;
  private final WallClock clock;
  private final long lastUseBeforeOpening;

  SavedReplica(ManifestFile manifest, WallClock clock) {
    this.manifest = manifest;
    this.clock = clock;
    this.lastUseBeforeOpening = manifest.get().usedAtSeconds();
  }

  /** Returns when the database was last in use before it was opened, in Unix seconds. */
  public long lastUseBeforeOpening() {
    return lastUseBeforeOpening;
  }

  public Replica replica() {
    return manifest.get().replica();
  }

  /** Returns the shards that await a rebuild. */
  public MissingShards missingShards() {
    return replica().missing();
  }

  /** Returns how many shards are missing. */
  public int count() {
    return missingShards().shards().count();
  }

  /** Merges the missing shards that a node of the operator reports, and returns the updated set. */
  public MissingShards merge(MissingShards reported) {
    manifest.apply(new ReplicaEvent.RebuildReported(reported));
    return missingShards();
  }

  /**
   * Records that a read or write has arrived. Only the calls that change the state block on the
   * disk, and there are at most two of those.
   */
  public void noteRequest(long keyspaceVersion) {
    ReplicaEvent request = new ReplicaEvent.RequestReceived(keyspaceVersion);
    Replica before = replica();
    if (before.on(request).dataPhase() != before.dataPhase()) {
      manifest.apply(request);
    }
  }

  /** Records that the database gets records from after an accepted loss. Works on a full disk. */
  public void inheritLoss(long sinceUnixMicros) {
    manifest.apply(new ReplicaEvent.LossInherited(sinceUnixMicros));
  }

  /** Records the verdict of a node's ownership check. */
  public void noteStanding(DatabaseInstance.Standing standing) {
    manifest.apply(new ReplicaEvent.OwnershipJudged(standing));
  }

  /**
   * Records a change of shards. Call it before their records are deleted.
   *
   * @throws StoreException if a change that deletes records cannot be saved
   */
  public void reassign(ShardChange change) {
    ReplicaEvent event = new ReplicaEvent.Reassigned(change, clock.unixMicros());
    Replica before = replica();
    if (!before.on(event).missing().equals(before.missing())) {
      log.warn("The database has dropped shards that its operator holds; they will be rebuilt");
    }
    if (change.deletesRecords()) {
      applyDurably(event);
    } else {
      manifest.apply(event);
    }
  }

  /** Records that a node of the reference has delivered a shard of a migration. */
  public void noteReferenceTransfer() {
    manifest.apply(new ReplicaEvent.ReferenceDelivered());
  }

  /** Records that shards which a node of the reference has delivered were not stored whole. */
  public void noteLostReferenceTransfer(ShardSet shards) {
    manifest.apply(new ReplicaEvent.ReferenceDeliveryLost(shards, clock.unixMicros()));
  }

  /**
   * Durably marks all shards as missing, for example before an import writes its first record.
   *
   * @throws StoreException if that cannot be saved
   */
  public void markIncomplete() {
    applyDurably(new ReplicaEvent.Lost(clock.unixMicros()));
  }

  /**
   * Durably marks all shards as missing, although no write is known to be lost.
   *
   * @throws StoreException if that cannot be saved
   */
  public void distrust() {
    applyDurably(new ReplicaEvent.Distrusted(clock.unixMicros()));
  }

  /**
   * Marks all shards as missing after a long absence. Works on a full disk, because the next start
   * finds the same reason.
   */
  public void markAway() {
    manifest.apply(new ReplicaEvent.WasAway(clock.unixMicros()));
  }

  /**
   * Durably records that an import has copied everything.
   *
   * @throws StoreException if that cannot be saved
   */
  public void markComplete() {
    applyDurably(new ReplicaEvent.Imported());
  }

  /**
   * Forces the database online, so that it serves reads from the data that it has.
   *
   * @throws StoreException if that cannot be saved
   */
  public void release() {
    int shards = count();
    if (shards > 0) {
      applyDurably(new ReplicaEvent.Released());
      log.atWarn()
          .addKeyValue("shards", shards)
          .log(
              "The operator forced the database online with wcn db release: it serves reads"
                  + " from the data that it has");
    }
  }

  private void applyDurably(ReplicaEvent event) {
    manifest.changeDurably(saved -> saved.on(event));
  }
}
