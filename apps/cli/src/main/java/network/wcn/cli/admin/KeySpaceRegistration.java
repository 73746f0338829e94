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
import network.wcn.cli.probe.SkippedOperators;
import network.wcn.client.ClientConfig;
import network.wcn.client.ClientNode;
import network.wcn.client.OperationException;
import network.wcn.client.Records;
import network.wcn.client.WcnClient;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.ContractSettings;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.KeySpaceRegistry;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.domain.record.TimeToLive;
import network.wcn.wire.encryption.KeySpaceAddress;
import network.wcn.wire.onchain.KeySpaceSettings;
import network.wcn.wire.onchain.OnChainData;
import network.wcn.wire.onchain.ReleaseSettings;
import network.wcn.wire.onchain.SettingsCodec;

/**
 * Registers and removes key spaces, for {@code wcn admin} and {@code wcn network}. A key space is
 * another network to which this network, the parent, hands over a namespace.
 *
 * <p>Registration stops the namespace's writes in the parent, checks that it is empty, stops its
 * reads, and then publishes the key space's address in the {@link KeySpaceRegistry}. It can be
 * repeated after an interruption.
 *
 * @param view reads the parent's current view
 * @param editor stores a change of the parent's registry, which {@code view} may show only later
 * @param pause blocks for the time that nodes or clients need to follow a change
 */
