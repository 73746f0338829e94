package network.wcn.simulator.world;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import network.wcn.domain.keyspace.Keyspace;
import network.wcn.simulator.run.SimulationSettings;

/**
 * The random conditions of one simulated run: which replicas behave like the reference
 * implementation, how long the network is idle, and which additional faults occur.
 *
 * @param ofReference the operators that run the reference, with one version per record and no
 *     trailers
 * @param way the kind of the final reads; each kind has to repair what it reads
 * @param pauseHours the three idle periods between the phases in which clients work
 * @param hasClientWithFastClock whether one client's clock is as far ahead as nodes tolerate
 * @param losesData whether databases that were away come back empty or with an old backup
 * @param hasWrongClocks whether the clocks of one operator at a time jump
 * @param propagationSeconds how long after its block a keyspace change takes effect
 * @param replacesMost whether migrations replace as many operators as possible, which come back
 *     with the next migration
 * @param breaksDisks whether a database that crashes may lose all data, one at a time
 * @param geography present if the owner uses placements, and regions fail
 */
public record Scenario(
    Set<Integer> ofReference,
    ReadKind way,
    List<Integer> pauseHours,
    boolean hasClientWithFastClock,
    boolean losesData,
    boolean hasWrongClocks,
    int propagationSeconds,
    boolean replacesMost,
    boolean breaksDisks,
    Optional<Geography> geography) {
  /** Ways to read a network. */
  public enum ReadKind {
    RECORDS,
    EXPIRATIONS,
    PAGES,
    SIZES,
    /** No reads: the replicas are compared in the background. */
    NONE
  }

  static Scenario draw(SplittableRandom random, SimulationSettings settings) {
    Set<Integer> ofReference = new HashSet<>();
    if (random.nextInt(4) == 0) {
      int count = Math.min(random.nextInt(1, 4), settings.operators());
      while (ofReference.size() < count) {
        ofReference.add(random.nextInt(settings.operators()));
      }
    }
    // The reference returns no metadata, so only reads of whole records can compare its replicas.
    ReadKind way =
        ofReference.isEmpty()
            ? ReadKind.values()[random.nextInt(ReadKind.values().length)]
            : ReadKind.RECORDS;
    int maxHours = settings.maxPauseHours();
    // The first and the last pause are each skipped in half of the runs.
    List<Integer> pauseHours =
        List.of(
            random.nextInt(2) * random.nextInt(maxHours),
            random.nextInt(maxHours),
            random.nextInt(2) * random.nextInt(maxHours));
    boolean hasClientWithFastClock = random.nextInt(3) == 0;
    // Replicas of the reference send nothing to a database that lost its data.
    boolean losesData = ofReference.isEmpty() && random.nextInt(3) == 0;
    // Databases of the reference decide by their own clocks what has expired.
    boolean hasWrongClocks = random.nextInt(100) < settings.rarePercent() && ofReference.isEmpty();
    int propagationSeconds = random.nextInt(100) < settings.rarePercent() ? 12 : 1;
    boolean replacesMost = random.nextInt(100) < settings.rarePercent();
    boolean breaksDisks = random.nextInt(100) < settings.rarePercent() && ofReference.isEmpty();
    boolean hasRegions = random.nextInt(100) < settings.placedPercent() && ofReference.isEmpty();
    return new Scenario(
        Set.copyOf(ofReference),
        way,
        pauseHours,
        hasClientWithFastClock,
        losesData,
        hasWrongClocks,
        propagationSeconds,
        replacesMost,
        breaksDisks,
        hasRegions ? Optional.of(Geography.draw(random, settings.operators())) : Optional.empty());
  }

  /** Returns this scenario without replicas of the reference, and without wrong clocks. */
  Scenario withOurReplicas(Optional<Geography> regions) {
    return new Scenario(
        Set.of(),
        way,
        pauseHours,
        hasClientWithFastClock,
        losesData,
        /* hasWrongClocks= */ false,
        propagationSeconds,
        replacesMost,
        breaksDisks,
        regions);
  }

  /**
   * Returns this scenario with the reference on most of the first five operators, and on a few
   * others.
   */
  Scenario withMostlyReferenceReplicas(SplittableRandom random, int operators) {
    Set<Integer> chosen = new TreeSet<>();
    for (int slot = 0; slot < operators; slot++) {
      if (slot == 0 || random.nextInt(100) < (slot < Keyspace.MIN_OPERATORS ? 70 : 15)) {
        chosen.add(slot);
      }
    }
    return new Scenario(
        chosen,
        ReadKind.RECORDS,
        pauseHours,
        hasClientWithFastClock,
        /* losesData= */ false,
        /* hasWrongClocks= */ false,
        propagationSeconds,
        replacesMost,
        /* breaksDisks= */ false,
        Optional.empty());
  }

  /** Returns whether some operators run the reference. */
  public boolean isMixed() {
    return !ofReference.isEmpty();
  }

  /** Returns this scenario for a single machine, which cannot survive the loss of its data. */
  Scenario withOneReplica(Geography location) {
    return new Scenario(
        Set.of(),
        way,
        pauseHours,
        hasClientWithFastClock,
        /* losesData= */ false,
        /* hasWrongClocks= */ false,
        propagationSeconds,
        replacesMost,
        /* breaksDisks= */ false,
        Optional.of(location));
  }
}
