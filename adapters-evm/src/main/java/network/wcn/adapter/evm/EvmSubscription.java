package network.wcn.adapter.evm;

import java.math.BigInteger;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import network.wcn.adapter.evm.provider.Block;
import network.wcn.adapter.evm.provider.EvmSettings;
import network.wcn.adapter.evm.provider.LogSearch;
import network.wcn.domain.membership.ContractEvent;
import network.wcn.port.cluster.ChainException;
import network.wcn.port.cluster.ClusterContract.EventListener;
import network.wcn.port.cluster.ClusterContract.Subscription;
import network.wcn.port.metrics.Metrics;
import network.wcn.wire.MalformedMessageException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the smart contract for changes, and reports its events to a listener.
 *
 * <p>A virtual thread reads the contract's version when a provider announces a change, and when
 * {@link PollSchedule} says that a poll is due. If the version is new, the thread fetches the
 * latest logs. If events are missing, it retries, each time starting with another provider. After
 * three attempts, or at once if no provider can search its logs, the listener gets the events that
 * were found and must reread the view.
 */
final class EvmSubscription implements Subscription {
  private static final Logger log = LoggerFactory.getLogger(EvmSubscription.class);
  private static final int MAX_ATTEMPTS = 3;

  /** How many blocks the logs of a provider may lag behind its version. */
  private static final long OVERLAP_BLOCKS = 64;

  /** The poll interval while an announced change has not been found yet. */
  private static final long CATCH_UP_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final int MAX_CATCH_UP_POLLS = 5;

  private final ChainReader chain;
  private final EventListener listener;
  private final EvmSettings settings;
  private final PollSchedule schedule;
  private final Consumer<EvmSubscription> onClose;
  private final Metrics.Counter gaps;
  private final Metrics.Counter reorganisations;
  private final Metrics.Counter silentSubscriptions;
  private final Semaphore notifications = new Semaphore(0);
  private final Thread thread;

  /** The events up to this block and version were reported. */
  private Block lastSearchedBlock;

  private BigInteger knownVersion;
  private long blockVerifiedNanos = System.nanoTime();
  private int searchAttempts;
  private int catchUpPolls;
  private boolean isOutage;
  private volatile boolean isSubscriptionTrusted;
  private volatile boolean isClosed;

  /** Prepares to report the changes that follow the current version. */
  EvmSubscription(
      ChainReader chain,
      EventListener listener,
      EvmSettings settings,
      Metrics metrics,
      Consumer<EvmSubscription> onClose) {
    this.chain = chain;
    this.listener = listener;
    this.settings = settings;
    this.schedule = new PollSchedule(settings, System.nanoTime());
    this.onClose = onClose;
    this.gaps = metrics.counter("wcn_chain_event_gaps");
    this.reorganisations = metrics.counter("wcn_chain_reorganisations");
    this.silentSubscriptions = metrics.counter("wcn_chain_silent_subscriptions");
    // Read the block first, so a change between the two calls is found in a later block.
    this.lastSearchedBlock = chain.head();
    this.knownVersion = chain.lastKnownVersion();
    this.thread = Thread.ofVirtual().name("chain-events").unstarted(this::run);
    metrics.gauge("wcn_chain_subscribed", () -> isSubscriptionTrusted ? 1 : 0);
  }

  void start() {
    thread.start();
  }

  /** Wakes the thread, so that it checks for changes at once. */
  void hint() {
    notifications.release();
  }

  private void run() {
    boolean wasNotified = false;
    while (!isClosed) {
      long now = System.nanoTime();
      if (wasNotified) {
        schedule.onNotification(now);
        catchUpPolls = MAX_CATCH_UP_POLLS;
      }
      OptionalLong subscription = chain.checkSubscription();
      isSubscriptionTrusted = schedule.trusts(subscription, now);
      if (schedule.isDue(subscription, chain.confirmedNanos(), now)
          || chain.newestSeen().isAheadOf(knownVersion)) {
        tryPoll(subscription, wasNotified);
      }
      wasNotified = awaitNotification();
    }
  }

