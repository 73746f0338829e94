package network.wcn.adapter.evm;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import network.wcn.adapter.evm.abi.ContractAbi;
import network.wcn.adapter.evm.provider.Block;
import network.wcn.adapter.evm.provider.Providers;
import network.wcn.adapter.evm.provider.Queries;
import network.wcn.adapter.evm.provider.Query;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.ContractView;
import network.wcn.port.cluster.ChainException;

/**
 * Reads the contract's view in the chain's finalized block.
 *
 * <p>A provider that is not an archive node may have pruned the state of that block. This class
 * then remembers the view of the newest block, and returns it once that block is finalized.
 */
final class SafeViewReader {
  private record Observation(Block block, ContractView view) {}

  private final Providers providers;
  private final OperatorId contract;
  private final Optional<Integer> finalityBlocks;
  private volatile Optional<Observation> pending = Optional.empty();
  private volatile Optional<ContractView> newestSafe = Optional.empty();

  SafeViewReader(Providers providers, OperatorId contract, Optional<Integer> finalityBlocks) {
    this.providers = providers;
    this.contract = contract;
    this.finalityBlocks = finalityBlocks;
  }

  ContractView read() {
    Block safe =
        finalizedBlock()
            .orElseThrow(() -> new ChainException("no provider reports a finalized block"));
    return viewIn(safe)
        .or(() -> observedUpTo(safe))
        .orElseThrow(() ->
            new ChainException(
                "no provider has the state of the finalized block " + safe.number()));
  }

  private Optional<Block> finalizedBlock() {
    if (finalityBlocks.isEmpty()) {
      return providers.probe(List.of(Queries.finalizedHead()), providers.count());
    }
    long head = providers.ask(Queries.head()).number();
    return providers.ask(Queries.block(Math.max(0, head - finalityBlocks.get())));
  }

  private Optional<ContractView> viewIn(Block block) {
    Query<Optional<ContractView>> query =
        Queries.call(
                Queries.Call.of(contract, ContractAbi.getView()), OptionalLong.of(block.number()))
            .map(ContractAbi::decodeView)
            .map(Optional::of);
    return providers.probe(List.of(query), providers.count());
  }

  private Optional<ContractView> observedUpTo(Block safe) {
    Optional<Observation> earlier = pending;
    if (earlier.isEmpty() || earlier.get().block().number() <= safe.number()) {
      earlier.filter(this::isStillInChain).ifPresent(kept -> newestSafe = Optional.of(kept.view()));
      Block head = providers.ask(Queries.head());
      pending = viewIn(head).map(view -> new Observation(head, view));
    }
    return newestSafe;
  }

  private boolean isStillInChain(Observation observation) {
    return providers
        .ask(Queries.block(observation.block().number()))
        .equals(Optional.of(observation.block()));
  }
}
