package network.wcn.app.node.rpc;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.identity.PeerId;
import network.wcn.port.rpc.CallHandler;
import network.wcn.port.rpc.CallOutcome;
import network.wcn.port.rpc.FrameStream;
import network.wcn.port.rpc.InboundCall;
import network.wcn.port.rpc.InboundStream;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.LinkSettings;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import org.jspecify.annotations.Nullable;

/** An in-memory connection from a client to a server of a {@link FakeRpcNetwork}. */
final class FakeRpcLink implements RpcLink {
  private record Connection(FakeRpcServer server, CallHandler handler) {}

  /** A unary call; the end that is first completes its outcome. */
  private record Call(
      PeerId peer,
      RpcMethod method,
      Bytes request,
      Deadline deadline,
      CompletableFuture<Bytes> outcome)
      implements InboundCall {
    @Override
    public void answer(Bytes response) {
      if (response.size() <= FakeFrameStream.MAX_FRAME_BYTES) {
        outcome.complete(response);
      } else {
        fail();
      }
    }

    @Override
    public void fail() {
      outcome.completeExceptionally(
          new LinkException(LinkException.Kind.STREAM_FINISHED, "ended without an answer"));
    }
  }

  private final FakeRpcNetwork network;
  private final PeerId identity;
  private final LinkTarget target;
  private final LinkSettings settings;
  private final Set<CompletableFuture<Bytes>> calls = ConcurrentHashMap.newKeySet();
  private final Set<FakeFrameStream> streams = ConcurrentHashMap.newKeySet();
  private @Nullable Connection current;
  private boolean isClosed;

  FakeRpcLink(FakeRpcNetwork network, PeerId identity, LinkTarget target, LinkSettings settings) {
    this.network = network;
    this.identity = identity;
    this.target = target;
    this.settings = settings;
  }

  private synchronized Connection connection() {
    if (isClosed) {
      throw new LinkException(LinkException.Kind.CLOSED, "the link is closed");
    }
    if (network.isBlocked(target.address().getPort())) {
      throw new LinkException(LinkException.Kind.NOT_CONNECTED, "the port is blocked");
    }
    if (current == null) {
      current =
          network
              .server(target.address().getPort())
              .filter(server -> server.identity().equals(target.peer()))
              .flatMap(server ->
                  server
                      .connect(this, identity, target.api())
                      .map(handler -> new Connection(server, handler)))
              .orElseThrow(
                  () -> new LinkException(LinkException.Kind.NOT_CONNECTED, "not connected"));
    }
    return current;
  }

  @Override
  public LinkTarget target() {
    return target;
  }

  @Override
  public boolean isOpen() {
    try {
      return connection() != null;
    } catch (LinkException _) {
      return false;
    }
  }

  @Override
  public boolean awaitOpen(Deadline deadline) {
    return isOpen();
  }

  @Override
  @SuppressWarnings("CollectionUndefinedEquality") // Futures are told apart by identity.
  public void call(RpcMethod method, Bytes request, Deadline deadline, CallOutcome outcome) {
    CompletableFuture<Bytes> answer = new CompletableFuture<>();
    Connection via;
    try {
      via = begin(request, answer);
    } catch (LinkException refusal) {
      outcome.failed(refusal);
      return;
    }
    Deadline limit = Deadline.after(Ticker.system(), via.handler().timeLimit(method));
    Call call = new Call(identity, method, request, deadline.earlier(limit), answer);
    LinkException late =
        call.deadline().equals(deadline)
            ? new LinkException(LinkException.Kind.TIMEOUT, "no answer in time")
            : new LinkException(LinkException.Kind.STREAM_FINISHED, "over the server's limit");
    var _ =
        answer
            .orTimeout(call.deadline().remainingNanos(Ticker.system()), TimeUnit.NANOSECONDS)
            .whenComplete((response, fault) -> {
              calls.remove(answer);
              via.server().end();
              if (fault == null) {
                outcome.answered(response);
              } else {
                outcome.failed(fault instanceof LinkException known ? known : late);
              }
            });
    try {
      via.handler().serve(call);
    } catch (RuntimeException _) {
      call.fail();
    }
  }

  private synchronized Connection begin(Bytes request, CompletableFuture<Bytes> answer) {
    Connection via = connection();
    if (request.size() > FakeFrameStream.MAX_FRAME_BYTES) {
      throw new LinkException(
          LinkException.Kind.CODEC, "a request of " + request.size() + " bytes");
    }
    if (calls.size() >= settings.maxConcurrentRpcs()) {
      throw new LinkException(LinkException.Kind.TOO_MANY_CALLS, calls.size() + " are under way");
    }
    if (!via.server().tryBegin()) {
      throw new LinkException(LinkException.Kind.STREAM_FINISHED, "the server takes no more");
    }
    calls.add(answer);
    return via;
  }

  @Override
  public FrameStream open(RpcMethod method, Deadline deadline) {
    FakeFrameStream.Pair pair = FakeFrameStream.pair();
    Connection via;
    synchronized (this) {
      via = connection();
      streams.addAll(List.of(pair.caller(), pair.server()));
    }
    if (via.server().tryBegin()) {
      Thread.ofVirtual()
          .start(() -> {
            try (FakeFrameStream frames = pair.server()) {
              via.handler().serveStream(new InboundStream(identity, method, frames));
            } finally {
              via.server().end();
            }
          });
    } else {
      pair.server().finish();
    }
    return pair.caller();
  }

  /** Ends the connection with everything on it. */
  void breakOff(LinkException.Kind kind) {
    synchronized (this) {
      current = null;
    }
    calls.forEach(
        call -> call.completeExceptionally(new LinkException(kind, "the connection is gone")));
    streams.forEach(FakeFrameStream::close);
    streams.clear();
  }

  @Override
  public void close() {
    Connection last;
    synchronized (this) {
      isClosed = true;
      last = current;
    }
    if (last != null) {
      last.server().disconnect(this);
    }
    breakOff(LinkException.Kind.CLOSED);
  }
}
