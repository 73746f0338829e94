package network.wcn.adapter.evm;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import network.wcn.adapter.evm.abi.ContractAbi;
import network.wcn.adapter.evm.abi.ContractArtifact;
import network.wcn.adapter.evm.abi.RefusalAbi;
import network.wcn.adapter.evm.provider.EvmSettings;
import network.wcn.adapter.evm.provider.Providers;
import network.wcn.adapter.evm.provider.Queries;
import network.wcn.adapter.evm.provider.Receipt;
import network.wcn.adapter.evm.provider.UnsignedTransaction;
import network.wcn.adapter.evm.signing.ChainSigner;
import network.wcn.adapter.evm.transaction.DataFee;
import network.wcn.adapter.evm.transaction.TransactionSender;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.ContractRefusal;
import network.wcn.domain.membership.Genesis;
import network.wcn.domain.membership.Ledger;
import network.wcn.domain.membership.LedgerOutcome;
import network.wcn.domain.membership.OperatorEntry;
import network.wcn.port.cluster.CallNotSentException;
import network.wcn.port.cluster.ChainException;
import network.wcn.port.cluster.ContractDeployment;
import network.wcn.port.cluster.ContractRefusedException;
import network.wcn.port.cluster.DeploymentCost;
import network.wcn.port.metrics.Metrics;

/**
 * Deploys the cluster's smart contract on an EVM blockchain. One transaction deploys the
 * implementation contract (the "code"). A second one creates a proxy in front of it, whose
 * constructor writes settings and operators. The proxy's address is the one to use.
 *
 * <p>If the operators need more gas than one transaction may have, the proxy first points to a
 * loader ({@code ClusterLoader.sol}), gets the operators in batches, and is then pointed to the
 * code. The result is the same.
 *
 * <p>Steps that an earlier run has paid for are not repeated; see {@link DeploymentState}.
 */
public final class EvmContractDeployment implements ContractDeployment {
  private final Providers providers;
  private final TransactionSender sender;

  /** The transactions of a deployment, which an implementation either sends or only estimates. */
  private interface Steps {
    OperatorId createCode(String name, Bytes creationCode);

    OperatorId createProxy(Bytes creationCode, List<OperatorEntry> operators);

    void call(String name, OperatorId proxy, Bytes data, List<OperatorEntry> operators);
  }

  /**
   * Prepares a deployment without sending anything.
   *
   * @param signer the account that pays for the deployment and owns the contract
   */
  public EvmContractDeployment(EvmSettings settings, ChainSigner signer) {
    this.providers = new Providers(settings, Metrics.none());
    this.sender = new TransactionSender(providers, signer, settings, Metrics.none());
  }

  /** Connects, deploys and closes; see {@link #deploy(Genesis)}. */
  public static OperatorId deploy(EvmSettings settings, ChainSigner signer, Genesis genesis) {
    try (EvmContractDeployment deployment = new EvmContractDeployment(settings, signer)) {
      return deployment.deploy(genesis);
    }
  }

  /**
   * Predicts the proxy's address for an owner that has never sent a transaction. The prediction
   * holds only if the deployment needs no loader.
   */
  public static OperatorId firstContract(OperatorId owner) {
    // The implementation contract takes the account's first nonce, 0, and the proxy the second.
    return DeploymentState.contractOf(owner, 1);
  }

  @Override
  public OperatorId account() {
    return sender.account();
  }

  @Override
  public long chainId() {
    return providers.chainId();
  }

  @Override
  public DeploymentCost cost(Genesis genesis) {
    checkOwner(genesis);
    Estimate estimate = new Estimate();
    run(genesis, state(genesis), estimate);
    return new DeploymentCost(
        estimate.codeGas,
        estimate.contractGas,
        providers.ask(Queries.gasPrice()),
        new DataFee(providers).of(estimate.transactions),
        sender.balance());
  }

  @Override
  public OperatorId deploy(Genesis genesis) {
    return deploy(genesis, _ -> {});
  }

  @Override
  public OperatorId deploy(Genesis genesis, Consumer<String> progress) {
    checkOwner(genesis);
    // The loader checks none of the contract's rules.
    if (Ledger.initialize(genesis) instanceof LedgerOutcome.Refused(ContractRefusal refusal)) {
      throw new ContractRefusedException(refusal);
    }
    DeploymentState state;
    try {
      state = state(genesis);
    } catch (ChainException fault) {
      throw CallNotSentException.before(fault);
    }
    if (state.isComplete()) {
      progress.accept("This network is on the chain already; nothing is sent");
    }
    state
        .implementation()
        .ifPresent(code -> progress.accept("Continuing with the code at " + code));
    return run(genesis, state, new Execution(state, progress));
  }

