package network.wcn.adapter.quic;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The connections and calls that a server has on one event loop. Only for use on its thread. */
final class ServerLoop {
  private final EventLoop loop;
  private final Set<ServerConnection> connections = new LinkedHashSet<>();
  private final List<Runnable> whenIdle = new ArrayList<>();
  private int runningCalls;

  ServerLoop(EventLoop loop) {
    this.loop = loop;
  }

  EventLoop eventLoop() {
    return loop;
  }

  QuicStack stack() {
    return loop.stack();
  }

  Deadlines deadlines() {
    return loop.deadlines();
  }

  void addConnection(ServerConnection connection) {
    connections.add(connection);
  }

  void removeConnection(ServerConnection connection) {
    connections.remove(connection);
  }

  void applyFences() {
    List.copyOf(connections).forEach(ServerConnection::applyFences);
  }

  void closeAll() {
    List.copyOf(connections).forEach(ServerConnection::close);
  }

  void onCallStarted() {
    runningCalls++;
  }

  void onCallEnded() {
    runningCalls--;
    notifyIfIdle();
  }

  /** Runs {@code task} as soon as no call runs. */
  void whenIdle(Runnable task) {
    whenIdle.add(task);
    notifyIfIdle();
  }

  private void notifyIfIdle() {
    if (runningCalls == 0 && !whenIdle.isEmpty()) {
      whenIdle.forEach(Runnable::run);
      whenIdle.clear();
    }
  }
}
