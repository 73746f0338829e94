package network.wcn.adapter.evm;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** Forwards a TCP port to another one, until a test cuts or freezes the connections. */
final class FaultyLink implements AutoCloseable {
  private static final int BUFFER_BYTES = 1 << 16;

  private enum State {
    OPEN,
    CUT,
    FROZEN
  }

  private final ServerSocket server;
  private final int target;
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final AtomicInteger writeCount = new AtomicInteger();
  private volatile boolean isMuted;
  private State state = State.OPEN;

  FaultyLink(int target) {
    this.target = target;
    try {
      server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Thread.ofVirtual().start(this::accept);
  }

  URI url(String scheme) {
    return URI.create(scheme + "://127.0.0.1:" + server.getLocalPort());
  }

  /** Ends connections, and takes no others. */
  void cut() {
    become(State.CUT);
    sockets.forEach(FaultyLink::closeQuietly);
  }

  /** Connections stay, and say nothing. */
  void freeze() {
    become(State.FROZEN);
  }

  /** Requests are answered, but notifications of subscriptions arrive under an unknown name. */
  void muteNotifications() {
    isMuted = true;
  }

  /** Returns how often bytes were passed on, in either direction. */
  int writeCount() {
    return writeCount.get();
  }

  void restore() {
    become(State.OPEN);
  }

  private void become(State next) {
    lock.lock();
    try {
      state = next;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  private void accept() {
    try {
      while (true) {
        Socket near = server.accept();
        // Added before the check, so that either the check or cut() closes it.
        sockets.add(near);
        if (isCut()) {
          closeQuietly(near);
        } else {
          Thread.ofVirtual().start(() -> connect(near));
        }
      }
    } catch (IOException _) {
      sockets.forEach(FaultyLink::closeQuietly);
    }
  }

  private void connect(Socket near) {
    try (Socket far = new Socket(InetAddress.getLoopbackAddress(), target)) {
      near.setTcpNoDelay(true);
      far.setTcpNoDelay(true);
      sockets.add(far);
      Thread.ofVirtual().start(() -> pump(near, far));
      pump(far, near);
    } catch (IOException _) {
      closeQuietly(near);
    }
  }

  private void pump(Socket from, Socket to) {
    byte[] buffer = new byte[BUFFER_BYTES];
    try (from;
        to) {
      for (int size = from.getInputStream().read(buffer);
          size >= 0;
          size = from.getInputStream().read(buffer)) {
        awaitThaw();
        String text = new String(buffer, 0, size, StandardCharsets.ISO_8859_1);
        String passed = isMuted ? text.replace("eth_subscription", "eth_xxxxxxxxxxxx") : text;
        to.getOutputStream().write(passed.getBytes(StandardCharsets.ISO_8859_1));
        writeCount.incrementAndGet();
      }
    } catch (IOException | InterruptedException _) {
      sockets.remove(from);
    }
  }

  private void awaitThaw() throws InterruptedException {
    lock.lock();
    try {
      while (state == State.FROZEN) {
        changed.await();
      }
    } finally {
      lock.unlock();
    }
  }

  private boolean isCut() {
    lock.lock();
    try {
      return state == State.CUT;
    } finally {
      lock.unlock();
    }
  }

  private static void closeQuietly(Socket socket) {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    become(State.OPEN);
    try {
      server.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    sockets.forEach(FaultyLink::closeQuietly);
  }
}
