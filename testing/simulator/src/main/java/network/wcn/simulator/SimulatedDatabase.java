package network.wcn.simulator;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import network.wcn.domain.Bytes;
import network.wcn.domain.instance.Claim;
import network.wcn.domain.instance.ClaimAnswer;
import network.wcn.domain.instance.DatabaseInstance;
import network.wcn.domain.instance.DirectoryIdentity;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.GcCutoff;
import network.wcn.domain.record.OldValues;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.Retention;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.repair.DatabaseGc;
import network.wcn.domain.replica.Replica;
import network.wcn.domain.replica.ReplicaEvent;
import network.wcn.domain.replica.ShardChange;
import network.wcn.domain.replication.GuardedWrite;
import network.wcn.domain.replication.RequestTrailer;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.admission.FutureVersions;
import network.wcn.domain.replication.admission.RequestLimits;
import network.wcn.domain.replication.comparison.ShardPage;
import network.wcn.domain.replication.conditional.Acceptor;
import network.wcn.domain.replication.conditional.LocalDecision;
import network.wcn.domain.replication.listing.KeyScan;
import network.wcn.domain.replication.reads.PageLimits;
import network.wcn.domain.replication.reads.StorageReads;
import network.wcn.domain.transfer.TransferRecord;
import network.wcn.domain.verified.SignatureCheck;
import network.wcn.domain.verified.SignedWrite;

/**
 * Simulates one operator's database: merges records, answers writes once they are synced, and
 * forgets expired records.
 *
 * <p>It can also behave like a database of the reference. Then it keeps one version for the value
 * and the expiration together, and forgets records as soon as they are deleted or expired.
 */
final class SimulatedDatabase {
  private static final PageLimits SMALL_PAGES = new PageLimits(4, 1 << 16);

  private static final Refusal FULL = Refusal.internal("the database's disk is full");
  private static final SignatureCheck SIGNATURES = new SignatureCheck(SimulatedSignatures.SCHEME);

  private final World world;
  final boolean isOfReference;
  final Clocks.Clock clock;
  final SimulatedStore store;
  final SimulatedGc gc;
  private final StorageReads reads;
  private final List<Runnable> waitingForSync = new ArrayList<>();
  private Optional<TransferRecord> transferRecord = Optional.empty();
  private Replica replica = Replica.lacking(MissingShards.NONE);
  private DirectoryIdentity identity;
  private DatabaseInstance instance;
  private boolean up = true;
  private long downSinceNanos;
  private long copiedAtNanos = Long.MIN_VALUE;
  private long latestWriteSeconds;
  private boolean slow;
  private boolean isFull;
  private int incarnation;

  SimulatedDatabase(World world, boolean isOfReference) {
    this.world = world;
    this.isOfReference = isOfReference;
    this.clock = world.clocks.ofProcess();
    this.store =
        new SimulatedStore(isOfReference ? SimulatedDatabase::newer : SimulatedDatabase::merged);
    this.gc = new SimulatedGc(world, this);
    this.reads =
        new StorageReads(
            store,
            SMALL_PAGES,
            () -> replica.unreadable(),
            () -> false,
            _ -> true,
            () -> gc.status().forgottenBySeconds());
    this.identity = DirectoryIdentity.adopted(clock.unixSeconds());
    this.instance = new DatabaseInstance(world.nextRun(), identity, new Disk());
    noteStanding();
  }

  private final class Disk implements DatabaseInstance.Disk {
    @Override
    public void markIncomplete() {
      lose(false);
    }

    @Override
    public boolean save(DirectoryIdentity next) {
      identity = isFull ? identity : next;
      return !isFull;
    }
  }

  ClaimAnswer answer(Claim claim) {
    ClaimAnswer answer = instance.answer(claim, clock.unixSeconds(), world.nowMillis());
    noteStanding();
    return answer;
  }

  private void noteStanding() {
    replica = replica.on(new ReplicaEvent.ClaimJudged(instance.standing()));
  }

  Replica replica() {
    return replica;
  }

  /** Notes a change of shards, and deletes their records if it says so. */
  void reassign(ShardChange change) {
    if (!isOfReference) {
      replica = replica.on(new ReplicaEvent.Reassigned(change, clock.unixMicros()));
    }
    if (change.deletesRecords()) {
      forget(key -> change.shards().contains(ShardId.of(key.key())));
    }
  }

  /** Lets the record of the latest migration expire, as it does after 29 days. */
  void expireTransferRecord() {
    transferRecord = Optional.empty();
  }

  SimulatedDirectory snapshot() {
    return new SimulatedDirectory(export(_ -> true), replica, transferRecord, identity);
  }

  void restartOn(SimulatedDirectory directory) {
    crash();
    replaceBy(directory);
    restart();
  }

  /** Puts a backup in the place of what this database has. */
  void restore(SimulatedDirectory backup) {
    Replica before = replica;
    replaceBy(backup);
    replica = before.on(new ReplicaEvent.Lost(clock.unixMicros()));
  }

  /** Votes with what it has. */
  void release() {
    replica = replica.on(new ReplicaEvent.Released());
  }

