package network.wcn.cli.admin;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.CommandShell;
import network.wcn.client.ClientConfig;
import network.wcn.client.ClientNode;
import network.wcn.client.NodeProbe;
import network.wcn.client.OperationException;
import network.wcn.client.Records;
import network.wcn.client.WcnClient;
import network.wcn.domain.Bytes;
import network.wcn.domain.child.KeySpaceRegistry;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.record.TimeToLive;
import network.wcn.port.rpc.LinkException;
import network.wcn.wire.encryption.KeySpaceAddress;
import network.wcn.wire.onchain.KeySpaceSettings;
import network.wcn.wire.onchain.ReleaseSettings;
import network.wcn.wire.onchain.SettingsCodec;

/**
 * Registers key spaces, for {@code wcn admin} and {@code wcn network}. A key space is another
 * network to which this network, the parent, hands over a namespace.
 *
 * <p>Registration stops the namespace's writes in the parent, checks that it is empty, stops its
 * reads, and then publishes the key space's address in the {@link KeySpaceRegistry}. It can be
 * repeated after an interruption.
 */
public record KeySpaceRegistration(KeySpaceEditor parent) {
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

  private static final int ACCEPTANCE_ATTEMPTS = 4;
  private static final int ACCESS_ATTEMPTS = 10;
  private static final Duration ACCESS_RETRY_PAUSE = Duration.ofSeconds(2);

  /**
   * Registers the namespace of {@code client}, which has the parent's cluster key.
   *
   * @param accept makes the key space {@linkplain ParentRegistration accept} these namespaces, if
   *     the caller can
   */
  public void add(
      String name,
      ClientConfig client,
      List<ClientNode> nodes,
      ClusterKey clusterKey,
      Consumer<List<Namespace>> accept) {
    ClusterKey parentKey = client.clusterKey().orElseThrow();
    try (WcnClient connected = WcnClient.builder().config(client).connect()) {
      Records records = connected.records();
      Namespace namespace = records.async().namespace();
      requireNoConflict(name, namespace, parentKey, clusterKey);
      boolean isNew = mayHoldRecords(parent.registry(), namespace);

      List<Namespace> namespaces =
          Stream.concat(
                  Stream.of(namespace),
                  parent.registry().named(name).stream()
                      .filter(entry -> !entry.isPending())
                      .map(KeySpaceRegistry.Entry::namespace))
              .distinct()
              .toList();
      accept.accept(namespaces);
      ClientConfig inKeySpace =
          new ClientConfig(
              nodes,
              client.secretKey(),
              Optional.of(clusterKey),
              client.namespace(),
              client.namespaceKey());
      requireAccepted(name, namespaces, inKeySpace, parentKey);
      retryInKeySpace(inKeySpace, there -> requireSuitable(there, records.maxTtl()));
      if (isNew) {
        // The owner deletes records after this check, so everything else that can fail comes first.
        int _ = parent.awaitNodes(parent.view(), parentKey);
        requireEmpty(records, parentKey);
        stopWrites(name, namespace, parentKey);
        requireEmpty(records, parentKey);
      }
      if (parent.registry().find(namespace).map(KeySpaceRegistry.Entry::isPending).orElse(true)) {
        int _ =
            parent.awaitNodesOrWarn(parent.store(old -> old.withoutReads(namespace)), parentKey);
      }
      publish(
          name,
          namespace,
          new KeySpaceAddress(
              clusterKey,
              nodes.stream().map(ClientNode::toString).toList(),
              /* followsParent= */ true),
          parentKey);
      // A client that connects to a lagging node would not learn the address.
      int _ = parent.awaitNodes(parent.view(), parentKey);
      retryInKeySpace(inKeySpace, there -> requireServed(there, isNew));
    } catch (OperationException e) {
      throw new CommandException(
          "the namespace cannot be read in the parent network: " + e.getMessage(), e);
    }
    parent.reportDone();
  }

  private void requireNoConflict(
      String name, Namespace namespace, ClusterKey parentKey, ClusterKey clusterKey) {
    if (!ReleaseSettings.in(parent.view().settings()).isNative()) {
      throw new CommandException(
          "key spaces need a network in native mode, because the reference would keep serving their namespaces; finalize the release first");
    }
    if (clusterKey.equals(parentKey)) {
      throw new CommandException("a key space must be another network, with its own cluster key");
    }
    if (parent.registry().named(name).stream().anyMatch(KeySpaceRegistry.Entry::isBeingRemoved)) {
      throw new CommandException(
          "the key space %s is being removed; finish that with key-space remove %1$s --force"
              .formatted(name));
    }
    KeySpaceRegistry next =
        parent.output().checked(() -> parent.registry().withPending(name, namespace));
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
        .flatMap(entry -> KeySpaceAddress.open(entry.lastAddress(), parentKey).stream())
        .anyMatch(known -> !known.clusterKey().equals(clusterKey));
  }

