package network.wcn.cli.contract;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import network.wcn.adapter.evm.provider.EvmSettings;
import network.wcn.adapter.evm.signing.ChainSigner;
import network.wcn.adapter.raft.VoterAddress;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.Output;
import network.wcn.app.base.environment.GivenVariables;
import network.wcn.app.base.environment.SettingType;
import network.wcn.app.base.input.Host;
import network.wcn.app.base.input.KnownAddresses;
import network.wcn.app.base.input.TypedAddress;
import network.wcn.cli.file.NetworkFile;
import network.wcn.cli.wiring.ChainAccess;
import network.wcn.cli.wiring.VoterAccess;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.Ipv4Address;
import network.wcn.domain.membership.NodeOperator;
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
 * Command-line options that identify the cluster's smart contract, and the methods that connect to
 * it.
 *
 * <p>They include {@link ProviderOptions} and {@link AccountOptions}. For an omitted option, {@link
 * ContractSources} looks in the network file and then in the environment.
 */
public class ContractOptions {

  private final ContractVariables variables;
  private final Connector connector;
  private @Nullable ContractSources sources;

  @Mixin private ContractOutput output = new ContractOutput();
  @Mixin private ProviderOptions provider = new ProviderOptions();
  @Mixin private AccountOptions account = new AccountOptions();

  @Option(
      names = "--config",
      description =
          "A network's devnet.json, with its contract and keys. If no option or variable"
              + " specifies a contract, the default is WCN_CONFIG, then the default devnet.")
  private @Nullable Path config;

  @Option(
      names = "--contract-address",
      paramLabel = "ADDRESS",
      description =
          "Address of the network's contract (default: " + ContractVariables.ADDRESS + ").")
  private @Nullable String contract;

  @Option(
      names = "--encryption-key",
      paramLabel = "HEX",
      description =
          "The cluster key, which encrypts the nodes' addresses (default: "
              + ContractVariables.ENCRYPTION
              + ").")
  private @Nullable String encryptionKey;

