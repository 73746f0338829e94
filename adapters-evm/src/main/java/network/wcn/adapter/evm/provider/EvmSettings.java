package network.wcn.adapter.evm.provider;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import network.wcn.adapter.evm.rpc.ProviderUrl;
import network.wcn.adapter.evm.rpc.ProxyVariables;
import org.jspecify.annotations.Nullable;

/**
 * The settings for an EVM chain: providers, polling and timeouts.
 *
 * @param providers the JSON-RPC URLs in failover order, at least one; {@code http}, {@code https},
 *     {@code ws} or {@code wss}, with {@code user:password@} if they need it
 * @param chainId the chain that every provider must serve; if empty, the first provider to answer
 *     determines it
 * @param pollInterval how often the contract's version is polled for listeners without a
 *     subscription
 * @param requestTimeout how long one provider may take for one answer
 * @param transactionTimeout how long a call may take to become part of the chain
 * @param feeBumpAfter how long a transaction may be pending before it is sent with a higher fee
 * @param confirmations how many blocks must confirm a transaction, including its own block
 * @param maxGasPriceGwei the highest price that a transaction may offer for a unit of gas
 * @param subscribedPollInterval how often the contract's version is polled while a subscription
 *     works
 * @param proxies the HTTP proxies; by default from this process's environment
 * @param replaceNonce a stuck transaction with this nonce is replaced even if it may not be ours
 * @param journalDirectory where pending transactions are recorded for later processes
 */
