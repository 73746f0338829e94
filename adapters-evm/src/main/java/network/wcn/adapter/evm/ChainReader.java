package network.wcn.adapter.evm;

import java.math.BigInteger;
import java.time.Instant;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import network.wcn.adapter.evm.abi.ContractAbi;
import network.wcn.adapter.evm.abi.EventAbi;
import network.wcn.adapter.evm.provider.Block;
import network.wcn.adapter.evm.provider.EventLog;
import network.wcn.adapter.evm.provider.LogSearch;
import network.wcn.adapter.evm.provider.Providers;
import network.wcn.adapter.evm.provider.Queries;
import network.wcn.adapter.evm.provider.Query;
import network.wcn.adapter.evm.rpc.JsonRpcException;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.ContractEvent;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.tracking.ChainHead;
import network.wcn.domain.membership.tracking.NewestVersion;
import network.wcn.port.cluster.ChainException;
import network.wcn.port.metrics.Metrics;
import network.wcn.wire.MalformedMessageException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the smart contract's view, version and events from the blockchain.
 *
 * <p>A provider may lag. If it reports an older version than was seen before, the other providers
 * are queried too, and the newest reply wins.
 */
public final class ChainReader {
  private static final Logger log = LoggerFactory.getLogger(ChainReader.class);

  /** The most requests in one search for events. Beyond that, reading the view is cheaper. */
  private static final int MAX_LOG_PAGES = 20;

  private final Providers providers;
  private final LogSearch logs;
  private final OperatorId contract;
  private final AtomicReference<NewestVersion> newest = new AtomicReference<>(NewestVersion.NONE);
  private final Metrics.Counter staleAnswers;
  private volatile long confirmedNanos = System.nanoTime();

  ChainReader(Providers providers, OperatorId contract, Metrics metrics) {
    this.providers = providers;
    this.logs = new LogSearch(providers);
    this.contract = contract;
    this.staleAnswers = metrics.counter("wcn_chain_stale_answers");
    metrics.gauge("wcn_chain_view_age_seconds", () -> (System.nanoTime() - confirmedNanos) / 1e9);
  }

  /** Returns the view, even if the chain has stalled, so that a node can still start. */
  ContractView view() {
    ContractView view =
        readNewest(ContractAbi.getView(), ContractAbi::decodeView, ContractView::version);
    stallReason().ifPresent(reason -> log.warn("The view may be out of date: {}", reason));
    return view;
  }

  /** Returns the view after {@code block}, which a lagging provider cannot answer wrongly. */
  ContractView viewAt(long block) {
    return read(
        0, query(ContractAbi.getView(), OptionalLong.of(block)).map(ContractAbi::decodeView));
  }

  /**
   * Returns the current version.
   *
   * @throws ChainException if no provider answers, or all have stalled
   */
  BigInteger version() {
    BigInteger version = lastKnownVersion();
    Optional<String> stall = stallReason();
    if (stall.isPresent()) {
      throw new ChainException(stall.get());
    }
    return version;
  }

  /** Returns the version even if the chain has stalled. */
  BigInteger lastKnownVersion() {
    return readNewest(ContractAbi.version(), ContractAbi::decodeVersion, Function.identity());
  }

  private Optional<String> stallReason() {
    long nowSeconds = Instant.now().getEpochSecond();
    return providers
        .checkedHead()
        .filter(head -> head.isStalled(nowSeconds))
        .filter(_ -> !Providers.isDevelopmentChain(providers.chainId()))
        .map(head ->
            "no provider is in sync with the chain: the newest block, %d, is %d s old by this clock"
                .formatted(head.number(), nowSeconds - head.timeSeconds()));
  }

  /** Returns the greatest version that any read has seen. */
  NewestVersion newestSeen() {
    return newest.get();
  }

  /** Returns when a provider that is in sync with the chain last reported the newest version. */
  long confirmedNanos() {
    return confirmedNanos;
  }

