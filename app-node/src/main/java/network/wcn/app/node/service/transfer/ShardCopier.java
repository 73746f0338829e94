package network.wcn.app.node.service.transfer;

import static network.wcn.domain.transfer.TransferSchedule.FailureKind.FAILED;
import static network.wcn.domain.transfer.TransferSchedule.FailureKind.LACKS_SHARDS;
import static network.wcn.domain.transfer.TransferSchedule.FailureKind.UNUSABLE;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import network.wcn.app.base.limit.TransferPace;
import network.wcn.app.base.memory.LargeTransfers;
import network.wcn.app.base.memory.MemoryBudget;
import network.wcn.app.node.service.membership.ClusterLinks;
import network.wcn.app.node.service.membership.OperatorLink;
import network.wcn.app.node.service.repair.RepairCalls;
import network.wcn.app.node.service.transfer.ShardReader.Miss;
import network.wcn.app.node.service.transfer.ShardReader.MissedException;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.reference.ReferenceRecords;
import network.wcn.domain.release.NetworkReleases;
import network.wcn.domain.repair.RepairReply;
import network.wcn.domain.repair.RepairRequest;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.transfer.MigrationEffect;
import network.wcn.domain.transfer.ShardCopy;
import network.wcn.domain.transfer.ShardCopy.Pass;
import network.wcn.domain.transfer.TransferSchedule;
import network.wcn.port.rpc.CallOutcome;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import network.wcn.wire.storage.DataItem;
import network.wcn.wire.storage.StorageCodec;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies shards from other operators into our own database, following the passes of a {@link
 * ShardCopy}. The speed is limited by the configured bandwidth and by the slower side.
 *
 * <p>A pass is complete when its source has confirmed the end and the database has stored
 * everything. The records of a failed copy are kept, which is harmless because they are merged by
 * version. The methods block, so call them on virtual threads.
 */