public record EvmSettings(
    List<URI> providers,
    OptionalLong chainId,
    Duration pollInterval,
    Duration requestTimeout,
    Duration transactionTimeout,
    Duration feeBumpAfter,
    int confirmations,
    int maxGasPriceGwei,
    Duration subscribedPollInterval,
    ProxyVariables proxies,
    OptionalLong replaceNonce,
    Optional<Path> journalDirectory) {
  /** The environment variable of {@link #maxGasPriceGwei}, for nodes and commands. */
  public static final String MAX_GAS_PRICE = "SMART_CONTRACT_MAX_GAS_PRICE_GWEI";

  /** The environment variable of {@link #replaceNonce}, for commands. */
  public static final String REPLACE_NONCE = "WCN_REPLACE_NONCE";

  /** Far above a rollup's gas price, but low enough that a wrong price cannot drain an account. */
  public static final int DEFAULT_MAX_GAS_PRICE_GWEI = 20;

  private static final int POLLS_PER_HEAD_CHECK = 6;
  private static final List<String> SCHEMES = List.of("http", "https", "ws", "wss");

  /**
   * Checks the values.
   *
   * @throws IllegalArgumentException if there is no provider, one has another scheme or no host,
   *     its proxy is malformed, or a number or duration is not positive
   */
  public EvmSettings {
    providers = List.copyOf(providers);
    if (providers.isEmpty()) {
      throw new IllegalArgumentException("a chain needs at least 1 provider, got none");
    }
    for (URI provider : providers) {
      checkProvider(provider, proxies);
    }
    chainId.ifPresent(id -> checkPositive("chainId", id > 0, id));
    checkPositive("pollInterval", pollInterval);
    checkPositive("requestTimeout", requestTimeout);
    checkPositive("transactionTimeout", transactionTimeout);
    checkPositive("feeBumpAfter", feeBumpAfter);
    checkPositive("subscribedPollInterval", subscribedPollInterval);
    checkPositive("confirmations", confirmations > 0, confirmations);
    checkPositive("maxGasPriceGwei", maxGasPriceGwei > 0, maxGasPriceGwei);
  }

  /** Makes settings that poll as often with a subscription as without one. */
  public EvmSettings(
      List<URI> providers,
      OptionalLong chainId,
      Duration pollInterval,
      Duration requestTimeout,
      Duration transactionTimeout,
      Duration feeBumpAfter,
      int confirmations,
      int maxGasPriceGwei) {
    this(
        providers,
        chainId,
        pollInterval,
        requestTimeout,
        transactionTimeout,
        feeBumpAfter,
        confirmations,
        maxGasPriceGwei,
        pollInterval,
        new ProxyVariables(System::getenv),
        OptionalLong.empty(),
        Optional.empty());
  }

  private static void checkProvider(URI provider, ProxyVariables proxies) {
    if (provider.getHost() == null || !SCHEMES.contains(String.valueOf(provider.getScheme()))) {
      throw new IllegalArgumentException(
          "a provider's URL must begin with one of " + SCHEMES + " and have a host");
    }
    var _ = proxies.proxyFor(provider);
  }

  private static void checkPositive(String name, Duration value) {
    checkPositive(name, value.isPositive(), value);
  }

  private static void checkPositive(String name, boolean isPositive, Object value) {
    if (!isPositive) {
      throw new IllegalArgumentException(name + " must be positive, got " + value);
    }
  }

  /**
   * Returns settings for a public network with a block every few seconds.
   *
   * @param chainId see {@link #chainId}
   * @param maxGasPriceGwei by default 20
   */
  public static EvmSettings of(
      List<URI> providers, OptionalLong chainId, Optional<Integer> maxGasPriceGwei) {
    return new EvmSettings(
        providers,
        chainId,
        /* pollInterval= */ Duration.ofSeconds(10),
        /* requestTimeout= */ Duration.ofSeconds(5),
        /* transactionTimeout= */ Duration.ofSeconds(120),
        /* feeBumpAfter= */ Duration.ofSeconds(15),
        /* confirmations= */ 1,
        maxGasPriceGwei.orElse(DEFAULT_MAX_GAS_PRICE_GWEI),
        /* subscribedPollInterval= */ Duration.ofMinutes(15),
        new ProxyVariables(System::getenv),
        OptionalLong.empty(),
        Optional.empty());
  }

  /** Returns these settings with other intervals of polling, without and with a subscription. */
  public EvmSettings withPollIntervals(Duration unsubscribed, Duration subscribed) {
    return with(providers, unsubscribed, subscribed, proxies, replaceNonce, journalDirectory);
  }

  /** Returns these settings without failover. */
  public EvmSettings withOnlyProvider(URI provider) {
    return with(
        List.of(provider),
        pollInterval,
        subscribedPollInterval,
        proxies,
        replaceNonce,
        journalDirectory);
  }

  /** Returns these settings with other proxies. */
  public EvmSettings withProxies(ProxyVariables newProxies) {
    return with(
        providers,
        pollInterval,
        subscribedPollInterval,
        newProxies,
        replaceNonce,
        journalDirectory);
  }

  /** Returns these settings with a {@link #replaceNonce}. */
  public EvmSettings withReplaceNonce(long nonce) {
    return with(
        providers,
        pollInterval,
        subscribedPollInterval,
        proxies,
        OptionalLong.of(nonce),
        journalDirectory);
  }

  /** Returns these settings with a journal in the user's state directory, if there is one. */
  public EvmSettings withJournal(Function<String, @Nullable String> environment) {
    Function<String, Optional<Path>> directory =
        name -> Optional.ofNullable(environment.apply(name)).map(Path::of).filter(Path::isAbsolute);
    Optional<Path> state =
        directory
            .apply("XDG_STATE_HOME")
            .or(() -> directory.apply("HOME").map(home -> home.resolve(".local/state")));
    return with(
        providers,
        pollInterval,
        subscribedPollInterval,
        proxies,
        replaceNonce,
        state.map(path -> path.resolve("wcn/transactions")));
  }

  private EvmSettings with(
      List<URI> newProviders,
      Duration unsubscribed,
      Duration subscribed,
      ProxyVariables newProxies,
      OptionalLong nonce,
      Optional<Path> journal) {
    return new EvmSettings(
        newProviders,
        chainId,
        unsubscribed,
        requestTimeout,
        transactionTimeout,
        feeBumpAfter,
        confirmations,
        maxGasPriceGwei,
        subscribed,
        newProxies,
        nonce,
        journal);
  }

  /** Returns how long a provider is trusted before its newest block is checked again. */
  public Duration headCheckInterval() {
    return pollInterval.multipliedBy(POLLS_PER_HEAD_CHECK);
  }

  /** Leaves out the secrets in the URLs. */
  @Override
  public String toString() {
    return "EvmSettings" + providers.stream().map(ProviderUrl::name).toList();
  }
}
