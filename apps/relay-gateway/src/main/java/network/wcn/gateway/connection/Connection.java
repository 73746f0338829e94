package network.wcn.gateway.connection;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLException;
import network.wcn.clientapp.TcpListener;
import network.wcn.gateway.command.Action;
import network.wcn.gateway.command.Session;
import network.wcn.gateway.resp.Reply;
import network.wcn.gateway.resp.ReplyEncoder;
import network.wcn.gateway.resp.Request;
import network.wcn.gateway.resp.Version;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves one connection. A request is first <i>waiting</i>. When there is room, the session decides
 * what it means, and it is a <i>call</i>, which starts when {@link KeyOrder} allows. Replies leave
 * in the order of the requests.
 *
 * <p>Like Redis, it runs what it has read even if the client has left. All but {@link Call#run}
 * happens on the connection's event loop.
 */
final class Connection extends SimpleChannelInboundHandler<Request> {
  private static final Logger log = LoggerFactory.getLogger(Connection.class);
  private static final Duration AUTH_TIMEOUT = Duration.ofSeconds(60);

  /** The memory of a reply that waits to be sent, beside its bytes. */
  private static final int REPLY_OVERHEAD_BYTES = 256;

  private final Channel channel;
  private final Session session;
  private final BufferBudget.Share memory;
  private final ConnectionLimits limits;
  private final Executor workers;
  private final CommandMetrics metrics;
  private final Deque<Request> waiting = new ArrayDeque<>();
  private final Deque<Call> calls = new ArrayDeque<>();
  private final KeyOrder order = new KeyOrder();
  private long callBytes;
  private boolean isEnding;

  Connection(
      Channel channel,
      Session session,
      BufferBudget.Share memory,
      ConnectionLimits limits,
      Executor workers,
      CommandMetrics metrics) {
    this.channel = channel;
    this.session = session;
    this.memory = memory;
    this.limits = limits;
    this.workers = workers;
    this.metrics = metrics;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    if (!session.isAuthenticated()) {
      Future<?> timer =
          channel
              .eventLoop()
              .schedule(this::closeUnlessAuthenticated, AUTH_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
      var _ = channel.closeFuture().addListener(_ -> timer.cancel(false));
    }
  }

  private void closeUnlessAuthenticated() {
    if (!session.isAuthenticated()) {
      var _ = channel.close();
    }
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, Request request) {
    if (!isEnding) {
      waiting.add(request);
      proceed();
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof TcpListener.Event || event instanceof ChannelInputShutdownEvent) {
      end();
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    end();
  }

  private void end() {
    isEnding = true;
    proceed();
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    boolean isClientsFault =
        cause instanceof IOException || cause.getCause() instanceof SSLException;
    (isClientsFault ? log.atDebug() : log.atError()).setCause(cause).log("A connection failed");
    var _ = channel.close();
  }

  /** Sends the replies that are next, and begins the requests for which there is room. */
  private void proceed() {
    if (memory.isClosed()) {
      waiting.clear();
      return;
    }
    sendReplies();
    while (!waiting.isEmpty() && hasRoom()) {
      begin(waiting.remove());
      sendReplies();
    }
    channel.flush();
    channel.config().setAutoRead(!isEnding && waiting.isEmpty());
    if (isEnding && calls.isEmpty()) {
      var _ =
          channel
              .writeAndFlush(Unpooled.EMPTY_BUFFER)
              .addListener(_ -> memory.close())
              .addListener(ChannelFutureListener.CLOSE);
    }
  }

  private boolean hasRoom() {
    return !memory.isClosed()
        && calls.size() < limits.maxParallel()
        && callBytes < limits.maxMessageBytes() / 4;
  }

  private void begin(Request request) {
    switch (request) {
      case Request.Malformed(String reason) -> {
        begin(new Action.Answer("other", new Reply.Failure("ERR Protocol error: " + reason)), 0);
        ignoreFurtherRequests();
      }
      case Request.Words(var words, long sizeBytes) -> {
        begin(session.accept(words), sizeBytes);
        if (session.hasEnded()) {
          ignoreFurtherRequests();
        }
      }
    }
  }

  private void ignoreFurtherRequests() {
    isEnding = true;
    waiting.clear();
  }

  private void begin(Action action, long requestBytes) {
    Call call = new Call(action.command(), requestBytes, session.version());
    calls.add(call);
    callBytes += requestBytes;
    switch (action) {
      case Action.Answer answer -> call.reply = call.encode(answer.reply());
      case Action.Work work -> order.add(call.newTurn(work));
    }
  }

  private void sendReplies() {
    while (!calls.isEmpty()) {
      byte[] reply = calls.element().reply;
      if (reply == null) {
        return;
      }
      long requestBytes = calls.remove().requestBytes;
      callBytes -= requestBytes;
      memory.release(requestBytes);
      int replyBytes = reply.length + REPLY_OVERHEAD_BYTES;
      var _ =
          channel.write(Unpooled.wrappedBuffer(reply)).addListener(_ -> memory.release(replyBytes));
    }
  }

  /** A request whose reply has not been sent. */
  private final class Call {
    private final String command;
    private final long requestBytes;
    private final Version version;
    private final long beganNanos = System.nanoTime();
    private final AtomicLong readBytes = new AtomicLong();
    private KeyOrder.@Nullable Turn turn;
    private byte @Nullable [] reply;

    Call(String command, long requestBytes, Version version) {
      this.command = command;
      this.requestBytes = requestBytes;
      this.version = version;
    }

    KeyOrder.Turn newTurn(Action.Work work) {
      turn =
          new KeyOrder.Turn(
              work.keys(), work.fields(), work.writes(), () -> workers.execute(() -> run(work)));
      return turn;
    }

    /** Runs on a worker. */
    private void run(Action.Work work) {
      byte[] encoded = encode(replyOf(work));
      try {
        channel.eventLoop().execute(() -> finish(encoded));
      } catch (RejectedExecutionException _) {
        // The gateway has ended, and has closed this connection.
      }
    }

    private Reply replyOf(Action.Work work) {
      try {
        return work.run(this::reserve);
      } catch (ReplyTooLargeException _) {
        return new Reply.Failure(
            "ERR the reply has more than %d bytes; ask for fewer keys, or use HSCAN"
                .formatted(limits.maxMessageBytes()));
      } catch (RuntimeException e) {
        log.atError().addKeyValue("command", command).setCause(e).log("A command failed");
        return new Reply.Failure("ERR the gateway has failed; its log says why");
      }
    }

    private void reserve(long bytes) {
      memory.reserve(bytes);
      if (readBytes.addAndGet(bytes) > limits.maxMessageBytes() || memory.isClosed()) {
        throw new ReplyTooLargeException();
      }
    }

    byte[] encode(Reply result) {
      metrics.record(command, result, System.nanoTime() - beganNanos);
      byte[] encoded = ReplyEncoder.encode(result, version);
      memory.release(readBytes.get());
      memory.reserve(encoded.length + REPLY_OVERHEAD_BYTES);
      return encoded;
    }

    private void finish(byte[] encoded) {
      if (turn != null && !memory.isClosed()) {
        reply = encoded;
        order.finish(turn);
        proceed();
      }
    }
  }

  private static final class ReplyTooLargeException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }
}
