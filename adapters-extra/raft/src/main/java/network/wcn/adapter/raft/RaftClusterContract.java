package network.wcn.adapter.raft;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.voters.Command;
import network.wcn.port.cluster.AccountSigner;
import network.wcn.port.cluster.CallReceipt;
import network.wcn.port.cluster.ChainException;
import network.wcn.port.cluster.ClusterContract;
import network.wcn.port.cluster.ClusterContract.EventListener;
import network.wcn.port.cluster.ClusterContract.Subscription;
import network.wcn.port.metrics.Metrics;

/**
 * Lets nodes and commands read and change the cluster view that a Raft group keeps. Reads see every
 * acknowledged change, except that a leader that has lost its majority answers for some more
 * seconds, until it steps down.
 */
public final class RaftClusterContract implements ClusterContract {
  private final GroupClient group;
  private final OperatorId network;
  private final Optional<AccountSigner> signer;

  /** Commands of one process go one after another, so that they do not compete for a nonce. */
  private final ReentrantLock submitting = new ReentrantLock(true);

  /** Makes a connection; nothing is sent yet. */
  public RaftClusterContract(
      List<VoterAddress> voters,
      OperatorId network,
      Optional<AccountSigner> signer,
      Metrics metrics) {
    this(new GroupClient(voters, GroupClient.DEFAULT_TIMEOUT, metrics), network, signer);
  }

  RaftClusterContract(GroupClient group, OperatorId network, Optional<AccountSigner> signer) {
    this.group = group;
    this.network = network;
    this.signer = signer;
  }

  @Override
  public ContractView view() {
    return group
        .read(network, Request.Read.LEDGER)
        .ledger()
        .orElseThrow(
            () -> new ChainException("a voter's response did not include the cluster view"))
        .view();
  }

  @Override
  public BigInteger version() {
    return group.read(network, Request.Read.VERSION).version();
  }

  @Override
  public Subscription subscribe(EventListener listener) {
    return RaftSubscription.start(group, network, listener);
  }

  @Override
  public Optional<OperatorId> signer() {
    return signer.map(AccountSigner::account);
  }

  @Override
  public CallReceipt submit(ContractCall call) {
    return submit(new Command.Call(call), () -> {});
  }

  @Override
  public CallReceipt submit(ContractCall call, Consumer<ContractView> precondition) {
    return submit(new Command.Call(call), () -> precondition.accept(view()));
  }

  private CallReceipt submit(Command.Action action, Runnable precondition) {
    AccountSigner account =
        signer.orElseThrow(
            () -> new IllegalStateException("this connection has no key to sign " + action));
    submitting.lock();
    try {
      return new CallReceipt(
          "0x" + group.submit(network, account, action, precondition).toHex(), 0);
    } finally {
      submitting.unlock();
    }
  }

  /**
   * Submits the call that {@code next} derives from the current view, until it returns none. If
   * another holder of the same key submits first, {@code next} is called again with the new view,
   * so that holder's change is never overwritten.
   */
  public void submitUntilDone(Function<ContractView, Optional<ContractCall>> next) {
    group.submitUntilDone(network, signer.orElseThrow(), next);
  }

  /**
   * Sets the peers that may vote. The leader removes any member that is not named; a new voter
   * joins when it is started. Throws what {@link #submit(ContractCall)} throws.
   */
  public CallReceipt setVoters(List<PeerId> voters) {
    return submit(new Command.SetVoters(voters), () -> {});
  }

  /**
   * Returns one voter's status, after checking that the voters have a quorum.
   *
   * @throws ChainException if there is none
   */
  public VoterStatus status() {
    BigInteger _ = version();
    if (group.ask(new Request.Describe()) instanceof Reply.Description(VoterStatus status)) {
      return status;
    }
    throw new ChainException("a voter did not report its status");
  }

  /**
   * Returns the voters that requests go to: the configured ones, and the members that a
   * subscription has discovered.
   */
  public List<VoterAddress> voters() {
    return group.voters();
  }

  /**
   * Also sends requests to these voters, until a subscription has discovered the current members.
   */
  public void useKnownMembers(List<VoterAddress> members) {
    group.useMembers(members);
  }

  @Override
  public void close() {
    group.close();
  }
}
