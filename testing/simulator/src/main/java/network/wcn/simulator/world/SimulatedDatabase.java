package network.wcn.simulator.world;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.disk.DiskBudget;
import network.wcn.domain.handler.BatchReader;
import network.wcn.domain.handler.DiskAdmission;
import network.wcn.domain.handler.ReplicaHandler;
import network.wcn.domain.handler.ReplicaStep;
import network.wcn.domain.instance.DatabaseInstance;
import network.wcn.domain.instance.DirectoryIdentity;
import network.wcn.domain.instance.OwnershipAnswer;
import network.wcn.domain.instance.OwnershipCheck;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.GcCutoff;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.Retention;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.reference.ReferenceRecords;
import network.wcn.domain.repair.DatabaseGc;
import network.wcn.domain.repair.RepairReply;
import network.wcn.domain.repair.RepairRequest;
import network.wcn.domain.replica.Replica;
import network.wcn.domain.replica.ReplicaEvent;
import network.wcn.domain.replica.ShardChange;
import network.wcn.domain.replication.GuardedWrite;
import network.wcn.domain.replication.ReplicaMessages;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.admission.FutureVersions;
import network.wcn.domain.replication.listing.KeyScan;
import network.wcn.domain.replication.reads.PageLimits;
import network.wcn.domain.replication.reads.StorageReads;
import network.wcn.domain.transfer.TransferRecord;
import network.wcn.domain.verified.SignatureCheck;

/**
 * Simulates one operator's database. It executes the steps of the production {@link
 * ReplicaHandler}, acknowledges writes once they are synced, and purges old records when it
 * compacts. A crash loses the writes that are not synced.
 *
 * <p>It can also behave like a {@link ReferenceDatabase}. The faults use its public methods to
 * crash it, fill its disk or make it lose data.
 */
public final class SimulatedDatabase {
  private static final int PAGE_BYTES = 1 << 16;
  private static final StorageResponse DONE = StorageResponse.of(Answer.Done.INSTANCE);
  private static final SignatureCheck SIGNATURES = new SignatureCheck(SimulatedSignatures.SCHEME);

  private final World world;
  public boolean runsReference;
  public final Clocks.Clock clock;
  public final SimulatedStore store;
  public final SimulatedDisk disk;
  public final SimulatedGc gc;
  private final ReplicaHandler handler;
  private final SimulatedWatches watches;
  private final List<Runnable> waitingForSync = new ArrayList<>();
  private final List<Guarded> undecided = new ArrayList<>();

  private Optional<TransferRecord> transferRecord = Optional.empty();
  private Replica replica = Replica.lacking(MissingShards.NONE);
  private DirectoryIdentity identity;
  private DatabaseInstance instance;
  private boolean isUp = true;
  private long downSinceNanos;
  private long copiedAtNanos = Long.MIN_VALUE;
  private long latestWriteSeconds;
  private boolean hasSlowSyncs;
  private OptionalLong suspendedSinceNanos = OptionalLong.empty();
  private long suspendedNanos;

  /** Counts crashes, so that a sync that was scheduled before a crash does not run. */
  private int incarnation;

  private record Guarded(GuardedWrite write, Consumer<StorageResponse> answer) {}

  public SimulatedDatabase(World world, boolean runsReference) {
    this.world = world;
    this.runsReference = runsReference;
    this.clock = world.clocks.newClock();
    this.store = new SimulatedStore(() -> this.runsReference);
    this.watches = new SimulatedWatches(world, this);
    store.whenChanged = watches::onChanged;
    this.disk = new SimulatedDisk(store::sizeBytes);
    this.gc = new SimulatedGc(world, this);
    int pageEntries = world.conditions.thresholds().pageEntries();
    StorageReads reads =
        new StorageReads(
            store,
            new PageLimits(pageEntries, PAGE_BYTES, pageEntries, /* hasWholePages= */ true),
            () -> replica.unreadableShards(),
            /* isOverdue= */ () -> false,
            () -> gc.status().gcHorizonSeconds());
    this.handler = new ReplicaHandler(reads, () -> replica.missing(), this::gcUnixSeconds);
    this.identity = DirectoryIdentity.adopted(clock.unixSeconds());
    this.instance = new DatabaseInstance(world.nextRunId(), identity, new IdentityFile());
    updateOwnershipStatus();
  }

