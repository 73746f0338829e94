package network.wcn.cli.admin;

import java.util.List;
import java.util.function.Supplier;
import network.wcn.app.base.command.CommandException;
import network.wcn.domain.child.KeySpaceRegistry;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.domain.membership.ContractView;
import network.wcn.wire.encryption.KeySpaceAddress;

/**
 * Removes a key space. Its namespaces stay pending until the key space's leases have ended, so the
 * two networks never serve one at the same time.
 */
public record KeySpaceRemoval(KeySpaceEditor parent) {
  /** {@code parentKey} is needed, to ask the nodes, unless no client has got an address. */
  public void remove(String name, boolean isForced, Supplier<ClusterKey> parentKey) {
    List<KeySpaceRegistry.Entry> entries = parent.registry().named(name);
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
      ClusterKey key = parentKey.get();
      requireLeased(name, entries, key);
      withdrawAddress(name, key);
    }
    List<KeySpaceRegistry.Entry> withdrawn =
        new KeySpaceRegistry(entries).withoutAddress(name).entries();
    parent.edit(old -> old.without(withdrawn::contains));
    if (!parent.registry().named(name).isEmpty()) {
      throw KeySpaceEditor.changedMeanwhile();
    }
    parent.reportDone();
  }

  /** A key space that ignores the parent's view would not notice its removal. */
  private static void requireLeased(
      String name, List<KeySpaceRegistry.Entry> entries, ClusterKey parentKey) {
    List<String> nodes =
        entries.stream()
            .flatMap(
                entry -> KeySpaceAddress.ifIgnoringParent(entry.lastAddress(), parentKey).stream())
            .flatMap(address -> address.nodes().stream())
            .distinct()
            .toList();
    if (nodes.stream().anyMatch(KnownView::answers)) {
      throw new CommandException(
          "an earlier release has registered %s, so it would keep acknowledging writes of outdated clients. Stop its machines, or upgrade and finalize it and repeat key-space add"
              .formatted(name));
    }
  }

  private void withdrawAddress(String name, ClusterKey parentKey) {
    ContractView pending = parent.store(old -> old.withoutAddress(name));
    int _ = parent.awaitNodesOrWarn(pending, parentKey);
    parent.waitUntil(
        name + " has stopped serving the namespaces", KeySpaceRegistry.timeToEndLeases());
  }
}