  private DeploymentState state(Genesis genesis) {
    return DeploymentState.read(providers, genesis, sender.settledNonce().longValueExact());
  }

  private static OperatorId run(Genesis genesis, DeploymentState state, Steps steps) {
    if (state.isComplete()) {
      return state.proxy().orElseThrow();
    }
    OperatorId code =
        state
            .implementation()
            .orElseGet(() -> steps.createCode("the code", ContractArtifact.implementation()));
    if (state.proxy().isEmpty() && DeploymentGas.fitsOneTransaction(genesis)) {
      return steps.createProxy(ContractArtifact.proxy(code, genesis), genesis.operators());
    }
    OperatorId proxy = state.proxy().orElseGet(() -> createLoadingProxy(genesis, state, steps));
    List<OperatorEntry> operators = genesis.operators();
    int slot = state.loadedCount();
    for (var batch : DeploymentGas.batches(operators.subList(slot, operators.size()))) {
      String name =
          "operators %d to %d of %d".formatted(slot + 1, slot + batch.size(), operators.size());
      steps.call(name, proxy, ContractAbi.load(slot, batch), batch);
      slot += batch.size();
    }
    steps.call("the switch to the code", proxy, ContractAbi.finishLoading(code), List.of());
    return proxy;
  }

  private static OperatorId createLoadingProxy(
      Genesis genesis, DeploymentState state, Steps steps) {
    OperatorId loader =
        state.loader().orElseGet(() -> steps.createCode("the loader", ContractArtifact.loader()));
    return steps.createProxy(
        ContractArtifact.proxy(loader, ContractAbi.beginLoading(genesis.settings())), List.of());
  }

  private void checkOwner(Genesis genesis) {
    if (!genesis.owner().equals(account())) {
      throw new IllegalArgumentException(
          "the deployer must be the owner: expected the owner "
              + account()
              + ", got "
              + genesis.owner());
    }
  }

  @Override
  public void close() {
    providers.close();
  }

  /** Adds up the gas of the steps. */
  private final class Estimate implements Steps {
    private final List<UnsignedTransaction> transactions = new ArrayList<>();
    private BigInteger codeGas = BigInteger.ZERO;
    private BigInteger contractGas = BigInteger.ZERO;

    @Override
    public OperatorId createCode(String name, Bytes creationCode) {
      BigInteger gas = RefusalAbi.translating(() -> sender.gas(Optional.empty(), creationCode));
      codeGas = codeGas.add(gas);
      transactions.add(sender.draft(Optional.empty(), creationCode, gas));
      return DeploymentGas.UNKNOWN_ADDRESS;
    }

    @Override
    public OperatorId createProxy(Bytes creationCode, List<OperatorEntry> operators) {
      add(Optional.empty(), creationCode, operators);
      return DeploymentGas.UNKNOWN_ADDRESS;
    }

    @Override
    public void call(String name, OperatorId proxy, Bytes data, List<OperatorEntry> operators) {
      add(Optional.of(proxy), data, operators);
    }

    private void add(Optional<OperatorId> to, Bytes data, List<OperatorEntry> operators) {
      BigInteger gas = BigInteger.valueOf(DeploymentGas.estimate(data, operators));
      contractGas = contractGas.add(gas);
      transactions.add(sender.draft(to, data, gas));
    }
  }

  /** Sends the steps. */
  private final class Execution implements Steps {
    private final Consumer<String> progress;
    private Optional<OperatorId> implementation;

    Execution(DeploymentState state, Consumer<String> progress) {
      this.implementation = state.implementation();
      this.progress = progress;
    }

    @Override
    public OperatorId createCode(String name, Bytes creationCode) {
      OperatorId address = create(name, creationCode);
      implementation = implementation.or(() -> Optional.of(address));
      return address;
    }

    @Override
    public OperatorId createProxy(Bytes creationCode, List<OperatorEntry> operators) {
      return create("the proxy", creationCode);
    }

    @Override
    public void call(String name, OperatorId proxy, Bytes data, List<OperatorEntry> operators) {
      send(name, Optional.of(proxy), data);
    }

    private OperatorId create(String name, Bytes creationCode) {
      return send(name, Optional.empty(), creationCode)
          .createdContract()
          .orElseThrow(() -> new ChainException("the receipt of " + name + " names no contract"));
    }

    private Receipt send(String name, Optional<OperatorId> to, Bytes data) {
      progress.accept("Sending " + name);
      try {
        return RefusalAbi.translating(() -> sender.submit(to, data));
      } catch (CallNotSentException fault) {
        if (implementation.isEmpty()) {
          throw fault;
        }
        throw new CallNotSentException(
            "the code is on the chain, at %s, but not %s; deploy again to continue from there: %s"
                .formatted(implementation.get(), name, fault.getMessage()),
            fault);
      }
    }
  }
}
