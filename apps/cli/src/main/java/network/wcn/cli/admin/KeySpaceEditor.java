package network.wcn.cli.admin;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.CommandShell;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.base.command.Output;
import network.wcn.cli.probe.ReleaseCheck;
import network.wcn.cli.probe.SkippedOperators;
import network.wcn.domain.child.KeySpaceRegistry;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.ContractSettings;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.domain.membership.NodeOperator;
import network.wcn.domain.release.ReleaseRequirement;
import network.wcn.wire.encryption.KeySpaceAddress;
import network.wcn.wire.onchain.KeySpaceSettings;
import network.wcn.wire.onchain.OnChainData;
import network.wcn.wire.onchain.ReleaseSettings;

/**
 * Changes a network's {@link KeySpaceRegistry} step by step, and waits until its nodes follow.
 *
 * @param reader reads the network's current view
 * @param writer stores a change of the registry, which {@code reader} may show only later
 * @param pause blocks for the time that nodes or clients need to follow a change
 */
public record KeySpaceEditor(
    Supplier<ContractView> reader,
    Consumer<UnaryOperator<KeySpaceRegistry>> writer,
    Consumer<Duration> pause,
    Output output) {
  private static final int PROPAGATION_ATTEMPTS = 10;

  public KeySpaceEditor(
      Supplier<ContractView> reader,
      Consumer<UnaryOperator<KeySpaceRegistry>> writer,
      Output output) {
    this(reader, writer, CommandShell::pause, output);
  }

  ContractView view() {
    return reader.get();
  }

  KeySpaceRegistry registry() {
    return KeySpaceSettings.in(view().settings());
  }

  void edit(UnaryOperator<KeySpaceRegistry> edit) {
    writer.accept(edit);
  }

  void waitUntil(String goal, Duration wait) {
    output.note("Waiting %d s until %s...".formatted(wait.toSeconds(), goal));
    pause.accept(wait);
  }

  /** Stores an idempotent edit that makes entries pending, and returns a view that shows it. */
  ContractView store(UnaryOperator<KeySpaceRegistry> edit) {
    edit(edit);
    ContractView pending = view();
    if (callFor(pending, edit).isPresent()) {
      throw new CommandException(
          "the provider does not show the pending change yet. The namespace's writes stay stopped until you repeat this command");
    }
    return pending;
  }

  int awaitNodesOrWarn(ContractView current, ClusterKey parentKey) {
    int silentCount = awaitNodes(current, parentKey);
    if (silentCount > 0) {
      output.warn(
          "%d of %d nodes did not reply, and are assumed to be down"
              .formatted(silentCount, KnownView.nodesOf(current, parentKey).size()));
    }
    return silentCount;
  }

  /**
   * Waits until the parent's nodes have the current view, and returns how many do not reply. Those
   * must be too few for a quorum, because only replicas with the view refuse writes.
   */
  int awaitNodes(ContractView current, ClusterKey parentKey) {
    List<NodeEndpoint> nodes = KnownView.nodesOf(current, parentKey);
    List<NodeEndpoint> silent =
        output.during(
            "Asking the nodes", () -> ViewPropagation.await(current, nodes, PROPAGATION_ATTEMPTS));
    SkippedOperators.requireMinority(
        current,
        current.operatorSlots().stream()
            .flatMap(Optional::stream)
            .map(new OnChainData(parentKey)::operator)
            .filter(operator -> operator.nodes().stream().anyMatch(silent::contains))
            .map(operator -> current.slotOf(operator.id()).orElseThrow())
            .collect(Collectors.toSet()));
    return silent.size();
  }

  /**
   * Waits until the key space that stores {@code namespace}, if there is one, admits the clients
   * that the current view lists.
   *
   * @throws CommandException if that is not certain
   */
  public void awaitGrant(Namespace namespace, ClusterKey parentKey) {
    ContractView current = view();
    Optional<KeySpaceRegistry.Entry> entry =
        KeySpaceSettings.in(current.settings()).find(namespace).filter(own -> !own.isPending());
    if (entry.isEmpty()) {
      return;
    }
    String name = entry.get().name();
    if (ignoresParent(entry.get(), parentKey)) {
      throw new CommandException(
          "the key space %s, which an earlier release has registered, admits no new client. Upgrade and finalize that network, and repeat key-space add"
              .formatted(name));
    }
    int _ = awaitNodesOrWarn(current, parentKey);
    waitUntil(name + " admits the client too", KeySpaceRegistry.LEASE);
  }

  private static boolean ignoresParent(KeySpaceRegistry.Entry entry, ClusterKey parentKey) {
    return KeySpaceAddress.ifIgnoringParent(entry.lastAddress(), parentKey).isPresent();
  }

  /**
   * Waits until this network and its key spaces refuse the clients that the current view does not
   * list.
   *
   * @throws CommandException if that is not certain
   */
  public void awaitRevocation(ClusterKey parentKey) {
    ContractView current = view();
    int silentCount = awaitNodes(current, parentKey);
    List<KeySpaceRegistry.Entry> entries = KeySpaceSettings.in(current.settings()).entries();
    for (KeySpaceRegistry.Entry entry : entries) {
      if (entry.isRestoredWithoutAddress()) {
        throw new CommandException(
            "the client may still use the key space %s, whose address and release the restore did not know. Repeat key-space add and then this command"
                .formatted(entry.name()));
      }
      if (ignoresParent(entry, parentKey)) {
        throw new CommandException(
            "the client can still use the key space %s, which an earlier release has registered. Upgrade and finalize that network, and repeat key-space add and then this command"
                .formatted(entry.name()));
      }
    }
    if (!entries.isEmpty()) {
      waitUntil("the key spaces refuse the client too", KeySpaceRegistry.timeToEndLeases());
    }
    // Only the node that a client calls checks it, so a minority is enough to serve it.
    if (silentCount > 0) {
      throw new CommandException(
          "%d of the nodes did not reply, and serve the client until they learn of it. A stopped node does so at its start. Repeat this command once they answer"
              .formatted(silentCount));
    }
  }

  /**
   * Checks that every node refuses a namespace whose named clients are all revoked.
   *
   * @throws CommandException if that is not certain
   */
  public void requireClosedNamespaces(List<NodeOperator> operators) {
    ContractView current = view();
    ReleaseRequirement requirement = ReleaseRequirement.CLOSED_NAMESPACES;
    if (requirement.isEnsuredBy(ReleaseSettings.in(current.settings()))) {
      return;
    }
    List<String> problems =
        new ReleaseCheck(requirement, /* mayBeDown= */ false).problems(current, operators);
    if (!problems.isEmpty()) {
      throw new CommandException(
          "the client's identity is refused, but other clients can use its namespace key until every machine runs %s or later. Upgrade or start these, and repeat this command:\n\t%s"
              .formatted(requirement.release(), String.join("\n\t", problems)));
    }
  }

  static CommandException changedMeanwhile() {
    return new CommandException(
        "somebody else has changed the key spaces meanwhile; list them, and repeat this command");
  }

  /**
   * Returns the call that applies {@code edit} to the registry of {@code view}, unless it changes
   * nothing.
   */
  public static Optional<ContractCall> callFor(
      ContractView view, UnaryOperator<KeySpaceRegistry> edit) {
    ContractSettings old = view.settings();
    ContractSettings next = KeySpaceSettings.appliedTo(old, edit.apply(KeySpaceSettings.in(old)));
    return next.equals(old) ? Optional.empty() : Optional.of(new ContractCall.UpdateSettings(next));
  }

  void reportDone() {
    KeySpaceList.print(view().settings(), output, new JsonObject().put("result", "done"));
  }
}
