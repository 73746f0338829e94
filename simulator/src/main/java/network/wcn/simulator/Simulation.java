package network.wcn.simulator;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.keyspace.Keyspace;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.replication.ComparisonSchedule;

/**
 * Simulates a network with random faults, and checks that it keeps its promises. The same seed
 * repeats the same run.
 *
 * <p>Clients work while processes crash, messages get lost and migrations move shards. In between
 * the network rests for hours, and databases forget old records. Then all faults end, and the
 * replicas have to become equal. Checked on the way: no acknowledged write is lost, no read goes
 * back in time, no client waits past its deadline; and in a whole network: every read is answered,
 * all replicas hold the same records; with a placement, reads go on when a region is lost. Any
 * failure is a {@link SimulationException}.
 */
public final class Simulation {
  /** Longer than any timeout and any delay of a contract's event. */
  private static final long SETTLING_NANOS = 15 * World.SECOND;

  private static final int MAX_REFILL_WAITS = 40;

  private static final long HOUR_NANOS = 3_600 * World.SECOND;

  /**
   * How often everything is read at the most. What one replica alone holds of a map goes to one
   * more with each read, until a majority holds it and the next read brings it to all; and where
   * replicas differ in several fields, these take turns.
   */
  private static final int MAX_SWEEPS = 12;

  private final World world;
  private final History history;
  private final Workload workload;
  private final SimulatedOwner owner;
  private final Faults faults;
  private final Cuts cuts;
  private final FinalReads sweep;

  private Simulation(long seed, SimulationSettings settings) {
    this.world = new World(seed, settings);
    this.history = new History(world.traits);
    this.workload = new Workload(world, history);
    this.owner = new SimulatedOwner(world);
    this.faults = new Faults(world);
    this.cuts = new Cuts(world);
    this.sweep = new FinalReads(workload, history, settings);
  }

  /** Runs one seed; fails with a {@link SimulationException} if a promise was broken. */
  public static SimulationReport run(long seed, SimulationSettings settings) {
    return new Simulation(seed, settings).run();
  }

  private SimulationReport run() {
    List<Integer> pauseHours = world.traits.pauseHours();
    new SimulatedAntiEntropy(world).begin();
    faults.sendAway();
    work();
    pass(SETTLING_NANOS);
    rest(pauseHours.get(0));
    faults.bringBack();
    work();
    heal(Scenario.ReadKind.RECORDS);
    rest(pauseHours.get(1));
    faults.sendAway();
    work();
    pass(SETTLING_NANOS);
    rest(pauseHours.get(2));
    faults.bringBack();
    work();
    heal(world.traits.way());
    if (world.hasDirectCalls) {
      cuts.isolateAndRead();
      pass(Cuts.ISOLATION_NANOS + SETTLING_NANOS);
    }
    world.traits.geography().ifPresent(this::loseRegion);
    makeMistake();
    return new SimulationReport(
        workload.answered(), workload.failed(), world.directAnswers, world.nowNanos());
  }

  private void makeMistake() {
    if (world.endsWithMistake) {
      faults.heal();
      pass(SETTLING_NANOS);
      new Mistakes(world, workload, this::pass, world.splitRandom()).makeOne();
      heal(Scenario.ReadKind.RECORDS);
    }
  }

  /** Where the placement promises it, all records have to be read without one region. */
  private void loseRegion(Geography geography) {
    if (world.chain.keyspacesInUse().stream()
        .map(Keyspace::layout)
        .allMatch(geography::outlastsAnyRegion)) {
      heal(Scenario.ReadKind.RECORDS);
      faults.stopRegion();
      pass(SETTLING_NANOS);
      sweep.read(Scenario.ReadKind.RECORDS);
      pass(SETTLING_NANOS);
    }
  }

  private void pass(long nanos) {
    world.queue.runUntil(world.nowNanos() + nanos, workload::checkDeadlines);
  }

  private void work() {
    long length = world.settings.faultSeconds() * World.SECOND / 4;
    owner.workFor(length);
    // A migration copies data some seconds after it began: clients often start only then.
    pass(owner.headStartNanos());
    workload.workFor(length);
    faults.workFor(length);
    if (world.hasDirectCalls) {
      cuts.workFor(length);
    }
    pass(length);
  }

  private void rest(int hours) {
    faults.rest(hours);
    world.restFor(hours * HOUR_NANOS);
    pass(hours * HOUR_NANOS);
  }

  private boolean isRefilling() {
    return world.operators.stream().anyMatch(operator -> operator.database.lacks(ShardSet.ALL));
  }

  /** What a database could forget, but still has, keeps older records of other replicas away. */
  private void compact() {
    world.operators.forEach(operator -> operator.database.compact());
  }

  private void heal(Scenario.ReadKind way) {
    faults.heal();
    pass(SETTLING_NANOS);
    // Two databases that copy lost data and a full disk are more than a network has to bear.
    for (int i = 0; i < MAX_REFILL_WAITS && isRefilling(); i++) {
      pass(SETTLING_NANOS);
    }
    if (way == Scenario.ReadKind.NONE) {
      compact();
      pass(2 * ComparisonSchedule.CYCLE_SECONDS * World.SECOND);
    }
    SimulatedDatabase full = world.operator(0).database;
    full.fill(true);
    compact();
    world.letReadsAskAll(true);
    sweep.read(way);
    pass(SETTLING_NANOS);
    full.fill(false);
    Optional<String> difference;
    int sweeps = 0;
    do {
      sweep.read(way);
      pass(SETTLING_NANOS);
      difference = new Convergence(world, history).findDifference(way);
    } while (difference.isPresent() && ++sweeps < MAX_SWEEPS);
    world.letReadsAskAll(false);
    world.nodes().forEach(SimulatedNode::checkIdle);
    workload.checkIdle();
    if (difference.isPresent()) {
      throw new SimulationException(Promise.REPLICAS_BECOME_EQUAL, difference.get());
    }
  }
}
