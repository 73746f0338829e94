package network.wcn.cli.admin;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import network.wcn.app.base.command.CommandException;
import network.wcn.client.ClientNode;
import network.wcn.domain.Bytes;
import network.wcn.domain.child.KeySpaceRegistry;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.ContractSettings;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.release.Release;
import network.wcn.wire.encryption.KeySpaceAddress;
import network.wcn.wire.onchain.KeySpaceSettings;
import network.wcn.wire.onchain.ReleaseSettings;

/**
 * The key space's side of a registration: it lists namespaces with their parent's address. Its
 * nodes then serve them only as the parent's view allows.
 */
public final class ParentRegistration {
  public static final String RELEASE =
      "In a child network, ends a parent's control of a namespace. Its records are kept, for this network's own clients.";
  public static final String NAMESPACE = "The namespace, as shown by key-space list.";

  private static final Release FIRST_RELEASE = new Release(0, 9, 0);

  private ParentRegistration() {}

  /**
   * Returns the change of a key space that accepts {@code namespaces}. It throws {@link
   * CommandException} if the key space stores one of them for another parent.
   */
  public static Function<ContractView, Optional<ContractCall>> accepting(
      String name,
      List<Namespace> namespaces,
      ClusterKey ownKey,
      ClusterKey parentKey,
      List<ClientNode> parentNodes) {
    Bytes sealed =
        new KeySpaceAddress(parentKey, parentNodes.stream().map(ClientNode::toString).toList())
            .seal(ownKey);
    KeySpaceRegistry accepted =
        new KeySpaceRegistry(
            namespaces.stream()
                .map(namespace -> new KeySpaceRegistry.Entry(name, namespace, sealed))
                .toList());
    return view -> {
      requireCurrentRelease(view);
      KeySpaceRegistry old = KeySpaceSettings.parentsIn(view.settings());
      for (Namespace namespace : namespaces) {
        if (old.find(namespace).isPresent() && !isAccepted(view, namespace, ownKey, parentKey)) {
          throw new CommandException(
              "the key space stores %s for another network; if that has ended, run key-space release %1$s in the key space"
                  .formatted(namespace));
        }
      }
      return callFor(view, old.updatedBy(accepted));
    };
  }

  /** Fails unless the network stores {@code namespace} for a parent. */
  public static void requireStored(ContractView view, Namespace namespace) {
    if (KeySpaceSettings.parentsIn(view.settings()).find(namespace).isEmpty()) {
      throw new CommandException(namespace + " is not stored for a parent; see key-space list");
    }
  }

  /** Returns the call that makes {@code namespace} an ordinary one, unless it is. */
  public static Optional<ContractCall> releasing(ContractView view, Namespace namespace) {
    return callFor(
        view,
        KeySpaceSettings.parentsIn(view.settings())
            .without(entry -> entry.namespace().equals(namespace)));
  }

  private static Optional<ContractCall> callFor(ContractView view, KeySpaceRegistry parents) {
    ContractSettings next = KeySpaceSettings.withParents(view.settings(), parents);
    return next.equals(view.settings())
        ? Optional.empty()
        : Optional.of(new ContractCall.UpdateSettings(next));
  }

  /** Nodes of earlier releases would ignore the parent. */
  private static void requireCurrentRelease(ContractView view) {
    if (ReleaseSettings.in(view.settings()).canFinalize(FIRST_RELEASE)) {
      throw new CommandException(
          "the key space must run release "
              + FIRST_RELEASE
              + " or later; upgrade it, and finalize its release first");
    }
  }

  static boolean isAccepted(
      ContractView view, Namespace namespace, ClusterKey ownKey, ClusterKey parentKey) {
    return KeySpaceSettings.parentsIn(view.settings())
        .find(namespace)
        .flatMap(entry -> KeySpaceAddress.open(entry.sealedAddress(), ownKey))
        .filter(parent -> parent.clusterKey().equals(parentKey))
        .isPresent();
  }
}
