package network.wcn.app.oracle.settings;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import network.wcn.app.base.environment.Environment;
import network.wcn.app.base.environment.SettingType;
import network.wcn.app.rewards.OracleClient;
import network.wcn.domain.identity.AccountKey;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.incentive.OperatorUptime;

/**
 * The settings for computing and submitting reports. Checking a report needs only the provider and
 * the contract.
 *
 * @param peers other oracles, whose samples are combined with this oracle's by vote
 * @param peerIds the keys that may sign those samples; if empty, any samples are accepted
 * @param submitDelay how long after an epoch's end its report is sent
 * @param minObservedPercent how much of an epoch the oracles must have observed for a report
 */
public record OracleSettings(
    List<URI> providers,
    OptionalLong chainId,
    Optional<Integer> maxGasPriceGwei,
    OperatorId rewards,
    Optional<String> signerKey,
    Optional<URI> signerUrl,
    Path directory,
    List<URI> peers,
    List<PeerId> peerIds,
    Duration submitDelay,
    int minObservedPercent) {
  private static final SettingType<String> SIGNER_KEY =
      new SettingType<>(
          "64 hex digits that are a secp256k1 key", true, () -> "", AccountKey::check);

  public OracleSettings {
    providers = List.copyOf(providers);
    peers = List.copyOf(peers);
    peerIds = List.copyOf(peerIds);
  }

  /** Reads the settings, and records any problems in {@code in}. */
  public static OracleSettings read(Environment in) {
    URI first =
        in.required(
            "RPC_PROVIDER_URL", SettingType.PROVIDER_URL, "RPC provider of the contracts' chain");
    List<URI> fallbacks =
        in.optional(
                "RPC_PROVIDER_URL_FALLBACKS",
                SettingType.listOf(SettingType.PROVIDER_URL),
                "fallback RPC providers for the same chain")
            .orElse(List.of());
    OracleSettings settings =
        new OracleSettings(
            Stream.concat(Stream.of(first), fallbacks.stream()).toList(),
            in.optional(
                    "RPC_CHAIN_ID", SettingType.CHAIN_ID, "chain ID that every provider must serve")
                .map(OptionalLong::of)
                .orElseGet(OptionalLong::empty),
            in.optional(
                "SMART_CONTRACT_MAX_GAS_PRICE_GWEI",
                SettingType.GAS_PRICE_GWEI,
                "maximum fee per unit of gas; by default 20"),
            in.required(
                "REWARDS_CONTRACT_ADDRESS",
                SettingType.ADDRESS,
                "address of the NodePerformanceRewards contract, through which all other contracts are found"),
            in.optional(
                "ORACLE_SIGNER_PRIVATE_KEY",
                SIGNER_KEY,
                "private key of the account that submits reports; without one, the oracle only observes"),
            in.optional(
                "ORACLE_SIGNER_URL",
                SettingType.SIGNER_URL,
                "remote signer, such as web3signer, to use instead of the private key"),
            in.optional(
                "ORACLE_DIR", SettingType.PATH, "/var/lib/wcn-oracle", "directory for samples"),
            in.optional(
                    "ORACLE_PEER_URLS",
                    SettingType.listOf(OracleClient.URL),
                    "URLs of other oracles, whose samples are combined with this oracle's by vote")
                .orElse(List.of()),
            in.optional(
                    "ORACLE_PEER_IDS",
                    SettingType.listOf(SettingType.PEER_ID),
                    "peer IDs of those oracles; samples not signed by one of them are rejected")
                .orElse(List.of()),
            in.optional(
                "ORACLE_SUBMIT_DELAY_SECS",
                SettingType.SECONDS,
                "3600",
                "time from an epoch's end to its report"),
            in.optional(
                "ORACLE_MIN_OBSERVED_PERCENT",
                SettingType.integer(0, 100),
                Integer.toString(OperatorUptime.DEFAULT_MIN_OBSERVED_PERCENT),
                "share of an epoch that must be observed for a report; with 0, an epoch without samples is paid in full"));
    if (settings.signerKey.isPresent() && settings.signerUrl.isPresent()) {
      in.problem(
          "ORACLE_SIGNER_URL",
          "is set together with ORACLE_SIGNER_PRIVATE_KEY",
          "one of the two, or none");
    }
    return settings;
  }

  /** Returns whether the oracle has an account with which to send reports. */
  public boolean canSign() {
    return signerKey.isPresent() || signerUrl.isPresent();
  }

  /** Leaves out the key and the providers, whose paths hold secrets. */
  @Override
  public String toString() {
    return "oracle of " + rewards + " in " + directory;
  }
}