  /** Accepts older versions again, because a reorganisation undid the newest ones. */
  void resetNewestVersion() {
    newest.set(NewestVersion.NONE);
  }

  private <T> T readNewest(
      Bytes calldata, Function<Bytes, T> decode, Function<T, BigInteger> versionOf) {
    Query<T> query = query(calldata, OptionalLong.empty()).map(decode);
    NewestVersion newestBefore = newest.get();
    T best = read(0, query);
    if (newestBefore.isAheadOf(versionOf.apply(best))) {
      staleAnswers.increment();
    }
    for (int i = 1; i < providers.count() && newestBefore.isAheadOf(versionOf.apply(best)); i++) {
      T other = read(i, query);
      best = versionOf.apply(other).compareTo(versionOf.apply(best)) > 0 ? other : best;
    }
    BigInteger version = versionOf.apply(best);
    // Has no effect if the newest version was reset or updated meanwhile.
    newest.compareAndSet(newestBefore, newestBefore.after(version, Instant.now().getEpochSecond()));
    if (!newestBefore.isAheadOf(version) && stallReason().isEmpty()) {
      confirmedNanos = System.nanoTime();
    }
    return best;
  }

  private Query<Bytes> query(Bytes calldata, OptionalLong block) {
    return Queries.call(Queries.Call.of(contract, calldata), block).map(this::requireNonEmpty);
  }

  private <T> T read(int providerOffset, Query<T> query) {
    try {
      return providers.askFrom(providerOffset, query);
    } catch (JsonRpcException reverted) {
      throw new ChainException("the contract at " + contract + " cannot be read", reverted);
    }
  }

  private Bytes requireNonEmpty(Bytes answer) {
    if (answer.isEmpty()) {
      throw new MalformedMessageException("there is no contract at " + contract);
    }
    return answer;
  }

  /** Returns the newest block. */
  Block head() {
    return providers.ask(Queries.head());
  }

  /** Returns whether the chain still has {@code block}; also true if no provider knows it yet. */
  boolean hasBlock(Block block) {
    return providers.ask(Queries.block(block.number())).stream()
        .allMatch(found -> found.hash().equals(block.hash()));
  }

  /** Returns whether {@code version}, just read, shows that a reorganisation undid a newer one. */
  boolean showsReorganisation(BigInteger version) {
    Optional<ChainHead> head = providers.checkedHead();
    return head.isPresent() && newest.get().isUndoneBy(version, head.get());
  }

  /**
   * Returns the contract's events after version {@code knownVersion}, by version. The search goes
   * backwards from block {@code to}, and stops at block {@code from} or after {@link
   * #MAX_LOG_PAGES} requests, so the oldest events may be missing.
   *
   * @param providerOffset see {@link Providers#askFrom}
   */
  NavigableMap<BigInteger, ContractEvent> events(
      int providerOffset, BigInteger knownVersion, long from, long to) {
    NavigableMap<BigInteger, ContractEvent> events = new TreeMap<>();
    BigInteger next = knownVersion.add(BigInteger.ONE);
    long end = to;
    for (int i = 0; i < MAX_LOG_PAGES && end >= from && events.floorKey(next) == null; i++) {
      LogSearch.Page page = logs.newest(providerOffset, contract, from, end);
      for (EventLog eventLog : page.logs()) {
        EventAbi.decode(eventLog.topics(), eventLog.data(), () -> timeOf(eventLog))
            .ifPresent(event -> events.put(event.version(), event));
      }
      end = page.from() - 1;
    }
    return events.tailMap(knownVersion, /* inclusive= */ false);
  }

  private long timeOf(EventLog eventLog) {
    return providers
        .ask(Queries.block(eventLog.blockNumber()).map(Optional::orElseThrow))
        .timeSeconds();
  }

  /** See {@code JsonRpc.checkSubscription}. */
  OptionalLong checkSubscription() {
    return providers.preferred().checkSubscription();
  }

  /** Replaces the subscription by a new one. */
  void resubscribe() {
    providers.preferred().reconnect();
  }
}