  /** Waits for one poll interval, and returns whether {@link #hint} ended the wait early. */
  private boolean awaitNotification() {
    long tickNanos = settings.pollInterval().toNanos();
    if (catchUpPolls > 0 || searchAttempts > 0) {
      catchUpPolls = Math.max(0, catchUpPolls - 1);
      tickNanos = Math.min(tickNanos, CATCH_UP_NANOS);
    }
    try {
      boolean wasNotified = !isClosed && notifications.tryAcquire(tickNanos, TimeUnit.NANOSECONDS);
      return notifications.drainPermits() > 0 || wasNotified;
    } catch (InterruptedException _) {
      // Only close() interrupts this thread, and its flag ends the loop.
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private void tryPoll(OptionalLong subscription, boolean wasNotified) {
    schedule.onIncompleteRead();
    try {
      poll(wasNotified);
      if (searchAttempts == 0) {
        schedule.onRead(subscription);
      }
      if (isOutage) {
        log.info("The chain answers again");
      }
      isOutage = false;
    } catch (ChainException | MalformedMessageException e) {
      if (!isOutage && !isClosed) {
        log.warn("No events from the chain, asking again: {}", e.toString());
        notifyListener(listener::onMissedEvents);
      }
      isOutage = true;
    }
  }

  private void poll(boolean wasNotified) {
    BigInteger version = chain.version();
    if (isReorganised(version, wasNotified)) {
      restartAfterReorganisation();
    } else if (version.compareTo(knownVersion) > 0) {
      boolean wasUnannounced = isSubscriptionTrusted && notifications.availablePermits() == 0;
      catchUp(version);
      if (wasUnannounced) {
        replaceSilentSubscription();
      }
    }
  }

  /**
   * Detects a reorganisation. A trusted subscription announces removed logs; without one, the last
   * searched block is verified regularly.
   */
  private boolean isReorganised(BigInteger version, boolean wasNotified) {
    long now = System.nanoTime();
    boolean isDue =
        !isSubscriptionTrusted
            && now - blockVerifiedNanos >= settings.headCheckInterval().toNanos();
    if (isDue || wasNotified || isOutage || !version.equals(knownVersion)) {
      if (!chain.hasBlock(lastSearchedBlock)) {
        return true;
      }
      blockVerifiedNanos = now;
    }
    return chain.showsReorganisation(version);
  }

  private void restartAfterReorganisation() {
    chain.resetNewestVersion();
    Block head = chain.head();
    knownVersion = chain.version();
    // Update the rest only after the reads, so that a failed read repeats the restart.
    reorganisations.increment();
    log.atWarn().addKeyValue("block", lastSearchedBlock.number()).log("The chain was reorganised");
    lastSearchedBlock = head;
    searchAttempts = 0;
    notifyListener(listener::onReorganisation);
  }

  private void replaceSilentSubscription() {
    silentSubscriptions.increment();
    log.warn("The provider's subscription did not announce a change; subscribing again");
    schedule.onSilence(System.nanoTime());
    chain.resubscribe();
  }

  private void catchUp(BigInteger version) {
    catchUpPolls = 0;
    Block head = chain.head();
    long oldest = Math.max(0, head.number() + 1 - LogSearch.MAX_BLOCKS);
    long from = Math.max(oldest, lastSearchedBlock.number() - OVERLAP_BLOCKS);
    NavigableMap<BigInteger, ContractEvent> events = new TreeMap<>();
    try {
      events = chain.events(searchAttempts, knownVersion, from, head.number());
    } catch (ChainException refused) {
      log.warn("No provider could search the event logs: {}", refused.toString());
      searchAttempts = MAX_ATTEMPTS;
    }
    // Each event raises the version by one, so counting the events reveals any gap.
    boolean isComplete =
        !events.isEmpty()
            && events.lastKey().compareTo(version) >= 0
            && BigInteger.valueOf(events.size()).equals(events.lastKey().subtract(knownVersion));
    searchAttempts++;
    if (!isComplete && searchAttempts < MAX_ATTEMPTS) {
      return;
    }
    searchAttempts = 0;
    events.values().forEach(event -> notifyListener(() -> listener.onEvent(event)));
    if (!isComplete) {
      gaps.increment();
      log.atWarn()
          .addKeyValue("known", knownVersion)
          .addKeyValue("version", version)
          .addKeyValue("found", events.size())
          .log("The event logs do not explain the contract's current version");
      notifyListener(listener::onMissedEvents);
    }
    knownVersion = events.isEmpty() ? version : events.lastKey().max(version);
    lastSearchedBlock = head;
  }

  private void notifyListener(Runnable call) {
    if (isClosed) {
      return;
    }
    try {
      call.run();
    } catch (RuntimeException e) {
      log.warn("A listener of the contract's events failed", e);
    }
  }

  @Override
  public void close() {
    isClosed = true;
    thread.interrupt();
    onClose.accept(this);
  }
}
