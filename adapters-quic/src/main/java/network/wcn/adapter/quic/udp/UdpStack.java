package network.wcn.adapter.quic.udp;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.UnresolvedAddressException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Queue;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import network.wcn.adapter.quic.QuicConnection;
import network.wcn.adapter.quic.QuicStack;
import network.wcn.adapter.quic.QuicStream;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.ServerSettings;
import network.wcn.port.time.Ticker;

/**
 * An event loop that runs QUIC connections on one thread. A subclass supplies the QUIC library.
 *
 * <p>Each iteration (round) reads the received packets, fires the expired timers, and then runs the
 * queued tasks. A task can therefore send the responses to all of those packets together.
 */
public abstract class UdpStack implements QuicStack {
  private static final Logger LOG = System.getLogger(UdpStack.class.getName());
  protected static final InetAddress ANY_ADDRESS = ServerSettings.ALL_IPV4;
  private static final long CLOSE_WAIT_MILLIS = 10_000;

  /** After this many tasks, the loop reads packets again. */
  private static final int TASKS_PER_ROUND = 10_000;

  private static final int STREAM_BUFFER_BYTES = 64 * 1024;

  private static final AtomicInteger THREAD_COUNTER = new AtomicInteger();

  private final Ticker ticker = Ticker.system();
  private final Supplier<InetAddress> sourceAddress;
  final Selector selector;
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final NavigableSet<Timer> timers = new TreeSet<>();
  private long nextTimerSequence;
  private final Thread thread =
      Thread.ofPlatform()
          .daemon()
          .name("rpc-" + THREAD_COUNTER.getAndIncrement())
          .unstarted(this::runLoop);
  private volatile boolean isClosed;

  /**
   * Whether the thread may be blocked in the selector, so that a new task must wake it. The thread
   * sets this flag and then checks for tasks, while other threads add a task and then check this
   * flag. At least one side therefore sees the other's write, and no wakeup is lost.
   */
  private volatile boolean mayBeBlocked;

  /** The packet that was received last. */
  final ByteBuffer packetIn = ByteBuffer.allocateDirect(QuicEngine.LOCAL_PACKET_BYTES);

  /** The packet that is being sent. */
  final ByteBuffer packetOut = ByteBuffer.allocateDirect(QuicEngine.LOCAL_PACKET_BYTES);

  /** A direct copy of a heap packet that is being sent. */
  final ByteBuffer packetCopy = ByteBuffer.allocateDirect(QuicEngine.LOCAL_PACKET_BYTES);

  /** The data being read from a stream. */
  final ByteBuffer streamIn = ByteBuffer.allocateDirect(STREAM_BUFFER_BYTES);

  /** The data being written to a stream. */
  final ByteBuffer streamOut = ByteBuffer.allocateDirect(STREAM_BUFFER_BYTES);

  /** Starts the event thread. */
  protected UdpStack() {
    this(() -> ANY_ADDRESS);
  }

  /**
   * Starts the event thread.
   *
   * @param sourceAddress supplies the local address of each outgoing connection
   */
  @SuppressWarnings("this-escape") // The thread does nothing until there are tasks.
  protected UdpStack(Supplier<InetAddress> sourceAddress) {
    this.sourceAddress = sourceAddress;
    try {
      selector = Selector.open();
    } catch (IOException e) {
      throw new UncheckedIOException("the system could not create an event thread", e);
    }
    thread.start();
  }

  private void runLoop() {
    while (!isClosed || !tasks.isEmpty()) {
      waitForPackets();
      while (!timers.isEmpty() && timers.first().dueNanos - nanos() <= 0) {
        run(timers.pollFirst().task);
      }
      for (int i = 0; i < TASKS_PER_ROUND; i++) {
        Runnable task = tasks.poll();
        if (task == null) {
          break;
        }
        run(task);
      }
    }
    run(this::free);
    try {
      selector.close();
    } catch (IOException e) {
      LOG.log(Level.WARNING, "closing failed", e);
    }
  }

  /** Frees the library's shared resources. Runs as the event thread's last task. */
  protected void free() {}

  private void waitForPackets() {
    mayBeBlocked = true;
    try {
      if (!tasks.isEmpty()) {
        poll();
      } else if (timers.isEmpty()) {
        selector.select(UdpStack::handleReadyKey);
      } else {
        long millis = (timers.first().dueNanos - nanos()) / 1_000_000;
        selector.select(UdpStack::handleReadyKey, Math.max(0, millis) + 1);
      }
    } catch (IOException e) {
      LOG.log(Level.ERROR, "waiting for packets failed", e);
    }
    mayBeBlocked = false;
  }

  /** Reads available packets without blocking, and releases closed sockets. */
  final void poll() throws IOException {
    selector.selectNow(UdpStack::handleReadyKey);
  }

  private static void handleReadyKey(SelectionKey key) {
    run((Runnable) key.attachment());
  }

