package network.wcn.app.network;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import network.wcn.adapter.evm.ChainSigner;
import network.wcn.adapter.raft.RaftClusterContract;
import network.wcn.app.base.command.CommandException;
import network.wcn.cli.contract.ContractSession;
import network.wcn.cli.wiring.GroupAccess;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.keyspace.Keyspace;
import network.wcn.domain.keyspace.Layout;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.KeyspaceSpec;
import network.wcn.domain.membership.NodeOperator;
import network.wcn.domain.membership.OperatorEntry;
import network.wcn.port.cluster.CallReceipt;
import network.wcn.port.cluster.ChainException;
import network.wcn.wire.onchain.OnChainData;
import network.wcn.wire.onchain.SettingsCodec;

/** The owner's connection to the voters of a network. Every method reads the view anew. */
final class RunningNetwork implements AutoCloseable {
  private final NetworkPlan plan;
  private final RaftClusterContract group;

  private RunningNetwork(NetworkPlan plan) {
    this.plan = plan;
    this.group =
        new GroupAccess(plan.voters(), Optional.of(ChainSigner.of(plan.owner().privateKey())))
            .contract(plan.address());
  }

  /** Connects, and fails unless the voters have a majority and keep this network. */
  static RunningNetwork connect(NetworkPlan plan) {
    RunningNetwork network = new RunningNetwork(plan);
    try {
      ContractView _ = network.view();
      return network;
    } catch (ChainException e) {
      network.close();
      throw new CommandException(
          "nothing was changed: %s. See wcn network status; if most voters are lost for good, see docs/server.md, Restore the voters"
              .formatted(e.getMessage()),
          e);
    }
  }

  ContractView view() {
    return group.view();
  }

  void submit(ContractCall call) {
    CallReceipt _ = group.submit(call);
  }

  void setVoters(List<PeerId> voters) {
    CallReceipt _ = group.setVoters(voters);
  }

  static Layout layout(ContractView view, KeyspaceSpec keyspace) {
    try {
      return SettingsCodec.decode(view.settings()).layoutOf(keyspace);
    } catch (IllegalArgumentException e) {
      throw new CommandException(e.getMessage() + "; run wcn admin settings restore-placement", e);
    }
  }

  /** Returns the slots of those {@code machines} that are operators. */
  static Set<Integer> slots(ContractView view, List<Machine> machines) {
    return machines.stream()
        .flatMapToInt(machine -> view.slotOf(machine.account().id()).stream())
        .boxed()
        .collect(Collectors.toSet());
  }

  /** Returns whether some shard has no quorum without these machines. */
  boolean needsOneOf(List<Machine> machines) {
    ContractView view = view();
    Set<Integer> slots = slots(view, machines);
    return slots.size() > 1
        && Keyspace.of(layout(view, view.keyspaceInForce()))
                .outage(slots::contains)
                .shardsWithoutQuorum()
            > 0;
  }

  /** Refuses a new machine at whose address and port the network has a node already. */
  void requireUnlisted(Machine machine) {
    boolean isListed =
        view().operatorSlots().stream()
            .flatMap(Optional::stream)
            .map(new OnChainData(plan.clusterKey())::operator)
            .flatMap(operator -> operator.nodes().stream())
            .anyMatch(node ->
                node.address().equals(machine.address())
                    && node.primaryPort() == machine.node().primaryPort());
    if (isListed) {
      throw new CommandException(
          "the network has a node at %s already, which this directory does not know; is it an old copy?"
              .formatted(machine.host()));
    }
  }

  /** Adds an operator, unless it is there. */
  void add(NodeOperator operator) {
    ContractView view = view();
    if (view.slotOf(operator.id()).isEmpty()) {
      submit(
          new ContractCall.AddNodeOperator(ContractContent.entry(plan, operator, view.settings())));
    }
  }

  /** Changes the operator of a machine, if there is one and that makes a difference. */
  void update(Machine machine, UnaryOperator<NodeOperator> change) {
    ContractView view = view();
    OptionalInt slot = view.slotOf(machine.account().id());
    if (slot.isEmpty()) {
      return;
    }
    OperatorEntry stored = view.operatorSlots().get(slot.getAsInt()).orElseThrow();
    NodeOperator old =
        ContractSession.readable(new OnChainData(plan.clusterKey()).operator(stored));
    NodeOperator next = change.apply(old);
    if (!next.equals(old)) {
      submit(
          new ContractCall.UpdateNodeOperatorData(
              next.id(), ContractContent.entry(plan, next, view.settings()).data()));
    }
  }

  /** Removes the operator of a machine, if there is one. */
  void remove(Machine machine) {
    if (view().slotOf(machine.account().id()).isPresent()) {
      submit(new ContractCall.RemoveNodeOperator(machine.account().id()));
    }
  }

  @Override
  public void close() {
    group.close();
  }
}
