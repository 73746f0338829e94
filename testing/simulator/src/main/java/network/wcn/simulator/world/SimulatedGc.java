package network.wcn.simulator.world;

import java.util.NavigableMap;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.record.GcCutoff;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.repair.DatabaseGc;
import network.wcn.domain.repair.GcClock;
import network.wcn.domain.repair.GcState;
import network.wcn.domain.repair.RepairReply;
import network.wcn.domain.repair.RepairRequest;
import network.wcn.domain.repair.RepairScan;
import network.wcn.domain.replication.listing.KeyScan;

/** The part of a simulated database that serves full repair and determines the GC horizon. */
public final class SimulatedGc {
  private static final int SMALL_PAGE_RECORDS = 8;
  private static final int MAX_RECORDS_OF_SMALL_PAGES = 100;

  private final World world;
  private final SimulatedDatabase database;
  private DatabaseGc gc;
  private long startNanos;
  private long newestWriteSeconds;

  SimulatedGc(World world, SimulatedDatabase database) {
    this.world = world;
    this.database = database;
    this.gc = new DatabaseGc(GcState.lastUsedAt(database.clock.unixSeconds()), 1);
    this.startNanos = database.monotonicNanos();
  }

  void restart() {
    restartWith(gc.state());
  }

  /** Starts with the state of a directory that is empty, or comes from a backup. */
  public void startInNewDirectory() {
    restartWith(GcState.lastUsedAt(database.clock.unixSeconds()));
  }

  long roundSeconds() {
    return gc.status().history().roundSeconds();
  }

  boolean supportsFullRepair() {
    return !database.runsReference;
  }

  /** Returns whether the database reports having caught up, for the keyspace that is in force. */
  public boolean isCaughtUpInView() {
    RepairReply.Status status = status();
    ContractView view = world.chain.view();
    return status.isCaughtUp()
        && status.history().keyspaceVersion() == view.keyspaceVersion()
        && status.history().isMigrating() == view.migration().isRunning();
  }

  /** Returns whether status commands would show the replica as ready. */
  public boolean isReady() {
    return supportsFullRepair() ? isCaughtUpInView() : database.health() == DatabaseGc.Health.OK;
  }

  /** Returns whether GC still waits before it accepts a downtime or a clock jump. */
  boolean isClockBehind() {
    GcCutoff _ = tick();
    return gc.state().clock().jumpSeconds() > 0;
  }

  /** Makes GC trust the current time, like {@code wcn db compact --trust-clock}. */
  public void trustClock() {
    restartWith(gc.state().withTrustedTime(world.clocks.unixSeconds()));
  }

  private void restartWith(GcState saved) {
    gc = new DatabaseGc(saved, gc.status().generation() + 1);
    startNanos = database.monotonicNanos();
  }

  /** Brings the state up to date, which a real database does every second while it runs. */
  GcCutoff tick() {
    if (!database.isUp() || database.isSuspended()) {
      return GcCutoff.NONE;
    }
    // Assume that clients write other records all the time, which confirms the clock.
    RecordVersion written = new RecordVersion(world.clocks.unixNanos() / 1_000);
    long now = database.clock.unixSeconds();
    newestWriteSeconds = GcClock.newestWrite(newestWriteSeconds, written, now);
    long uptimeSeconds = (database.monotonicNanos() - startNanos) / World.SECOND;
    return gc.tick(
        uptimeSeconds, now, newestWriteSeconds, database.health(), world.chain.isFinalized());
  }

  public RepairReply.Status status() {
    GcCutoff _ = tick();
    return gc.status();
  }

  /** Returns the reply to a status request, which even an incomplete database answers. */
  RepairReply statusReply() {
    return supportsFullRepair() ? status() : new RepairReply.Unsupported();
  }

  /**
   * Serves a repair request. Leases are measured in {@code checkIns} instead of time, because an
   * idle simulation makes few check-ins.
   */
  RepairReply serve(RepairRequest request, long checkIns) {
    if (!supportsFullRepair()) {
      return new RepairReply.Unsupported();
    }
    DatabaseGc.Health health = status().health();
    if (health == DatabaseGc.Health.INCOMPLETE
        && !(request instanceof RepairRequest.CheckIn
            || request instanceof RepairRequest.GetStatus)) {
      return new RepairReply.Failed("its database is being rebuilt");
    }
    return switch (request) {
      case RepairRequest.GetStatus _, RepairRequest.Begin _ -> gc.status();
      case RepairRequest.CheckIn node -> gc.checkIn(node, checkIns);
      case RepairRequest.Hash hash -> scan().hash(hash);
      case RepairRequest.Read read -> scan().read(read);
      case RepairRequest.Store(var rows) ->
          database.load(
                  rows.stream()
                      .map(row -> new SimulatedDatabase.ExportedRecord(row.key(), row.record()))
                      .toList())
              ? gc.status()
              : new RepairReply.Failed("the disk is full");
      case RepairRequest.RepairNow _, RepairRequest.InheritLoss _, RepairRequest.GetMissed _ ->
          throw new IllegalStateException("no simulated node sends " + request);
    };
  }

  private RepairScan scan() {
    NavigableMap<RecordKey, StoredRecord> records = database.store.content();
    return new RepairScan(
        KeyScan.Records.of(records),
        records.size() <= MAX_RECORDS_OF_SMALL_PAGES
            ? SMALL_PAGE_RECORDS
            : RepairScan.PAGE_RECORDS);
  }
}