  private void replaceBy(SimulatedDirectory directory) {
    store.forget(_ -> true);
    load(directory.records());
    replica = directory.replica();
    transferRecord = directory.transferRecord();
    identity = directory.identity();
  }

  boolean isUp() {
    return up;
  }

  /** Returns whether the operator's nodes have noticed that this database is down. */
  boolean isKnownDown() {
    return !up && world.nowNanos() - downSinceNanos > World.DETECTION_NANOS;
  }

  void crash() {
    GcCutoff _ = gc.tick();
    up = false;
    downSinceNanos = world.nowNanos();
    incarnation++;
    store.crash();
    waitingForSync.clear();
  }

  void restart() {
    if (!up && !isOfReference) {

      gc.restart();
      world.wakeRepairs();
      instance = new DatabaseInstance(world.nextRun(), identity, new Disk());
      noteStanding();
    }
    up = true;
  }

  /** Notes that records of other operators come, who may have forgotten more. */
  void noteCopy() {
    copiedAtNanos = world.nowNanos();
    gc.noteCopy();
  }

  DatabaseGc.Health health() {
    if (lacks(ShardSet.ALL)) {
      return DatabaseGc.Health.INCOMPLETE;
    }
    return isFull ? DatabaseGc.Health.DISK_FULL : DatabaseGc.Health.OK;
  }

  boolean hasCopiedSince(long nanos) {
    return copiedAtNanos >= nanos;
  }

  /** Lets every sync take long from now on, or no longer. */
  void slowDown(boolean slowly) {
    slow = slowly;
  }

  /** Refuses every write from now on, as on a full disk, or no longer. */
  void fill(boolean full) {
    isFull = full;
  }

  void serve(StorageRequest request, Consumer<StorageResponse> answer) {
    if (request.isExtension() && isOfReference) {
      answer.accept(StorageResponse.of(new Answer.Expires(Optional.empty())));
      return;
    }
    switch (request.operation()) {
      case Operation.RecordRead read
          when request.trailer().orElse(null) instanceof RequestTrailer.Ballot ballot -> {
        Acceptor acceptor =
            new Acceptor(read.recordKey(), ballot, reads, clock.unixMicros() / 1_000);
        (isFull ? Optional.of(FULL) : acceptor.refusal(clock.unixSeconds()))
            .map(StorageResponse::of)
            .ifPresentOrElse(answer, () -> serve(acceptor, answer));
      }
      case Operation.CompareAndSet _ when isFull ->
          answer.accept(StorageResponse.of(LocalDecision.DECLINED));
      case Operation.CompareAndSet write
          when request.trailer().orElse(null) instanceof RequestTrailer.Read asked ->
          serve(
              new LocalDecision(write, reads, asked.nowUnixSeconds(), clock.unixMicros() / 1_000),
              answer);
      case Operation.ListKeys list
          when request.trailer().orElse(null) instanceof RequestTrailer.Read asked ->
          answer.accept(
              KeyScan.answer(
                  list,
                  KeyScan.Records.of(store.content()),
                  () -> replica.missing(),
                  asked.nowUnixSeconds()));
      case Operation.Extension other ->
          throw new IllegalStateException(other + " is for a coordinator");
      case Operation.Read read -> {
        Optional<RequestTrailer.Read> asked =
            isOfReference
                ? Optional.empty()
                : request.trailer().map(RequestTrailer.Read.class::cast);
        StorageResponse response =
            isOfReference
                ? reads.answer(read, asked, clock.unixSeconds())
                : reads.answerAt(read, asked, clock.unixMicros() / 1_000);
        answer.accept(response);
      }
      case Operation.Write _ when isFull -> answer.accept(StorageResponse.of(FULL));
      case Operation.Write write -> {
        Optional<Refusal> refusal = RequestLimits.checkAtDatabase(request, clock.unixSeconds());
        if (refusal.isPresent() && !isOfReference) {
          answer.accept(StorageResponse.of(refusal.get()));
          return;
        }
        Optional<StoredRecord> incoming = isOfReference ? write.incoming() : request.incoming();
        if (incoming
            .filter(record -> !SIGNATURES.mayStore(write.recordKey(), record))
            .isPresent()) {
          answer.accept(StorageResponse.of(SignatureCheck.NOT_SIGNED));
          return;
        }
        if (write.namespace().isVerified() && incoming.isPresent()) {
          serve(new SignedWrite(write.recordKey(), incoming.get()), answer);
          return;
        }
        incoming.ifPresent(record -> store.write(write.recordKey(), record));
        waitingForSync.add(() -> answer.accept(responseTo(request)));
        scheduleSync();
      }
    }
  }

  private StorageResponse responseTo(StorageRequest request) {
    long now = clock.unixSeconds();
    latestWriteSeconds = Math.max(latestWriteSeconds, now);
    return !isOfReference && FutureVersions.blocks(request, store, now, latestWriteSeconds)
        ? StorageResponse.of(FutureVersions.REFUSAL)
        : StorageResponse.of(Answer.Done.INSTANCE);
  }

  private void serve(GuardedWrite write, Consumer<StorageResponse> answer) {
    waitingForSync.add(() -> answer.accept(store.apply(write)));
    scheduleSync();
  }

