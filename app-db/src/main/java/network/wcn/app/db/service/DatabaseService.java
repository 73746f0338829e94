package network.wcn.app.db.service;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.overload.OperationCost;
import network.wcn.domain.record.RecordReader;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.RequestTrailer;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.admission.RequestLimits;
import network.wcn.domain.replication.conditional.Acceptor;
import network.wcn.domain.replication.conditional.LocalDecision;
import network.wcn.domain.replication.reads.ExactExpiry;
import network.wcn.domain.replication.reads.StorageReads;
import network.wcn.domain.verified.SignatureCheck;
import network.wcn.domain.verified.SignedWrite;
import network.wcn.port.metrics.CallMetrics;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.rpc.Admission;
import network.wcn.port.rpc.FrameStream;
import network.wcn.port.rpc.InboundCall;
import network.wcn.port.rpc.InboundStream;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.RpcService;
import network.wcn.port.storage.Merge;
import network.wcn.port.storage.NotCachedException;
import network.wcn.port.storage.RecordStore;
import network.wcn.port.storage.StoreException;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import network.wcn.wire.storage.StorageCodec;

/**
 * Executes reads and writes of the records that this database stores.
 *
 * <p>Keyspace versions are ignored: the node has checked them. An operation whose caller has given
 * up is dropped.
 *
 * @see "docs/internals/protocol.md#storage-api"
 */
final class DatabaseService implements RpcService {

  static final Duration TIME_LIMIT = Duration.ofMillis(1500);

  private final AllowedPeers allowed;
  private final RecordStore store;
  private final StorageReads reads;
  private final ReaderThreads readers;
  private final KeyLister lister;
  private final GroupCommitter committer;
  private final FutureVersionCheck futureVersions;
  private final SignatureGuard signatures;
  private final BulkTransfers transfers;
  private final SwitchRouter router;
  private final FillListener listener;
  private final WallClock clock;
  private final Ticker ticker;
  private final List<CallMetrics> metrics;

  DatabaseService(
      AllowedPeers allowed,
      RecordStore store,
      StorageReads reads,
      ReaderThreads readers,
      KeyLister lister,
      GroupCommitter committer,
      FutureVersionCheck futureVersions,
      SignatureGuard signatures,
      BulkTransfers transfers,
      SwitchRouter router,
      FillListener listener,
      WallClock clock,
      Ticker ticker,
      List<CallMetrics> metrics) {
    this.allowed = allowed;
    this.store = store;
    this.reads = reads;
    this.readers = readers;
    this.lister = lister;
    this.committer = committer;
    this.futureVersions = futureVersions;
    this.signatures = signatures;
    this.transfers = transfers;
    this.router = router;
    this.listener = listener;
    this.clock = clock;
    this.ticker = ticker;
    this.metrics = metrics;
  }

  /** Returns what is measured for each method, in their order. */
  static List<CallMetrics> metricsIn(Metrics registry) {
    return Stream.concat(
            Api.DATABASE.methods().stream().map(DatabaseService::snakeCase),
            Stream.of("compare_and_set", "list_keys"))
        .map(name -> new CallMetrics(registry, "storage_operation", "op_name", name))
        .toList();
  }

  private static String snakeCase(RpcMethod method) {
    // SetExp is set_exp, but HSetExp is hset_exp.
    return method.name().replaceAll("(?<=[a-z])(?=[A-Z])", "_").toLowerCase(Locale.ROOT);
  }

  @Override
  public Api api() {
    return Api.DATABASE;
  }

  @Override
  public Duration timeLimit(RpcMethod method) {
    return TIME_LIMIT;
  }

  @Override
  public Admission admit(PeerId peer, InetAddress address) {
    return allowed.admit(peer);
  }

  @Override
  public void serve(InboundCall call) {
    StorageRequest request = StorageCodec.decodeRequest(call.method(), call.request());
    StorageCall tracked = new StorageCall(call, metricsOf(call.method(), request), ticker);
    if (request.operation() instanceof Operation.Write write) {
      Optional<Refusal> refusal = RequestLimits.checkAtDatabase(request, clock.unixSeconds());
      if (refusal.isPresent()) {
        tracked.refuse(refusal.get());
        return;
      }
      if (write.namespace().isVerified()) {
        serveVerified(write, request, tracked);
        return;
      }
    }
    if (router.serve(request, tracked)) {
      return;
    }
    listener.requested(request.keyspaceVersion());
    switch (request.operation()) {
      case Operation.RecordRead read
          when request.trailer().orElse(null) instanceof RequestTrailer.Ballot ballot ->
          vote(new Acceptor(read.recordKey(), ballot, reads, unixMillis()), tracked);
      case Operation.CompareAndSet write
          when request.trailer().orElse(null) instanceof RequestTrailer.Read asked ->
          committer.submit(
              new LocalDecision(write, reads, asked.nowUnixSeconds(), unixMillis()),
              call.deadline(),
              tracked::answer,
              // Any other refusal leaves the outcome unknown.
              why -> tracked.refuse(why.equals(Refusal.diskFull()) ? LocalDecision.DECLINED : why));
      case Operation.ListKeys list
          when request.trailer().orElse(null) instanceof RequestTrailer.Read asked ->
          lister.serve(list, new ExactExpiry(store, asked.nowUnixSeconds(), unixMillis()), tracked);
      case Operation.Extension _ -> tracked.refuse(LocalDecision.DECLINED);
      case Operation.Read read -> serveRead(read, request, tracked);
      case Operation.Write write -> serveWrite(write, request, tracked);
    }
  }

