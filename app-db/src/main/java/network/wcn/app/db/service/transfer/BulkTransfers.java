package network.wcn.app.db.service.transfer;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import network.wcn.app.base.memory.LargeTransfers;
import network.wcn.app.base.memory.MemoryBudget;
import network.wcn.app.db.service.commit.GroupCommitter;
import network.wcn.app.db.service.commit.SignatureGuard;
import network.wcn.app.db.service.commit.StoreRefusals;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.replica.ShardChange;
import network.wcn.port.rpc.FrameStream;
import network.wcn.port.rpc.InboundStream;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.storage.PositionRange;
import network.wcn.port.storage.RecordStore;
import network.wcn.port.storage.StoreException;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.storage.DataTransferCodec;
import network.wcn.wire.storage.ShardChangeCodec;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exports, imports and drops whole shards, when nodes migrate or repair them.
 *
 * <p>At most {@value #MAX_CONCURRENT} transfers of each method run at once. The limit is per
 * method, so that our nodes need not wait for operators that read slowly. Further transfers wait.
 *
 * @see "docs/internals/protocol.md#our-extensions"
 */
public final class BulkTransfers {
  private static final Logger log = LoggerFactory.getLogger(BulkTransfers.class);
  private static final int MAX_CONCURRENT = 16;

  private final RecordStore store;
  private final LargeTransfers largeTransfers =
      new LargeTransfers(MemoryBudget.ofProcess().largeTransfers());
  private final DataExport exports;
  private final DataImport imports;
  private final ShardDrops drops;
  private final UnaryOperator<MissingShards> mergeMissingShards;
  private final Map<RpcMethod, Semaphore> permitsByMethod = new ConcurrentHashMap<>();

  /**
   * Platform threads, because engines must not be called from virtual threads. They are reused,
   * because a node of the reference starts a separate transfer for each shard. Idle threads time
   * out.
   */
  private final ExecutorService threads =
      Executors.newCachedThreadPool(Thread.ofPlatform().name("transfer").daemon().factory());

  /**
   * Creates the service. {@code mergeMissingShards} records the shards that one of our nodes
   * reports as missing, and returns the updated set.
   */
  public BulkTransfers(
      RecordStore store,
      GroupCommitter committer,
      SignatureGuard signatures,
      Supplier<MissingShards> missing,
      UnaryOperator<MissingShards> mergeMissingShards,
      RebuildListener listener,
      ShardDrops drops,
      BooleanSupplier isNative) {
    this.drops = drops;
    this.store = store;
    this.mergeMissingShards = mergeMissingShards;
    this.exports = new DataExport(store, missing, drops, isNative, largeTransfers);
    this.imports = new DataImport(committer, signatures, listener);
  }

  /** Serves a transfer and returns when it is over; called on a virtual thread. */
  public void serve(InboundStream stream) {
    Semaphore permits =
        permitsByMethod.computeIfAbsent(stream.method(), _ -> new Semaphore(MAX_CONCURRENT));
    try {
      permits.acquire();
      try {
        threads.submit(() -> transfer(stream)).get();
      } finally {
        permits.release();
      }
    } catch (ExecutionException e) {
      log.atError().setCause(e.getCause()).log("A transfer failed");
    } catch (InterruptedException _) {
      stream.frames().close();
      Thread.currentThread().interrupt();
    }
  }

  private void transfer(InboundStream stream) {
    try (FrameStream frames = stream.frames()) {
      RpcMethod method = stream.method();
      if (method.equals(StorageMethod.READ_DATA)) {
        exports.serve(frames);
      } else if (method.equals(StorageMethod.WRITE_DATA)) {
        imports.serve(frames);
      } else if (method.equals(StorageMethod.FORGET)) {
        answer(frames, frame -> DataTransferCodec.encodeOutcome(dropShards(frame)));
      } else if (method.equals(StorageMethod.MISSING_SHARDS)) {
        answer(frames, frame -> mergeMissingShards.apply(MissingShards.fromBytes(frame)).toBytes());
      }
    } catch (LinkException fault) {
      log.atDebug()
          .addKeyValue("rpc", stream.method().name())
          .addKeyValue("kind", fault.kind())
          .log("A transfer was interrupted");
    }
  }

  /** Answers requests of one frame each. A malformed or failed request ends the call. */
  private static void answer(FrameStream frames, UnaryOperator<Bytes> answer) {
    try {
      for (Optional<Bytes> next = frames.receive(); next.isPresent(); next = frames.receive()) {
        frames.send(answer.apply(next.get()));
      }
      frames.finish();
    } catch (MalformedMessageException | IllegalArgumentException | StoreException failure) {
      // StoreHealth reports the store's faults to operators, once.
      log.atDebug().setCause(failure).log("Could not answer a request about shards");
    }
  }

  /**
   * Deletes shards that the operator no longer holds or will copy again. Synchronized, because a
   * deletion may outlive its caller. An earlier deletion has to finish before the next one does, or
   * it would delete the records that are copied afterwards.
   */
  private synchronized void deleteShards(ShardChange change) {
    drops.note(change);
    log.atInfo().addKeyValue("shards", change.shards().count()).log("Removing shards");
    store.forget(change.shards().ranges().stream().map(PositionRange::of).toList());
  }

  private Optional<Refusal> dropShards(Bytes frame) {
    try {
      ShardChange change = ShardChangeCodec.decode(frame);
      if (change.deletesRecords()) {
        deleteShards(change);
      } else {
        drops.note(change);
      }
      return Optional.empty();
    } catch (MalformedMessageException | IllegalArgumentException e) {
      return Optional.of(Refusal.internal(String.valueOf(e.getMessage())));
    } catch (StoreException fault) {
      log.atError()
          .addKeyValue("kind", fault.kind())
          .setCause(fault)
          .log("Could not remove shards");
      return Optional.of(StoreRefusals.of(fault));
    }
  }
}
