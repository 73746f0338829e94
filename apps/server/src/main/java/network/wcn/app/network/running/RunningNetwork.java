package network.wcn.app.network.running;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import network.wcn.adapter.evm.signing.ChainSigner;
import network.wcn.adapter.raft.RaftClusterContract;
import network.wcn.adapter.raft.ViewBackup;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.input.InputException;
import network.wcn.app.network.folder.LocalEdits;
import network.wcn.app.network.folder.NetworkDirectory;
import network.wcn.app.network.plan.ContractContent;
import network.wcn.app.network.plan.Machine;
import network.wcn.app.network.plan.NetworkPlan;
import network.wcn.app.network.plan.ObservedNetwork;
import network.wcn.app.network.plan.SealedPlan;
import network.wcn.cli.wiring.VoterAccess;
import network.wcn.client.wiring.QuicTransports;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.keyspace.Keyspace;
import network.wcn.domain.keyspace.Layout;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.KeyspaceSpec;
import network.wcn.domain.membership.NodeOperator;
import network.wcn.port.cluster.CallReceipt;
import network.wcn.port.cluster.ChainException;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.Ticker;
import network.wcn.transport.ResolvingTransport;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.onchain.OperatorDataCodec;
import network.wcn.wire.onchain.SettingsCodec;

/**
 * The owner's connection to the voters of a network.
 *
 * <p>Every change is computed from the current view, so it never overwrites another administrator's
 * change. The network is changed first, and the local directory is then updated from it.
 */
public final class RunningNetwork implements AutoCloseable {
  static final String OTHER_OWNER =
      "the owner's key has been changed. Get the new owner.key, and run wcn network pull --key-file with it";

  private final NetworkDirectory directory;
  private final RaftClusterContract contract;
  private final Consumer<String> warnings;

  /** The plan as this command last read it. */
  private NetworkPlan plan;

  private RunningNetwork(NetworkDirectory directory, NetworkPlan local, Consumer<String> warnings) {
    this.directory = directory;
    this.warnings = warnings;
    this.plan = local;
    this.contract = contractOf(local);
  }

  /** Returns a connection that signs with the key of the plan's owner. */
  public static RaftClusterContract contractOf(NetworkPlan plan) {
    return new VoterAccess(plan.voters(), Optional.of(ChainSigner.of(plan.owner().privateKey())))
        .contract(plan.address());
  }

  /**
   * Connects, and fails unless the voters have a majority and store this owner's network.
   *
   * @param warnings receives a message for settings in the directory that cannot be stored
   */
  public static RunningNetwork connect(
      NetworkDirectory directory, NetworkPlan local, Consumer<String> warnings) {
    try {
      try {
        return openNetwork(directory, local, warnings);
      } catch (ChainException e) {
        return openNetwork(
            directory, PlanDiscovery.withOtherVoters(local).orElseThrow(() -> e), warnings);
      }
    } catch (ChainException e) {
      throw new CommandException(
          ("nothing was changed: %s. See wcn network status. If all machines have changed,"
                  + " run wcn network pull --from HOST, with --key-file if the owner's key has changed, too;"
                  + " if a majority is lost for good, see"
                  + " docs/operate/recovery.md#restore-the-voters")
              .formatted(e.getMessage()),
          e);
    }
  }

  private static RunningNetwork openNetwork(
      NetworkDirectory directory, NetworkPlan local, Consumer<String> warnings) {
    RunningNetwork network = new RunningNetwork(directory, local, warnings);
    try {
      ContractView view = network.view();
      if (!view.owner().equals(local.owner().id())) {
        throw new CommandException(OTHER_OWNER);
      }
      network.use(ObservedNetwork.of(view, local).plan());
      return network;
    } catch (ChainException | CommandException e) {
      network.close();
      throw e;
    }
  }

  private void use(NetworkPlan next) {
    plan = next;
    contract.useKnownMembers(next.voters());
  }

  public NetworkPlan plan() {
    return plan;
  }

  public ObservedNetwork observe() {
    return ObservedNetwork.of(view(), plan);
  }

  /**
   * Repeatedly submits the call that {@code next} returns for the current state, until it returns
   * none.
   */
  public void submitUntilDone(Function<ObservedNetwork, Optional<ContractCall>> next) {
    contract.submitUntilDone(view -> next.apply(ObservedNetwork.of(view, plan)));
  }

  /**
   * Changes the plan in the network, and then in the directory. {@code change} must be idempotent.
   */
  public void change(UnaryOperator<NetworkPlan> change) throws IOException {
    LocalEdits edits = new LocalEdits(directory);
    edits.problems().forEach(warnings);
    submitUntilDone(observed -> {
      NetworkPlan next = edits.appliedTo(change.apply(observed.plan()));
      return SealedPlan.isIn(observed.view(), next, plan.owner())
          ? Optional.empty()
          : Optional.of(
              new ContractCall.UpdateSettings(
                  SealedPlan.appliedTo(observed.view().settings(), next)));
    });
    ObservedNetwork observed = observe();
    use(observed.plan());
    ViewBackup view = new ViewBackup(plan.address(), observed.view());
    Optional<Path> newer = directory.newerViewThan(view);
    if (newer.isPresent()) {
      throw new CommandException(
          "the network has an older view than %s, so changes such as revocations have been undone. Restore the voters from that file, or delete it to accept this"
              .formatted(newer.get()));
    }
    directory.save(plan);
    directory.saveView(view);
  }

