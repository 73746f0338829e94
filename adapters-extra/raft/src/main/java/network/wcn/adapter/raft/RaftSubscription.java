package network.wcn.adapter.raft;

import java.math.BigInteger;
import java.time.Duration;
import java.util.Optional;
import network.wcn.domain.identity.OperatorId;
import network.wcn.port.cluster.ChainException;
import network.wcn.port.cluster.ClusterContract;
import network.wcn.port.cluster.ClusterContract.EventListener;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Watches the Raft group by long polling, and reports changes of the view to one listener. */
final class RaftSubscription implements ClusterContract.Subscription {
  private static final Logger log = LoggerFactory.getLogger(RaftSubscription.class);
  private static final Duration RETRY_PAUSE = Duration.ofMillis(500);
  private static final Duration MEMBERS_INTERVAL = Duration.ofSeconds(5);

  private final GroupClient group;
  private final OperatorId network;
  private final EventListener listener;
  private volatile boolean isClosed;

  /** The last reply; used by one thread at a time. */
  private Optional<Reply.State> lastReply = Optional.empty();

  private RaftSubscription(GroupClient group, OperatorId network, EventListener listener) {
    this.group = group;
    this.network = network;
    this.listener = listener;
  }

  static RaftSubscription start(GroupClient group, OperatorId network, EventListener listener) {
    RaftSubscription subscription = new RaftSubscription(group, network, listener);
    try {
      subscription.lastReply = Optional.of(group.read(network, Request.Read.VERSION));
    } catch (ChainException e) {
      log.debug("The subscription begins when a voter answers", e);
    }
    Thread.ofVirtual().name("raft-subscription").start(subscription::follow);
    return subscription;
  }

  private void follow() {
    boolean hasFailed = false;
    Ticker ticker = Ticker.system();
    Deadline nextMemberRefresh = Deadline.after(ticker, Duration.ZERO);
    while (!isClosed && !group.isClosed()) {
      try {
        if (hasFailed) {
          group.pause(RETRY_PAUSE);
        }
        Reply.State state =
            group.read(
                network,
                new Request.Read(OperatorId.ZERO, false, lastReply.map(Reply.State::version)));
        deliver(state);
        lastReply = Optional.of(state);
        hasFailed = false;
        if (nextMemberRefresh.hasPassed(ticker)) {
          group.learnMembers();
          nextMemberRefresh = Deadline.after(ticker, MEMBERS_INTERVAL);
        }
      } catch (ChainException e) {
        if (!hasFailed && !group.isClosed()) {
          log.atWarn()
              .addKeyValue("reason", e.getMessage())
              .log("Not receiving updates of the cluster view");
          // The listener may have other ways to learn the view.
          deliver(listener::onMissedEvents);
        }
        hasFailed = true;
      }
    }
  }

  private void deliver(Reply.State state) {
    if (lastReply.isEmpty()) {
      deliver(listener::onMissedEvents);
    } else if (!lastReply.get().group().equals(state.group())) {
      // The group was restored from a backup, which may be older than what we have seen.
      deliver(listener::onReorganisation);
    } else {
      state.events().forEach(event -> deliver(() -> listener.onEvent(event)));
      BigInteger lastDelivered =
          lastReply.get().version().add(BigInteger.valueOf(state.events().size()));
      if (!lastDelivered.equals(state.version())) {
        deliver(listener::onMissedEvents);
      }
    }
  }

  private void deliver(Runnable notification) {
    try {
      if (!isClosed) {
        notification.run();
      }
    } catch (RuntimeException e) {
      log.warn("A listener failed", e);
    }
  }

  @Override
  public void close() {
    isClosed = true;
  }
}
