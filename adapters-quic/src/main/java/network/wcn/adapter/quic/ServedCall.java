package network.wcn.adapter.quic;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.port.rpc.InboundCall;
import network.wcn.port.time.Deadline;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.handshake.FrameHeader;
import network.wcn.wire.storage.StorageCodec;
import org.jspecify.annotations.Nullable;

/**
 * The server side of a unary call, which has its own stream or uses a shared one.
 *
 * <p>A call ends exactly once: with a response, a failure, a timeout or the loss of its connection,
 * whichever comes first. Except for the methods of {@link InboundCall}, everything runs on the
 * event thread.
 */
@SuppressWarnings("NullAway.Init") // begin() sets the method and the deadline.
abstract class ServedCall extends Deadlines.Entry implements InboundCall, Runnable {
  private static final Logger LOG = System.getLogger(ServedCall.class.getName());

  /** Added to a caller's time limit, so that the caller times out first. */
  private static final long GRACE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /**
   * The extra time, in round trips, for a request that spans many packets. QUIC's slow start needs
   * this many round trips for the largest request.
   */
  private static final int UPLOAD_ROUND_TRIPS = 8;

  static final Bytes LOW_MEMORY =
      StorageCodec.encodeResponse(StorageResponse.of(Refusal.lowMemory()));

  /**
   * The only methods whose response may be replaced by a refusal, because a refusal promises that
   * nothing was changed.
   */
  private static final List<RpcMethod> VALUE_READ_METHODS =
      List.of(StorageMethod.GET, StorageMethod.HGET, StorageMethod.HSCAN);

  final ServerConnection connection;
  private final AtomicBoolean isEnding = new AtomicBoolean();
  private RpcMethod method;
  private Deadline deadline;
  private long startNanos;
  private long callerTimeoutNanos;
  private boolean isTimeoutExtended;
  private Bytes request = Bytes.empty();
  private @Nullable Bytes answer;
  private Runnable whenSent = () -> {};
  private int receivedBytes;
  private volatile boolean hasCallerCancelled;

  ServedCall(ServerConnection connection) {
    this.connection = connection;
  }

  /**
   * Starts the call's timeout and metrics. The call must already have been admitted.
   *
   * @param callerTimeoutNanos the caller's timeout, or {@code Long.MAX_VALUE} if it sent none
   */
  final void begin(RpcMethod called, long callerTimeoutNanos) {
    method = called;
    startNanos = connection.deadlines().nanos();
    this.callerTimeoutNanos = callerTimeoutNanos;
    scheduleTimeout(0);
    connection.series(called).begun();
  }

  private void scheduleTimeout(long extraNanos) {
    long serverLimitNanos = connection.handler.timeLimit(method).toNanos() + extraNanos;
    deadline = new Deadline(startNanos + Math.min(serverLimitNanos, callerTimeoutNanos));
    boolean serverLimitComesFirst = serverLimitNanos - GRACE_NANOS <= callerTimeoutNanos;
    connection
        .deadlines()
        .add(
            this,
            serverLimitComesFirst
                ? startNanos + serverLimitNanos
                : deadline.tickNanos() + GRACE_NANOS);
  }

  /** Sends the response, and then calls {@link PeerUsage#releaseAnswer} and {@code whenSent}. */
  abstract void writeAnswer(Bytes response, Runnable whenSent);

  /** Tells the caller that there will be no response. */
  abstract void writeFailure();

  /** Reserves memory for received request bytes, or fails the call if there is no room. */
  final void reserveRequestBytes(int bytes) {
    if (connection.breaker().admits((long) receivedBytes + bytes)
        && connection.usage.requestBytes().tryTake(bytes)) {
      if (receivedBytes > 0 && !isTimeoutExtended && !isEnding.get()) {
        isTimeoutExtended = true;
        scheduleTimeout(UPLOAD_ROUND_TRIPS * connection.roundTripNanos());
      }
      receivedBytes += bytes;
    } else if (isEnding.compareAndSet(false, true)) {
      connection.countError("MemoryLimit", method);
      end();
      refuseForMemory(StorageMethod.OPERATIONS, () -> {});
    }
  }

  /**
   * Fails the call. A coordinator's client gets a low-memory refusal if the method is in {@code
   * refusableMethods}. Other callers get no response, which makes them try another node of the same
   * operator.
   */
  private void refuseForMemory(List<RpcMethod> refusableMethods, Runnable onDone) {
    if (connection.service.api() == Api.COORDINATOR && refusableMethods.contains(method)) {
      connection.usage.forceReserveAnswer(LOW_MEMORY.size());
      writeAnswer(LOW_MEMORY, onDone);
    } else {
      writeFailure();
      onDone.run();
    }
  }

  /** Passes the complete request to the handler, unless the call has already ended. */
  final void serve(Bytes wholeRequest) {
    if (isEnding.get()) {
      return;
    }
    request = wholeRequest;
    try {
      connection.handler.serve(this);
    } catch (MalformedMessageException unused) {
      fail();
    } catch (RuntimeException e) {
      LOG.log(Level.ERROR, "serving " + method + " failed", e);
      failWith("Codec");
    }
  }

  /** Fails the call without a response, and counts the error as {@code errorKind}. */
  final void failWith(String errorKind) {
    if (isEnding.compareAndSet(false, true)) {
      connection.countError(errorKind, method);
      end();
      writeFailure();
    }
  }

  /**
   * Records that the caller no longer waits for a response. The handler must still end the call.
   */
  final void markCallerLeft() {
    hasCallerCancelled = true;
  }

  @Override
  public final boolean isAbandoned() {
    return hasCallerCancelled || isEnding.get();
  }

  /** Ends the call because its connection is gone. */
  final void abandon() {
    if (isEnding.compareAndSet(false, true)) {
      connection.series(method).cancelled(connection.deadlines().nanos() - startNanos);
      release();
    }
  }

  @Override
  public final void answer(Bytes response) {
    answer(response, () -> {});
  }

  @Override
  public final void answer(Bytes response, Runnable whenSent) {
    finish(response.size() <= FrameHeader.MAX_PAYLOAD_BYTES ? response : null, whenSent);
  }

  @Override
  public final void fail() {
    finish(null, () -> {});
  }

  private void finish(@Nullable Bytes response, Runnable onDone) {
    if (isEnding.compareAndSet(false, true)) {
      answer = response;
      whenSent = onDone;
      connection.run(this);
    } else {
      onDone.run();
    }
  }

  /** Sends the handler's response or failure, on the event thread. */
  @Override
  public final void run() {
    end();
    if (answer != null && connection.usage.tryReserveAnswer(answer.size())) {
      connection.countIfError(method, answer);
      writeAnswer(answer, whenSent);
    } else {
      connection.countError(answer == null ? "Codec" : "UnsentLimit", method);
      refuseForMemory(answer == null ? List.of() : VALUE_READ_METHODS, whenSent);
    }
    answer = null;
  }

  @Override
  final void expired() {
    failWith("Timeout");
  }

  private void end() {
    connection.series(method).finished(connection.deadlines().nanos() - startNanos);
    release();
  }

  private void release() {
    connection.deadlines().remove(this);
    connection.usage.requestBytes().release(receivedBytes);
    connection.endCall(method);
  }

  @Override
  public final PeerId peer() {
    return connection.peer;
  }

  @Override
  public final Object connection() {
    return connection;
  }

  @Override
  public final RpcMethod method() {
    return method;
  }

  @Override
  public final Bytes request() {
    return request;
  }

  @Override
  public final Deadline deadline() {
    return deadline;
  }
}