  /** Replaces a database of the reference with ours, which inherits only its live records. */
  public void switchFromReference() {
    sync();
    compact();
    runsReference = false;
    replica = replica.on(new ReplicaEvent.Imported());
    gc.startInNewDirectory();
    world.wakeRepairs();
  }

  private final class IdentityFile implements DatabaseInstance.Disk {
    @Override
    public void markIncomplete() {
      loseData(/* wipesDisk= */ false);
    }

    @Override
    public boolean save(DirectoryIdentity next) {
      boolean hasRoom = disk.level() != DiskBudget.Level.NO_WRITES;
      identity = hasRoom ? next : identity;
      return hasRoom;
    }
  }

  OwnershipAnswer answer(OwnershipCheck check) {
    OwnershipAnswer answer = instance.answer(check, clock.unixSeconds(), world.nowMillis());
    updateOwnershipStatus();
    return answer;
  }

  private void updateOwnershipStatus() {
    replica = replica.on(new ReplicaEvent.OwnershipJudged(instance.standing()));
  }

  public Replica replica() {
    return replica;
  }

  /** Records a change of shards, and deletes their records if the change requires it. */
  void reassign(ShardChange change) {
    if (!runsReference) {
      replica = replica.on(new ReplicaEvent.Reassigned(change, clock.unixMicros()));
    }
    if (change.deletesRecords()) {
      delete(key -> change.shards().contains(ShardId.of(key.key())));
    }
  }

  /** Lets the record of the latest migration expire, as it does after 29 days. */
  public void expireTransferRecord() {
    transferRecord = Optional.empty();
  }

  /** Returns a copy of the database's directory, as a disk snapshot would. */
  public SimulatedDirectory snapshot() {
    return new SimulatedDirectory(
        export(/* filter= */ _ -> true),
        replica,
        transferRecord,
        identity,
        replica.provenance().roundOfRecords(gc.roundSeconds()));
  }

  public void restartOn(SimulatedDirectory directory) {
    crash();
    replaceBy(directory);
    restart();
  }

  /** Replaces some files by those of {@code older}. A running database is restarted for that. */
  public void damage(FileDamage damage, SimulatedDirectory older) {
    boolean wasUp = isUp;
    crash();
    if (damage.replacesRecords()) {
      store.delete(/* filter= */ _ -> true);
      loadIgnoringSpace(older.records());
      transferRecord = older.transferRecord();
    }
    replica = damage.reopen(replica, older.replica(), clock.unixMicros());
    if (wasUp) {
      restart();
    }
  }

  /** Replaces the database's contents with a backup, and marks it as incomplete. */
  public void restore(SimulatedDirectory backup) {
    replaceBy(
        new SimulatedDirectory(
            backup.records(),
            replica.on(new ReplicaEvent.Restored(clock.unixMicros(), backup.roundSeconds())),
            backup.transferRecord(),
            identity,
            backup.roundSeconds()));
  }

  /** Serves a request that is answered with the repair status. */
  RepairReply statusReply(RepairRequest request) {
    if (request instanceof RepairRequest.InheritLoss(long sinceUnixMicros) && !runsReference) {
      replica = replica.on(new ReplicaEvent.LossInherited(sinceUnixMicros));
    }
    RepairReply reply = gc.statusReply();
    return reply instanceof RepairReply.Status status
        ? status.withOrigin(replica.loss(), replica.provenance())
        : reply;
  }

  /** Forces the database online, so that it serves reads from the data that it has. */
  public void forceOnline() {
    replica = replica.on(new ReplicaEvent.Released());
  }

  private void replaceBy(SimulatedDirectory directory) {
    store.delete(/* filter= */ _ -> true);
    loadIgnoringSpace(directory.records());
    replica = directory.replica();
    transferRecord = directory.transferRecord();
    identity = directory.identity();
  }

  public boolean isUp() {
    return isUp;
  }

  /** Returns whether the operator's nodes have noticed that this database is down. */
  boolean isKnownDown() {
    return !isUp && world.nowNanos() - downSinceNanos > World.DETECTION_NANOS;
  }