  /** Stores the address, or cancels the registration if another network has taken the name. */
  private void publish(
      String name, Namespace namespace, KeySpaceAddress address, ClusterKey parentKey) {
    Bytes sealed = address.seal(parentKey);
    parent.edit(old ->
        isAnotherNetwork(old, name, address.clusterKey(), parentKey)
            ? old.withoutUnfinished(namespace)
            : old.withAddress(name, namespace, sealed));
    if (!parent
        .registry()
        .entries()
        .contains(new KeySpaceRegistry.Entry(name, namespace, sealed))) {
      throw KeySpaceEditor.changedMeanwhile();
    }
  }

  /** If the namespace has records in the parent, cancels its pending registration and fails. */
  private void requireEmpty(Records records, ClusterKey parentKey) {
    Namespace namespace = records.async().namespace();
    Optional<String> problem =
        parent
            .output()
            .during(
                "Looking for records of the namespace",
                () -> problemWith(new NamespaceContent(records)));
    if (problem.isPresent()) {
      requireUnregistered(namespace, parentKey);
      parent.edit(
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
    ContractView before = parent.view();
    List<KnownView> replies = KnownView.ask(before, KnownView.nodesOf(before, parentKey));
    ContractView current = parent.view();
    if (replies.stream().anyMatch(known -> known.version().compareTo(current.version()) > 0)) {
      throw new CommandException(
          "this command's provider lags behind the nodes; wait or use another one, and repeat the command");
    }
    if (!mayHoldRecords(KeySpaceSettings.in(current.settings()), namespace)) {
      throw KeySpaceEditor.changedMeanwhile();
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

  /** Waits until a node of the key space shows that it has accepted {@code namespaces}. */
  private static void requireAccepted(
      String name, List<Namespace> namespaces, ClientConfig keySpace, ClusterKey parentKey) {
    List<Namespace> missing = namespaces;
    for (int attempt = 1; !missing.isEmpty(); attempt++) {
      if (attempt > ACCEPTANCE_ATTEMPTS) {
        throw new CommandException(
            "the key space has not accepted the namespace. Its owner has to run wcn admin key-space accept %s --namespace %s --network FILE, with a client.json of this network"
                .formatted(name, missing.getFirst()));
      }
      if (attempt > 1) {
        CommandShell.pause(ACCESS_RETRY_PAUSE);
      }
      ContractView view = viewOf(keySpace.nodes());
      missing =
          namespaces.stream()
              .filter(namespace ->
                  !ParentRegistration.isAccepted(
                      view, namespace, keySpace.clusterKey().orElseThrow(), parentKey))
              .toList();
    }
  }

  private static ContractView viewOf(List<ClientNode> nodes) {
    List<String> failures = new ArrayList<>();
    try (NodeProbe probe = NodeProbe.open()) {
      for (ClientNode node : nodes) {
        try {
          return probe.viewOf(node, ACCESS_RETRY_PAUSE);
        } catch (LinkException e) {
          failures.add(e.getMessage());
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CommandException("interrupted while querying the key space", e);
    }
    throw new CommandException("no node of the key space answers: " + String.join("; ", failures));
  }

  /**
   * The key space has let a client of the parent connect, so it reaches the parent's nodes. Checks
   * that it also allows the parent's maximum TTL.
   */
  private static void requireSuitable(Records keySpace, Duration parentMaxTtl) {
    if (keySpace.maxTtl().compareTo(parentMaxTtl) < 0) {
      throw new CommandException(
          "the key space's maximum TTL must be at least this network's: "
              + TimeToLive.describe(parentMaxTtl));
    }
  }

  private void requireServed(Records keySpace, boolean isNew) {
    var _ = keySpace.getExp("probe");
    if (isNew && new NamespaceContent(keySpace).hasOrdinaryKeys()) {
      parent
          .output()
          .warn("the key space already has records of this namespace, and clients see them");
    }
  }

  /** Retries {@code check}, because the key space takes some seconds to read the parent's view. */
  private static void retryInKeySpace(ClientConfig config, Consumer<Records> check) {
    for (int attempt = 1; ; attempt++) {
      try (WcnClient client = WcnClient.builder().config(config).connect()) {
        check.accept(client.records());
        return;
      } catch (OperationException e) {
        if (attempt == ACCESS_ATTEMPTS) {
          throw new CommandException(
              "the client cannot use its namespace in the key space. That network's nodes must reach this network's primary ports, and this network's view must list the client: "
                  + e.getMessage(),
              e);
        }
        CommandShell.pause(ACCESS_RETRY_PAUSE);
      }
    }
  }

  private void stopWrites(String name, Namespace namespace, ClusterKey parentKey) {
    ContractView pending = parent.store(old -> old.withPending(name, namespace));
    int _ = parent.awaitNodesOrWarn(pending, parentKey);
    parent.waitUntil(
        "no node accepts writes of the namespace",
        KeySpaceRegistry.timeToStopWrites(SettingsCodec.decode(pending.settings())));
  }
}
