package network.wcn.app.voter;

import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.wcn.adapter.raft.VoterAddress;
import network.wcn.adapter.raft.VoterConfig;
import network.wcn.app.base.environment.ConfigurationException;
import network.wcn.app.base.environment.Environment;
import network.wcn.app.base.environment.SettingType;
import network.wcn.app.base.lifecycle.Lockdown;
import network.wcn.app.base.log.LogLevels;
import network.wcn.domain.identity.OperatorId;
import network.wcn.wire.identity.SecretKey;

/**
 * The settings of a voter.
 *
 * @param config empty if the voters are wrong, which is a noted problem
 */
public record VoterSettings(Optional<VoterConfig> config, int metricsPort) {
  private static final String VOTERS = "RAFT_VOTERS";

  private static final SettingType<VoterAddress> VOTER =
      SettingType.open(
          "raft://PEER_ID@HOST:PORT",
          new VoterAddress(SettingType.PEER_ID.placeholder().get(), "localhost", 1),
          text -> VoterAddress.of(URI.create(text)));

  /** Reads the settings; problems are noted in {@code in}. */
  public static VoterSettings read(Environment in) {
    LogLevels.check(in);
    Lockdown _ = Lockdown.read(in);
    SecretKey key =
        in.required(
            "SECRET_KEY",
            SettingType.SECRET_KEY,
            "identity of the server, made by `wcn key generate`");
    Path directory = directory(in);
    List<VoterAddress> voters =
        in.required(
            VOTERS,
            SettingType.listOf(VOTER),
            "this voter and the others; each listens on TCP PORT and PORT + 1");
    OperatorId founder =
        in.required(
            "RAFT_OWNER",
            SettingType.ADDRESS,
            "the account that may deploy or import a network while the group has none");
    Optional<InetAddress> bindAddress =
        in.optional(
            "RAFT_BIND_ADDRESS", SettingType.IP_ADDRESS, "address of both ports; by default all");
    int metricsPort =
        in.required("METRICS_SERVER_PORT", SettingType.PORT, "TCP port for metrics and health");
    Optional<VoterConfig> config = Optional.empty();
    try {
      if (in.problems().isEmpty()) {
        config = Optional.of(new VoterConfig(key, directory, voters, founder, bindAddress));
      }
    } catch (IllegalArgumentException e) {
      in.problem(VOTERS, "is wrong: " + e.getMessage(), "every voter once");
    }
    return new VoterSettings(config, metricsPort);
  }

  private static Path directory(Environment in) {
    return in.required("RAFT_DIR", SettingType.PATH, "where the log and the snapshots are kept");
  }

  /**
   * Returns only the directory in {@code variables}.
   *
   * @throws ConfigurationException if they name none
   */
  public static Path directory(Map<String, String> variables) {
    Environment in = new Environment(variables);
    return in.finish(directory(in));
  }

  /**
   * Returns the settings in {@code variables}.
   *
   * @throws ConfigurationException with everything that is wrong
   */
  public static VoterSettings from(Map<String, String> variables) {
    Environment in = new Environment(variables);
    return in.finishAndWarn(read(in));
  }
}