  /** Tells what this database holds of a part of a shard. */
  ShardPage page(ShardPage.Request request) {
    ShardPage.Builder page = new ShardPage.Builder(request);
    for (Map.Entry<RecordKey, StoredRecord> entry : store.content().entrySet()) {
      if (ShardId.of(entry.getKey().key()).equals(request.shard())
          && !page.add(entry.getKey(), entry.getValue())) {
        break;
      }
    }
    return page.build();
  }

  private void scheduleSync() {
    int now = incarnation;
    world.after(
        slow ? world.micros(100_000, 4_000_000) : world.micros(200, 3_000),
        () -> {
          if (now == incarnation) {
            sync();
          }
        });
  }

  private void sync() {
    store.sync();
    List<Runnable> synced = List.copyOf(waitingForSync);
    waitingForSync.clear();
    synced.forEach(Runnable::run);
  }

  /** Merges what was copied from other replicas, and answers once it is on disk. */
  void load(List<Copied> records) {
    records.stream()
        .filter(copied -> SIGNATURES.mayStore(copied.key(), copied.record()))
        .forEach(copied -> store.write(copied.key(), copied.record()));
    sync();
  }

  /** A record on its way to an operator that joins. */
  record Copied(RecordKey key, StoredRecord record) {}

  /** Returns what this database holds of some keys. */
  List<Copied> export(Predicate<RecordKey> which) {
    return store.content().entrySet().stream()
        .filter(entry -> which.test(entry.getKey()))
        .map(entry -> new Copied(entry.getKey(), entry.getValue()))
        .toList();
  }

  /**
   * Removes what is there of some keys. A database of the reference cannot. With the old values
   * that it keeps, no copy can rule out that a deleted one comes back: so these alone are removed.
   */
  void forget(Predicate<RecordKey> which) {
    sync();
    store.forget(key -> which.test(key) && (!isOfReference || holdsOldValue(key)));
  }

  private boolean holdsOldValue(RecordKey key) {
    return store
        .readHeader(key)
        .filter(header -> OldValues.isOldValue(header, clock.unixSeconds()))
        .isPresent();
  }

  /** Lacks from now on what it has acknowledged: all of it if {@code isEmpty}, as on a new disk. */
  void lose(boolean isEmpty) {
    if (isEmpty) {
      store.forget(_ -> true);
      transferRecord = Optional.empty();
    }
    noteCopy();
    replica = replica.on(new ReplicaEvent.Lost(clock.unixMicros()));
  }

  /** Returns whether this database may lack some of these shards. */
  boolean lacks(ShardSet shards) {
    return replica.missing().includesAnyOf(shards);
  }

  /** Notes what a node says is missing, and tells what is. */
  MissingShards merge(MissingShards known) {
    if (!replica.votes()) {
      noteCopy();
    }
    replica = replica.on(new ReplicaEvent.Reported(known));
    return replica.missing();
  }

  /** Returns what the operator's nodes remember of migrations. */
  Optional<TransferRecord> transferRecord() {
    return transferRecord;
  }

  /** Stores it, unless a newer one is there. */
  void save(TransferRecord record) {
    if (transferRecord.filter(stored -> stored.savedAt() >= record.savedAt()).isEmpty()) {
      transferRecord = Optional.of(record);
    }
  }

  /** Forgets what may be forgotten, as a compaction does. */
  void compact() {
    GcCutoff cutoff = gc.tick();
    long now = clock.unixSeconds();
    store.compact((_, record) -> isOfReference ? shown(record, now) : left(record, cutoff));
  }

  private Optional<StoredRecord> left(StoredRecord record, GcCutoff cutoff) {
    return switch (cutoff.verdictOn(record.header())) {
      case KEEP -> Optional.of(record);
      case REMOVE -> Optional.empty();
      case DROP_PAYLOAD -> {
        RecordHeader header = Retention.withoutPayload(record.header());
        yield Optional.of(new StoredRecord(header, Bytes.empty()));
      }
    };
  }

  private static Optional<StoredRecord> shown(StoredRecord record, long now) {
    return Optional.of(record).filter(r -> r.isLive(now));
  }

  private static Optional<StoredRecord> merged(
      Optional<StoredRecord> stored, StoredRecord incoming) {
    return Optional.of(stored.map(s -> s.merge(incoming)).orElse(incoming));
  }

  /**
   * Merges as the reference does: the greater version wins, a change of the expiration raises it.
   */
  private static Optional<StoredRecord> newer(
      Optional<StoredRecord> stored, StoredRecord incoming) {
    if (stored.isEmpty()) {
      return Optional.of(incoming);
    }
    RecordHeader now = incoming.header();
    if (!now.version().isAfter(stored.get().header().version())) {
      return stored;
    }
    if (now.kind() != PayloadKind.NONE || stored.get().header().kind() == PayloadKind.NONE) {
      return Optional.of(incoming);
    }
    RecordHeader raised =
        new RecordHeader(
            stored.get().header().kind(), now.version(), now.expiration(), now.version());
    return Optional.of(new StoredRecord(raised, stored.get().payload()));
  }
}
