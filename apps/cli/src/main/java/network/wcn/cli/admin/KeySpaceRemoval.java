package network.wcn.cli.admin;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import network.wcn.app.base.command.CommandException;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.KeySpaceRegistry;
import network.wcn.wire.onchain.SettingsCodec;

/**
 * Removes a key space. It would accept the writes of any client that still has its address, so the
 * namespaces stay pending until no node hands that address out, and clients have noticed.
 */
public record KeySpaceRemoval(KeySpaceEditor parent) {
  /** {@code parentKey} returns empty if the parent's nodes cannot be asked. */
  public void remove(String name, boolean isForced, Supplier<Optional<ClusterKey>> parentKey) {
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
      withdrawAddress(name, parentKey.get());
    }
    List<KeySpaceRegistry.Entry> withdrawn =
        new KeySpaceRegistry(entries).withoutAddress(name).entries();
    parent.edit(old -> old.without(withdrawn::contains));
    if (!parent.registry().named(name).isEmpty()) {
      throw KeySpaceEditor.changedMeanwhile();
    }
    parent.reportDone();
  }

  private void withdrawAddress(String name, Optional<ClusterKey> parentKey) {
    ContractView pending = parent.store(old -> old.withoutAddress(name));
    int silentCount = parentKey.map(key -> parent.awaitNodesOrWarn(pending, key)).orElse(0);
    parent.waitUntil(
        "no client uses " + name,
        KeySpaceRegistry.timeToRedirectClients(
            SettingsCodec.decode(pending.settings()), silentCount));
  }
}
