package network.wcn.adapter.evm.provider;

import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import network.wcn.adapter.evm.rpc.JsonRpc;
import network.wcn.adapter.evm.rpc.JsonRpcException;
import network.wcn.port.cluster.ChainException;
import network.wcn.port.metrics.Metrics;
import network.wcn.wire.MalformedMessageException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A client of one blockchain JSON-RPC endpoint (a provider), which tracks the endpoint's health.
 *
 * <p>Its chain ID is checked before the first request, and again after each failure. Three failures
 * in a row open its circuit breaker for ten seconds. A provider that answers with {@code
 * Retry-After} gets no request until then.
 */
final class Provider implements AutoCloseable {
  /** Placeholder for a chain ID that is not known yet. */
  static final long UNKNOWN_CHAIN = -1;

  private static final Logger log = LoggerFactory.getLogger(Provider.class);
  private static final int FAILURES_TO_OPEN = 3;
  private static final CircuitBreakerConfig BREAKER =
      CircuitBreakerConfig.custom()
          .slidingWindowSize(FAILURES_TO_OPEN)
          .minimumNumberOfCalls(FAILURES_TO_OPEN)
          .failureRateThreshold(100)
          .waitDurationInOpenState(Duration.ofSeconds(10))
          .permittedNumberOfCallsInHalfOpenState(1)
          .build();

  /** The cap on the pause that a provider can request with {@code Retry-After}. */
  private static final Duration MAX_RETRY_AFTER = Duration.ofMinutes(5);

  private final String name;
  private final JsonRpc rpc;
  private final AtomicLong chainId;
  private final CircuitBreaker breaker;
  private final Metrics.Counter requests;
  private final Metrics.Counter errors;
  private volatile long retryAtNanos = System.nanoTime();
  private volatile boolean isChainIdVerified;

  /**
   * Creates a provider that sends its requests through {@code rpc}.
   *
   * @param chainId the expected chain ID, shared by all providers; while it is {@link
   *     #UNKNOWN_CHAIN}, the first provider to answer sets it
   */
  Provider(String name, JsonRpc rpc, AtomicLong chainId, Metrics metrics) {
    this.name = name;
    this.rpc = rpc;
    this.chainId = chainId;
    this.breaker = CircuitBreaker.of(name, BREAKER);
    this.requests = metrics.counter("wcn_chain_provider_requests", "provider", name);
    this.errors = metrics.counter("wcn_chain_provider_errors", "provider", name);
    metrics.gauge("wcn_chain_provider_available", () -> isAvailable() ? 1 : 0, "provider", name);
  }

  String name() {
    return name;
  }

  JsonRpc transport() {
    return rpc;
  }

  /** Returns whether its circuit breaker is closed, and it has not asked for a pause. */
  boolean isAvailable() {
    return breaker.getState() == CircuitBreaker.State.CLOSED && remainingPause().isZero();
  }

  /** Returns whether the circuit breaker lets a request pass; if so, {@link #ask} must follow. */
  boolean tryAcquire() {
    return remainingPause().isZero() && breaker.tryAcquirePermission();
  }

  private Duration remainingPause() {
    return Duration.ofNanos(Math.max(0, retryAtNanos - System.nanoTime()));
  }

  /**
   * Sends the query once, even if the circuit breaker is open.
   *
   * @throws JsonRpcException if the provider replies with an error, or its {@code Retry-After} has
   *     not passed
   * @throws ChainException if it does not answer, its answer is malformed, or it serves another
   *     chain
   */
  <T> T ask(Query<T> query) {
    Duration pause = remainingPause();
    if (pause.isPositive()) {
      breaker.releasePermission();
      throw JsonRpcException.rateLimit(
          name + " is rate limiting requests for " + (pause.toSeconds() + 1) + " s", pause);
    }
    try {
      verifyChain();
      T answer = request(query);
      recordSuccess();
      return answer;
    } catch (JsonRpcException error) {
      if (query.isAnswer().test(error) || error.isUnknownBlock()) {
        recordSuccess();
      } else {
        recordFailure(error);
      }
      throw error;
    } catch (ChainException fault) {
      recordFailure(fault);
      throw fault;
    }
  }

  /**
   * Returns the result of the first query that this provider supports. Providers refuse optional
   * methods in many ways, so failures do not count against the provider's health.
   */
  <T> Optional<T> probe(List<Query<Optional<T>>> alternatives) {
    for (Query<Optional<T>> query : alternatives) {
      try {
        verifyChain();
        return request(query);
      } catch (JsonRpcException | ChainException refused) {
        log.debug("{} does not serve {}: {}", name, query.method(), refused.getMessage());
      }
    }
    return Optional.empty();
  }

  private <T> T request(Query<T> query) {
    requests.increment();
    try {
      return query.decode(rpc.send(query.request()));
    } catch (MalformedMessageException e) {
      throw new ChainException(
          name + " gives a wrong answer to " + query.method() + ": " + e.getMessage(), e);
    }
  }

  private void verifyChain() {
    if (isChainIdVerified) {
      return;
    }
    long servedChainId = request(Queries.chainId());
    chainId.compareAndSet(UNKNOWN_CHAIN, servedChainId);
    if (chainId.get() != servedChainId) {
      throw new ChainException(
          "expected chain ID " + chainId.get() + " of " + name + ", got " + servedChainId);
    }
    isChainIdVerified = true;
  }

  private void recordSuccess() {
    if (breaker.getState() == CircuitBreaker.State.OPEN) {
      breaker.reset();
    }
    breaker.onSuccess(0, TimeUnit.NANOSECONDS);
  }

  private void recordFailure(RuntimeException failure) {
    errors.increment();
    breaker.onError(0, TimeUnit.NANOSECONDS, failure);
    if (failure instanceof JsonRpcException error && error.isRateLimit()) {
      Duration pause = error.retryAfter();
      retryAtNanos =
          System.nanoTime()
              + (pause.compareTo(MAX_RETRY_AFTER) < 0 ? pause : MAX_RETRY_AFTER).toNanos();
    } else {
      isChainIdVerified = false;
    }
  }

  @Override
  public void close() {
    rpc.close();
  }
}
