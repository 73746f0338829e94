package network.wcn.simulator.bug;

import java.util.List;
import network.wcn.simulator.run.SimulationSettings;
import network.wcn.simulator.world.World;

/** Lists the {@link SeededBugs} that make a write skip a lookup that it needs. */
final class HighestVersionBugs {
  static final List<SeededBug> ALL =
      List.of(
          bug("aRestartedDatabaseTrustsUnscannedShards", 7, "scanned.get(shard.index())", "true"),
          bug(
              "aLateWriteLowersTheHighestVersion",
              0,
              "Long.compareUnsigned(version.micros(), microsByShard[shard.index()]) > 0",
              "true"),
          bug(
              "aWriteWithTheHighestVersionSkipsTheMerge",
              134,
              "incoming.payloadVersion()::isAfter",
              "highest -> !highest.isAfter(incoming.payloadVersion())"),
          bug(
              "aTtlChangeSkipsTheMerge",
              384,
              "incoming.payloadVersion()::isAfter",
              "incoming.version()::isAfter"));

  private HighestVersionBugs() {}

  private static SeededBug bug(String name, int seed, String line, String broken) {
    return new SeededBug(
        name, seed, "HighestVersions", line, broken, SimulationSettings.DEFAULT, World.Kind.PLAIN);
  }
}
