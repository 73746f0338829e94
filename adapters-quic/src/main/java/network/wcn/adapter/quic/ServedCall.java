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
 * Serves a call with one request and one response, in a stream of its own or a shared one.
 *
 * <p>It ends once: answered, failed, timed out or cut off, whichever comes first. Everything but
 * the methods of {@link InboundCall} happens on the event thread.
 */
@SuppressWarnings("NullAway.Init") // A call has no method until it begins.
abstract class ServedCall extends Deadlines.Entry implements InboundCall, Runnable {
  private static final Logger LOG = System.getLogger(ServedCall.class.getName());

  /** Added to a caller's time limit, so that the caller times out first. */
  private static final long GRACE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /** Added for a request of many packets: slow start needs so long for the largest one. */
  private static final int UPLOAD_ROUND_TRIPS = 8;

  static final Bytes LOW_MEMORY =
      StorageCodec.encodeResponse(StorageResponse.of(Refusal.lowMemory()));

  /** A refusal says that nothing has changed, so it may replace only the answers of these. */
  private static final List<RpcMethod> READS_OF_VALUES =
      List.of(StorageMethod.GET, StorageMethod.HGET, StorageMethod.HSCAN);

  final ServerConnection connection;
  private final AtomicBoolean isEnding = new AtomicBoolean();
  private RpcMethod method;
  private Deadline deadline;
  private long startNanos;
  private long budgetNanos;
  private boolean isUpload;
  private Bytes request = Bytes.empty();
  private @Nullable Bytes answer;
  private Runnable whenSent = () -> {};
  private int receivedBytes;
  private volatile boolean hasCallerLeft;

  ServedCall(ServerConnection connection) {
    this.connection = connection;
  }

  /**
   * Starts the clock; the server must have room for the call.
   *
   * @param budgetNanos how long the caller waits, if it said so; else the largest number
   */
  final void begin(RpcMethod called, long budgetNanos) {
    method = called;
    startNanos = connection.deadlines().nanos();
    this.budgetNanos = budgetNanos;
    limitTime(0);
    connection.series(called).begun();
  }

  private void limitTime(long extraNanos) {
    long limit = connection.handler.timeLimit(method).toNanos() + extraNanos;
    deadline = new Deadline(startNanos + Math.min(limit, budgetNanos));
    boolean endsByLimit = limit - GRACE_NANOS <= budgetNanos;
    connection
        .deadlines()
        .add(this, endsByLimit ? startNanos + limit : deadline.tickNanos() + GRACE_NANOS);
  }

  /** Sends the answer, and tells {@link PeerUsage#answered} and {@code whenSent} then. */
  abstract void writeAnswer(Bytes response, Runnable whenSent);

  /** Tells the caller that there will be no answer. */
  abstract void writeFailure();

  /** Counts bytes of the request that have arrived, or ends the call if there is no room. */
  final void receive(int bytes) {
    if (connection.breaker().admits((long) receivedBytes + bytes)
        && connection.usage.requestBytes().tryTake(bytes)) {
      if (receivedBytes > 0 && !isUpload && !isEnding.get()) {
        isUpload = true;
        limitTime(UPLOAD_ROUND_TRIPS * connection.roundTripNanos());
      }
      receivedBytes += bytes;
    } else if (isEnding.compareAndSet(false, true)) {
      connection.countError("MemoryLimit", method);
      end();
      refuseForMemory(StorageMethod.OPERATIONS, () -> {});
    }
  }

  /**
   * Tells a client why its call has failed, if the method is one of {@code explained}. Other
   * callers get no answer, on which they try another node of the same operator.
   */
  private void refuseForMemory(List<RpcMethod> explained, Runnable then) {
    if (connection.service.api() == Api.COORDINATOR && explained.contains(method)) {
      connection.usage.forceAnswer(LOW_MEMORY.size());
      writeAnswer(LOW_MEMORY, then);
    } else {
      writeFailure();
      then.run();
    }
  }

  /** Hands the complete request to the service, unless the call is over. */
  final void serve(Bytes complete) {
    if (isEnding.get()) {
      return;
    }
    request = complete;
    try {
      connection.handler.serve(this);
    } catch (MalformedMessageException _) {
      fail();
    } catch (RuntimeException e) {
      LOG.log(Level.ERROR, "serving " + method + " failed", e);
      failWith("Codec");
    }
  }

  /** Ends the call because its request is broken. */
  final void failWith(String errorKind) {
    if (isEnding.compareAndSet(false, true)) {
      connection.countError(errorKind, method);
      end();
      writeFailure();
    }
  }

  /** Notes that the caller takes no answer any more; the service still ends the call. */
  final void callerLeft() {
    hasCallerLeft = true;
  }

  @Override
  public final boolean isAbandoned() {
    return hasCallerLeft || isEnding.get();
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

  private void finish(@Nullable Bytes response, Runnable then) {
    if (isEnding.compareAndSet(false, true)) {
      answer = response;
      whenSent = then;
      connection.run(this);
    } else {
      then.run();
    }
  }

  /** Ends the call as its service said. */
  @Override
  public final void run() {
    end();
    if (answer != null && connection.usage.tryAnswer(answer.size())) {
      connection.countIfError(method, answer);
      writeAnswer(answer, whenSent);
    } else {
      connection.countError(answer == null ? "Codec" : "UnsentLimit", method);
      refuseForMemory(answer == null ? List.of() : READS_OF_VALUES, whenSent);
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
    connection.end(method);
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
