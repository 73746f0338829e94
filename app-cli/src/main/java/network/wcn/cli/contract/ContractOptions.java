package network.wcn.cli.contract;

import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.wcn.adapter.evm.ChainSigner;
import network.wcn.adapter.evm.EvmSettings;
import network.wcn.adapter.evm.ProxyVariables;
import network.wcn.adapter.raft.VoterAddress;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.Output;
import network.wcn.app.base.environment.GivenVariables;
import network.wcn.app.base.environment.SettingType;
import network.wcn.app.base.input.InputException;
import network.wcn.app.base.input.SecretFiles;
import network.wcn.app.base.input.UserPath;
import network.wcn.app.base.input.WrongValueException;
import network.wcn.cli.NetworkFile;
import network.wcn.cli.wiring.ChainAccess;
import network.wcn.cli.wiring.GroupAccess;
import network.wcn.domain.identity.AccountKey;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.domain.identity.OperatorId;
import network.wcn.port.cluster.AccountSigner;
import network.wcn.port.cluster.ChainProvider;
import network.wcn.port.cluster.ClusterContract;
import network.wcn.port.cluster.ContractDeployment;
import network.wcn.port.metrics.Metrics;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/**
 * Command-line options that name the cluster's smart contract and the account that signs. What the
 * options leave out comes from the network's file, or else from the environment.
 */
public class ContractOptions {
  private static final String URL_VARIABLE = "OPTIMISM_RPC_PROVIDER_URL";
  private static final String FALLBACKS_VARIABLE = "RPC_PROVIDER_URL_FALLBACKS";
  private static final String KMS_VARIABLE = "WCN_CLUSTER_SMART_CONTRACT_OWNER_KMS_KEY_ARN";
  private static final String CHAIN_VARIABLE = "RPC_CHAIN_ID";
  private static final String ADDRESS_VARIABLE = "WCN_CLUSTER_SMART_CONTRACT_ADDRESS";
  private static final String ENCRYPTION_VARIABLE = "WCN_CLUSTER_SMART_CONTRACT_ENCRYPTION_KEY";
  private static final String OPERATOR_VARIABLE = "WCN_NODE_OPERATOR_PRIVATE_KEY";
  private static final String OWNER_VARIABLE = "WCN_CLUSTER_SMART_CONTRACT_OWNER_PRIVATE_KEY";

  private static final String STAKING_VARIABLE = "WCN_STAKING_PRIVATE_KEY";
  private static final String SIGNER_VARIABLE = "SMART_CONTRACT_SIGNER_URL";

  private static final Pattern AROUND_A_SECRET =
      Pattern.compile("(^|\\s)#|^['\"]|^[\\w ]+(=|:\\s)");

  /** How a node calls the same settings: on its machine they serve commands, too. */
  private static final Map<String, String> NODE_VARIABLES =
      Map.of(
          URL_VARIABLE, "RPC_PROVIDER_URL",
          ADDRESS_VARIABLE, "SMART_CONTRACT_ADDRESS",
          ENCRYPTION_VARIABLE, "SMART_CONTRACT_ENCRYPTION_KEY",
          OPERATOR_VARIABLE, "SMART_CONTRACT_SIGNER_PRIVATE_KEY");

  private final Function<String, @Nullable String> environment;
  private final Connector connector;
  private Optional<NetworkFile> file = Optional.empty();
  private boolean isStaking;

  @Mixin private ContractOutput output = new ContractOutput();

  @Option(
      names = "--config",
      description =
          "The devnet.json of a network: contract and keys. Default, if neither options nor "
              + "environment name a contract: WCN_CONFIG, then the default devnet.")
  private @Nullable Path config;

  @Option(names = "--as", description = "With --config: sign as its operator number N, from 1 on.")
  private @Nullable Integer operatorNumber;

  @Option(
      names = "--rpc-provider-url",
      paramLabel = "URL",
      description = "ws, wss, http, https or raft; else " + URL_VARIABLE + ".")
  private @Nullable String url;

  @Option(
      names = "--chain-id",
      description = "Refuse providers of other chains, 10 is OP Mainnet; else " + CHAIN_VARIABLE)
  private @Nullable String chainId;

  @Option(
      names = "--contract-address",
      paramLabel = "ADDRESS",
      description = "Else " + ADDRESS_VARIABLE + ".")
  private @Nullable String contract;

  @Option(
      names = "--encryption-key",
      paramLabel = "HEX",
      description = "Of the network's node addresses; else " + ENCRYPTION_VARIABLE + ".")
  private @Nullable String encryptionKey;

  @Option(
      names = "--skip-key-check",
      description = "Use the encryption key although the contract's data does not confirm it.")
  private boolean skipsKeyCheck;

