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
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import network.wcn.clientapp.TcpListener;
import network.wcn.domain.Bytes;
import network.wcn.gateway.command.Action;
import network.wcn.gateway.command.ChannelCommands;
import network.wcn.gateway.command.Session;
import network.wcn.gateway.pubsub.Subscriber;
import network.wcn.gateway.resp.Reply;
import network.wcn.gateway.resp.ReplyEncoder;
import network.wcn.gateway.resp.Request;
import network.wcn.gateway.resp.Version;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves one Redis connection.
 *
 * <p>A decoded request is first <i>waiting</i>. When the limits allow, the session turns it into a
 * <i>call</i>, which starts when the {@link SerialOrder} allows, or the {@link KeyOrder} if
 * commands may run in parallel. Replies are sent in request order. A read with no memory for its
 * reply is <i>deferred</i>, and runs again when it is the oldest call.
 *
 * <p>As in Redis, writes that have been read run even if the client has disconnected. The exception
 * is after an outage, when they could overwrite what the client has written since. Reads are
 * dropped. Everything except {@link Call#run} runs on the connection's event loop.
 */
final class Connection extends SimpleChannelInboundHandler<Request> {
  private static final Logger log = LoggerFactory.getLogger(Connection.class);
  private static final Duration AUTH_TIMEOUT = Duration.ofSeconds(60);

  /** How many requests a connection with a serial order looks ahead. */
  private static final int SERIAL_CALLS = 128;

  /** A subscriber that leaves this much unread is disconnected, as in Redis. */
  private static final long MAX_SUBSCRIBER_BYTES = 32 << 20;

  private static final Bytes ERROR_MARK = Bytes.utf8("-");

  private static final Reply NOT_RUN =
      new Reply.Failure("TRYAGAIN not run: the network did not answer an earlier command");

  private final Channel channel;
  private final Executor loop;
  private final Session session;
  private final BufferBudget.Share memory;
  private final ConnectionLimits limits;
  private final CommandRunner workers;
  private final CommandMetrics metrics;
  private final ReplySender replySender;
  private final Deque<Request> waiting = new ArrayDeque<>();
  private final Deque<Call> calls = new ArrayDeque<>();
  private final KeyOrder order = new KeyOrder();
  private final SerialOrder serialOrder;
  private long callBytes;
  private int deferredCount;

  /** How many of the calls {@linkplain ChannelCommands#readsSubscriptions read subscriptions}. */
  private int subscriptionReaderCount;

  private boolean isEnding;

  /** How many checks of the memory have found the connection reading, since its last bytes. */
  private int silentChecks;

  /** Whether the network has failed a command since the connection was last idle. */
  private boolean hasSeenOutage;

  Connection(
      Channel channel,
      Executor loop,
      Session session,
      BufferBudget.Share memory,
      ConnectionLimits limits,
      CommandRunner workers,
      CommandMetrics metrics,
      Runnable evict) {
    this.channel = channel;
    this.loop = loop;
    this.session = session;
    this.memory = memory;
    this.limits = limits;
    this.workers = workers;
    this.metrics = metrics;
    this.serialOrder = new SerialOrder(loop, workers);
    this.replySender = new ReplySender(channel, memory, evict);
    session.channels().deliverTo(new Messages(evict));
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
  public void channelReadComplete(ChannelHandlerContext context) {
    silentChecks = 0;
    proceed();
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof TcpListener.Event) {
      session.onGatewayStopping();
      end();
    } else if (event instanceof ChannelInputShutdownEvent) {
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

  /**
   * Sends the finished replies in order, starts waiting requests within the limits, and updates
   * backpressure.
   */
  private void proceed() {
    if (memory.isClosed()) {
      waiting.clear();
      session.channels().clear();
      return;
    }
    sendReplies();
    while (!waiting.isEmpty() && hasRoom() && !wouldOvertake(waiting.element())) {
      begin(waiting.remove());
      sendReplies();
    }
    if (isEnding && waiting.isEmpty()) {
      session.channels().leave().ifPresent(work -> begin(work, /* requestBytes= */ 0));
    }
    if (calls.isEmpty() || memory.isOverHalfBudget()) {
      replySender.flush();
    } else {
      replySender.flushSoon();
    }
    if (calls.isEmpty() && waiting.isEmpty()) {
      hasSeenOutage = false;
    }
    if (!calls.isEmpty()) {
      calls.element().resumeIfDeferred();
    }
    // While memory is short, only the connection that holds the overdraft reads more of a request.
    // A silent one goes on listening, so that it is known to be stalled.
    boolean mayRead =
        !memory.isOverBudget()
            || (calls.isEmpty() && (isSilent() || replySender.tryAcquireOverdraft()));
    channel.config().setAutoRead(!isEnding && waiting.isEmpty() && mayRead);
    boolean isWaitingForMemory = !mayRead || deferredCount > 0 || !waiting.isEmpty();
    if (isWaitingForMemory || memory.isLarge()) {
      replySender.scheduleCheck(this::checkMemory);
    }
    if (isEnding && calls.isEmpty() && waiting.isEmpty()) {
      var _ =
          channel
              .writeAndFlush(Unpooled.EMPTY_BUFFER)
              .addListener(_ -> memory.close())
              .addListener(ChannelFutureListener.CLOSE);
    }
  }

  private void checkMemory() {
    boolean isReading = calls.isEmpty() && channel.config().isAutoRead();
    silentChecks = isReading ? silentChecks + 1 : 0;
    if (isSilent()) {
      memory.passOverdraft();
    }
    replySender.check(calls.isEmpty(), isReading, deferredCount > 0);
    proceed();
  }

  private boolean isSilent() {
    return silentChecks > 1 && replySender.isEmpty();
  }

  private boolean isSerial() {
    return limits.maxParallel() == 1;
  }

  private boolean hasRoom() {
    return !memory.isClosed()
        && deferredCount == 0
        && (!session.awaitsOutcome() || calls.isEmpty())
        && (!memory.isOverBudget() || (calls.isEmpty() && replySender.isEmpty()))
        && calls.size() < (isSerial() ? SERIAL_CALLS : limits.maxParallel())
        && callBytes < limits.maxMessageBytes() / 4;
  }

  /** Returns whether a request would change the subscriptions that an earlier call has to see. */
  private boolean wouldOvertake(Request request) {
    return subscriptionReaderCount > 0
        && request instanceof Request.Words(var words, _)
        && ChannelCommands.mayChangeSubscriptions(words);
  }

  private void begin(Request request) {
    switch (request) {
      case Request.Malformed(String reason) -> {
        begin(new Action.Answer("other", new Reply.Failure("ERR Protocol error: " + reason)), 0);
        ignoreFurtherRequests();
      }
      case Request.Words(var words, long sizeBytes) -> {
        long heldBefore = session.heldBytes();
        begin(session.accept(words), sizeBytes);
        memory.reserve(session.heldBytes() - heldBefore);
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
    subscriptionReaderCount += ChannelCommands.readsSubscriptions(call.command) ? 1 : 0;
    switch (action) {
      case Action.Answer answer -> call.reply = call.encode(answer.reply());
      case Action.Work work when isSerial() -> serialOrder.add(call.newEntry(work));
      case Action.Work work -> order.add(call.newTurn(work));
    }
  }

  private void sendReplies() {
    while (!calls.isEmpty()) {
      byte[] reply = calls.element().reply;
      if (reply == null) {
        return;
      }
      Call call = calls.remove();
      callBytes -= call.requestBytes;
      subscriptionReaderCount -= ChannelCommands.readsSubscriptions(call.command) ? 1 : 0;
      memory.release(call.requestBytes);
      replySender.send(reply);
    }
  }

  /** Queues pub/sub messages behind the replies to the requests so far. */
  private final class Messages implements Subscriber {
    private final Runnable evict;

    Messages(Runnable evict) {
      this.evict = evict;
    }

    @Override
    public void deliver(List<Delivery> deliveries) {
      onLoop(() -> {
        for (Delivery delivery : deliveries) {
          session.channels().pushOf(delivery).filter(_ -> !isEnding).ifPresent(this::queue);
        }
        proceed();
      });
    }

    private void queue(Reply message) {
      if (memory.heldBytes() > MAX_SUBSCRIBER_BYTES || memory.isExhausted()) {
        ignoreFurtherRequests();
        memory.close();
        evict.run();
        return;
      }
      Call call = new Call("message", /* requestBytes= */ 0, session.version());
      call.reply = ReplyEncoder.encode(message, call.version);
      memory.reserve((long) call.reply.length + ReplySender.REPLY_OVERHEAD_BYTES);
      calls.add(call);
      metrics.recordMessage();
    }

    @Override
    public void disconnect() {
      onLoop(() -> {
        metrics.recordLostSubscriber();
        ignoreFurtherRequests();
        proceed();
      });
    }
  }

  private void onLoop(Runnable task) {
    try {
      channel.eventLoop().execute(task);
    } catch (RejectedExecutionException _) {
      // The gateway has shut down, and has closed this connection.
    }
  }

  /** A request whose reply has not been sent. */
  private final class Call {
    private final String command;
    private final long requestBytes;
    private final Version version;
    private final long beganNanos = System.nanoTime();

    private KeyOrder.@Nullable Turn turn;
    private byte @Nullable [] reply;
    private Action.@Nullable Work deferred;

    Call(String command, long requestBytes, Version version) {
      this.command = command;
      this.requestBytes = requestBytes;
      this.version = version;
    }

    KeyOrder.Turn newTurn(Action.Work work) {
      turn = new KeyOrder.Turn(work, () -> start(work));
      return turn;
    }

    SerialOrder.Entry newEntry(Action.Work work) {
      boolean isSmall = workers.isSmall(work.keys(), requestBytes);
      return new SerialOrder.Entry(
          work,
          () -> isSmall && !hasSeenOutage,
          () -> start(work),
          result -> run(work, work.withSteps(_ -> result), /* hasOverdraft= */ false));
    }

    private void start(Action.Work work) {
      if (((isEnding || isSerial()) && hasSeenOutage)
          || (turn != null && turn.followsUnanswered())) {
        channel.eventLoop().execute(() -> finish(encode(NOT_RUN), /* isUnanswered= */ false));
      } else if (!work.writes() && !replySender.isEmpty() && memory.isOverHalfBudget()) {
        // Clients that are behind with reading leave half of the budget to the others.
        channel.eventLoop().execute(() -> defer(work));
      } else {
        launch(work, /* hasOverdraft= */ false);
      }
    }

    private void launch(Action.Work work, boolean hasOverdraft) {
      if (!channel.isActive() && !work.blocksReads()) {
        channel.eventLoop().execute(() -> finish(encode(NOT_RUN), /* isUnanswered= */ false));
      } else {
        workers.start(
            work, requestBytes, memory, loop, remaining -> run(work, remaining, hasOverdraft));
      }
    }

    void resumeIfDeferred() {
      Action.Work work = deferred;
      if (work != null && (!channel.isActive() || replySender.tryAcquireOverdraft())) {
        deferred = null;
        deferredCount--;
        launch(work, /* hasOverdraft= */ true);
      }
    }

    /** Runs the {@code remaining} steps of {@code work}, on any thread. */
    private void run(Action.Work work, Action.Work remaining, boolean hasOverdraft) {
      Optional<Reply> result =
          new MeteredRun(remaining, memory, limits.maxMessageBytes(), hasOverdraft).reply();
      boolean isUnanswered = result.filter(Action.Work::isUnanswered).isPresent();
      Optional<byte[]> encoded = result.map(this::encode);
      if (hasOverdraft && encoded.isPresent() && !memory.isOverBudget()) {
        // Otherwise each client that does not read would hold up the others in turn.
        memory.releaseOverdraft();
      }
      if (encoded.isPresent() && !isUnanswered) {
        workers.recordSize(work.keys(), requestBytes + encoded.get().length);
      }
      onLoop(
          () -> encoded.ifPresentOrElse(bytes -> finish(bytes, isUnanswered), () -> defer(work)));
    }

    private void defer(Action.Work work) {
      deferred = work;
      deferredCount++;
      proceed();
    }

    byte[] encode(Reply result) {
      long sizeBytes = ReplyEncoder.sizeOf(result, version);
      if (sizeBytes > limits.maxMessageBytes()) {
        return encode(MeteredRun.tooLarge(limits.maxMessageBytes()));
      }
      metrics.record(command, result, System.nanoTime() - beganNanos);
      memory.reserve(sizeBytes + ReplySender.REPLY_OVERHEAD_BYTES);
      return ReplyEncoder.encode(result, version, (int) sizeBytes);
    }

    private void finish(byte[] encoded, boolean isUnanswered) {
      if (!memory.isClosed()) {
        reply = encoded;
        hasSeenOutage |= isUnanswered;
        // The rest of a long pipeline is still in the socket, and would look like new commands.
        isEnding |= isUnanswered && isSerial() && !waiting.isEmpty();
        if (ChannelCommands.changesSubscriptions(command)
            && Bytes.wrap(encoded).startsWith(ERROR_MARK)) {
          // The session has changed already, so it no longer matches what the client believes.
          ignoreFurtherRequests();
        }
        if (turn == null) {
          serialOrder.finish();
        } else {
          order.finish(turn, isUnanswered);
        }
        proceed();
      }
    }
  }
}
