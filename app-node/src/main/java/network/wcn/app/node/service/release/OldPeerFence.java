package network.wcn.app.node.service.release;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import network.wcn.domain.api.Api;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.release.NetworkReleases;
import network.wcn.domain.release.Release;
import network.wcn.domain.release.ReleaseFence;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.rpc.PeerFence;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the {@link ReleaseFence} to a node's connections with other nodes and with its database.
 * Clients of any release may still connect, and anybody may still read the view. Thread-safe.
 */
public final class OldPeerFence implements PeerFence {
  private static final Logger log = LoggerFactory.getLogger(OldPeerFence.class);

  /** A refused peer reconnects several times a second. */
  private static final Duration INQUIRY_PAUSE = Duration.ofSeconds(2);

  /** Asks about a peer whose verdict is {@code UNDECIDED}. */
  public interface Inquiry {
    /** Blocks, and returns empty if the peer does not reply. */
    Optional<Boolean> isNewEnough(PeerId peer, Api api);
  }

  private final RpcTransport transport;
  private final Inquiry inquiry;
  private final Executor background;
  private final Ticker ticker;
  private final Metrics.Counter refusals;

  /** The peers that were new enough when they last announced themselves or were asked. */
  private final Set<PeerId> confirmed = ConcurrentHashMap.newKeySet();

  private final Set<PeerId> beingAsked = ConcurrentHashMap.newKeySet();
  private final Map<PeerId, Deadline> nextInquiry = new ConcurrentHashMap<>();
  private final Set<PeerId> logged = ConcurrentHashMap.newKeySet();
  private volatile ReleaseFence rule = new ReleaseFence(Optional.empty());

  public OldPeerFence(
      PeerId self,
      RpcTransport transport,
      Inquiry inquiry,
      Executor background,
      Ticker ticker,
      Metrics metrics) {
    this.transport = transport;
    this.inquiry = inquiry;
    this.background = background;
    this.ticker = ticker;
    this.refusals = metrics.counter("wcn_node_old_peer_refusals");
    // The owner's commands connect with a node's key.
    confirmed.add(self);
  }

  /** Adopts the finalized release of a view, and ends the connections that it rules out. */
  public void follow(NetworkReleases releases) {
    if (!releases.finalized().equals(rule.finalized())) {
      rule = new ReleaseFence(releases.finalized());
      transport.addFence(this);
    }
  }

  @Override
  public Optional<String> refusal(PeerId peer, Api api, Optional<Release> announced) {
    if (api != Api.REPLICA && api != Api.DATABASE) {
      return Optional.empty();
    }
    ReleaseFence current = rule;
    Optional<String> refusal =
        switch (current.judge(announced)) {
          case ADMITTED -> {
            confirm(peer);
            yield Optional.empty();
          }
          case TOO_OLD -> {
            logOnce(peer, api, "upgrade it");
            yield current.refusalOf(announced);
          }
          case UNDECIDED -> refusalOfUndecided(peer, api);
        };
    refusal.ifPresent(_ -> refusals.increment());
    return refusal;
  }

  /** A confirmed peer is asked again too, because it may have restarted with another release. */
  private Optional<String> refusalOfUndecided(PeerId peer, Api api) {
    Deadline next = nextInquiry.get(peer);
    if ((next == null || next.hasPassed(ticker)) && beingAsked.add(peer)) {
      background.execute(() -> ask(peer, api));
    }
    return confirmed.contains(peer)
        ? Optional.empty()
        : Optional.of(
            "is not known to run " + ReleaseFence.LAST_UNANNOUNCED + ", which is finalized");
  }

  private void ask(PeerId peer, Api api) {
    try {
      Optional<Boolean> isNewEnough = inquiry.isNewEnough(peer, api);
      if (isNewEnough.orElse(false)) {
        confirm(peer);
        return;
      }
      if (isNewEnough.isEmpty() && confirmed.contains(peer)) {
        return; // A lost reply must not cut off a busy replica.
      }
      nextInquiry.put(peer, Deadline.after(ticker, INQUIRY_PAUSE));
      logOnce(peer, api, isNewEnough.isPresent() ? "upgrade it" : "check its secondary port");
      if (confirmed.remove(peer)) {
        transport.addFence(this);
      }
    } finally {
      beingAsked.remove(peer);
    }
  }

  private void confirm(PeerId peer) {
    confirmed.add(peer);
    logged.remove(peer);
  }

  private void logOnce(PeerId peer, Api api, String advice) {
    if (logged.add(peer)) {
      log.atWarn()
          .addKeyValue(api == Api.DATABASE ? "database" : "node", peer)
          .addKeyValue("advice", advice)
          .log("A server is refused, because it is not known to run the finalized release");
    }
  }
}