  private long unixMillis() {
    return clock.unixMicros() / 1_000;
  }

  /**
   * Extensions travel as {@code get_exp}, but have their own labels, which follow those of the
   * methods.
   */
  private CallMetrics metricsOf(RpcMethod method, StorageRequest request) {
    if (!request.isExtension()) {
      return metrics.get(method.id());
    }
    return request.operation() instanceof Operation.ListKeys
        ? metrics.getLast()
        : metrics.get(Api.DATABASE.methods().size());
  }

  private void vote(Acceptor acceptor, StorageCall call) {
    acceptor
        .refusal(clock.unixSeconds())
        .ifPresentOrElse(
            call::refuse,
            () -> committer.submit(acceptor, call.deadline(), call::answer, call::refuse));
  }

  private void serveRead(Operation.Read read, StorageRequest request, StorageCall call) {
    Optional<RequestTrailer.Read> asked =
        request
            .trailer()
            .filter(RequestTrailer.Read.class::isInstance)
            .map(RequestTrailer.Read.class::cast);
    if (!answerFromMemory(read, asked, call)
        && !readers.submit(() -> read(read, asked, call), OperationCost.of(read))) {
      call.refuse(Refusal.network("too many reads are queued"));
    }
  }

  /** Answers without a thread of its own, if that needs no disk: to wake one takes longer. */
  private boolean answerFromMemory(
      Operation.Read read, Optional<RequestTrailer.Read> asked, StorageCall call) {
    Optional<RecordReader> cached = store.cached();
    if (cached.isEmpty() || read instanceof Operation.MapRead || call.isOverdue()) {
      return false;
    }
    try {
      call.answer(reads.from(cached.get(), () -> false).answerAt(read, asked, unixMillis()));
      return true;
    } catch (NotCachedException | StoreException _) {
      return false; // A reader thread reads it, or reports the fault.
    }
  }

  private Runnable read(
      Operation.Read read, Optional<RequestTrailer.Read> asked, StorageCall call) {
    if (call.isOverdue()) {
      return call::drop;
    }
    StorageResponse response;
    try {
      response =
          store.reading(
              records -> reads.from(records, call::isOverdue).answerAt(read, asked, unixMillis()));
    } catch (RuntimeException failure) {
      response = StorageResponse.of(StoreRefusals.log("A read", failure));
    }
    StorageResponse answer = response;
    return call.isOverdue() ? call::drop : () -> call.answer(answer);
  }

  private void serveWrite(Operation.Write write, StorageRequest request, StorageCall call) {
    Optional<StoredRecord> incoming = request.incoming();
    if (incoming.isEmpty()) {
      // A write of version 0 never takes effect and is answered all the same.
      call.answer(StorageResponse.of(Answer.Done.INSTANCE));
      return;
    }
    committer.submit(
        new Merge(write.recordKey(), incoming.get()),
        call.deadline(),
        failure ->
            failure.ifPresentOrElse(
                call::refuse,
                () ->
                    call.answer(
                        futureVersions.responseTo(
                            request, StorageResponse.of(Answer.Done.INSTANCE)))));
  }

  /** Checks the signature on a reader's thread, behind the reads of single records. */
  private void serveVerified(Operation.Write write, StorageRequest request, StorageCall call) {
    Optional<Merge> merge = request.incoming().map(record -> new Merge(write.recordKey(), record));
    ReaderThreads.Read check =
        () -> {
          if (call.isOverdue()) {
            return call::drop;
          }
          return merge.filter(signatures::mayStore).isPresent()
              ? () -> storeVerified(merge.orElseThrow(), request, call)
              : () -> call.refuse(SignatureCheck.NOT_SIGNED);
        };
    if (!readers.submit(check, OperationCost.COSTLY)) {
      call.refuse(Refusal.network("too many signature checks are queued"));
    }
  }

  private void storeVerified(Merge merge, StorageRequest request, StorageCall call) {
    if (!router.serve(request, call)) {
      listener.requested(request.keyspaceVersion());
      committer.submit(
          new SignedWrite(merge.key(), merge.incoming()),
          call.deadline(),
          response -> call.answer(futureVersions.responseTo(request, response)),
          call::refuse);
    }
  }

  @Override
  public void serveStream(InboundStream stream) {
    if (router.refuses(stream.method())) {
      endWithoutAnswer(stream.frames());
    } else {
      transfers.serve(stream);
    }
  }

  /** Ends in order, as the reference does for a method that it lacks: a reset would be a fault. */
  private static void endWithoutAnswer(FrameStream frames) {
    try (frames) {
      var _ = frames.receive();
      frames.finish();
    } catch (LinkException _) {
      // The caller has left.
    }
  }
}
