package network.wcn.simulator.world;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiPredicate;
import network.wcn.simulator.run.SimulationSettings;

/**
 * Delivers messages between operators and clients, and loses, delays, duplicates or reorders some.
 * An endpoint is an operator's slot, or {@link #CLIENTS}.
 */
public final class Links {
  /** The endpoint that all clients share. */
  public static final int CLIENTS = -1;

  private static final int SLOW_MESSAGE_PERCENT = 3;

  private final EventQueue queue;
  private final SplittableRandom random;
  private final int duplicatePercent;

  /** Whether one of two endpoints refuses connections with the other. */
  private final BiPredicate<Integer, Integer> isRefused;

  private final Set<Integer> cutOff = new HashSet<>();

  /** Since when each single route has been cut. */
  private final Map<Route, Long> cutSinceNanos = new HashMap<>();

  /** Since when nobody can call each operator whose own calls still work. */
  private final Map<Integer, Long> inboundCutSinceNanos = new HashMap<>();

  private int lossPercent;

  /** Both directions between two endpoints. */
  private record Route(int lower, int higher) {
    static Route between(int one, int other) {
      return new Route(Math.min(one, other), Math.max(one, other));
    }
  }

  Links(
      EventQueue queue,
      SplittableRandom random,
      SimulationSettings settings,
      BiPredicate<Integer, Integer> isRefused) {
    this.isRefused = isRefused;
    this.queue = queue;
    this.random = random;
    this.lossPercent = settings.lossPercent();
    this.duplicatePercent = settings.duplicatePercent();
  }

  /** Partitions an operator from all other endpoints. */
  public void cutOff(int operator) {
    cutOff.add(operator);
  }

  public void reconnect(int operator) {
    cutOff.remove(operator);
    inboundCutSinceNanos.remove(operator);
  }

  /** Drops all calls to an operator, as a firewall does. Its own calls and their replies pass. */
  public void cutInbound(int operator) {
    inboundCutSinceNanos.putIfAbsent(operator, queue.nowNanos());
  }

  /** Partitions two endpoints from each other; each still reaches all others. */
  public void cut(int one, int other) {
    cutSinceNanos.putIfAbsent(Route.between(one, other), queue.nowNanos());
  }

  public void restoreRoute(int one, int other) {
    cutSinceNanos.remove(Route.between(one, other));
  }

  boolean canCall(int caller, int callee) {
    return !isCut(caller, callee) && !isInboundCut(caller, callee, 0);
  }

  private boolean isInboundCut(int caller, int callee, long forNanos) {
    Long since = inboundCutSinceNanos.get(callee);
    return since != null && caller != callee && queue.nowNanos() - since >= forNanos;
  }

  private boolean isCut(int one, int other) {
    return cutOff.contains(one)
        || cutOff.contains(other)
        || isRefused.test(one, other)
        || cutSinceNanos.containsKey(Route.between(one, other));
  }

  /** Returns whether a caller has noticed that its route is cut. */
  boolean isKnownCut(int caller, int callee) {
    Long since = cutSinceNanos.get(Route.between(caller, callee));
    return (since != null && queue.nowNanos() - since >= World.DETECTION_NANOS)
        || isRefused.test(caller, callee)
        || isInboundCut(caller, callee, World.DETECTION_NANOS);
  }

  /** Ends all partitions and message loss. */
  public void heal() {
    cutOff.clear();
    inboundCutSinceNanos.clear();
    cutSinceNanos.clear();
    lossPercent = 0;
  }

  public void setLossPercent(int percent) {
    lossPercent = percent;
  }

  /** Sends the request of a call, which {@link #cutInbound} can stop. */
  void call(int caller, int callee, Runnable delivery) {
    if (!isInboundCut(caller, callee, 0)) {
      send(caller, callee, delivery);
    }
  }

  /** Delivers a message, unless it is lost. Within one endpoint, it always arrives. */
  void send(int from, int to, Runnable delivery) {
    if (from == to) {
      queue.after(randomNanos(20, 200), delivery);
      return;
    }
    if (isCut(from, to) || random.nextInt(100) < lossPercent) {
      return;
    }
    int copies = random.nextInt(100) < duplicatePercent ? 2 : 1;
    for (int copy = 0; copy < copies; copy++) {
      boolean slow = random.nextInt(100) < SLOW_MESSAGE_PERCENT;
      queue.after(slow ? randomNanos(10_000, 1_500_000) : randomNanos(50, 8_000), delivery);
    }
  }

  private long randomNanos(int fromMicros, int toMicros) {
    return random.nextLong(fromMicros, toMicros) * 1_000L;
  }
}
