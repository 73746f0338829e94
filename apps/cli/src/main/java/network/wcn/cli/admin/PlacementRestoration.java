package network.wcn.cli.admin;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.JsonObject;
import network.wcn.cli.contract.Change;
import network.wcn.cli.contract.ContractSession;
import network.wcn.cli.probe.ListedNodes;
import network.wcn.domain.keyspace.Placement;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.KeyspaceSpec;
import network.wcn.domain.membership.NetworkSettings;
import network.wcn.port.rpc.LinkException;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.onchain.SettingsCodec;

/** Finds the placements in use after another tool has overwritten the settings that held them. */
final class PlacementRestoration {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private PlacementRestoration() {}

  /**
   * Returns the change that restores the placements, from an exported view or else from the nodes.
   */
  static Change plan(ContractSession session, Optional<Path> exported) {
    ContractView view = session.view();
    if (keyspacesWithPlacement(view).isEmpty()) {
      throw new CommandException("the network uses no placement, so there is nothing to restore");
    }
    Map<Integer, Placement> restored =
        exported.isPresent() ? readFromFile(view, exported.get()) : queryNodes(session);
    NetworkSettings current = session.settings();
    Map<Integer, Placement> placements = new HashMap<>(current.placements());
    placements.putAll(restored);
    if (placements.equals(current.placements())) {
      throw new CommandException("the settings hold the right placement; nothing to restore");
    }
    JsonObject preview =
        new JsonObject()
            .put("restored", restored.values().stream().map(NetworkView::json).toList());
    return new Change(
        preview.toString(),
        preview,
        new ContractCall.UpdateSettings(
            SettingsCodec.update(view.settings(), current.withPlacements(placements))));
  }

  private static List<KeyspaceSpec> keyspacesWithPlacement(ContractView view) {
    return Stream.of(view.keyspaceInForce(), view.newestKeyspace())
        .filter(keyspace -> keyspace.replicationStrategy() != KeyspaceSpec.UNIFORM)
        .toList();
  }

  private static Map<Integer, Placement> readFromFile(ContractView view, Path file) {
    return placements(view, ImportCommand.read(file).view())
        .orElseThrow(() ->
            new CommandException(file + " does not hold the placement of the latest migration"));
  }

  private static Map<Integer, Placement> queryNodes(ContractSession session) {
    ContractView view = session.view();
    List<Integer> members = view.newestKeyspace().operators().slots();
    Map<Integer, Map<Integer, Placement>> bySlot = new TreeMap<>();
    ListedNodes.ask(
            session,
            members,
            (probe, node) -> {
              try {
                return placements(view, probe.view(node.endpoint(), TIMEOUT))
                    .map(reported -> Map.entry(node.slot(), reported));
              } catch (LinkException _) {
                // Skip this node, because only a majority of the operators has to reply.
                return Optional.empty();
              }
            })
        .forEach(answer -> bySlot.putIfAbsent(answer.getKey(), answer.getValue()));
    return bySlot.values().stream()
        .filter(reported -> Collections.frequency(bySlot.values(), reported) > members.size() / 2)
        .findFirst()
        .orElseThrow(() ->
            new CommandException(
                "%d of %d operators report a placement, but more than half must report the same one; pass --from"
                    .formatted(bySlot.size(), members.size())));
  }

  /**
   * Returns the placements that {@code view} needs, taken from {@code other}. Empty unless {@code
   * other} has the same migration and keyspaces, and holds all of those placements.
   */
  private static Optional<Map<Integer, Placement>> placements(
      ContractView view, ContractView other) {
    if (other.migration().id() != view.migration().id()
        || !other.keyspaces().equals(view.keyspaces())) {
      return Optional.empty();
    }
    try {
      NetworkSettings settings = SettingsCodec.decode(other.settings());
      Map<Integer, Placement> placements = new TreeMap<>();
      for (KeyspaceSpec keyspace : keyspacesWithPlacement(view)) {
        if (settings.layoutOf(keyspace) instanceof Placement placement) {
          placements.put(keyspace.replicationStrategy(), placement);
        }
      }
      return Optional.of(placements);
    } catch (MalformedMessageException | IllegalArgumentException _) {
      return Optional.empty();
    }
  }
}