  @Option(
      names = "--private-key",
      paramLabel = "HEX",
      description = "Of the account that signs. The environment keeps it out of process lists.")
  private @Nullable String privateKey;

  @Option(names = "--private-key-file", description = "A file that holds that key.")
  private @Nullable Path privateKeyFile;

  @Option(
      names = "--signer-url",
      paramLabel = "URL",
      description = "A service that signs as web3signer does, for keys in hardware.")
  private @Nullable String signerUrl;

  @Option(
      names = "--kms-key-arn",
      paramLabel = "ARN",
      description = "A key in AWS KMS that signs; for the owner else " + KMS_VARIABLE + ".")
  private @Nullable String kmsKeyArn;

  /** Connects to a contract; tests connect to one in memory. */
  @FunctionalInterface
  public interface Connector {
    ClusterContract connect(EvmSettings chain, OperatorId contract, Optional<ChainSigner> signer);
  }

  public ContractOptions() {
    this(
        GivenVariables::lookUp,
        (chain, contract, signer) -> new ChainAccess(chain, signer).contract(contract));
  }

  public ContractOptions(Function<String, @Nullable String> environment, Connector connector) {
    this.environment = environment;
    this.connector = connector;
  }

  /** Returns where the command prints; it has the option {@code --json}. */
  public final Output output() {
    return output;
  }

  final boolean isCalledAsReference() {
    return output.isCalledAsReference();
  }

  /** Connects to the contract and runs {@code task}. */
  public final void run(Consumer<ContractSession> task) {
    file = file();
    runAt(address(), task);
  }

  /** Runs {@code task} on the contract at {@code address}, such as one that was just deployed. */
  public final void runAt(OperatorId address, Consumer<ContractSession> task) {
    Optional<ClusterKey> key = clusterKey();
    try (ClusterContract connection = connect(address)) {
      task.accept(new ContractSession(connection, key, this));
    }
  }

  /** Connects to a chain that has no contract yet, and runs {@code task}. */
  public final void deploy(BiConsumer<ContractDeployment, ClusterKey> task) {
    output.warnUnused("--contract-address", "where a new contract is made");
    file = file();
    ClusterKey key = clusterKey().orElseThrow(this::noClusterKey);
    ChainSigner signer = signer().orElseThrow(this::noAccount);
    try (ContractDeployment chain = deployment(signer)) {
      task.accept(chain, key);
    }
  }

  private ClusterContract connect(OperatorId address) {
    List<URI> urls = providers();
    return ChainProvider.of(urls.getFirst())
        .map(other ->
            output.checked(() -> other.connect(urls, address, accountSigner(), Metrics.none())))
        .orElseGet(() -> connector.connect(chain(), address, signer()));
  }

  private ContractDeployment deployment(ChainSigner owner) {
    List<URI> urls = providers();
    return ChainProvider.of(urls.getFirst())
        .map(other -> output.checked(() -> other.deployment(urls, owner)))
        .orElseGet(() -> new ChainAccess(chain(), Optional.of(owner)).deployment());
  }

  private Optional<AccountSigner> accountSigner() {
    return signer().map(AccountSigner.class::cast);
  }

  /** Returns the voters, for the commands that only a Raft group has. */
  public final GroupAccess groupAccess() {
    file = file();
    List<URI> urls = providers();
    return new GroupAccess(
        output.checked(() -> urls.stream().map(VoterAddress::of).toList()), accountSigner());
  }

  /**
   * Returns the voters that the options name; none if they name a chain. Call it once connected.
   */
  public final List<VoterAddress> voters() {
    return providers().stream()
        .filter(provider -> VoterAddress.SCHEME.equals(provider.getScheme()))
        .map(VoterAddress::of)
        .toList();
  }

  /**
   * Returns the chain for the commands of stake and rewards. An operator signs there with its
   * staking account, and never falls back to the key of its node.
   */
  public final ChainAccess stakingAccess() {
    file = file();
    isStaking = true;
    URI first = providers().getFirst();
    if (ChainProvider.of(first).isPresent()) {
      throw new CommandException(
          "stake and rewards are contracts on an EVM chain, and this network keeps its view at "
              + first.getScheme()
              + "://");
    }
    return new ChainAccess(chain(), signer());
  }

  /** Returns the account whose key is in the settings of a node on this machine. */
  public final Optional<OperatorId> nodeAccount() {
    return variable(OPERATOR_VARIABLE).map(key -> signerOf(key).account());
  }

  private String operatorVariable() {
    return isStaking ? STAKING_VARIABLE : OPERATOR_VARIABLE;
  }

  /** Returns the metrics ports of the nodes in the network's file, else of a node's settings. */
  final List<URI> metricsPorts() {
    return file.map(NetworkFile::metricsPorts)
        .orElseGet(() ->
            variable("METRICS_SERVER_PORT").stream()
                .map(port -> URI.create("http://127.0.0.1:" + port))
                .toList());
  }