  /**
   * Runs a task, and logs exceptions. An {@link Error} goes to the uncaught exception handler,
   * which stops a server's process.
   */
  private static void run(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException e) {
      LOG.log(Level.ERROR, "a task of the event thread failed", e);
    } catch (Error e) {
      Thread thread = Thread.currentThread();
      thread.getUncaughtExceptionHandler().uncaughtException(thread, e);
    }
  }

  /** Returns the monotonic time that timers use. */
  public final long nanos() {
    return ticker.nanos();
  }

  @Override
  public final boolean isCurrent() {
    return Thread.currentThread().equals(thread);
  }

  @Override
  public final void execute(Runnable task) {
    tasks.add(task);
    if (mayBeBlocked && !isCurrent()) {
      selector.wakeup();
    }
  }

  @Override
  public final void schedule(Runnable task, long delayNanos) {
    if (isCurrent()) {
      startTimer(task, delayNanos);
    } else {
      execute(() -> startTimer(task, delayNanos));
    }
  }

  /** Runs {@code task} after a delay. Only for use on the event thread. */
  public final Timer startTimer(Runnable task, long delayNanos) {
    Timer timer = new Timer(task, nanos() + delayNanos, nextTimerSequence++);
    timers.add(timer);
    return timer;
  }

  /** A scheduled task. Only for use on the event thread. */
  public final class Timer implements Comparable<Timer> {
    private final Runnable task;
    private final long dueNanos;
    private final long sequence;

    Timer(Runnable task, long dueNanos, long sequence) {
      this.task = task;
      this.dueNanos = dueNanos;
      this.sequence = sequence;
    }

    /** Returns whether this timer fires more than {@code delayNanos} from now. */
    public boolean isAfter(long delayNanos) {
      return dueNanos - nanos() > delayNanos;
    }

    /** Prevents the task from running. */
    public void cancel() {
      timers.remove(this);
    }

    @Override
    public int compareTo(Timer other) {
      int byTime = Long.compare(dueNanos, other.dueNanos);
      return byTime == 0 ? Long.compare(sequence, other.sequence) : byTime;
    }
  }

  @Override
  public final ServerSocket listen(int port, Parameters parameters, Acceptor acceptor) {
    return listen(new InetSocketAddress(ANY_ADDRESS, port), parameters, acceptor);
  }

  @Override
  public final ServerSocket listen(
      InetSocketAddress localAddress, Parameters parameters, Acceptor acceptor) {
    return listen(localAddress, parameters, acceptor, List.of());
  }

  @Override
  public final ServerSocket listen(
      InetSocketAddress localAddress,
      Parameters parameters,
      Acceptor acceptor,
      List<QuicStack> others) {
    List<UdpStack> stacks = new ArrayList<>(List.of(this));
    others.forEach(other -> stacks.add((UdpStack) other));
    try {
      return SocketGroup.listen(stacks, localAddress, parameters, acceptor);
    } catch (IOException e) {
      String message =
          "cannot bind UDP port %d on %s: %s"
              .formatted(localAddress.getPort(), localAddress.getAddress().getHostAddress(), e);
      throw new LinkException(LinkException.Kind.BIND, message, e);
    }
  }

  /**
   * Creates the engine for one end of a connection. A server routes packets by {@code
   * route.ownId()}, so the engine must issue no other connection ID.
   *
   * <p>On a server, the client has already replied to a Retry packet. The engine must announce
   * {@code firstId} as the original connection ID, and {@code ownId} as the Retry packet's (RFC
   * 9000 section 7.3).
   */
  protected abstract QuicEngine newEngine(Route route, Parameters parameters);

  @Override
  public final QuicConnection connect(
      InetSocketAddress address, Parameters parameters, QuicConnection.Listener listener) {
    try {
      if (address.isUnresolved()) {
        throw new UnresolvedAddressException();
      }
      InetSocketAddress localAddress = new InetSocketAddress(sourceFor(address), 0);
      UdpSocket socket = UdpSocket.connect(this, localAddress, address, parameters.priority());
      Route route = Route.to(address, socket.address());
      UdpConnection connection = new UdpConnection(this, socket, route, parameters);
      socket.read(connection);
      connection.begin(listener, socket::close);
      return connection;
    } catch (IOException | UnresolvedAddressException e) {
      execute(
          () -> listener.closed(new LinkException(LinkException.Kind.CONNECT, e.toString(), e)));
      return new NoConnection();
    }
  }

  /** The placeholder for a connection whose socket could not be opened. */
  private static final class NoConnection implements QuicConnection {
    @Override
    public boolean mayOpenStream() {
      return false;
    }

    @Override
    public QuicStream openStream(QuicStream.Listener listener) {
      throw new LinkException(LinkException.Kind.NOT_CONNECTED, "there is no connection");
    }

    @Override
    public void close() {}
  }

  @Override
  public final void close() {
    isClosed = true;
    selector.wakeup();
    try {
      thread.join(CLOSE_WAIT_MILLIS);
    } catch (InterruptedException unused) {
      Thread.currentThread().interrupt();
    }
  }

  private InetAddress sourceFor(InetSocketAddress peer) {
    InetAddress localAddress = sourceAddress.get();
    return localAddress.isAnyLocalAddress() && peer.getAddress() instanceof Inet6Address
        ? ServerSettings.ALL_ADDRESSES
        : localAddress;
  }
}
