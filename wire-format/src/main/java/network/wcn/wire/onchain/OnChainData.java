package network.wcn.wire.onchain;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.child.KeySpaces;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.domain.membership.AddedSetting;
import network.wcn.domain.membership.ClusterOperator;
import network.wcn.domain.membership.ContractDataReader;
import network.wcn.domain.membership.ContractSettings;
import network.wcn.domain.membership.CorruptedOperator;
import network.wcn.domain.membership.NetworkSettings;
import network.wcn.domain.membership.OperatorEntry;
import network.wcn.wire.MalformedMessageException;

/**
 * Decodes the smart contract's data for nodes and clients: operators with their nodes, and the
 * network's settings. Safe for use by many threads.
 *
 * @see "docs/internals/contract.md#operator-data"
 */
public final class OnChainData implements ContractDataReader {
  private final OperatorDataCodec operators;
  private final ClusterKey key;

  public OnChainData(ClusterKey key) {
    this.key = key;
    this.operators = new OperatorDataCodec(key);
  }

  @Override
  public ClusterOperator operator(OperatorEntry entry) {
    try {
      return operators.decode(entry.id(), entry.data());
    } catch (MalformedMessageException e) {
      return new CorruptedOperator(entry.id(), entry.data(), String.valueOf(e.getMessage()));
    }
  }

  @Override
  public Optional<Boolean> matchesKey(OperatorEntry entry) {
    return operators.matchesKey(entry.data());
  }

  @Override
  public NetworkSettings settings(ContractSettings settings) {
    try {
      return SettingsCodec.decode(settings);
    } catch (MalformedMessageException e) {
      throw new IllegalArgumentException("the network's settings: " + e.getMessage(), e);
    }
  }

  @Override
  public List<AddedSetting> added(ContractSettings settings) {
    return List.of(
        ReleaseSettings.in(settings),
        QuotaSettings.in(settings, key),
        new KeySpaces(KeySpaceSettings.in(settings), KeySpaceSettings.parentsIn(settings)));
  }
}
