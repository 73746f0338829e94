package network.wcn.simulator;

import java.util.NavigableMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.wcn.domain.record.GcCutoff;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.Retention;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.repair.DatabaseGc;
import network.wcn.domain.repair.GcState;
import network.wcn.domain.repair.GivenUpReplicas;
import network.wcn.domain.repair.RepairReply;
import network.wcn.domain.repair.RepairRequest;
import network.wcn.domain.repair.RepairScan;
import network.wcn.domain.replication.listing.KeyScan;

/** The part of a simulated database that takes part in full repair, and decides how far GC goes. */
final class SimulatedGc {
  private static final int SMALL_PAGE_RECORDS = 8;
  private static final int MAX_RECORDS_OF_SMALL_PAGES = 100;

  private final World world;
  private final SimulatedDatabase database;
  private DatabaseGc gc;
  private long startNanos;

  SimulatedGc(World world, SimulatedDatabase database) {
    this.world = world;
    this.database = database;
    this.gc = new DatabaseGc(GcState.lastUsedAt(database.clock.unixSeconds()), 1);
    this.startNanos = world.nowNanos();
  }

  /** Asks all databases that run. */
  static GivenUpReplicas givenUpIn(World world) {
    return new GivenUpReplicas(
        IntStream.range(0, world.operators.size())
            .boxed()
            .filter(slot -> world.operator(slot).database.isUp())
            .collect(
                Collectors.toMap(slot -> slot, slot -> world.operator(slot).database.gc.status())));
  }

  void restart() {
    restartWith(gc.state());
  }

  /** Does what an operator does who knows that the clock is right. */
  void trustClock() {
    restartWith(gc.state().trusting(world.clocks.unixSeconds()));
  }

  private void restartWith(GcState saved) {
    gc = new DatabaseGc(saved, gc.status().generation() + 1);
    startNanos = world.nowNanos();
  }

  /** Brings the state up to date, which a real database does every second while it runs. */
  GcCutoff tick() {
    if (!database.isUp()) {
      return GcCutoff.NONE;
    }
    long wall = database.clock.unixSeconds();
    // Clients write other records all the time.
    long confirmed = Retention.confirmedSeconds(wall, world.clocks.unixSeconds());
    return gc.tick(
        (world.nowNanos() - startNanos) / World.SECOND, wall, confirmed, database.health());
  }

  void noteCopy() {
    gc.noteCopy(database.clock.unixSeconds());
  }

  RepairReply.Status status() {
    GcCutoff _ = tick();
    return gc.status();
  }

  /** Leases are measured in {@code checkIns}, because an idle simulation makes few of them. */
  RepairReply serve(RepairRequest request, long checkIns) {
    if (database.isOfReference) {
      return new RepairReply.Unsupported();
    }
    DatabaseGc.Health health = status().health();
    if (health == DatabaseGc.Health.INCOMPLETE && !(request instanceof RepairRequest.CheckIn)) {
      return new RepairReply.Failed("its database is being rebuilt");
    }
    return switch (request) {
      case RepairRequest.GetStatus _, RepairRequest.Begin _ -> gc.status();
      case RepairRequest.CheckIn node -> gc.checkIn(node, checkIns);
      case RepairRequest.Hash hash -> scan().hash(hash);
      case RepairRequest.Read read -> scan().read(read);
      case RepairRequest.Store _ when health != DatabaseGc.Health.OK ->
          new RepairReply.Failed("the disk is full");
      case RepairRequest.Store(var rows) -> {
        database.load(
            rows.stream()
                .map(row -> new SimulatedDatabase.Copied(row.key(), row.record()))
                .toList());
        yield gc.status();
      }
      case RepairRequest.Rebuild _ -> {
        database.lose(false);
        yield status();
      }
      case RepairRequest.RepairNow _ -> throw new IllegalStateException("only commands send this");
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
