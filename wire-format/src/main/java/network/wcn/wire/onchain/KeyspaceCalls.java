package network.wcn.wire.onchain;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import network.wcn.domain.keyspace.Layout;
import network.wcn.domain.keyspace.Placement;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.KeyspaceProposal;
import network.wcn.domain.membership.KeyspaceSpec;
import network.wcn.domain.membership.NetworkSettings;
import network.wcn.domain.membership.SlotMask;

/**
 * Makes the calls with which the owner starts a migration to a layout.
 *
 * @see "docs/internals/contract.md#placements"
 */
public final class KeyspaceCalls {
  private KeyspaceCalls() {}

  /**
   * Returns the calls, to be made in their order: one that stores the placement, unless there is
   * none or it is stored already, and one that starts the migration.
   */
  public static List<ContractCall> toPlace(ContractView view, Layout layout) {
    if (!(layout instanceof Placement placement)) {
      return List.of(
          new ContractCall.StartMigration(
              new KeyspaceSpec(SlotMask.of(layout.slots()), KeyspaceSpec.UNIFORM)));
    }
    NetworkSettings settings = SettingsCodec.decode(view.settings());
    int fingerprint = Arrays.hashCode(PlacementCodec.encode(Map.of(0, placement)).unsafeArray());
    KeyspaceProposal proposal = KeyspaceProposal.of(view, settings, placement, fingerprint);
    List<ContractCall> calls = new ArrayList<>();
    if (!proposal.settings().equals(settings)) {
      calls.add(
          new ContractCall.UpdateSettings(
              SettingsCodec.update(view.settings(), proposal.settings())));
    }
    calls.add(new ContractCall.StartMigration(proposal.keyspace()));
    return List.copyOf(calls);
  }
}
