package network.wcn.cli.incentive;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import network.wcn.adapter.evm.EvmConnection;
import network.wcn.adapter.evm.incentive.Governance;
import network.wcn.adapter.evm.signing.ChainSigner;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.app.base.command.Output;
import network.wcn.cli.contract.ContractOptions;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.IncentiveContract;
import network.wcn.domain.incentive.IncentiveRefusal;
import network.wcn.domain.incentive.OperatorRegistry;
import network.wcn.domain.incentive.RegisteredOperator;
import network.wcn.port.incentive.IncentiveContracts;
import network.wcn.port.incentive.OpenNetworkReader;
import network.wcn.port.incentive.PenaltyReader;
import network.wcn.port.incentive.PerformanceReader;
import network.wcn.port.incentive.StakingReader;
import org.jspecify.annotations.Nullable;

/**
 * One command's connection to the staking and rewards contracts. Accessors fail with a helpful
 * error if an option or contract that they need is missing.
 */
public final class IncentiveSession {
  private final EvmConnection chain;
  private final IncentiveContracts contracts;
  private final Optional<ChainSigner> signer;
  private final Optional<OperatorId> account;
  private final ContractOptions options;

  IncentiveSession(
      EvmConnection chain,
      IncentiveContracts contracts,
      Optional<ChainSigner> signer,
      Optional<OperatorId> account,
      ContractOptions options) {
    this.chain = chain;
    this.contracts = contracts;
    this.signer = signer;
    this.account = account;
    this.options = options;
  }

  public EvmConnection chain() {
    return chain;
  }

  public Governance governance() {
    return new Governance(chain, contracts);
  }

  /** Fails the command if a contract is too old for it. */
  public void requireUpToDate(IncentiveContract contract) {
    if (governance().isOutdated(contract)) {
      throw new CommandException(
          "the contract "
              + contract.label()
              + " is from an earlier release, which cannot do this: run "
              + upgradeCommand());
    }
  }

  /** Returns the command that upgrades this network's contracts. */
  String upgradeCommand() {
    return contracts.open().isPresent()
        ? "wcn governance propose upgrade"
        : "wcn admin incentives upgrade";
  }

  public IncentiveContracts contracts() {
    return contracts;
  }

  public StakingReader staking() {
    return contracts.staking();
  }

  public PerformanceReader performance() {
    return contracts
        .performance()
        .orElseThrow(() ->
            options
                .output()
                .wrongUsage(
                    "this needs a network with performance rewards: pass --rewards-address or REWARDS_CONTRACT_ADDRESS"));
  }

  PenaltyReader penalties() {
    return performance().penalties();
  }

  public OperatorId address(IncentiveContract contract) {
    return Objects.requireNonNull(contracts.addresses().get(contract));
  }

  /** Returns the contracts that only an open network has. */
  public OpenNetworkReader openNetwork() {
    PerformanceReader _ = performance();
    return contracts
        .open()
        .orElseThrow(() ->
            new CommandException(
                "this network is not open: its owner admits operators and makes all decisions"));
  }

  /** Returns the account that the command acts for. In a proposal, that is the timelock. */
  public OperatorId account() {
    if (ProposingGroup.enclosing(options.output()).isEmpty()) {
      return sender();
    }
    OpenNetworkReader _ = openNetwork();
    return address(IncentiveContract.TIMELOCK);
  }

  /** Returns the account that would send the command's transactions. */
  public OperatorId sender() {
    return account.orElseThrow(() ->
        options
            .output()
            .wrongUsage(
                options.noAccount().getMessage() + "; for read-only use, --account is enough"));
  }

  /**
   * Returns the account for a read-only command: the given one, or else the one in the local node's
   * settings.
   */
  OperatorId accountToShow() {
    return account
        .or(() ->
            options
                .variable("STAKING_ACCOUNT_ADDRESS")
                .or(() -> options.variable("OPERATOR_ADDRESS"))
                .map(options::parseAddressLeniently))
        .or(options::nodeAccount)
        .orElseGet(this::account);
  }

  public ChainSigner signer() {
    return signer.orElseThrow(options::noAccount);
  }

  /**
   * Returns the operator with this address in the cluster, or else the one that the account owns.
   */
  public RegisteredOperator operator(@Nullable OperatorId clusterAddress) {
    OperatorRegistry registry = performance().registry();
    return clusterAddress == null
        ? registry
            .ownedBy(account())
            .orElseThrow(() -> new CommandException(account() + " owns no registered operator"))
        : registry
            .withClusterAddress(clusterAddress)
            .orElseThrow(() ->
                new CommandException("the operator " + clusterAddress + " is not registered"));
  }

  /** Refuses the zero address, whose key nobody has. */
  public static void requireNonZero(Output output, Stream<OperatorId> accounts) {
    if (accounts.anyMatch(OperatorId::isZero)) {
      throw output.wrongUsage("nobody has the key of the zero address");
    }
  }

  /**
   * Rejects a recipient from which tokens could never be recovered: the zero address, or one of the
   * network's contracts.
   */
  void requireRecipient(OperatorId recipient) {
    requireNonZero(options.output(), Stream.of(recipient));
    if (contracts.addresses().containsValue(recipient)) {
      throw options
          .output()
          .wrongUsage(recipient + " is a staking or rewards contract, not a wallet");
    }
    boolean isCluster =
        (options.hasAddress() && options.address().equals(recipient))
            || contracts.open().filter(network -> network.cluster().equals(recipient)).isPresent();
    if (isCluster) {
      throw options.output().wrongUsage(recipient + " is the cluster's contract, not a wallet");
    }
  }

  /**
   * Converts a contract's refusal into a command error, with advice where the remedy is not
   * obvious.
   */
  public static CommandException explain(IncentiveRefusal refusal) {
    String advice =
        switch (refusal.error()) {
          case ALREADY_CREATED_LOCK -> "; add to it with wcn operator stake extend";
          case NON_EXISTENT_LOCK -> "; make one with wcn operator stake lock";
          case EXPIRED_LOCK ->
              "; take the tokens with wcn operator stake withdraw, then lock them again";
          case NOT_PERMANENT -> ", so its countdown is already running";
          case LOCK_STILL_ACTIVE ->
              "; a permanent lock starts its countdown only after wcn operator stake unlock";
          case KEY_RETIRED -> "; make a new one with wcn key generate";
          default -> "";
        };
    return new CommandException(
        ExitStatus.FAILED, refusal.error().solidityName(), refusal.message() + advice, null);
  }
}
