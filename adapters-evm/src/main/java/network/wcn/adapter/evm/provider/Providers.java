package network.wcn.adapter.evm.provider;

import io.github.resilience4j.core.IntervalFunction;
import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import network.wcn.adapter.evm.rpc.HttpRpc;
import network.wcn.adapter.evm.rpc.JsonRpc;
import network.wcn.adapter.evm.rpc.JsonRpcException;
import network.wcn.adapter.evm.rpc.NoAnswerException;
import network.wcn.adapter.evm.rpc.ProviderUrl;
import network.wcn.adapter.evm.rpc.WebSocketRpc;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.tracking.ChainHead;
import network.wcn.port.cluster.ChainException;
import network.wcn.port.metrics.Metrics;

/**
 * Sends requests to the blockchain through several servers (providers), because each may fail.
 *
 * <p>The provider that {@link HeadCheck} prefers is tried first, then the others in turn, and last
 * those whose circuit breaker is open. If none replies, the whole round is retried with backoff: up
 * to three rounds, or seven while a provider is merely rate limiting or has not reached the
 * requested block.
 */
public final class Providers implements AutoCloseable {
  private static final int MAX_ATTEMPTS = 3;
  private static final IntervalFunction BACKOFF =
      IntervalFunction.ofExponentialRandomBackoff(Duration.ofMillis(100), 4);
  private static final long GETH_DEV_CHAIN_ID = 1_337;
  private static final long ANVIL_CHAIN_ID = 31_337;

  private static final int MAX_ATTEMPTS_WHILE_BUSY = 7;
  private static final IntervalFunction BACKOFF_WHILE_BUSY =
      IntervalFunction.ofExponentialRandomBackoff(Duration.ofMillis(250), 2);

  /** A request fails at once rather than wait for a longer {@code Retry-After}. */
  private static final Duration MAX_PAUSE = Duration.ofSeconds(30);

  private final List<Provider> providers = new ArrayList<>();
  private final AtomicLong chainId;
  private final HeadCheck headCheck;
  private final Retry retryOnFailure;
  private final Retry retryWhileBusy;
  private volatile boolean isClosed;

  /** Prepares connections without a subscription. */
  public Providers(EvmSettings settings, Metrics metrics) {
    this(settings, Optional.empty(), () -> {}, metrics);
  }

  /**
   * Prepares connections; nothing is sent yet.
   *
   * @param watched the contract whose logs WebSocket providers announce
   * @param onNotification runs for each announcement; must not block
   */
  public Providers(
      EvmSettings settings,
      Optional<OperatorId> watched,
      Runnable onNotification,
      Metrics metrics) {
    this.chainId = new AtomicLong(settings.chainId().orElse(Provider.UNKNOWN_CHAIN));
    for (URI provider : settings.providers()) {
      ProviderUrl url = new ProviderUrl(provider, settings.proxies());
      JsonRpc rpc =
          provider.getScheme().startsWith("ws")
              ? new WebSocketRpc(url, settings.requestTimeout(), watched, onNotification)
              : new HttpRpc(url, settings.requestTimeout());
      providers.add(new Provider(url.toString(), rpc, chainId, metrics));
    }
    this.headCheck = new HeadCheck(providers, settings.headCheckInterval(), metrics);
    this.retryOnFailure =
        Retry.of(
            "chain",
            RetryConfig.custom()
                .maxAttempts(MAX_ATTEMPTS)
                .intervalFunction(BACKOFF)
                .retryOnException(e -> e instanceof NoAnswerException && retryAfter(e).isEmpty())
                .build());
    this.retryWhileBusy =
        Retry.of(
            "busy chain",
            RetryConfig.custom()
                .maxAttempts(MAX_ATTEMPTS_WHILE_BUSY)
                .intervalBiFunction((attempt, failure) -> pauseMillis(attempt, failure.getLeft()))
                .retryOnException(
                    e -> retryAfter(e).filter(pause -> pause.compareTo(MAX_PAUSE) <= 0).isPresent())
                .build());
  }

  private static Optional<Duration> retryAfter(Throwable failure) {
    return failure instanceof NoAnswerException noAnswer ? noAnswer.retryAfter() : Optional.empty();
  }

