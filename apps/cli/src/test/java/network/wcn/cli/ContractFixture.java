package network.wcn.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.wcn.adapter.evm.provider.EvmSettings;
import network.wcn.adapter.evm.signing.ChainSigner;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.cli.contract.ChangeOptions;
import network.wcn.cli.contract.ContractOptions;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.AuthorizedClient;
import network.wcn.domain.membership.ClusterOperator;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.Genesis;
import network.wcn.domain.membership.Ipv4Address;
import network.wcn.domain.membership.NetworkSettings;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.domain.membership.NodeOperator;
import network.wcn.domain.membership.OperatorEntry;
import network.wcn.port.cluster.ChainException;
import network.wcn.port.cluster.ClusterContract;
import network.wcn.port.time.WallClock;
import network.wcn.tck.cluster.FakeCluster;
import network.wcn.tck.cluster.TestAccount;
import network.wcn.tck.process.CommandRun;
import network.wcn.wire.identity.AddressChecksum;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.onchain.OnChainData;
import network.wcn.wire.onchain.OperatorDataCodec;
import network.wcn.wire.onchain.SettingsCodec;
import picocli.CommandLine;
import picocli.CommandLine.IFactory;

/**
 * Runs commands against an in-memory smart contract in tests. It has five operators, accounts 1 to
 * 5, and is owned by account 0.
 */
public final class ContractFixture implements IFactory {
  private static final Bytes SECRET = Bytes.wrap(new byte[ClusterKey.SIZE_BYTES]);
  public static final ClusterKey KEY = new ClusterKey(SECRET);
  private static final String PROVIDER_URL = "http://chain.example";
  private static final String CONTRACT = "0x" + "c0".repeat(20);

  private final Map<String, String> environment = new HashMap<>();
  private final FakeCluster cluster;
  private final Queue<ContractView> outdated = new ArrayDeque<>();
  private CommandRun last = new CommandRun(ExitStatus.DONE, "", "");

  public ContractFixture() {
    cluster =
        new FakeCluster(
            new Genesis(
                account(0),
                SettingsCodec.encode(NetworkSettings.DEFAULTS),
                IntStream.rangeClosed(1, 5).mapToObj(this::entry).toList()),
            WallClock.system());
  }

  /** Sets an environment variable of the commands. */
  public void set(String variable, String value) {
    environment.put(variable, value);
  }

  /** Connects commands to the contract in memory. */
  @Override
  public <K> K create(Class<K> type) throws Exception {
    if (type == ContractOptions.class) {
      return type.cast(new ContractOptions(environment::get, this::connect));
    }
    return type == ChangeOptions.class
        ? type.cast(new ChangeOptions(environment::get, this::connect))
        : CommandLine.defaultFactory().create(type);
  }

  private ClusterContract connect(
      EvmSettings chain, OperatorId contract, Optional<ChainSigner> signer) {
    if (!chain.providers().equals(List.of(URI.create(PROVIDER_URL)))
        || !contract.toString().equals(CONTRACT)) {
      throw new ChainException("no contract " + contract + " at " + chain.providers());
    }
    return new LaggingContract(cluster.connect(signer.map(ChainSigner::account)), outdated);
  }

  /** Lets commands read these views first, as from a provider that lags. */
  public void lagAt(ContractView... views) {
    outdated.addAll(List.of(views));
  }

  /** Returns the address of account {@code number}, 0 to 6. */
  public OperatorId account(int number) {
    return TestAccount.ALL.get(number).id();
  }

  /** Returns account {@code number} as commands print it for people. */
  public String shown(int number) {
    return AddressChecksum.format(account(number));
  }

  /** Returns the private key of account {@code number}, as options take it. */
  public String privateKey(int number) {
    return TestAccount.ALL.get(number).privateKeyHex();
  }

  public String providerUrl() {
    return PROVIDER_URL;
  }

  public String contract() {
    return CONTRACT;
  }

  public ContractView view() {
    return cluster.ledger().view();
  }

  /** Returns an operator as nodes read it from the contract. */
  public ClusterOperator operator(int number) {
    OperatorId id = account(number);
    OperatorEntry entry = view().operatorSlots().get(view().slotOf(id).orElseThrow()).orElseThrow();
    return new OnChainData(KEY).operator(entry);
  }

  /** Returns an operator whose data must be readable. */
  public NodeOperator readable(int number) {
    return (NodeOperator) operator(number);
  }

  /** Makes a call as account {@code number}, past the command line. */
  public void submit(int number, ContractCall call) {
    cluster.apply(account(number), call);
  }

  /** Writes an operator's data as the owner, past the command line. */
  public void update(NodeOperator operator) {
    submit(
        0,
        new ContractCall.UpdateNodeOperatorData(
            operator.id(), new OperatorDataCodec(KEY).encode(operator)));
  }

  /** Returns what the contract is to hold of operator {@code number} at first. */
  public OperatorEntry entry(int number) {
    NodeOperator operator =
        new NodeOperator(
            account(number),
            "operator-" + number,
            List.of(node(10 * number), node(10 * number + 1)),
            List.of(AuthorizedClient.of(peer(200), 0, 1)));
    return new OperatorEntry(operator.id(), new OperatorDataCodec(KEY).encode(operator));
  }

  public static NodeEndpoint node(int number) {
    return new NodeEndpoint(
        peer(number), Ipv4Address.parse("10.0.0." + number), Optional.empty(), 3010, 3011);
  }

  /** Returns the peer ID number {@code number}, 0 to 255. */
  public static PeerId peer(int number) {
    byte[] seed = new byte[SecretKey.SIZE_BYTES];
    seed[0] = (byte) number;
    return new SecretKey(Bytes.wrap(seed)).peerId();
  }

  /** Runs a command as account {@code number} and returns its exit status. */
  public int as(int number, String... arguments) {
    return answering("", number, arguments);
  }

  /** Runs a command as account {@code number}, with {@code typed} on standard input. */
  public int answering(String typed, int number, String... arguments) {
    return run(
        typed,
        Stream.concat(
                Stream.of(arguments),
                Stream.of(
                    "--rpc-provider-url",
                    providerUrl(),
                    "--contract-address",
                    contract(),
                    "--encryption-key",
                    KEY.secretText(),
                    "--private-key",
                    privateKey(number)))
            .toArray(String[]::new));
  }

  /** Runs a command of exactly these arguments. */
  public int run(String typed, String... arguments) {
    last = CommandRun.of(called -> Main.commandLine(this, called), typed, arguments);
    return last.status();
  }

  /** Returns what the last command wrote to standard output. */
  public String out() {
    return last.out();
  }

  /** Returns what the last command wrote to standard error. */
  public String err() {
    return last.err();
  }

  /** Returns the one JSON object that the last command wrote. */
  public JsonNode json() {
    return last.json();
  }
}