final class ShardCopier implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(ShardCopier.class);
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(5);

  /** Few, because each answer may have 8 MiB. */
  private static final int MAX_PENDING_READS = 8;

  private final ClusterLinks sources;
  private final RpcLink database;
  private final TransferPace pace;
  private final TransferTimeouts timeouts;
  private final LargeTransfers largeCopies =
      new LargeTransfers(MemoryBudget.ofProcess().largeTransfers());
  private final LongAdder records = new LongAdder();
  private final LongAdder bytes = new LongAdder();
  private final Ticker ticker;
  private final WallClock clock;

  private final AtomicBoolean hasWarnedOfPartialCopy = new AtomicBoolean();

  /** Why the operator of slot {@code source} did not send its part of a copy. */
  record Failure(int source, Miss miss) {}

  /** Which implementation the operator's own database runs. */
  enum Target {
    OURS,
    REFERENCE
  }

  ShardCopier(
      ClusterLinks sources,
      RpcLink database,
      TransferPace pace,
      TransferTimeouts timeouts,
      WallClock clock,
      Ticker ticker) {
    this.sources = sources;
    this.database = database;
    this.pace = pace;
    this.timeouts = timeouts;
    this.clock = clock;
    this.ticker = ticker;
  }

  long records() {
    return records.sum();
  }

  long bytes() {
    return bytes.sum();
  }

  /** Follows the cluster, so that operators' new nodes are found. */
  void follow(ClusterView view) {
    sources.onView(view, Optional.empty());
  }

  /**
   * Runs {@link ShardReader#holdsAny} on any reachable node of an operator.
   *
   * @throws MissedException if the source refuses or fails; of kind {@code HAS_NOTHING} if its
   *     database is incomplete and holds no record of the shards
   */
  boolean holdsAny(int operator, ShardSet shards, long keyspaceVersion) throws MissedException {
    RpcLink node = anyNodeOf(operator);
    try {
      return new ShardReader(node, keyspaceVersion, ShardReader.Scope.ALL, timeouts, ticker)
          .holdsAny(shards);
    } catch (MissedException e) {
      boolean hasNothing =
          e.miss().kind() == LACKS_SHARDS
              && !new ShardReader(
                      node, keyspaceVersion, ShardReader.Scope.INCOMPLETE, timeouts, ticker)
                  .holdsAny(shards);
      throw hasNothing
          ? new MissedException(e.miss().why(), TransferSchedule.FailureKind.HAS_NOTHING)
          : e;
    }
  }

  /** Sends a request to another operator's database or, without a slot, to our own. */
  RepairReply ask(OptionalInt operator, RepairRequest request) {
    try {
      RpcLink link = operator.isPresent() ? anyNodeOf(operator.getAsInt()) : database;
      return RepairCalls.ask(link, request, ticker);
    } catch (MissedException e) {
      return new RepairReply.Failed(e.miss().why());
    }
  }

  private RpcLink anyNodeOf(int operator) throws MissedException {
    sources.refresh();
    OperatorLink source = sources.operator(operator);
    source.awaitReachable(Deadline.after(ticker, CONNECT_TIMEOUT));
    return source
        .anyOpen()
        .orElseThrow(() -> new MissedException("none of its nodes can be reached", FAILED));
  }

  /**
   * Copies the shards of {@code effect}. Returns empty on success, otherwise the source that
   * failed. All passes run even if the disk is full, because later ones may free space.
   *
   * @throws TransferException if our own database fails or has no space, or if the sources disagree
   */
  Optional<Failure> copy(MigrationEffect.Copy effect, ClusterView view) {
    RepairReply own = askOwnDatabase(new RepairRequest.GetStatus(), view);
    Target target = own instanceof RepairReply.Status ? Target.OURS : Target.REFERENCE;
    ShardCopy copy =
        new ShardCopy(
            effect.attempt(),
            own,
            slot -> ask(OptionalInt.of(slot), new RepairRequest.GetStatus()),
            NetworkReleases.of(view).isNative(),
            clock.unixSeconds());
    copy.lossToInherit().ifPresent(request -> askOwnDatabase(request, view));
    if (copy.isPartial() && hasWarnedOfPartialCopy.compareAndSet(false, true)) {
      log.warn(
          "No majority of complete replicas is available, so the rebuild merges the data of all replicas");
    }
    boolean isStored = true;
    for (Optional<Pass> next = copy.nextPass(); next.isPresent(); next = copy.nextPass()) {
      Pass pass = next.get();
      if (pass instanceof Pass.Ask ask) {
        readRecords(copy, ask, effect.keyspaceVersion());
        continue;
      }
      try {
        isStored &=
            runPass(
                copy,
                pass,
                linkOf(pass),
                effect.attempt().shards(),
                effect.keyspaceVersion(),
                target);
      } catch (MissedException e) {
        return failureOf(pass, e.miss());
      }
    }
    if (copy.failedSource().orElse(null) instanceof ShardCopy.FailedSource(int slot, String why)) {
      return Optional.of(new Failure(slot, new Miss(why, FAILED)));
    }
    if (!isStored) {
      throw DatabaseWriter.refused(Refusal.diskFull());
    }
    copy.problem()
        .ifPresent(problem -> {
          throw new TransferException(problem);
        });
    return Optional.empty();
  }

  @CanIgnoreReturnValue
  private RepairReply askOwnDatabase(RepairRequest request, ClusterView view) {
    RepairReply reply = RepairCalls.ask(database, request, ticker).under(NetworkReleases.of(view));
    if (reply instanceof RepairReply.Failed(String reason)) {
      throw new TransferException("the operator's own database sends no status: " + reason);
    }
    return reply;
  }

  /** Stops at the first failure. The copy then reports the keys that are still undecided. */
  private void readRecords(ShardCopy copy, Pass.Ask ask, long keyspaceVersion) {
    try {
      RpcLink node = anyNodeOf(ask.slot());
      Queue<Read> pending = new ArrayDeque<>();
      Iterator<RecordKey> keys = ask.keys().iterator();
      while (keys.hasNext() || !pending.isEmpty()) {
        if (keys.hasNext() && pending.size() < MAX_PENDING_READS) {
          pending.add(beginRead(node, keys.next(), keyspaceVersion));
          continue;
        }
        Read read = pending.remove();
        if (!copy.onAnswer(read.key, read.response.get())) {
          return;
        }
      }
    } catch (MissedException | ExecutionException e) {
      log.atDebug().addKeyValue("slot", ask.slot()).setCause(e).log("Could not read a record");
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private record Read(RecordKey key, Future<StorageResponse> response) {}

  private Read beginRead(RpcLink node, RecordKey key, long keyspaceVersion) {
    StorageRequest request =
        new StorageRequest(
            new Operation.Get(key), OptionalLong.of(keyspaceVersion), Optional.empty());
    RpcMethod method = StorageCodec.method(request.operation());
    CompletableFuture<Bytes> response = new CompletableFuture<>();
    node.call(
        method,
        StorageCodec.encodeRequest(request),
        Deadline.after(ticker, READ_TIMEOUT),
        CallOutcome.completing(response));
    return new Read(key, response.thenApply(bytes -> StorageCodec.decodeResponse(method, bytes)));
  }

  private RpcLink linkOf(Pass pass) throws MissedException {
    return pass instanceof Pass.Copy(int slot) ? anyNodeOf(slot) : database;
  }

  private static Optional<Failure> failureOf(Pass pass, Miss miss) {
    if (pass instanceof Pass.Copy(int slot)) {
      return Optional.of(new Failure(slot, miss));
    }
    throw new TransferException("the operator's own records cannot be read: " + miss.why());
  }

  /**
   * Runs one pass: reads {@code shards} from {@code link}, and waits until our database has stored
   * the result. Returns false if it had no space for some records.
   */
  @CanIgnoreReturnValue
  boolean runPass(
      ShardCopy copy, Pass pass, RpcLink link, ShardSet shards, long keyspaceVersion, Target target)
      throws MissedException {
    ShardReader reader =
        new ShardReader(link, keyspaceVersion, scopeOf(copy, pass), timeouts, ticker);

    // Most shards of a small network are empty, and need no call to our database.
    try (LargeTransfers.Permit permit = largeCopies.newPermit();
        DatabaseWriter writer = new DatabaseWriter(database, timeouts, ticker)) {
      reader.read(
          shards,
          (frame, key, record) -> {
            if (!permit.tryAcquireFor(ShardReader.sizeOf(frame))) {
              permit.acquire();
            }
            if (pass instanceof Pass.Copy) {
              throttleAndCount(ShardReader.sizeOf(frame));
            }

            copy.toStore(pass, key, record)
                .filter(stored ->
                    target == Target.OURS || !ReferenceRecords.wouldBecomeDelete(stored.header()))
                .map(stored -> stored.equals(record) ? frame : DataItem.Frame.of(key, stored))
                .ifPresent(writer::write);
          },
          (_, key, record) -> copy.onAmbiguousDelete(key, record.header()));
      return writer.end();
    }
  }

  private static ShardReader.Scope scopeOf(ShardCopy copy, Pass pass) {
    if (copy.allowsIncomplete(pass)) {
      return ShardReader.Scope.INCOMPLETE;
    }
    return copy.isWitness(pass) ? ShardReader.Scope.VERIFIED : ShardReader.Scope.ALL;
  }

  private void throttleAndCount(int sizeBytes) throws MissedException {
    if (!pace.await(sizeBytes, () -> true)) {
      throw new MissedException("interrupted", UNUSABLE);
    }
    records.increment();
    bytes.add(sizeBytes);
  }

  @Override
  public void close() {
    sources.close();
  }
}