  private static long pauseMillis(int attempt, Throwable failure) {
    long requestedMillis = retryAfter(failure).orElse(Duration.ZERO).toMillis();
    return requestedMillis + BACKOFF_WHILE_BUSY.apply(attempt);
  }

  public int count() {
    return providers.size();
  }

  /** Returns the chain's ID. */
  public long chainId() {
    return chainId.get() == Provider.UNKNOWN_CHAIN ? ask(Queries.chainId()) : chainId.get();
  }

  /** Returns the best chain head that the latest check found. */
  public Optional<ChainHead> checkedHead() {
    return headCheck.head();
  }

  /** Returns the transport of the provider that is asked first. */
  public JsonRpc preferred() {
    return providers.get(headCheck.preferred()).transport();
  }

  /**
   * Sends a query, with failover and retries.
   *
   * @throws JsonRpcException if the error is a valid result; see {@link Query#isAnswer}
   * @throws ChainException if no provider replies; the message lists each provider's failure
   */
  public <T> T ask(Query<T> query) {
    return askFrom(0, query);
  }

  /** Like {@link #ask}, beginning {@code offset} providers after the preferred one. */
  public <T> T askFrom(int offset, Query<T> query) {
    Supplier<T> attempt =
        () -> {
          checkOpen();
          headCheck.runIfDue();
          return firstAnswer(offset, query);
        };
    try {
      return retryWhileBusy.executeSupplier(() -> retryOnFailure.executeSupplier(attempt));
    } catch (NoAnswerException noAnswer) {
      throw noAnswer.toChainException();
    }
  }

  /**
   * Like {@link #askFrom}, but asks no provider twice.
   *
   * @throws JsonRpcException if the error is a valid result; the failures of the providers that
   *     were tried before are attached as suppressed exceptions
   */
  public <T> T askOnce(int offset, Query<T> query) {
    checkOpen();
    try {
      return firstAnswer(offset, query);
    } catch (NoAnswerException noAnswer) {
      throw noAnswer.toChainException();
    }
  }

  /** Tries up to {@code maxProviders}, and returns the first result; see {@link Provider#probe}. */
  public <T> Optional<T> probe(List<Query<Optional<T>>> alternatives, int maxProviders) {
    return rotated(0).stream()
        .filter(Provider::isAvailable)
        .limit(maxProviders)
        .flatMap(provider -> provider.probe(alternatives).stream())
        .findFirst();
  }

  private List<Provider> rotated(int offset) {
    List<Provider> rotated = new ArrayList<>(providers);
    Collections.rotate(rotated, -(headCheck.preferred() + offset));
    return rotated;
  }

  private <T> T firstAnswer(int offset, Query<T> query) {
    Queue<Provider> untried = new ArrayDeque<>(rotated(offset));
    List<RuntimeException> failures = new ArrayList<>();
    for (int turn = 0; !untried.isEmpty(); turn++) {
      Provider provider = untried.remove();
      // In the first pass, move an unavailable provider to the end of the queue.
      if (turn < providers.size() && !provider.tryAcquire()) {
        untried.add(provider);
        continue;
      }
      try {
        return provider.ask(query);
      } catch (JsonRpcException error) {
        if (query.isAnswer().test(error)) {
          failures.forEach(error::addSuppressed);
          throw error;
        }
        failures.add(error);
      } catch (ChainException fault) {
        failures.add(fault);
      }
    }
    throw new NoAnswerException(query.method(), failures);
  }

  private void checkOpen() {
    if (isClosed) {
      throw new ChainException("the connection to the chain is closed");
    }
  }

  public boolean isClosed() {
    return isClosed;
  }

  @Override
  public void close() {
    isClosed = true;
    providers.forEach(Provider::close);
  }

  /**
   * Returns whether this is a development chain. Those mine a block only for a transaction, so an
   * old head is normal.
   */
  public static boolean isDevelopmentChain(long chainId) {
    return chainId == GETH_DEV_CHAIN_ID || chainId == ANVIL_CHAIN_ID;
  }
}