  /** Returns whether a command of the network's owner was given, not one of an operator. */
  final boolean isOwner() {
    return role() == SigningRole.OWNER;
  }

  private SigningRole role() {
    return ContractCommandGroup.of(output.command().commandLine())
        .map(ContractCommandGroup::signingRole)
        .orElse(SigningRole.VIEWER);
  }

  final boolean skipsKeyCheck() {
    return skipsKeyCheck;
  }

  final ParameterException noClusterKey() {
    return missing("encryption key", "--encryption-key", ENCRYPTION_VARIABLE);
  }

  public final ParameterException noAccount() {
    return output.wrongUsage(
        "no account: give --private-key-file, --private-key, --signer-url, --kms-key-arn, "
            + (isOwner() ? OWNER_VARIABLE : operatorVariable())
            + ", or --as with --config");
  }

  private ParameterException missing(String what, String option, String variable) {
    return output.wrongUsage("no " + what + ": give " + option + ", " + variable + " or --config");
  }

  private Optional<NetworkFile> file() {
    if (config != null) {
      return Optional.of(NetworkFile.read(config));
    }
    boolean isNamed =
        url != null
            || contract != null
            || variable(URL_VARIABLE).isPresent()
            || variable(ADDRESS_VARIABLE).isPresent();
    return isNamed ? Optional.empty() : Optional.of(NetworkFile.read(NetworkFile.defaultPath()));
  }

  /** Returns a variable, under its own name or the one that nodes have for it. */
  public final Optional<String> variable(String name) {
    return Stream.of(name, NODE_VARIABLES.getOrDefault(name, name))
        .map(this::given)
        .filter(value -> value != null && !value.isBlank())
        .findFirst();
  }

  /** Reads a variable as nodes do: with _FILE behind its name, it names a file with the value. */
  private @Nullable String given(String name) {
    String named = environment.apply(name + "_FILE");
    return named == null
        ? environment.apply(name)
        : SecretFiles.read(UserPath.parse(named), name, ContractOptions::bare);
  }

  /** Refuses a key or URL with something around it, which the file's reader then takes off. */
  private static String bare(String text) {
    if (AROUND_A_SECRET.matcher(text).find()) {
      throw new IllegalArgumentException("a comment, quote or name");
    }
    return text;
  }

  /** Returns an option's value, else that at a place of the network's file, else a variable's. */
  public final Optional<String> find(@Nullable String option, String inFile, String variable) {
    return Optional.ofNullable(option)
        .or(() -> file.flatMap(network -> network.find(inFile)))
        .or(() -> variable(variable));
  }

  /** Checks the file's value here, where a refusal can name its line. */
  private Optional<String> find(
      @Nullable String option, String inFile, String variable, SettingType<?> type) {
    if (option == null) {
      try {
        file.ifPresent(network -> network.find(inFile, type));
      } catch (InputException e) {
        throw output.wrongUsage(String.valueOf(e.getMessage()));
      }
    }
    return find(option, inFile, variable);
  }

  /** Returns whether the options, the network's file or the environment name a cluster contract. */
  public final boolean hasAddress() {
    file = file();
    return find(contract, "/chain/contract_address", ADDRESS_VARIABLE).isPresent();
  }

  /** Returns the address of the network; call it once the command has connected. */
  public final OperatorId address() {
    return read(
        find(contract, "/chain/contract_address", ADDRESS_VARIABLE, SettingType.ADDRESS)
            .orElseThrow(() -> missing("contract", "--contract-address", ADDRESS_VARIABLE)),
        SettingType.ADDRESS,
        "--contract-address");
  }

  /** Returns the address of the network, for a command that does not connect. */
  public final OperatorId addressAlone() {
    file = file();
    return address();
  }

  private List<URI> providers() {
    String provider =
        find(url, "/chain/rpc_provider_url", URL_VARIABLE, SettingType.PROVIDER_URL)
            .orElseThrow(() -> missing("provider", "--rpc-provider-url", URL_VARIABLE));
    List<URI> providers = new ArrayList<>();
    providers.add(read(provider, SettingType.PROVIDER_URL, "--rpc-provider-url"));
    providers.addAll(fallbacks());
    return providers;
  }

  private EvmSettings chain() {
    List<URI> providers = providers();
    Optional<Long> id =
        find(chainId, "/chain/chain_id", CHAIN_VARIABLE, SettingType.CHAIN_ID)
            .map(text -> read(text, SettingType.CHAIN_ID, CHAIN_VARIABLE));
    Optional<Integer> maxGasPrice =
        variable(EvmSettings.MAX_GAS_PRICE)
            .map(text -> read(text, SettingType.GAS_PRICE_GWEI, EvmSettings.MAX_GAS_PRICE));
    return output.checked(() ->
        EvmSettings.of(
                providers, id.map(OptionalLong::of).orElseGet(OptionalLong::empty), maxGasPrice)
            .withProxies(new ProxyVariables(environment)));
  }

