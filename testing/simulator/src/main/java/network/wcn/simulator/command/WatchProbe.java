package network.wcn.simulator.command;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import network.wcn.client.Records;
import network.wcn.client.internal.Failures;
import network.wcn.domain.client.ClientResult;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.watch.Watch;
import network.wcn.domain.watch.WatchUpdate;
import network.wcn.domain.watch.Watcher;
import network.wcn.simulator.run.Guarantee;
import network.wcn.simulator.run.Hazard;
import network.wcn.simulator.run.SimulationException;
import network.wcn.simulator.world.SimulatedChain;
import network.wcn.simulator.world.SimulatedClient;
import network.wcn.simulator.world.World;

/**
 * Checks the guarantee of watches with {@link Hazard#WATCHES}. In each period of work, a new {@link
 * Watcher} watches a value and a map while a writer changes them now and then. No state may be
 * older than the one before. Some seconds after a write, the watch must have reported it or a later
 * one, or else that it is unsure.
 */
final class WatchProbe {
  static final Namespace NAMESPACE =
      SimulatedChain.NAMESPACES.get(SimulatedChain.NAMESPACES.size() - 2);

  /** The limit that the manual states. */
  private static final long MAX_DELAY_NANOS = 10 * World.SECOND;

  private static final int MAX_WRITES = 4;

  private final World world;
  private final SimulatedThreads threads;
  private final boolean allowsTtls;
  private final SplittableRandom random;
  private final Records records;
  private final List<WatchedKey> keys;
  private final Set<WatchedKey> beingWritten = new HashSet<>();
  private Optional<Period> period = Optional.empty();

  WatchProbe(World world, SimulatedThreads threads, boolean allowsTtls) {
    this.world = world;
    this.threads = threads;
    this.allowsTtls = allowsTtls;
    this.random = world.splitConditionRandom();
    Application writer = new Application("writer", world, threads, 0, random.split());
    writer.onNativeMode();
    this.records = writer.open(NAMESPACE, new Application.TimeLog()).records;
    // While clocks jump, plain writes need not take effect in their order.
    this.keys =
        List.of(
            new WatchedKey(
                world, Gateway.KEY, /* isMap= */ false, random.nextBoolean() || !allowsTtls),
            new WatchedKey(
                world, Gateway.OTHER_KEY, /* isMap= */ true, random.nextBoolean() || !allowsTtls));
  }

  /** Writes within the next {@code lengthNanos}, and watches until that must have shown. */
  void workFor(long lengthNanos) {
    if (!world.chain.isFinalized()) {
      return;
    }
    Period current = period.filter(Period::isRunning).orElseGet(Period::new);
    period = Optional.of(current);
    current.endNanos = world.nowNanos() + lengthNanos + 2 * MAX_DELAY_NANOS;
    for (WatchedKey key : keys) {
      for (int left = random.nextInt(MAX_WRITES); left >= 0; left--) {
        SplittableRandom ofWrite = random.split();
        world.after(
            random.nextLong(lengthNanos), () -> threads.start(() -> current.write(key, ofWrite)));
      }
    }
  }

  /** Stops checking, because a fault may lose or undo writes as the manual allows. */
  void forgetKeys() {
    period.ifPresent(current -> current.endNanos = 0);
  }

  /** Runs one more period, without faults, in which each watch has to report a state. */
  void finish() {
    forgetKeys();
    workFor(World.SECOND);
    period.ifPresent(last -> {
      world.pass(last.endNanos - world.nowNanos());
      last.observers.values().forEach(Observer::requireState);
    });
  }

  private final class Period {
    final Watcher watcher = new Watcher(NAMESPACE);
    final SimulatedClient client = new SimulatedClient(world, world.clocks.newClockAhead(0));
    final Map<Watch, Observer> observers = new LinkedHashMap<>();

    /** A write with an unknown outcome could take effect after the next one. */
    final Set<WatchedKey> failed = new HashSet<>();

    long endNanos;

    Period() {
      for (WatchedKey key : keys) {
        Watch watch = new Watch(new MapKey(NAMESPACE, key.name), /* includesMap= */ true);
        observers.put(watch, new Observer(key));
        watcher.add(watch, world.nowNanos());
      }
      world.after(0, this::tick);
    }

    boolean isRunning() {
      return world.nowNanos() < endNanos;
    }

    void write(WatchedKey key, SplittableRandom ofWrite) {
      if (isRunning() && !failed.contains(key) && beingWritten.add(key)) {
        if (!key.write(records, ofWrite, allowsTtls)) {
          failed.add(key);
        }
        beingWritten.remove(key);
      }
    }

    private void tick() {
      if (isRunning()) {
        watcher.onTick(world.nowNanos());
        carryOutEffects();
        observers.values().forEach(Observer::checkDelay);
        world.after(Watcher.TICK.toNanos(), this::tick);
      }
    }

    private void carryOutEffects() {
      for (Watcher.Effect effect : watcher.takeEffects(world.nowNanos())) {
        switch (effect) {
          case Watcher.Report(var watch, var event) ->
              Objects.requireNonNull(observers.get(watch)).onEvent(event);
          case Watcher.Call call ->
              client.run(call.operation(), result -> world.after(0, () -> onResult(call, result)));
        }
      }
    }

    private void onResult(Watcher.Call call, ClientResult result) {
      if (!isRunning()) {
        return;
      }
      switch (result) {
        case ClientResult.Answered(var answer) -> watcher.onAnswer(call, answer, world.nowNanos());
        case ClientResult.GivenUp(var last, int attempts) ->
            watcher.onFailure(
                call, Failures.of(last, attempts).refusal(), last.toString(), world.nowNanos());
      }
      carryOutEffects();
    }
  }

  /** Checks the events of one watch. Writes of earlier periods may be lost, and count as one. */
  private final class Observer {
    private final WatchedKey key;
    private final int firstWrite;
    private Optional<WatchUpdate> last = Optional.empty();
    private final long startNanos = world.nowNanos();
    private boolean hasHadState;

    /** The earliest write that may have left the last state. */
    private int earliest = -1;

    Observer(WatchedKey key) {
      this.key = key;
      this.firstWrite = key.writeCount();
    }

    void onEvent(WatchUpdate event) {
      world.trace(() -> "watched %s: %s".formatted(key.name.toUtf8(), event));
      last = Optional.of(event);
      if (event instanceof WatchUpdate.State state) {
        hasHadState = true;
        List<Integer> possible =
            key.writesLeaving(state).stream()
                .filter(write -> earliest < firstWrite || write >= earliest)
                .toList();
        if (possible.isEmpty()) {
          throw violation("goes back from write " + earliest);
        }
        earliest = possible.getFirst();
      }
    }

    void checkDelay() {
      long dueNanos = world.nowNanos() - MAX_DELAY_NANOS;
      int due = key.lastDoneBy(dueNanos);
      if (last.isEmpty() && startNanos <= dueNanos) {
        throw violation("reports nothing");
      }
      // An absent key stays absent through later deletes, without a new event.
      if (due >= firstWrite
          && last.orElse(null) instanceof WatchUpdate.State state
          && key.writesLeaving(state).getLast() < due) {
        throw violation("has missed write " + due);
      }
    }

    void requireState() {
      if (!hasHadState) {
        throw violation("stays unsure without any fault");
      }
    }

    private SimulationException violation(String what) {
      return new SimulationException(
          Guarantee.WATCHES_SEE_WRITES,
          "the watch of %s %s: %s".formatted(key.name.toUtf8(), what, last));
    }
  }
}
