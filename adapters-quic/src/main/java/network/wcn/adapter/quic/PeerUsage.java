package network.wcn.adapter.quic;

import network.wcn.port.metrics.Metrics;
import network.wcn.port.rpc.transport.PeerBudget;
import network.wcn.port.rpc.transport.RateLimit;
import network.wcn.port.rpc.transport.SharedLimit;

/**
 * Counts the calls, streams and bytes of one connection, and keeps them within the {@link
 * PeerBudget}. Only for use on the connection's event thread.
 *
 * <p>Also ends the connection of a peer that does not read its answers.
 */
final class PeerUsage extends Deadlines.Entry {
  /** Added to the size of each message that waits: a small one costs more than its bytes. */
  private static final int MESSAGE_OVERHEAD_BYTES = 100;

  private static final long MAX_BEFORE_PAUSE_BYTES = 16 << 20;
  private static final int PARTS_BEFORE_PAUSE = 8;

  private final PeerBudget budget;
  private final Deadlines deadlines;
  private final Metrics.Counter answersDropped;
  private final Runnable whenNotReading;
  private final RateLimit openedStreams;
  private final SharedLimit.Account calls;
  private final SharedLimit.Account streams;
  private final SharedLimit.Account requestBytes;
  private final SharedLimit.Account answerBytes;
  private int waitingWrites;
  private long lastTakenNanos;

  /**
   * @param answersDropped counts answers for which there is no room
   * @param whenNotReading ends the connection
   */
  PeerUsage(
      PeerBudget budget,
      Deadlines deadlines,
      Metrics.Counter answersDropped,
      Runnable whenNotReading) {
    this.budget = budget;
    this.deadlines = deadlines;
    this.answersDropped = answersDropped;
    this.whenNotReading = whenNotReading;
    this.openedStreams = new RateLimit(deadlines.nanos());
    this.calls = new SharedLimit.Account(budget.calls());
    this.streams = new SharedLimit.Account(budget.streams());
    this.requestBytes = new SharedLimit.Account(budget.memory().requests());
    this.answerBytes = new SharedLimit.Account(budget.memory().answers());
  }

  PeerBudget budget() {
    return budget;
  }

  /** Counts a QUIC stream that the peer opens beside {@code open} others; false if it may not. */
  boolean mayOpenStream(int open) {
    return open < budget.openStreams()
        && openedStreams.take(deadlines.nanos(), budget.openStreams());
  }

  boolean hasRoomForAnswers() {
    return answerBytes.hasRoom();
  }

  boolean tryBeginCall() {
    return hasRoomForAnswers() && calls.tryTake(1);
  }

  void endCall() {
    calls.release(1);
  }

  boolean tryBeginStream() {
    return streams.tryTake(1);
  }

  void endStream() {
    streams.release(1);
  }

  /** Returns what counts the bytes of requests that arrive or are being served. */
  SharedLimit.Account requestBytes() {
    return requestBytes;
  }

  /** Counts an answer until {@link #answered}; false, and counted as dropped, without room. */
  boolean tryAnswer(int bytes) {
    boolean hasRoom = answerBytes.tryTake(counted(bytes));
    if (!hasRoom) {
      answersDropped.increment();
    }
    return hasRoom;
  }

  /** Counts a short refusal even without room. No further call begins until there is room again. */
  void forceAnswer(int bytes) {
    answerBytes.take(counted(bytes));
  }

  /** Notes that QUIC has taken answers of {@code counted} bytes, or never will. */
  void answered(long counted) {
    answerBytes.release(counted);
  }

  /** Returns what counts for a message of that size. */
  static int counted(int bytes) {
    return bytes + MESSAGE_OVERHEAD_BYTES;
  }

  /** Returns how much may wait while further requests are still read. */
  long pauseBytes() {
    return Math.min(budget.memory().answers().limit() / PARTS_BEFORE_PAUSE, MAX_BEFORE_PAUSE_BYTES);
  }

  /** Notes that a write begins, which the peer has to read. */
  void writeBegins() {
    if (waitingWrites++ == 0) {
      writeProgresses();
      deadlines.add(this, lastTakenNanos + budget.timeout().toNanos());
    }
  }

  /** Notes that QUIC has taken a part of what was written. */
  void writeProgresses() {
    lastTakenNanos = deadlines.nanos();
  }

  /** Notes that QUIC has taken what was written. */
  void writeEnds() {
    writeProgresses();
    if (--waitingWrites == 0) {
      deadlines.remove(this);
    }
  }

  @Override
  void expired() {
    long timeout = budget.timeout().toNanos();
    if (deadlines.nanos() - lastTakenNanos >= timeout) {
      whenNotReading.run();
    } else {
      deadlines.add(this, lastTakenNanos + timeout);
    }
  }
}
