package network.wcn.app.node.service.transfer;

import static network.wcn.domain.transfer.TransferSchedule.Miss.FAILED;
import static network.wcn.domain.transfer.TransferSchedule.Miss.LACKS_THEM;
import static network.wcn.domain.transfer.TransferSchedule.Miss.UNUSABLE;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import network.wcn.app.base.limit.TransferPace;
import network.wcn.app.base.memory.LargeTransfers;
import network.wcn.app.base.memory.MemoryBudget;
import network.wcn.app.node.service.membership.ClusterLinks;
import network.wcn.app.node.service.membership.OperatorLink;
import network.wcn.app.node.service.transfer.ShardReader.Miss;
import network.wcn.app.node.service.transfer.ShardReader.MissedException;
import network.wcn.domain.keyspace.Keyspace;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.repair.GivenUpReplicas;
import network.wcn.domain.transfer.ShardCopy;
import network.wcn.domain.transfer.ShardCopy.Pass;
import network.wcn.domain.transfer.TransferSchedule;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.wire.storage.DataItem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies shards from other operators into our own database, as a {@link ShardCopy} says: no faster
 * than the configured rate and the slower side allow.
 *
 * <p>A pass is complete when its source has confirmed the end and the database has stored
 * everything. Records of a failed copy stay: they are merged by their versions and do no harm. For
 * virtual threads.
 */
final class ShardCopier implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(ShardCopier.class);
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

  private final ClusterLinks sources;
  private final RpcLink database;
  private final TransferPace pace;
  private final TransferTimeouts watch;
  private final LargeTransfers largeCopies =
      new LargeTransfers(MemoryBudget.ofProcess().largeTransfers());
  private final LongAdder records = new LongAdder();
  private final LongAdder bytes = new LongAdder();
  private final Ticker ticker;
  private final RepairStatuses statuses;
  private volatile Optional<Keyspace> keyspace = Optional.empty();
  private final AtomicBoolean hasWarnedOfSweep = new AtomicBoolean();
  private final AtomicBoolean hasWarnedOfParts = new AtomicBoolean();

  /** Why the operator of slot {@code source} did not send its part of a copy. */
  record Failure(int source, Miss miss) {}

  ShardCopier(
      ClusterLinks sources,
      RpcLink database,
      TransferPace pace,
      TransferTimeouts watch,
      Ticker ticker) {
    this.sources = sources;
    this.database = database;
    this.pace = pace;
    this.watch = watch;
    this.ticker = ticker;
    this.statuses = new RepairStatuses(sources, ticker);
  }

  long records() {
    return records.sum();
  }

  long bytes() {
    return bytes.sum();
  }

  /** Follows the cluster, so that operators' new nodes are found. */
  void follow(ClusterView view) {
    keyspace = Optional.of(view.primary());
    sources.onView(view, Optional.empty());
  }

  /**
   * Like {@link ShardReader#holdsAny}, from any node of an operator that can be reached. Of an
   * incomplete database the miss tells whether it holds anything.
   */
  boolean holdsAny(int operator, ShardSet shards, long keyspaceVersion) throws MissedException {
    RpcLink node = anyNodeOf(operator);
    try {
      return new ShardReader(node, keyspaceVersion, ShardReader.Scope.ALL, watch, ticker)
          .holdsAny(shards);
    } catch (MissedException e) {
      boolean hasNothing =
          e.miss().kind() == LACKS_THEM
              && !new ShardReader(
                      node, keyspaceVersion, ShardReader.Scope.INCOMPLETE, watch, ticker)
                  .holdsAny(shards);
      throw hasNothing ? new MissedException(e.miss().why(), TransferSchedule.Miss.HAS_NOTHING) : e;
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
   * Carries out the passes of {@code copy}; returns nothing if all are complete, else why not.
   *
   * @throws TransferException if our own database fails
   */
  Optional<Failure> copy(ShardSet shards, ShardCopy copy, long keyspaceVersion) {
    if (copy.isPartial() && hasWarnedOfParts.compareAndSet(false, true)) {
      log.warn(
          "No majority of complete replicas is available, so the rebuild merges the data"
              + " of all replicas. Writes that are on no disk are lost, and deleted records may come back");
    }
    for (Pass pass : copy.passes()) {
      try {
        RpcLink link = pass instanceof Pass.Copy(int slot) ? anyNodeOf(slot) : database;
        carryOut(copy, pass, link, shards, keyspaceVersion);
      } catch (MissedException e) {
        if (pass instanceof Pass.Copy(int slot)) {
          return Optional.of(new Failure(slot, e.miss()));
        }
        ownDatabaseMissed(pass, e.miss());
      }
    }
    return Optional.empty();
  }

  /** Reads {@code shards} from {@code link}, and returns once our database has stored its part. */
  void carryOut(ShardCopy copy, Pass pass, RpcLink link, ShardSet shards, long keyspaceVersion)
      throws MissedException {
    ShardReader reader = new ShardReader(link, keyspaceVersion, scopeOf(copy, pass), watch, ticker);
    BiPredicate<RecordKey, StoredRecord> isIgnored = ignoredIn(copy, pass);
    // Most shards of a small network are empty, and need no call to our database.
    try (LargeTransfers.Permit permit = largeCopies.newPermit();
        DatabaseWriter writer = new DatabaseWriter(database, watch, ticker)) {
      reader.read(
          shards,
          (frame, key, record) -> {
            if (!permit.tryAcquireFor(ShardReader.sizeOf(frame))) {
              permit.acquire();
            }
            if (pass instanceof Pass.Copy) {
              received(ShardReader.sizeOf(frame));
            }
            if (isIgnored.test(key, record)) {
              return;
            }
            copy.toStore(pass, key, record)
                .map(stored -> stored.equals(record) ? frame : DataItem.Frame.of(key, stored))
                .ifPresent(writer::take);
          });
      writer.end();
    }
  }

  /** The other operators are asked at most once in a pass, and only if it matters. */
  private BiPredicate<RecordKey, StoredRecord> ignoredIn(ShardCopy copy, Pass pass) {
    Optional<Keyspace> current = keyspace;
    AtomicReference<GivenUpReplicas> asked = new AtomicReference<>();
    Supplier<GivenUpReplicas> givenUp =
        () ->
            asked.updateAndGet(
                known -> known != null ? known : statuses.among(current.orElseThrow().members()));
    return (key, record) ->
        current.isPresent() && copy.ignores(pass, key, record.header(), current.get(), givenUp);
  }

  private static ShardReader.Scope scopeOf(ShardCopy copy, Pass pass) {
    if (copy.allowsIncomplete(pass)) {
      return ShardReader.Scope.INCOMPLETE;
    }
    return copy.isWitness(pass) ? ShardReader.Scope.VERIFIED : ShardReader.Scope.ALL;
  }

  private void received(int sizeBytes) throws MissedException {
    if (!pace.await(sizeBytes, () -> true)) {
      throw new MissedException("interrupted", UNUSABLE);
    }
    records.increment();
    bytes.add(sizeBytes);
  }

  /** A database of an earlier release sends nothing while it is refilled, and is filled anyway. */
  private void ownDatabaseMissed(Pass pass, Miss miss) {
    if (!(pass instanceof Pass.Sweep && miss.kind() == LACKS_THEM)) {
      throw new TransferException("the operator's own records cannot be read: " + miss.why());
    }
    if (hasWarnedOfSweep.compareAndSet(false, true)) {
      log.warn(
          "The database runs an earlier release, so values whose deletion it missed remain"
              + " until anti-entropy removes them; upgrade it");
    }
  }

  @Override
  public void close() {
    sources.close();
  }
}