  /** Stops the monotonic clock and the background work of this database's machine. */
  public void suspend() {
    GcCutoff _ = gc.tick();
    suspendedSinceNanos = OptionalLong.of(world.nowNanos());
  }

  public void resume() {
    suspendedNanos += world.nowNanos() - suspendedSinceNanos.orElse(world.nowNanos());
    suspendedSinceNanos = OptionalLong.empty();
  }

  boolean isSuspended() {
    return suspendedSinceNanos.isPresent();
  }

  long monotonicNanos() {
    return suspendedSinceNanos.orElse(world.nowNanos()) - suspendedNanos;
  }

  public void crash() {
    GcCutoff _ = gc.tick();
    isUp = false;
    downSinceNanos = world.nowNanos();
    incarnation++;
    store.crash();
    watches.crash();
    undecided.clear();
    waitingForSync.clear();
  }

  public void restart() {
    if (!isUp && !runsReference) {

      replica = FileDamage.NONE.reopen(replica, replica, clock.unixMicros());
      gc.restart();
      world.wakeRepairs();
      instance = new DatabaseInstance(world.nextRunId(), identity, new IdentityFile());
      updateOwnershipStatus();
    }
    isUp = true;
  }

  /** Records that data is copied from other operators. */
  void recordCopy() {
    copiedAtNanos = world.nowNanos();
  }

  DatabaseGc.Health health() {
    if (lacksAnyOf(ShardSet.ALL)) {
      return DatabaseGc.Health.INCOMPLETE;
    }
    return hasRoom() ? DatabaseGc.Health.OK : DatabaseGc.Health.DISK_FULL;
  }

  public boolean hasRoom() {
    return disk.level() == DiskBudget.Level.ALL_WRITES;
  }

  /** Returns whether the disk is full, and GC does not yet remove what expired in a downtime. */
  public boolean awaitsGcClockForSpace() {
    return !hasRoom() && gc.isClockBehind();
  }

  public boolean hasCopiedSince(long nanos) {
    return copiedAtNanos >= nanos;
  }

  /** Sets whether syncs take up to seconds instead of milliseconds. */
  public void setSlow(boolean isSlow) {
    hasSlowSyncs = isSlow;
  }

  /** Lets other files fill the disk completely, or removes them. */
  public void setDiskFull(boolean full) {
    if (full) {
      disk.keepAt(DiskBudget.Level.NO_WRITES);
    } else {
      disk.removeOtherFiles();
    }
  }

  public void serve(StorageRequest request, Consumer<StorageResponse> answer) {
    request
        .keyspaceVersion()
        .ifPresent(version -> replica = replica.on(new ReplicaEvent.RequestReceived(version)));
    execute(
        runsReference
            ? ReferenceDatabase.handle(request, handler.reads(), unixMillis())
            : handler.handle(request, unixMillis()),
        answer);
  }

  private long unixMillis() {
    store.maps.onTime(clock.unixSeconds());
    return clock.unixMicros() / 1_000;
  }

  private void execute(ReplicaStep step, Consumer<StorageResponse> answer) {
    switch (step) {
      case ReplicaStep.Reject(var refusal) -> answer.accept(StorageResponse.of(refusal));
      case ReplicaStep.CheckSignature check ->
          execute(check.next(SIGNATURES.mayStore(check.key(), check.record())), answer);
      case ReplicaStep.Respond(var response) -> answer.accept(response);
      case ReplicaStep.Read read ->
          answer.accept(read.answer(store, /* isOverdue= */ () -> false, unixMillis()));
      case ReplicaStep.Poll(var poll) -> watches.serve(poll, answer);
      case ReplicaStep.ScanKeys scan ->
          answer.accept(scan.answer(KeyScan.Records.of(store.content())));
      case ReplicaStep.Commit(var request, var key, var record) -> {
        if (write(key, record)) {
          afterSync(() -> answer.accept(responseTo(request, DONE)));
        } else {
          answer.accept(StorageResponse.of(Refusal.diskFull()));
        }
      }
      case ReplicaStep.CommitGuarded(var request, var write) ->
          decideInNextBatch(write, response -> answer.accept(responseTo(request, response)));
    }
  }

