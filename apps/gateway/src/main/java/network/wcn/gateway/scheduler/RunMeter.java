package network.wcn.gateway.scheduler;

import network.wcn.gateway.lua.Meter;
import network.wcn.gateway.lua.ScriptAbortedException;

/** Holds one run of a script to the limits of its lane, and pauses it after each time slice. */
final class RunMeter implements Meter {
  /**
   * Nested Lua calls take far more of Java's stack than of Lua's C stack. A virtual thread's stack
   * is small, and must not overflow inside a command.
   */
  private static final int INLINE_STACK_BYTES = 1 << 10;

  private final ScriptScheduler scheduler;
  private final Caller caller;
  private final Lane lane;
  private final long sliceNanos;
  private long startNanos;
  private long startCpuNanos;
  private long sliceStartNanos;
  private long argumentBytes;
  private boolean hasTimedOut;

  private volatile boolean isKilled;

  RunMeter(ScriptScheduler scheduler, Caller caller, Lane lane) {
    this.scheduler = scheduler;
    this.caller = caller;
    this.lane = lane;
    this.sliceNanos =
        lane == Lane.INLINE
            ? ScriptScheduler.INLINE_NANOS
            : Math.min(ScriptScheduler.SLICE_NANOS, scheduler.timeout().toNanos());
  }

  Caller caller() {
    return caller;
  }

  /** Must be called on the thread that runs the script. */
  void start() {
    startNanos = scheduler.ticker().nanos();
    sliceStartNanos = startNanos;
    startCpuNanos = lane == Lane.INLINE ? 0 : scheduler.threadCpuTime().nanos();
  }

  boolean hasTimedOut() {
    return hasTimedOut;
  }

  boolean isKilled() {
    return isKilled;
  }

  static ScriptAbortedException killed() {
    return ScriptAbortedException.limit("the script was killed by user with SCRIPT KILL");
  }

  /** May be called from any thread. */
  void kill() {
    isKilled = true;
  }

  @Override
  public long elapsedNanos() {
    return scheduler.ticker().nanos() - startNanos;
  }

  @Override
  public void checkTime() {
    if (isKilled) {
      throw killed();
    }
    if (scheduler.ticker().nanos() - sliceStartNanos < sliceNanos) {
      return;
    }
    switch (lane) {
      case INLINE -> throw new LaneExceededException(Lane.SHORT);
      case SHORT -> throw new LaneExceededException(Lane.LONG);
      case LONG, RUNAWAY, LARGE -> pause();
    }
  }

  private void pause() {
    if (scheduler.threadCpuTime().nanos() - startCpuNanos >= scheduler.timeout().toNanos()) {
      hasTimedOut = true;
      throw ScriptAbortedException.limit(
          "the script ran for more than " + scheduler.timeout().toMillis() + " ms");
    }
    scheduler.endSlice(caller);
    sliceStartNanos = scheduler.ticker().nanos();
  }

  @Override
  public void onArguments(long bytes) {
    argumentBytes = bytes;
  }

  /** Only one large script runs at a time, so it can be given extra memory for its arguments. */
  private long maxBytesIn(Lane candidate) {
    long limit = scheduler.maxBytes(candidate);
    return candidate == Lane.LARGE ? limit + Math.min(argumentBytes, limit / 2) : limit;
  }

  @Override
  public void checkMemory(long bytes) {
    if (bytes <= maxBytesIn(lane)) {
      return;
    }
    long maxBytes = maxBytesIn(Lane.LARGE);
    if (bytes > maxBytes) {
      throw ScriptAbortedException.limit(
          "the script needed more than " + maxBytes + " bytes of memory");
    }
    throw new LaneExceededException(scheduler.laneFor(bytes));
  }

  @Override
  public void checkStack(long bytes) {
    if (lane == Lane.INLINE && bytes > INLINE_STACK_BYTES) {
      throw new LaneExceededException(Lane.SHORT);
    }
  }
}
