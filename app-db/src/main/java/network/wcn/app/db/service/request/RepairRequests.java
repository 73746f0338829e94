package network.wcn.app.db.service.request;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import network.wcn.app.base.lifecycle.EntryPoint;
import network.wcn.app.base.lifecycle.TooOldException;
import network.wcn.app.db.service.commit.GroupCommitter;
import network.wcn.app.db.service.commit.SignatureGuard;
import network.wcn.app.db.service.gc.GcService;
import network.wcn.app.db.store.FinalizedRelease;
import network.wcn.app.db.store.RestorableStore;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.release.Release;
import network.wcn.domain.release.ServerReleases;
import network.wcn.domain.repair.DatabaseGc;
import network.wcn.domain.repair.RepairReply;
import network.wcn.domain.repair.RepairRequest;
import network.wcn.domain.repair.RepairScan;
import network.wcn.domain.replica.Replica;
import network.wcn.port.rpc.Admission;
import network.wcn.port.rpc.InboundCall;
import network.wcn.port.rpc.InboundStream;
import network.wcn.port.rpc.RpcService;
import network.wcn.port.storage.ExportCursor;
import network.wcn.port.storage.ExportedRecord;
import network.wcn.port.storage.Merge;
import network.wcn.port.storage.PositionRange;
import network.wcn.port.storage.StoreException;
import network.wcn.port.thread.FatalErrors;
import network.wcn.wire.storage.RepairCodec;

/**
 * Answers the requests of full repair, which also carry the finalized release, and passes all other
 * calls on.
 *
 * @see "docs/internals/protocol.md#full-repair"
 */
public final class RepairRequests implements RpcService, AutoCloseable {
  private static final Duration TIME_LIMIT = Duration.ofSeconds(30);
  private static final int THREADS = 4;

  private final RpcService storage;
  private final RestorableStore store;
  private final GcService gc;
  private final FinalizedRelease finalized;
  private final GroupCommitter committer;
  private final SignatureGuard signatures;
  private final BooleanSupplier isSwitching;
  private final RepairScan scan = new RepairScan(this::walk, RepairScan.PAGE_RECORDS);

  /** Nodes forward one request of each operator at a time, which bounds the queue. */
  private final ExecutorService threads =
      Executors.newFixedThreadPool(THREADS, Thread.ofPlatform().name("repair").daemon().factory());

  /** Creates the service. {@code isSwitching} is true during a switch from or to the reference. */
  public RepairRequests(
      RpcService storage,
      RestorableStore store,
      GcService gc,
      FinalizedRelease finalized,
      GroupCommitter committer,
      SignatureGuard signatures,
      BooleanSupplier isSwitching) {
    this.storage = storage;
    this.store = store;
    this.gc = gc;
    this.finalized = finalized;
    this.committer = committer;
    this.signatures = signatures;
    this.isSwitching = isSwitching;
  }

  @Override
  public Api api() {
    return storage.api();
  }

  @Override
  public Duration timeLimit(RpcMethod method) {
    return method.equals(StorageMethod.REPAIR_DATABASE) ? TIME_LIMIT : storage.timeLimit(method);
  }

  @Override
  public Admission admit(PeerId peer, InetAddress address) {
    return storage.admit(peer, address);
  }

  @Override
  public void serveStream(InboundStream stream) {
    storage.serveStream(stream);
  }

  @Override
  public void serve(InboundCall call) {
    if (!call.method().equals(StorageMethod.REPAIR_DATABASE)) {
      storage.serve(call);
      return;
    }
    RepairRequest request = RepairCodec.decodeRequest(call.request());
    if (request instanceof RepairRequest.CheckIn node) {
      // Also during a switch, which finalizing has to stop.
      followFinalized(node);
    }
    if (!isSwitching.getAsBoolean()) {
      serve(call, request);
    } else {
      answer(call, new RepairReply.Unsupported());
    }
  }

  private void serve(InboundCall call, RepairRequest request) {
    switch (request) {
      case RepairRequest.GetStatus _ -> answer(call, gc.status());
      case RepairRequest.InheritLoss(long sinceUnixMicros) ->
          threads.execute(
              FatalErrors.reporting(() -> {
                store.missing().inheritLoss(sinceUnixMicros);
                answer(call, gc.status());
              }));
      case RepairRequest.CheckIn node -> answer(call, gc.checkIn(node));
      case RepairRequest.RepairNow _ -> answer(call, gc.requestRepair());
      case RepairRequest.Begin _ -> answer(call, runUnlessRebuilding(gc::status));
      case RepairRequest.GetMissed _ ->
          answer(call, new RepairReply.Failed("this is a request for a node"));
      case RepairRequest.Hash hash -> answerLater(call, () -> scan.hash(hash));
      case RepairRequest.Read read -> answerLater(call, () -> scan.read(read));
      case RepairRequest.Store(var rows) -> answerLater(call, () -> store(rows));
    }
  }

  private void followFinalized(RepairRequest.CheckIn node) {
    node.releases()
        .flatMap(ServerReleases::finalized)
        .filter(finalized::isNew)
        .ifPresent(
            release -> threads.execute(FatalErrors.reporting(() -> adoptFinalized(release))));
  }

  /** Adopts the network's finalized release, and exits if this server is too old for that. */
  private void adoptFinalized(Release release) {
    try {
      finalized.adopt(release);
    } catch (TooOldException e) {
      EntryPoint.fail(e);
    }
  }

  private void answer(InboundCall call, RepairReply reply) {
    Replica replica = store.missing().replica();
    call.answer(
        RepairCodec.encodeReply(
            reply instanceof RepairReply.Status status
                ? status
                    .withReleases(finalized.releases())
                    .withOrigin(replica.loss(), replica.provenance())
                : reply));
  }

  private void answerLater(InboundCall call, Supplier<RepairReply> work) {
    threads.execute(FatalErrors.reporting(() -> answer(call, runUnlessRebuilding(work))));
  }

  private RepairReply runUnlessRebuilding(Supplier<RepairReply> work) {
    try {
      return gc.health() == DatabaseGc.Health.INCOMPLETE
          ? new RepairReply.Failed("its database is being rebuilt")
          : work.get();
    } catch (StoreException fault) {
      // The store has reported the details to its own operator.
      return new RepairReply.Failed("the storage engine failed: " + fault.kind());
    }
  }

  private void walk(
      ShardSet.Range shards,
      Optional<RecordKey> from,
      BiPredicate<RecordKey, StoredRecord> visitor) {
    try (ExportCursor cursor = store.export(PositionRange.of(shards), from)) {
      Optional<ExportedRecord> next = cursor.next();
      while (next.isPresent() && visitor.test(next.get().key(), next.get().record())) {
        next = cursor.next();
      }
    }
  }

  /**
   * Stores repaired records, and skips forged or invalid ones, as {@code DataImport} does. If the
   * disk is full, deletes and other admitted writes are still stored, but the reply is a failure.
   */
  private RepairReply store(List<RepairReply.Row> rows) {
    List<Merge> merges =
        rows.stream()
            .map(row -> new Merge(row.key(), row.record()))
            .filter(signatures::mayStore)
            .toList();
    boolean isRefused =
        committer.submitAll(merges).join().filter(why -> !why.isInvalid()).isPresent();
    return isRefused ? new RepairReply.Failed("the database refuses writes") : gc.status();
  }

  @Override
  public void close() {
    threads.close();
  }
}
