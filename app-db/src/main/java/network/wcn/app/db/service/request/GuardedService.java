package network.wcn.app.db.service.request;

import java.net.InetAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import network.wcn.app.db.store.LastUse;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.instance.OwnershipCheck;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.port.rpc.Admission;
import network.wcn.port.rpc.InboundCall;
import network.wcn.port.rpc.InboundStream;
import network.wcn.port.rpc.RpcService;
import network.wcn.port.storage.StoreException;
import network.wcn.port.thread.FatalErrors;
import network.wcn.wire.storage.InstanceCodec;
import network.wcn.wire.storage.StorageCodec;
import network.wcn.wire.storage.StoragePayloads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers the ownership checks of nodes, and passes all other calls on if {@link InstanceGuard}
 * allows them and the clock is not behind the {@link LastUse}.
 *
 * @see "docs/internals/protocol.md#claims-and-heartbeats"
 */
public final class GuardedService implements RpcService, AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(GuardedService.class);
  private static final Duration CHECK_TIME_LIMIT = Duration.ofSeconds(10);

  /** Ownership checks beyond this limit fail, and their nodes retry. */
  private static final int MAX_QUEUED_CHECKS = 64;

  private static final Refusal CLOCK_SET_BACK =
      Refusal.network("the database has started with its clock set back");

  private final RpcService storage;
  private final InstanceGuard guard;
  private final LastUse lastUse;
  private final ExecutorService checkThread =
      new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(MAX_QUEUED_CHECKS),
          Thread.ofPlatform().name("claims").daemon().factory());

  public GuardedService(RpcService storage, InstanceGuard guard, LastUse lastUse) {
    this.lastUse = lastUse;
    this.storage = storage;
    this.guard = guard;
  }

  @Override
  public Api api() {
    return storage.api();
  }

  @Override
  public Duration timeLimit(RpcMethod method) {
    return method.equals(StorageMethod.CLAIM) ? CHECK_TIME_LIMIT : storage.timeLimit(method);
  }

  @Override
  public Admission admit(PeerId peer, InetAddress address) {
    return storage.admit(peer, address);
  }

  @Override
  public void serve(InboundCall call) {
    if (call.method().equals(StorageMethod.CLAIM)) {
      OwnershipCheck check = InstanceCodec.decodeOwnershipCheck(call.request());
      try {
        checkThread.execute(FatalErrors.reporting(() -> answer(call, check)));
      } catch (RejectedExecutionException _) {
        call.fail();
      }
      return;
    }
    Optional<Refusal> refusal =
        guard.refusal(StoragePayloads.runOf(call.payload())).or(() -> refusalOfClock(call));
    if (refusal.isPresent()) {
      call.answer(StorageCodec.encodeResponse(StorageResponse.of(refusal.get())));
    } else {
      storage.serve(call);
    }
  }

  private Optional<Refusal> refusalOfClock(InboundCall call) {
    if (call.method().equals(StorageMethod.REPAIR_DATABASE)) {
      return Optional.empty();
    }
    lastUse.noteRequest();
    // Nodes read their own records to find out whether the database is complete.
    return lastUse.secondsBehind() > 0 && !isForNodes(call)
        ? Optional.of(CLOCK_SET_BACK)
        : Optional.empty();
  }

  private static boolean isForNodes(InboundCall call) {
    return StoragePayloads.readRequest(call.method(), call.payload())
        .operation()
        .namespace()
        .equals(Namespace.OF_NODES);
  }

  private void answer(InboundCall call, OwnershipCheck check) {
    try {
      call.answer(InstanceCodec.encodeAnswer(guard.answer(check)));
    } catch (StoreException fault) {
      log.atWarn()
          .addKeyValue("reason", fault.getMessage())
          .log("Could not answer a node's ownership check");
      call.fail();
    }
  }

  @Override
  public void serveStream(InboundStream stream) {
    if (guard.refusal(OptionalLong.empty()).isPresent() || lastUse.secondsBehind() > 0) {
      stream.frames().close();
    } else {
      storage.serveStream(stream);
    }
  }

  /** Waits for queued checks, so that nothing is written to the directory afterwards. */
  @Override
  public void close() {
    checkThread.close();
  }
}
