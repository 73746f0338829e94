package network.wcn.cli.probe;

import java.util.Set;
import java.util.stream.Stream;
import network.wcn.app.base.command.CommandException;
import network.wcn.domain.keyspace.Keyspace;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.release.ReleaseFence;
import network.wcn.wire.onchain.SettingsCodec;

/** Limits how many operators may miss a change that their peers then have to enforce. */
public final class SkippedOperators {
  private SkippedOperators() {}

  /**
   * Fails if the operators in {@code slots}, which have unreachable nodes, are a majority of any
   * shard, now or after a running migration.
   */
  public static void requireMinority(ContractView view, Set<Integer> slots) {
    if (slots.isEmpty()) {
      return;
    }
    boolean isCovered =
        Stream.of(view.keyspaceInForce(), view.newestKeyspace())
            .distinct()
            .map(SettingsCodec.decode(view.settings())::layoutOf)
            .allMatch(layout -> ReleaseFence.coversEveryQuorum(Keyspace.of(layout), slots));
    if (!isCovered) {
      throw new CommandException(
          "too many nodes are unreachable: their %d operators hold a majority of some shards, and could serve those without knowing of this change. Start them, and repeat this command"
              .formatted(slots.size()));
    }
  }
}