  /** Queues a merge for the next sync if it is needed, and returns false if there is no room. */
  private boolean write(RecordKey key, StoredRecord record) {
    DiskAdmission.Verdict verdict =
        runsReference
            ? ReferenceDatabase.verdictAt(disk.level())
            : admission(store::read).verdictOn(key, record);
    if (verdict == DiskAdmission.Verdict.STORE) {
      store.write(key, record);
      world.expirations.add(key, record);
    }
    return verdict != DiskAdmission.Verdict.REFUSE;
  }

  private void decideInNextBatch(GuardedWrite write, Consumer<StorageResponse> answer) {
    undecided.add(new Guarded(write, answer));
    scheduleSync();
  }

  /**
   * As in a real batch, a guarded write sees the guarded writes before it, but not the plain ones.
   */
  private void decideBatch() {
    BatchReader stored = new BatchReader(handler.reads().records());
    for (Guarded guarded : undecided) {
      GuardedWrite.Result result = admission(stored::read).admit(guarded.write.decide(stored));
      result
          .incoming()
          .forEach((key, incoming) -> {
            stored.add(key, incoming);
            store.write(key, incoming);
            world.expirations.add(key, incoming);
          });
      waitingForSync.add(() -> guarded.answer.accept(result.response()));
    }
    undecided.clear();
  }

  public long gcUnixSeconds() {
    return gc.tick().expirySeconds();
  }

  /** Answers a scan of the operator's own node at once. */
  ReplicaMetadata.OfFields scan(ReplicaRequest.ScanFields request) {
    long millis = clock.unixMicros() / 1_000;
    var step = (ReplicaStep.Read) handler.handle(ReplicaMessages.toWire(request, 0), millis);
    ReplicaReply reply = new ReplicaReply.Answered(step.answer(store, () -> false, millis));
    return (ReplicaMetadata.OfFields) reply.metadata().orElseThrow();
  }

  private DiskAdmission admission(Function<RecordKey, Optional<StoredRecord>> stored) {
    if (disk.level() != DiskBudget.Level.ALL_WRITES) {
      GcCutoff _ = gc.tick(); // A real database notices a full disk, however briefly it lasts.
    }
    return new DiskAdmission(disk.level(), stored);
  }

  private StorageResponse responseTo(ReplicaRequest request, StorageResponse response) {
    long now = clock.unixSeconds();
    latestWriteSeconds = Math.max(latestWriteSeconds, now);
    return !runsReference
            && response instanceof StorageResponse.Succeeded
            && FutureVersions.blocks(request, store, now, latestWriteSeconds)
        ? StorageResponse.of(FutureVersions.REFUSAL)
        : response;
  }

  private void afterSync(Runnable then) {
    waitingForSync.add(then);
    scheduleSync();
  }

  private void scheduleSync() {
    int incarnationAtStart = incarnation;
    world.after(
        hasSlowSyncs ? world.randomNanos(100_000, 4_000_000) : world.randomNanos(200, 3_000),
        () -> {
          if (incarnationAtStart == incarnation) {
            sync();
          }
        });
  }

  private void sync() {
    decideBatch();
    store.sync();
    List<Runnable> synced = List.copyOf(waitingForSync);
    waitingForSync.clear();
    synced.forEach(Runnable::run);
  }

  /**
   * Merges the copied records that the disk admits, and leaves out forged ones. Each record is
   * synced by itself, as if it were a batch of a long transfer.
   *
   * @return false if a record was refused for lack of space
   */
  public boolean load(List<ExportedRecord> records) {
    boolean hasStoredAll = true;
    for (ExportedRecord copied : records) {
      if (SIGNATURES.mayStore(copied.key(), copied.record())) {
        StoredRecord record =
            runsReference
                ? ReferenceDatabase.imported(copied.record(), clock.unixSeconds())
                : copied.record();
        hasStoredAll &= write(copied.key(), record);
        store.sync();
      }
    }
    sync();
    return hasStoredAll;
  }

  /** Merges records however full the disk is, as a restore or the setup of a test does. */
  public void loadIgnoringSpace(List<ExportedRecord> records) {
    records.stream()
        .filter(copied -> SIGNATURES.mayStore(copied.key(), copied.record()))
        .forEach(copied -> store.write(copied.key(), copied.record()));
    sync();
  }

