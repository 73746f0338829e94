package network.wcn.app.node.settings;

import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import network.wcn.app.base.environment.Environment;
import network.wcn.app.base.environment.SettingType;
import network.wcn.app.oracle.rewards.OracleClient;
import network.wcn.domain.identity.OperatorId;

/**
 * Where a node reads about stake and rewards. All are optional: a node serves without them.
 *
 * @param distributor for a network that has staking but no performance rewards
 * @param stakingAccount by default the owner that the registry names for the node's operator
 */
public record RewardsSettings(
    Optional<OperatorId> rewards,
    Optional<OperatorId> distributor,
    Optional<OperatorId> stakingAccount,
    Optional<URI> oracle,
    Duration interval) {
  /** Reads the settings; problems are noted in {@code in}. */
  public static RewardsSettings read(Environment in) {
    RewardsSettings settings =
        new RewardsSettings(
            in.optional(
                "REWARDS_CONTRACT_ADDRESS",
                SettingType.ADDRESS,
                "NodePerformanceRewards; the node then shows its rewards and prefers peers by stake"),
            in.optional(
                "STAKING_DISTRIBUTOR_ADDRESS",
                SettingType.ADDRESS,
                "instead, on a network that has only staking"),
            in.optional(
                "STAKING_ACCOUNT_ADDRESS",
                SettingType.ADDRESS,
                "whose stake is shown; by default the operator's owner in the registry"),
            in.optional(
                "ORACLE_URL", OracleClient.URL, "an oracle, which knows this week's uptime"),
            in.optional(
                "REWARDS_POLL_INTERVAL_SECS",
                SettingType.INTERVAL,
                "600",
                "time between looks at stake and rewards"));
    if (settings.rewards.isEmpty()
        && settings.distributor.isPresent()
        && settings.stakingAccount.isEmpty()) {
      in.problem(
          "STAKING_ACCOUNT_ADDRESS",
          "is not set",
          "an address, beside STAKING_DISTRIBUTOR_ADDRESS");
    }
    return settings;
  }

  public boolean isOn() {
    return rewards.isPresent() || distributor.isPresent();
  }
}
