package network.wcn.adapter.memory;

import java.lang.System.Logger;
import java.util.concurrent.atomic.AtomicBoolean;
import network.wcn.domain.Payload;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.identity.PeerId;
import network.wcn.port.rpc.CallOutcome;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.PayloadCall;
import network.wcn.port.time.Deadline;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.handshake.FrameHeader;

/**
 * One unary call, shared by caller and server. It ends exactly once, with the first of a reply, a
 * failure, a timeout or a cancellation. The outcome is reported on the thread that ends the call.
 */
final class MemoryCall implements PayloadCall {
  private static final Logger LOG = System.getLogger(MemoryCall.class.getName());

  private final MemoryConnection connection;
  private final MemoryLink link;
  private final RpcMethod method;
  private final Payload request;
  private final CallOutcome outcome;
  private final long startNanos;
  private final Deadline callerDeadline;

  /** The earlier one of the caller's deadline and the service's time limit. */
  private final Deadline deadline;

  private final AtomicBoolean hasEnded = new AtomicBoolean();

  /** Creates a call that the link has already counted against its limit. */
  MemoryCall(
      MemoryConnection connection,
      RpcMethod method,
      Payload request,
      Deadline deadline,
      CallOutcome outcome) {
    this.connection = connection;
    this.link = connection.link;
    this.method = method;
    this.request = request;
    this.outcome = outcome;
    this.startNanos = link.transport.nanos();
    this.callerDeadline = deadline;
    this.deadline =
        deadline.earlier(new Deadline(startNanos + connection.handler.timeLimit(method).toNanos()));
  }

  static LinkException noAnswer(RpcMethod method) {
    return new LinkException(
        LinkException.Kind.STREAM_FINISHED,
        "the peer ended " + method.name() + " without an answer");
  }

  /**
   * Runs a caller's callback, and logs its exceptions so that they do not reach the replying
   * server.
   */
  static void report(RpcMethod method, Runnable callback) {
    try {
      callback.run();
    } catch (RuntimeException e) {
      LOG.log(Logger.Level.ERROR, "taking the outcome of " + method + " failed", e);
    }
  }

  /** Hands the call to the service, if the server has room for it. */
  void start() {
    if (!tryAcquirePermits()) {
      link.calls.release(1);
      link.fail(method, outcome, noAnswer(method));
      return;
    }
    link.series(method).begun();
    connection.series(method).begun();
    try {
      connection.handler.serve(this);
    } catch (MalformedMessageException _) {
      fail();
    } catch (RuntimeException e) {
      LOG.log(Logger.Level.ERROR, "serving " + method + " failed", e);
      fail();
    }
    if (!hasEnded.get()) {
      connection.track(this);
    }
  }

  private boolean tryAcquirePermits() {
    if (!connection.server.tryBegin(connection.calls)) {
      return false;
    }
    if (!connection.requestBytes.tryTake(request.size())) {
      connection.countError("MemoryLimit", method);
      connection.server.end(connection.calls);
      return false;
    }
    return true;
  }

  /** Ends the call and releases its permits. Returns false if it has already ended. */
  private boolean tryEnd() {
    if (!hasEnded.compareAndSet(false, true)) {
      return false;
    }
    long nanos = link.transport.nanos() - startNanos;
    connection.untrack(this);
    connection.series(method).finished(nanos);
    connection.requestBytes.release(request.size());
    connection.server.end(connection.calls);
    link.series(method).finished(nanos);
    link.calls.release(1);
    return true;
  }

  @Override
  public void answer(Payload response, Runnable whenSent) {
    if (response.size() > FrameHeader.MAX_PAYLOAD_BYTES) {
      fail();
    } else if (tryEnd()) {
      connection.countIfError(method, response);
      report(method, () -> outcome.answered(response));
    }
    whenSent.run();
  }

  @Override
  public void fail() {
    endWithoutAnswer("Codec");
  }

  void expireIfDue(long nowNanos) {
    if (deadline.tickNanos() - nowNanos <= 0) {
      endWithoutAnswer("Timeout");
    }
  }

  private void endWithoutAnswer(String errorKind) {
    if (tryEnd()) {
      connection.countError(errorKind, method);
      link.fail(
          method,
          outcome,
          callerDeadline.hasPassed(link.transport.settings.ticker())
              ? new LinkException(
                  LinkException.Kind.TIMEOUT, "no answer to " + method.name() + " in time")
              : noAnswer(method));
    }
  }

  /** Ends the call because its connection is gone. */
  void cancel(LinkException cause) {
    if (tryEnd()) {
      link.fail(method, outcome, cause);
    }
  }

  @Override
  public boolean isAbandoned() {
    return hasEnded.get();
  }

  @Override
  public PeerId peer() {
    return connection.caller();
  }

  @Override
  public Object connection() {
    return connection;
  }

  @Override
  public RpcMethod method() {
    return method;
  }

  @Override
  public Payload payload() {
    return request;
  }

  @Override
  public Deadline deadline() {
    return deadline;
  }
}