  @Option(
      names = "--skip-key-check",
      description = "Use the cluster key even if it cannot be verified against the contract.")
  private boolean skipsKeyCheck;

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
    this.variables = new ContractVariables(environment);
    this.connector = connector;
  }

  /** Returns where the command prints; it has the option {@code --json}. */
  public final Output output() {
    return output;
  }

  final boolean isDropInMode() {
    return output.isDropInMode();
  }

  /** Connects to the contract and runs {@code task}. */
  public final void run(Consumer<ContractSession> task) {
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
    output.warnUnused("--contract-address", "when deploying a new contract");
    ClusterKey key = clusterKey().orElseThrow(this::noClusterKey);
    ChainSigner signer = signer().orElseThrow(this::noAccount);
    try (ContractDeployment chain = deployment(signer)) {
      task.accept(chain, key);
    }
  }

  private ClusterContract connect(OperatorId address) {
    List<URI> urls = providers();
    return ChainProvider.of(urls.getFirst())
        .map(adapter ->
            output.checked(() -> adapter.connect(urls, address, accountSigner(), Metrics.none())))
        .orElseGet(() -> connector.connect(chain(), address, signer()));
  }

  private ContractDeployment deployment(ChainSigner owner) {
    List<URI> urls = providers();
    return ChainProvider.of(urls.getFirst())
        .map(adapter -> output.checked(() -> adapter.deployment(urls, owner)))
        .orElseGet(() -> new ChainAccess(chain(), Optional.of(owner)).deployment());
  }

  private Optional<AccountSigner> accountSigner() {
    return signer().map(AccountSigner.class::cast);
  }

  /** Returns access to the voters, for commands that only apply to a Raft group. */
  public final VoterAccess voterAccess() {
    List<URI> urls = providers();
    return new VoterAccess(
        output.checked(() -> urls.stream().map(VoterAddress::of).toList()), accountSigner());
  }

  /**
   * Returns whether the view is stored on a chain rather than by voters. Call it after connecting.
   */
  public final boolean isOnChain() {
    return voters().isEmpty();
  }

  /** Rejects an operator with a single node if the view is on a chain. Call it after connecting. */
  public final void requireEnoughNodes(NodeOperator operator) {
    if (isOnChain()) {
      NodeOperator _ = output.checked(operator::requireNodesForChain);
    }
  }

  /** Returns the configured voters, or an empty list for a chain. Call it after connecting. */
  public final List<VoterAddress> voters() {
    return providers().stream()
        .filter(url -> VoterAddress.SCHEME.equals(url.getScheme()))
        .map(VoterAddress::of)
        .toList();
  }

  /**
   * Returns the chain for the staking and rewards commands. For these, an operator signs with its
   * staking account, and never falls back to the key of its node.
   */
  public final ChainAccess stakingAccess() {
    account.useStakingAccount();
    URI first = providers().getFirst();
    if (ChainProvider.of(first).isPresent()) {
      throw new CommandException(
          "stake and rewards require an EVM chain, but this network keeps its view at "
              + first.getScheme()
              + "://");
    }
    return new ChainAccess(chain(), signer());
  }

  /** Returns the account whose key is in the settings of a node on this machine. */
  public final Optional<OperatorId> nodeAccount() {
    return variable(ContractVariables.OPERATOR)
        .map(key -> AccountOptions.signerOf(key, output).account());
  }

  /** Returns the metrics URLs of the nodes in the network file, or else of the local nodes. */
  final List<URI> metricsUrls() {
    return sources()
        .file()
        .map(NetworkFile::metricsUrls)
        .orElseGet(() ->
            Stream.concat(
                    variable("METRICS_SERVER_PORT").stream(),
                    LocalNodes.metricsPorts(variable(GivenVariables.FILES)))
                .distinct()
                .map(port -> URI.create("http://127.0.0.1:" + port))
                .toList());
  }

  /** Returns whether the running command is one of the owner's rather than an operator's. */
  final boolean isOwner() {
    return role() == SigningRole.OWNER;
  }

  private SigningRole role() {
    return ContractCommandGroup.of(output.command().commandLine())
        .map(ContractCommandGroup::signingRole)
        .orElse(SigningRole.VIEWER);
  }

  /**
   * Returns the addresses of this machine and of the voters. A node address that decrypts to one of
   * them is evidence that the cluster key is right. Call it after connecting.
   */
  final Set<Ipv4Address> knownAddresses() {
    return KnownAddresses.ofMachineAnd(
        Stream.concat(
                variable("PUBLIC_ADDRESS").stream(), voters().stream().map(VoterAddress::host))
            .flatMap(ContractOptions::host));
  }

  private static Stream<Host> host(String text) {
    try {
      return Stream.of(Host.parse(text));
    } catch (IllegalArgumentException _) {
      return Stream.empty(); // For example an IPv6 address; nodes are listed by IPv4 only.
    }
  }

  final boolean skipsKeyCheck() {
    return skipsKeyCheck;
  }

  final ParameterException noClusterKey() {
    return sources().missing("encryption key", "--encryption-key", ContractVariables.ENCRYPTION);
  }

  public final ParameterException noAccount() {
    return output.wrongUsage(account.missingMessage(role()));
  }

  /** Reads the network file lazily, because picocli sets the options after construction. */
  private ContractSources sources() {
    if (sources == null) {
      sources = new ContractSources(file(), variables, output);
    }
    return sources;
  }

  /** Returns the value of {@code --config}. */
  public Optional<Path> configFile() {
    return Optional.ofNullable(config);
  }

  private Optional<NetworkFile> file() {
    if (config != null) {
      return Optional.of(NetworkFile.read(config, output));
    }
    boolean hasExplicitContract =
        provider.hasUrl()
            || contract != null
            || variable(ContractVariables.URL).isPresent()
            || variable(ContractVariables.ADDRESS).isPresent();
    return hasExplicitContract
        ? Optional.empty()
        : Optional.of(NetworkFile.read(NetworkFile.defaultPath(), output));
  }

  /** Returns an environment variable, under its own name or under the equivalent node setting. */
  public final Optional<String> variable(String name) {
    return variables.find(name);
  }

  /**
   * Returns the option's value, else the value at the JSON pointer {@code inFile} of the network
   * file, else the variable's value.
   */
  public final Optional<String> find(@Nullable String option, String inFile, String variable) {
    return sources().find(option, inFile, variable);
  }

  /** Returns whether the options, the network's file or the environment name a cluster contract. */
  public final boolean hasAddress() {
    return find(contract, "/chain/contract_address", ContractVariables.ADDRESS).isPresent();
  }

  /** Returns the address of the network. */
  public final OperatorId address() {
    String text =
        sources()
            .find(
                contract, "/chain/contract_address", ContractVariables.ADDRESS, SettingType.ADDRESS)
            .orElseThrow(() ->
                sources().missing("contract", "--contract-address", ContractVariables.ADDRESS));
    TypedAddress.warningAbout(text).ifPresent(output::warn);
    return read(text, SettingType.ADDRESS, "--contract-address");
  }

  /**
   * Parses an address that receives neither funds nor a role, so a likely typo only causes a
   * warning.
   */
  public final OperatorId parseAddressLeniently(String text) {
    TypedAddress.warningAbout(text).ifPresent(output::warn);
    return output.checked(() -> OperatorId.parse(text));
  }

  /** Parses {@code text}; a usage error names the option or variable {@code name}. */
  public final <T> T read(String text, SettingType<T> type, String name) {
    return ContractSources.read(text, type, name, output);
  }

  /** Returns the cluster key, which encrypts the nodes' addresses, if it is given. */
  public final Optional<ClusterKey> clusterKey() {
    return sources()
        .find(
            encryptionKey, "/encryption_key", ContractVariables.ENCRYPTION, SettingType.CLUSTER_KEY)
        .map(text -> output.checked(() -> ClusterKey.parse(text)));
  }

  private List<URI> providers() {
    return provider.urls(sources());
  }

  private EvmSettings chain() {
    return provider.chain(sources());
  }

  private Optional<ChainSigner> signer() {
    return account.signer(sources(), role());
  }
}