  /** Brings the sealed plan and the directory up to date. */
  public void synchronize() throws IOException {
    change(UnaryOperator.identity());
  }

  /**
   * Updates the directory's copy of the view, so that restoring the voters from it cannot undo a
   * change.
   */
  public void saveViewOrWarn() {
    try {
      synchronize();
    } catch (IOException e) {
      warnings.accept(
          "the directory could not be updated, so run wcn network pull: "
              + InputException.describe(e));
    }
  }

  /**
   * Stores the machines of {@code next}. Fails if another command has changed the machines since
   * this one read them.
   */
  public void saveMachines(NetworkPlan next) throws IOException {
    change(current -> {
      if (!current.machines().equals(plan.machines())
          && !current.machines().equals(next.machines())) {
        throw new CommandException(
            "somebody else has changed the machines meanwhile; see wcn network status, and repeat this command");
      }
      return current.withMachines(next.machines()).withFormerVoters(next.formerVoters());
    });
  }

  public ContractView view() {
    return contract.view();
  }

  public void submit(ContractCall call) {
    CallReceipt _ = contract.submit(call);
  }

  void setVoters(List<PeerId> voters) {
    CallReceipt _ = contract.setVoters(voters);
  }

  public static Layout layout(ContractView view, KeyspaceSpec keyspace) {
    try {
      return SettingsCodec.decode(view.settings()).layoutOf(keyspace);
    } catch (IllegalArgumentException e) {
      throw new CommandException(e.getMessage() + "; run wcn admin settings restore-placement", e);
    }
  }

  /** Returns the slots of those {@code machines} that are operators. */
  public static Set<Integer> slots(ContractView view, List<Machine> machines) {
    return machines.stream()
        .flatMapToInt(machine -> view.slotOf(machine.account().id()).stream())
        .boxed()
        .collect(Collectors.toSet());
  }

  /**
   * Returns whether some shard has no quorum without these machines. Always false for a single
   * machine.
   */
  public boolean losesQuorumWithout(List<Machine> machines) {
    ContractView view = view();
    Set<Integer> slots = slots(view, machines);
    return slots.size() > 1
        && Keyspace.of(layout(view, view.keyspaceInForce()))
                .outage(slots::contains)
                .shardsWithoutQuorum()
            > 0;
  }

  /** Fails if another operator already has a node at a new machine's address and port. */
  public void requireUnlisted(Machine machine) {
    if (observe().otherOperators().stream()
        .flatMap(operator -> operator.nodes().stream())
        .anyMatch(node ->
            node.address().equals(machine.address())
                && node.primaryPort() == machine.node().primaryPort())) {
      throw new CommandException(
          ("the network has a node at %s already, but does not store its keys; run wcn"
                  + " network pull in the directory that added it")
              .formatted(machine.host()));
    }
  }

  /** Adds a machine's operator, with the clients that have access, unless it already exists. */
  public void add(Machine machine) {
    submitUntilDone(observed ->
        observed.view().slotOf(machine.account().id()).isPresent()
            ? Optional.empty()
            : Optional.of(
                new ContractCall.AddNodeOperator(
                    ContractContent.entry(
                        plan,
                        ContractContent.operator(observed.plan(), machine),
                        observed.view().settings()))));
  }

  /** Changes operators until {@code change} makes no difference to any. */
  public void update(BiFunction<NetworkPlan, NodeOperator, NodeOperator> change) {
    submitUntilDone(observed ->
        observed.operators().stream()
            .map(operator -> change.apply(observed.plan(), operator))
            .filter(next -> !observed.operators().contains(next))
            .findFirst()
            .map(next ->
                new ContractCall.UpdateNodeOperatorData(
                    next.id(),
                    OperatorDataCodec.keepingDataMark(
                            observed.view(),
                            ContractContent.entry(plan, next, observed.view().settings()))
                        .data())));
  }

  /** Removes the operator of a machine, if there is one. */
  public void remove(Machine machine) {
    if (view().slotOf(machine.account().id()).isPresent()) {
      submit(new ContractCall.RemoveNodeOperator(machine.account().id()));
    }
  }

  /**
   * Opens a transport with the identity of one of the nodes, because only nodes may copy and repair
   * shards.
   */
  public RpcTransport openAsNode() {
    SecretKey node =
        Collections.min(plan().machines(), Comparator.comparing(Machine::stage)).keys().node();
    return new ResolvingTransport(
        QuicTransports.open(node), ResolvingTransport::lookUp, Ticker.system());
  }

  @Override
  public void close() {
    contract.close();
  }
}
