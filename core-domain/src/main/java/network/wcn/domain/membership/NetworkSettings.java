package network.wcn.domain.membership;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.wcn.domain.Checks;
import network.wcn.domain.keyspace.Layout;
import network.wcn.domain.keyspace.Placement;
import network.wcn.domain.keyspace.UniformLayout;
import network.wcn.domain.record.TimeToLive;

/**
 * The settings that the network's owner makes for all nodes, such as how fast they copy shards.
 *
 * @param maxOperatorDataBytes longest operator data the smart contract takes, 0 to 65,535
 * @param minOperators fewest operators the contract allows, 0 to 255
 * @param eventPropagationLatency how long an event of the contract takes to reach every node
 * @param clockSkew how far apart the clocks of two nodes may be
 * @param migrationConcurrency shards that a migration copies at once, 0 to 65,535; 0 means no limit
 * @param migrationTxBytesPerSecond bytes per second a node sends for migrations, unsigned 32 bits;
 *     0 means no limit
 * @param migrationRxBytesPerSecond bytes per second a node receives for migrations, unsigned 32
 *     bits; 0 means no limit
 * @param placements by placement ID, which a keyspace holds in its strategy byte
 * @param allowsVerifiedNamespaces whether nodes serve verified namespaces, and protect their
 *     records in migrations
 * @param maxTtl the longest lifetime of a record: 30 days or more, or {@link TimeToLive#UNLIMITED}
 * @see "docs/internals/contract.md#settings"
 */
public record NetworkSettings(
    int maxOperatorDataBytes,
    int minOperators,
    Duration eventPropagationLatency,
    Duration clockSkew,
    int migrationConcurrency,
    long migrationTxBytesPerSecond,
    long migrationRxBytesPerSecond,
    Map<Integer, Placement> placements,
    boolean allowsVerifiedNamespaces,
    Duration maxTtl) {
  private static final long MAX_U32 = 0xffff_ffffL;

  /** The settings of a network whose contract has none. */
  public static final NetworkSettings DEFAULTS =
      new NetworkSettings(
          /* maxOperatorDataBytes= */ 4096,
          /* minOperators= */ 5,
          Duration.ofSeconds(5),
          Duration.ofMillis(500),
          /* migrationConcurrency= */ 10,
          /* migrationTxBytesPerSecond= */ 10_000_000,
          /* migrationRxBytesPerSecond= */ 10_000_000);

  /**
   * Checks the ranges.
   *
   * @throws IllegalArgumentException if a number is outside its range, or a duration is negative
   */
  public NetworkSettings {
    Checks.range("maxOperatorDataBytes", maxOperatorDataBytes, 65_535);
    Checks.range("minOperators", minOperators, 255);
    checkNotNegative("eventPropagationLatency", eventPropagationLatency);
    checkNotNegative("clockSkew", clockSkew);
    Checks.range("migrationConcurrency", migrationConcurrency, 65_535);
    Checks.range("migrationTxBytesPerSecond", migrationTxBytesPerSecond, MAX_U32);
    Checks.range("migrationRxBytesPerSecond", migrationRxBytesPerSecond, MAX_U32);
    if (maxTtl.compareTo(TimeToLive.MAX) < 0) {
      throw new IllegalArgumentException(
          "the maximum TTL must be at least 30 days, because clients and relays rely on that");
    }
    placements = Collections.unmodifiableMap(new TreeMap<>(placements));
  }

  /** Makes settings without placements and verified namespaces. */
  public NetworkSettings(
      int maxOperatorDataBytes,
      int minOperators,
      Duration eventPropagationLatency,
      Duration clockSkew,
      int migrationConcurrency,
      long migrationTxBytesPerSecond,
      long migrationRxBytesPerSecond) {
    this(
        maxOperatorDataBytes,
        minOperators,
        eventPropagationLatency,
        clockSkew,
        migrationConcurrency,
        migrationTxBytesPerSecond,
        migrationRxBytesPerSecond,
        Map.of(),
        /* allowsVerifiedNamespaces= */ false,
        TimeToLive.MAX);
  }

  public NetworkSettings withPlacements(Map<Integer, Placement> next) {
    return new NetworkSettings(
        maxOperatorDataBytes,
        minOperators,
        eventPropagationLatency,
        clockSkew,
        migrationConcurrency,
        migrationTxBytesPerSecond,
        migrationRxBytesPerSecond,
        next,
        allowsVerifiedNamespaces,
        maxTtl);
  }

  public NetworkSettings withVerifiedNamespaces(boolean allowed) {
    return new NetworkSettings(
        maxOperatorDataBytes,
        minOperators,
        eventPropagationLatency,
        clockSkew,
        migrationConcurrency,
        migrationTxBytesPerSecond,
        migrationRxBytesPerSecond,
        placements,
        allowed,
        maxTtl);
  }

  public NetworkSettings withMaxTtl(Duration next) {
    return new NetworkSettings(
        maxOperatorDataBytes,
        minOperators,
        eventPropagationLatency,
        clockSkew,
        migrationConcurrency,
        migrationTxBytesPerSecond,
        migrationRxBytesPerSecond,
        placements,
        allowsVerifiedNamespaces,
        next);
  }

  /** Returns whether records may live longer than the reference keeps them. */
  public boolean allowsLongLifetimes() {
    return maxTtl.compareTo(TimeToLive.MAX) > 0;
  }

  /**
   * Returns the layout that a keyspace of the contract stands for.
   *
   * @throws IllegalArgumentException if it has too few operators, or these settings have no
   *     placement with its ID and exactly its operators
   */
  public Layout layoutOf(KeyspaceSpec keyspace) {
    int strategy = keyspace.replicationStrategy();
    List<Integer> slots = keyspace.operators().slots();
    if (strategy == KeyspaceSpec.UNIFORM) {
      return new UniformLayout(slots);
    }
    Placement placement = placements.get(strategy);
    if (placement == null) {
      throw new IllegalArgumentException(
          "replication strategy " + strategy + " is neither 0 nor a placement in the settings");
    }
    if (!placement.slots().equals(slots)) {
      throw new IllegalArgumentException(
          "placement %d is for slots %s, but the keyspace has %s"
              .formatted(strategy, placement.slots(), slots));
    }
    return placement;
  }

  private static void checkNotNegative(String name, Duration value) {
    if (value.isNegative()) {
      throw new IllegalArgumentException(name + " must not be negative, got " + value);
    }
  }
}
