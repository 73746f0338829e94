package network.wcn.adapter.evm;

import java.math.BigInteger;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import network.wcn.adapter.evm.provider.EvmSettings;
import network.wcn.adapter.evm.rpc.ProviderUrl;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.tracking.ProviderVote;
import network.wcn.port.cluster.CallReceipt;
import network.wcn.port.cluster.ChainException;
import network.wcn.port.cluster.ClusterContract;
import network.wcn.port.cluster.ClusterContract.EventListener;
import network.wcn.port.cluster.ClusterContract.Subscription;
import network.wcn.port.metrics.Metrics;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the contract through each provider separately, and returns only views on which enough of
 * them agree, as {@link ProviderVote} decides.
 *
 * <p>An event comes from one provider, which could have forged it. So listeners get no events, and
 * are told to read the view again instead. Transactions are signed, and any provider may send them.
 */
public final class ComparingContract implements ClusterContract {
  private static final Logger log = LoggerFactory.getLogger(ComparingContract.class);

  private final ClusterContract anyProvider;
  private final Map<String, ClusterContract> byProvider;
  private final int required;
  private final AtomicReference<Set<String>> dissenters = new AtomicReference<>(Set.of());

  ComparingContract(
      ClusterContract anyProvider,
      Map<String, ClusterContract> byProvider,
      int required,
      Metrics metrics) {
    this.anyProvider = anyProvider;
    this.byProvider = Map.copyOf(byProvider);
    this.required = required;
    for (String name : byProvider.keySet()) {
      metrics.gauge(
          "wcn_chain_provider_disagrees",
          () -> dissenters.get().contains(name) ? 1 : 0,
          "provider",
          name);
    }
  }

  /**
   * Makes the connections; nothing is sent yet.
   *
   * @param anyProvider a connection that fails over between the providers of {@code settings}
   * @param compared the providers that have a vote
   */
  public static ClusterContract of(
      ClusterContract anyProvider,
      EvmSettings settings,
      OperatorId contract,
      List<URI> compared,
      int required,
      Optional<Integer> finalityBlocks,
      Metrics metrics) {
    Map<String, ClusterContract> byProvider = new HashMap<>();
    for (URI url : compared) {
      byProvider.put(
          ProviderUrl.name(url),
          new EvmClusterContract(
              settings.withOnlyProvider(url),
              contract,
              Optional.empty(),
              finalityBlocks,
              Metrics.none()));
    }
    return new ComparingContract(anyProvider, byProvider, required, metrics);
  }

  @Override
  public ContractView view() {
    return new Poll(this::report).run(ClusterContract::view);
  }

  /** Compares whole views, because a forged view can have the right version. */
  @Override
  public BigInteger version() {
    return new Poll(this::report)
        .run(provider -> {
          BigInteger _ = provider.version(); // Fails if the provider has stalled.
          return provider.view();
        })
        .version();
  }

  /** Honest providers differ in their finalized block, so a difference is not reported. */
  @Override
  public ContractView safeView() {
    return new Poll(_ -> {}).run(ClusterContract::safeView);
  }

  private void report(Set<String> names) {
    if (!dissenters.getAndSet(names).equals(names) && !names.isEmpty()) {
      log.atWarn()
          .addKeyValue("providers", names)
          .log(
              "Chain providers fail or report different views; a difference is normal only just after a change");
    }
  }

  /**
   * One read of all providers. It returns as soon as enough agree, so a slow provider delays
   * nothing.
   */
  private final class Poll {
    private final ProviderVote vote = new ProviderVote(required);
    private final Map<String, String> outcomes = new TreeMap<>();
    private final CompletableFuture<Optional<ContractView>> result = new CompletableFuture<>();
    private final Consumer<Set<String>> onDissenters;

    Poll(Consumer<Set<String>> onDissenters) {
      this.onDissenters = onDissenters;
    }

    ContractView run(Function<ClusterContract, ContractView> read) {
      byProvider.forEach((name, provider) ->
          Thread.ofVirtual()
              .name("compare-providers")
              .start(() -> {
                try {
                  onView(name, read.apply(provider));
                } catch (RuntimeException e) {
                  onFailure(name, e);
                }
              }));
      return result
          .join()
          .orElseThrow(() ->
              new ChainException(
                  "fewer than " + required + " providers report the same view: " + outcomes));
    }

    private synchronized void onView(String name, ContractView view) {
      vote.add(name, view);
      onOutcome(name, "version " + view.version());
    }

    private synchronized void onFailure(String name, RuntimeException failure) {
      vote.addFailure(name);
      onOutcome(name, String.valueOf(failure.getMessage()));
    }

    private synchronized void onOutcome(String name, String outcome) {
      outcomes.put(name, outcome);
      boolean isLast = outcomes.size() == byProvider.size();
      if (isLast) {
        onDissenters.accept(vote.dissenters());
      }
      if (isLast || vote.agreed().isPresent()) {
        result.complete(vote.agreed());
      }
    }
  }

  @Override
  public Subscription subscribe(EventListener listener) {
    return new ChangeHints(listener).subscribeTo(connections());
  }

  private List<ClusterContract> connections() {
    return Stream.concat(Stream.of(anyProvider), byProvider.values().stream()).toList();
  }

  @Override
  public Optional<OperatorId> signer() {
    return anyProvider.signer();
  }

  @Override
  public CallReceipt submit(ContractCall call) {
    return anyProvider.submit(call);
  }

  @Override
  public CallReceipt submit(ContractCall call, Consumer<ContractView> precondition) {
    return anyProvider.submit(call, precondition);
  }

  @Override
  public void close() {
    connections().forEach(ClusterContract::close);
  }
}
