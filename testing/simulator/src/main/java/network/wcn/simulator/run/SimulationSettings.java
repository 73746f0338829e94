package network.wcn.simulator.run;

/**
 * How many operators, clients, keys and faults a run has. All probabilities are in percent.
 *
 * @param operators the number of operators: 5 or more, or with regions also 1 or 3. Operators
 *     beyond the fifth join by a migration
 * @param clients the number of concurrent clients, each with one operation at a time
 * @param keys the number of keys, each of which has a single record and a map
 * @param fields the maximum number of fields in a map
 * @param equalVersionPercent the share of writes whose version is rounded to a second, so that
 *     different clients sometimes use the same version
 * @param lossPercent the share of messages that are lost
 * @param duplicatePercent the share of messages that arrive twice
 * @param faultSeconds the simulated seconds of client work and faults, split into four phases
 * @param maxPauseHours the longest idle period between two such phases
 * @param rarePercent the share of networks with each of these rare conditions: wrong clocks,
 *     failing disks, contract changes that take effect late, and migrations that replace as many
 *     operators as possible
 * @param placedPercent the share of networks with regions, which change their replication strategy
 *     and their number of replicas, and lose whole regions. Mixed networks are excluded
 * @param directPercent the share of networks in which most clients call replicas directly, single
 *     routes are partitioned, and calls are forwarded
 * @param mistakePercent the share of runs that end with an operator's mistake: using a wrong,
 *     outdated or second directory, or listing another operator's nodes. Mixed networks are
 *     excluded
 */
public record SimulationSettings(
    int operators,
    int clients,
    int keys,
    int fields,
    int equalVersionPercent,
    int lossPercent,
    int duplicatePercent,
    int faultSeconds,
    int maxPauseHours,
    int rarePercent,
    int placedPercent,
    int directPercent,
    int mistakePercent) {
  /** 16 simulated seconds with all faults enabled, spread over some idle days. */
  public static final SimulationSettings DEFAULT =
      new SimulationSettings(
          /* operators= */ 7,
          /* clients= */ 6,
          /* keys= */ 3,
          /* fields= */ 6,
          /* equalVersionPercent= */ 5,
          /* lossPercent= */ 3,
          /* duplicatePercent= */ 3,
          /* faultSeconds= */ 16,
          /* maxPauseHours= */ 72,
          /* rarePercent= */ 25,
          /* placedPercent= */ 50,
          /* directPercent= */ 50,
          /* mistakePercent= */ 15);

  /** Returns these settings with regions in {@code percent} of the networks. */
  public SimulationSettings withPlacedPercent(int percent) {
    return new SimulationSettings(
        operators,
        clients,
        keys,
        fields,
        equalVersionPercent,
        lossPercent,
        duplicatePercent,
        faultSeconds,
        maxPauseHours,
        rarePercent,
        percent,
        directPercent,
        mistakePercent);
  }

  /** Returns these settings with direct calls and forwarding in {@code percent} of the networks. */
  public SimulationSettings withDirectPercent(int percent) {
    return new SimulationSettings(
        operators,
        clients,
        keys,
        fields,
        equalVersionPercent,
        lossPercent,
        duplicatePercent,
        faultSeconds,
        maxPauseHours,
        rarePercent,
        placedPercent,
        percent,
        mistakePercent);
  }

  public SimulationSettings withOperators(int count) {
    return new SimulationSettings(
        count,
        clients,
        keys,
        fields,
        equalVersionPercent,
        lossPercent,
        duplicatePercent,
        faultSeconds,
        maxPauseHours,
        rarePercent,
        placedPercent,
        directPercent,
        mistakePercent);
  }
}