  /**
   * The fallbacks of a file or the environment belong to its provider, not to one that is named.
   */
  private List<URI> fallbacks() {
    Optional<String> given =
        file.isPresent()
            ? file.get().find("/chain/rpc_provider_url_fallbacks")
            : variable(FALLBACKS_VARIABLE);
    return given
        .filter(_ -> url == null)
        .map(text -> read(text, SettingType.listOf(SettingType.PROVIDER_URL), FALLBACKS_VARIABLE))
        .orElse(List.of());
  }

  /** Returns what {@code text} means, which an option or variable of that name holds. */
  public final <T> T read(String text, SettingType<T> type, String name) {
    try {
      return type.parser().apply(text);
    } catch (WrongValueException e) {
      throw output.wrongUsage(name + ": " + e.getMessage());
    } catch (IllegalArgumentException _) {
      String given = type.secret() ? "" : ", got \"" + text + "\"";
      throw output.wrongUsage(name + " is " + type.expected() + given);
    }
  }

  /** Returns the key of the nodes' addresses, if it is given. */
  public final Optional<ClusterKey> clusterKey() {
    return find(encryptionKey, "/encryption_key", ENCRYPTION_VARIABLE, SettingType.CLUSTER_KEY)
        .map(text -> output.checked(() -> ClusterKey.parse(text)));
  }

  private Optional<ChainSigner> signer() {
    long given =
        Stream.of(privateKey, privateKeyFile, signerUrl, kmsKeyArn, operatorNumber)
            .filter(Objects::nonNull)
            .count();
    if (given > 1) {
      throw output.wrongUsage(
          "one account only: --private-key, --private-key-file, --signer-url, --kms-key-arn or --as");
    }
    Optional<KmsKeyArn> kmsKey =
        given == 0
            ? kmsKeyOfOwner()
            : Optional.ofNullable(kmsKeyArn).map(arn -> read(arn, KmsKeyArn.TYPE, "--kms-key-arn"));
    if (kmsKey.isPresent()) {
      return Optional.of(ChainSigner.external(new AwsKmsKey(kmsKey.get(), environment)));
    }
    if (signerUrl != null) {
      return Optional.of(remote(signerUrl, "--signer-url"));
    }
    Optional<ChainSigner> signer = keyText().map(this::signerOf);
    return signer.isPresent() || isStaking || role() != SigningRole.OPERATOR
        ? signer
        : variable(SIGNER_VARIABLE).map(service -> remote(service, SIGNER_VARIABLE));
  }

  /** Returns the key that the environment names, unless the network's file has the owner's key. */
  private Optional<KmsKeyArn> kmsKeyOfOwner() {
    if (!isOwner()
        || file.flatMap(network -> network.find("/chain/owner_private_key")).isPresent()) {
      return Optional.empty();
    }
    Optional<String> arn = variable(KMS_VARIABLE);
    if (arn.isPresent() && variable(OWNER_VARIABLE).isPresent()) {
      throw output.wrongUsage("one account only: unset " + OWNER_VARIABLE + " or " + KMS_VARIABLE);
    }
    return arn.map(text -> read(text, KmsKeyArn.TYPE, KMS_VARIABLE));
  }

  private ChainSigner remote(String service, String name) {
    return ChainSigner.remote(read(service, SettingType.SIGNER_URL, name));
  }

  private ChainSigner signerOf(String key) {
    try {
      return ChainSigner.of(key);
    } catch (IllegalArgumentException _) {
      // The reason may repeat the key.
      throw output.wrongUsage("a private key is 64 hex digits, with or without 0x");
    }
  }

  private Optional<String> keyText() {
    if (privateKeyFile != null) {
      return Optional.of(
          SecretFiles.read(privateKeyFile, SettingType.ACCOUNT_KEY.expected(), AccountKey::check));
    }
    if (operatorNumber != null) {
      String inFile =
          isStaking
              ? "/incentives/staking_private_keys/" + (operatorNumber - 1)
              : "/operators/" + (operatorNumber - 1) + "/private_key";
      return Optional.of(
          file.flatMap(network -> network.find(inFile))
              .orElseThrow(() ->
                  output.wrongUsage("--as is the number of an operator in --config, from 1")));
    }
    if (isOwner()) {
      return find(privateKey, "/chain/owner_private_key", OWNER_VARIABLE, SettingType.ACCOUNT_KEY);
    }
    return Optional.ofNullable(privateKey).or(() -> variable(operatorVariable()));
  }
}
