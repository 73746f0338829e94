package network.wcn.gateway.scheduler;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import network.wcn.gateway.lua.Meter;
import network.wcn.gateway.lua.Script;
import network.wcn.gateway.lua.ScriptAbortedException;

/**
 * Moves the scripts of one request through the {@link Lane}s. Its methods may be called from
 * several threads, but not concurrently.
 */
public final class ScriptJob {
  /** The first lane admits any number of requests, so larger ones skip it. */
  private static final long MAX_INLINE_REQUEST_BYTES = 16 << 10;

  private final ScriptScheduler scheduler;
  private final Caller caller;
  private final List<Runnable> laneListeners = new ArrayList<>();
  private Lane lane = Lane.INLINE;
  private Admission admission = () -> true;
  private long requestBytes;
  private boolean isRefused;
  private boolean isKilled;

  /** Whether a run of the current attempt has taken too long for the first lane. */
  private boolean isSlow;

  /** Consults the connection when its script turns out to be long or large. */
  @FunctionalInterface
  public interface Admission {
    /** Returns whether the script may wait for its turn, which can take many seconds. */
    boolean beforeLongWait();
  }

  ScriptJob(ScriptScheduler scheduler, Caller caller) {
    this.scheduler = scheduler;
    this.caller = caller;
  }

  /** Adds a listener. Must be called before {@link #execute}. */
  public void onLaneChange(Runnable listener) {
    laneListeners.add(listener);
  }

  /** Runs a small request. */
  public void execute(Admission ofConnection, Runnable request) {
    execute(0, ofConnection, request);
  }

  /**
   * Runs the whole request as {@link #repeat} does, and then gives up its permit. It is
   * synchronized because a read that lacked memory can be started again before this has returned.
   *
   * @param expectedBytes the likely size of the request or its reply
   */
  public synchronized void execute(long expectedBytes, Admission ofConnection, Runnable request) {
    admission = ofConnection;
    requestBytes = expectedBytes;
    try {
      if (expectedBytes > MAX_INLINE_REQUEST_BYTES) {
        moveTo(scheduler.laneFor(expectedBytes));
      }
      boolean _ =
          repeat(() -> {
            request.run();
            return true;
          });
    } finally {
      leaveLane();
    }
  }

  /**
   * Calls {@code attempt} until its scripts stay within their lane, and waits for a permit before
   * each further call. An attempt that ends with {@link LaneExceededException} must have changed
   * nothing. Each call is in a later lane, so there are at most five.
   */
  public <T> T repeat(Supplier<T> attempt) {
    while (true) {
      try {
        return attempt.get();
      } catch (LaneExceededException e) {
        moveTo(e.needed());
      }
    }
  }

  private void moveTo(Lane next) {
    leaveLane();
    laneListeners.forEach(Runnable::run);
    isSlow = next != Lane.SHORT;
    if (scheduler.acquire(
        next, caller, requestBytes, next == Lane.SHORT || admission.beforeLongWait())) {
      lane = next;
    } else {
      isRefused = true;
    }
  }

  private void leaveLane() {
    if (lane != Lane.INLINE) {
      scheduler.release(lane, caller, requestBytes);
      lane = Lane.INLINE;
    }
  }

  /**
   * Runs or compiles a script once, within the limits of the current lane.
   *
   * @throws LaneExceededException if it needs a later lane
   */
  public <T> T run(Script script, Function<Meter, T> steps) {
    if (isRefused) {
      throw new ScriptAbortedException(
          ScriptAbortedException.Kind.BUSY, "too many long scripts are waiting");
    }
    if (isKilled) {
      throw RunMeter.killed();
    }
    Script.History history = script.history();
    if (lane == Lane.INLINE && (history.wasSlow() || !Script.isInterpreterLoaded())) {
      throw new LaneExceededException(Lane.SHORT);
    }
    if (lane == Lane.LONG && history.hasTimedOut()) {
      throw new LaneExceededException(Lane.RUNAWAY);
    }
    RunMeter meter = new RunMeter(scheduler, caller, lane);
    Supplier<T> measured = () -> measure(steps, meter, history);
    T result = lane == Lane.INLINE ? measured.get() : scheduler.runOnScriptThread(meter, measured);
    if (!isSlow) {
      history.addRun(/* isSlow= */ false);
    }
    if (lane == Lane.RUNAWAY) {
      history.setTimedOut(false);
    }
    return result;
  }

  private <T> T measure(Function<Meter, T> steps, RunMeter meter, Script.History history) {
    Script.loadInterpreter();
    meter.start();
    try {
      return steps.apply(meter);
    } finally {
      // Remember the kill. If this run used a guess of the key's content, the command may retry it,
      // and a killed script must not run again.
      isKilled = meter.isKilled();
      if (meter.hasTimedOut()) {
        history.setTimedOut(true);
      }
      if (meter.elapsedNanos() >= ScriptScheduler.INLINE_NANOS) {
        isSlow = true;
        history.addRun(/* isSlow= */ true);
      }
    }
  }
}