  /** A record that is exported from one database to be loaded into another. */
  public record ExportedRecord(RecordKey key, StoredRecord record) {}

  /** Returns the records whose keys match {@code filter}, as far as our servers take them over. */
  public List<ExportedRecord> export(Predicate<RecordKey> filter) {
    return sent(filter).filter(this::isTakenOver).toList();
  }

  /** Returns the records that {@link #export} leaves out. */
  List<ExportedRecord> ambiguousDeletes(Predicate<RecordKey> filter) {
    return sent(filter).filter(each -> !isTakenOver(each)).toList();
  }

  private Stream<ExportedRecord> sent(Predicate<RecordKey> filter) {
    return store.content().entrySet().stream()
        .filter(entry -> filter.test(entry.getKey()))
        .map(entry -> new ExportedRecord(entry.getKey(), asReceived(entry.getValue())));
  }

  private boolean isTakenOver(ExportedRecord sent) {
    return !runsReference || !ReferenceRecords.isAmbiguousDelete(sent.record.header());
  }

  private StoredRecord asReceived(StoredRecord record) {
    return runsReference ? ReferenceDatabase.storedForm(record).record().orElseThrow() : record;
  }

  /**
   * Deletes the records whose keys match {@code filter}. A real database of the reference cannot do
   * that. For such a database, the simulation deletes only the values that are a day old, because a
   * later copy could otherwise bring deleted records back.
   */
  public void delete(Predicate<RecordKey> filter) {
    sync();
    store.delete(key -> filter.test(key) && (!runsReference || holdsOldValue(key)));
  }

  private boolean holdsOldValue(RecordKey key) {
    return store
        .readHeader(key)
        .filter(header ->
            header.kind() == PayloadKind.VALUE && Retention.isDayOld(header, clock.unixSeconds()))
        .isPresent();
  }

  /**
   * Marks the database as incomplete. With {@code wipesDisk}, also deletes all its data, as on a
   * new disk.
   */
  public void loseData(boolean wipesDisk) {
    if (wipesDisk) {
      store.delete(/* filter= */ _ -> true);
      transferRecord = Optional.empty();
      replica = Replica.created(clock.unixMicros());
      updateOwnershipStatus();
    } else {
      replica = replica.on(new ReplicaEvent.Lost(clock.unixMicros()));
    }
    recordCopy();
  }

  /** Returns whether this database may lack some of these shards. */
  public boolean lacksAnyOf(ShardSet shards) {
    return replica.missing().includesAnyOf(shards);
  }

  /** Merges the missing shards that a node reports, and returns the updated set. */
  MissingShards merge(MissingShards known) {
    if (!replica.hasNoMissingShards()) {
      recordCopy();
    }
    replica = replica.on(new ReplicaEvent.RebuildReported(known));
    return replica.missing();
  }

  /** Returns the migration progress that the operator's nodes have saved. */
  public Optional<TransferRecord> transferRecord() {
    return transferRecord;
  }

  /**
   * Saves the migration progress, unless a newer record is stored. A record from before a clock
   * correction is overwritten.
   */
  void save(TransferRecord record) {
    long soonNanos = clock.unixNanos() + World.SECOND;
    if (transferRecord
        .filter(stored -> stored.savedAt() >= record.savedAt() && stored.savedAt() < soonNanos)
        .isEmpty()) {
      transferRecord = Optional.of(record);
    }
  }

  /** Purges the records that GC allows, as a compaction does. */
  public void compact() {
    GcCutoff cutoff = gc.tick();
    long now = clock.unixSeconds();
    store.maps.onTime(now);
    if (runsReference) {
      store.flushAsReference();
    }
    store.compact((_, record) ->
        runsReference ? ReferenceDatabase.compacted(record, now) : compacted(record, cutoff));
  }

  private Optional<StoredRecord> compacted(StoredRecord record, GcCutoff cutoff) {
    return switch (cutoff.verdictOn(record.header())) {
      case KEEP -> Optional.of(record);
      case REMOVE -> Optional.empty();
      case DROP_PAYLOAD -> {
        RecordHeader header = Retention.withoutPayload(record.header());
        yield Optional.of(new StoredRecord(header, Bytes.empty()));
      }
    };
  }
}