public record KeySpaceRegistration(
    Supplier<ContractView> view,
    Consumer<UnaryOperator<KeySpaceRegistry>> editor,
    Consumer<Duration> pause,
    Output output) {
  public static final String DESCRIPTION =
      "Stores namespaces in other networks, with their own regions and replica count.";
  public static final String ADD =
      "Registers a client's namespace in a child network. The namespace must be empty.";
  public static final String LIST = "Lists the child networks and their namespaces.";
  public static final String REMOVE =
      "Takes a child network's namespaces back, without their records.";
  public static final String NAME = "Name of the child network.";
  public static final String FORCE =
      "Confirm that clients will no longer see the records in the child network.";

  private static final int PROPAGATION_ATTEMPTS = 10;
  private static final int ACCESS_ATTEMPTS = 4;
  private static final Duration ACCESS_RETRY_PAUSE = Duration.ofSeconds(2);

  public KeySpaceRegistration(
      Supplier<ContractView> view,
      Consumer<UnaryOperator<KeySpaceRegistry>> editor,
      Output output) {
    this(view, editor, CommandShell::pause, output);
  }

  private KeySpaceRegistry registry() {
    return KeySpaceSettings.in(view.get().settings());
  }

  /**
   * Registers the namespace of {@code client}, which has the parent's cluster key.
   *
   * @param grantAccess gives the namespace's clients access to the key space, if the caller can
   */
  public void add(
      String name,
      ClientConfig client,
      List<ClientNode> nodes,
      ClusterKey clusterKey,
      Runnable grantAccess) {
    ClusterKey parentKey = client.clusterKey().orElseThrow();
    try (WcnClient parent = WcnClient.builder().config(client).connect()) {
      Records records = parent.records();
      Namespace namespace = records.async().namespace();
      requireNoConflict(name, namespace, parentKey, clusterKey);
      boolean isNew = mayHoldRecords(registry(), namespace);

      grantAccess.run();
      requireUsable(
          new ClientConfig(
              nodes,
              client.secretKey(),
              Optional.of(clusterKey),
              client.namespace(),
              client.namespaceKey()),
          records.maxTtl(),
          isNew);
      if (isNew) {
        // The owner deletes records after this check, so everything else that can fail comes first.
        int _ = awaitNodes(view.get(), parentKey);
        requireEmpty(records, parentKey);
        stopWrites(name, namespace, parentKey);
        requireEmpty(records, parentKey);
      }
      if (registry().find(namespace).map(KeySpaceRegistry.Entry::isPending).orElse(true)) {
        int _ = awaitNodesOrWarn(store(old -> old.withoutReads(namespace)), parentKey);
      }
      publish(
          name,
          namespace,
          new KeySpaceAddress(clusterKey, nodes.stream().map(ClientNode::toString).toList()),
          parentKey);
      // A client that connects to a lagging node would not learn the address.
      int _ = awaitNodes(view.get(), parentKey);
    } catch (OperationException e) {
      throw new CommandException(
          "the namespace cannot be read in the parent network: " + e.getMessage(), e);
    }
    reportDone();
  }

  private void requireNoConflict(
      String name, Namespace namespace, ClusterKey parentKey, ClusterKey clusterKey) {
    if (!ReleaseSettings.in(view.get().settings()).hasKeySpaces()) {
      throw new CommandException(
          "key spaces need a network that has finalized release 0.7.0, because older nodes would keep serving their namespaces");
    }
    if (clusterKey.equals(parentKey)) {
      throw new CommandException("a key space must be another network, with its own cluster key");
    }
    if (registry().named(name).stream().anyMatch(KeySpaceRegistry.Entry::isBeingRemoved)) {
      throw new CommandException(
          "the key space %s is being removed; finish that with key-space remove %1$s --force"
              .formatted(name));
    }
    KeySpaceRegistry next = output.checked(() -> registry().withPending(name, namespace));
    String holder = next.find(namespace).orElseThrow().name();
    if (!holder.equals(name)) {
      throw new CommandException("the namespace is already in the key space " + holder);
    }
    if (isAnotherNetwork(next, name, clusterKey, parentKey)) {
      throw new CommandException(
          "the key space " + name + " is another network; choose another name");
    }
  }

  private static boolean isAnotherNetwork(
      KeySpaceRegistry registry, String name, ClusterKey clusterKey, ClusterKey parentKey) {
    return registry.named(name).stream()
        .flatMap(entry -> KeySpaceAddress.open(entry.sealedAddress(), parentKey).stream())
        .anyMatch(known -> !known.clusterKey().equals(clusterKey));
  }

  /** Stores the address, or cancels the registration if another network has taken the name. */
  private void publish(
      String name, Namespace namespace, KeySpaceAddress address, ClusterKey parentKey) {
    Bytes sealed = address.seal(parentKey);
    editor.accept(old ->
        isAnotherNetwork(old, name, address.clusterKey(), parentKey)
            ? old.withoutUnfinished(namespace)
            : old.withAddress(name, namespace, sealed));
    if (!registry().entries().contains(new KeySpaceRegistry.Entry(name, namespace, sealed))) {
      throw changedMeanwhile();
    }
  }

  /** If the namespace has records in the parent, cancels its pending registration and fails. */
  private void requireEmpty(Records records, ClusterKey parentKey) {
    Namespace namespace = records.async().namespace();
    Optional<String> problem =
        output.during(
            "Looking for records of the namespace",
            () -> problemWith(new NamespaceContent(records)));
    if (problem.isPresent()) {
      requireUnregistered(namespace, parentKey);
      editor.accept(
          old -> old.without(entry -> entry.isReadOnly() && entry.namespace().equals(namespace)));
      throw new CommandException(
          problem.get() + "; see docs/deploy/key-spaces.md#existing-records");
    }
  }

  /**
   * Clients follow the nodes' view. If that has an address for the namespace, the records that they
   * find are the key space's, and the owner must not be told to delete them.
   */
  private void requireUnregistered(Namespace namespace, ClusterKey parentKey) {
    ContractView before = view.get();
    List<KnownView> replies = KnownView.ask(before, KnownView.nodesOf(before, parentKey));
    ContractView current = view.get();
    if (replies.stream().anyMatch(known -> known.version().compareTo(current.version()) > 0)) {
      throw new CommandException(
          "this command's provider lags behind the nodes; wait or use another one, and repeat the command");
    }
    if (!mayHoldRecords(KeySpaceSettings.in(current.settings()), namespace)) {
      throw changedMeanwhile();
    }
  }

  /** Returns whether the parent still serves reads of {@code namespace}. */
  private static boolean mayHoldRecords(KeySpaceRegistry registry, Namespace namespace) {
    return registry.refusalOf(namespace, /* isRead= */ true).isEmpty();
  }

  private static Optional<String> problemWith(NamespaceContent content) {
    Optional<Bytes> unexported = content.findUnexportedKey();
    if (unexported.isPresent()) {
      return Optional.of(
          "the namespace has the key 0x%s, which an export omits. Move it to another key before you delete anything"
              .formatted(unexported.get().toHex()));
    }
    return content.hasOrdinaryKeys()
        ? Optional.of(
            "the namespace has records in this network, so it was not registered. All other checks have passed")
        : Optional.empty();
  }

  /**
   * Checks that the key space serves the client, supports atomic keys, and allows the parent's
   * maximum TTL. Warns if a new namespace has records there. Retries, because a new grant takes a
   * moment to reach the nodes.
   */
  private void requireUsable(ClientConfig config, Duration parentMaxTtl, boolean isNew) {
    for (int attempt = 1; ; attempt++) {
      try (WcnClient client = WcnClient.builder().config(config).connect()) {
        var _ = client.records().getExp("probe");
        if (!client.records().hasAtomicKeys()) {
          throw new CommandException("the key space's network has not finalized release 0.7.0");
        }
        if (client.records().maxTtl().compareTo(parentMaxTtl) < 0) {
          throw new CommandException(
              "the key space's maximum TTL must be at least this network's: "
                  + TimeToLive.describe(parentMaxTtl));
        }
        if (isNew && new NamespaceContent(client.records()).hasOrdinaryKeys()) {
          output.warn(
              "the key space already has records of this namespace, and clients will see them");
        }
        return;
      } catch (OperationException e) {
        if (attempt == ACCESS_ATTEMPTS) {
          throw new CommandException(
              "the client cannot use its namespace in the key space: " + e.getMessage(), e);
        }
        CommandShell.pause(ACCESS_RETRY_PAUSE);
      }
    }
  }

  private void stopWrites(String name, Namespace namespace, ClusterKey parentKey) {
    ContractView pending = store(old -> old.withPending(name, namespace));
    int _ = awaitNodesOrWarn(pending, parentKey);
    waitUntil(
        "no node accepts writes of the namespace",
        KeySpaceRegistry.timeToStopWrites(SettingsCodec.decode(pending.settings())));
  }

  private void waitUntil(String goal, Duration wait) {
    output.note("Waiting %d s until %s...".formatted(wait.toSeconds(), goal));
    pause.accept(wait);
  }

  /** Stores an idempotent edit that makes entries pending, and returns a view that shows it. */
  private ContractView store(UnaryOperator<KeySpaceRegistry> edit) {
    editor.accept(edit);
    ContractView pending = view.get();
    if (callFor(pending, edit).isPresent()) {
      throw new CommandException(
          "the provider does not show the pending change yet. The namespace's writes stay stopped until you repeat this command");
    }
    return pending;
  }

  private int awaitNodesOrWarn(ContractView current, ClusterKey parentKey) {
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
  private int awaitNodes(ContractView current, ClusterKey parentKey) {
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
   * Removes a key space. It would accept the writes of any client that still has its address, so
   * the namespaces stay pending until no node hands that address out, and clients have noticed.
   *
   * @param parentKey returns empty if the parent's nodes cannot be asked
   */
  public void remove(String name, boolean isForced, Supplier<Optional<ClusterKey>> parentKey) {
    List<KeySpaceRegistry.Entry> entries = registry().named(name);
    if (entries.isEmpty()) {
      throw new CommandException("there is no key space " + name);
    }
    if (!entries.stream().allMatch(KeySpaceRegistry.Entry::isReadOnly)) {
      if (!isForced) {
        throw new CommandException(
            "clients would no longer see the records in "
                + name
                + "; export them if you need them, and pass --force");
      }
      withdrawAddress(name, parentKey.get());
    }
    List<KeySpaceRegistry.Entry> withdrawn =
        new KeySpaceRegistry(entries).withoutAddress(name).entries();
    editor.accept(old -> old.without(withdrawn::contains));
    if (!registry().named(name).isEmpty()) {
      throw changedMeanwhile();
    }
    reportDone();
  }

  private void withdrawAddress(String name, Optional<ClusterKey> parentKey) {
    ContractView pending = store(old -> old.withoutAddress(name));
    int silentCount = parentKey.map(key -> awaitNodesOrWarn(pending, key)).orElse(0);
    waitUntil(
        "no client uses " + name,
        KeySpaceRegistry.timeToRedirectClients(
            SettingsCodec.decode(pending.settings()), silentCount));
  }

  private static CommandException changedMeanwhile() {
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

  private void reportDone() {
    list(view.get().settings(), output, new JsonObject().put("result", "done"));
  }

  public static void list(ContractSettings settings, Output output) {
    list(settings, output, new JsonObject());
  }

  private static String remarkOn(KeySpaceRegistry.Entry entry) {
    if (entry.isBeingRemoved()) {
      return " (pending; repeat the removal)";
    }
    return entry.isPending() ? " (pending; repeat the registration)" : "";
  }

  private static void list(ContractSettings settings, Output output, JsonObject json) {
    List<KeySpaceRegistry.Entry> entries = KeySpaceSettings.in(settings).entries();
    String text =
        entries.stream()
            .map(entry -> "%s: %s%s".formatted(entry.name(), entry.namespace(), remarkOn(entry)))
            .collect(Collectors.joining("\n"));
    output.answer(
        entries.isEmpty() ? "There are no key spaces." : text,
        json.put(
            "namespaces",
            entries.stream()
                .map(entry ->
                    new JsonObject()
                        .put("key_space", entry.name())
                        .put("namespace", entry.namespace())
                        .put("pending", entry.isPending()))
                .toList()));
  }
}
