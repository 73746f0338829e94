package network.wcn.domain.repair;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.release.NetworkReleases;

/**
 * Collects what other nodes report about our replica's {@link MissedWrites}, for the next check-in.
 *
 * <p>An operator <em>agrees</em> if one of its nodes has answered that its writes reach us. Nodes
 * of the reference keep no list of missed writes, and agree as long as they are connected. A
 * network in native mode has no such nodes, so there a call that ends without a reply means
 * overload, and never agreement.
 *
 * <p>A node that has completed a migration that we have not seen end does not agree either, because
 * it sends us no writes for the shards that we have lost. Its reports still count.
 *
 * <p>Not thread-safe.
 */
public final class PeerReports {
  private final MissedWrites missedWrites;
  private final Map<Source, Exchange> exchanges = new LinkedHashMap<>();

  /** A node of the operator in {@code slot}. */
  public record Source(int slot, PeerId node) {}

  /**
   * What one check-in passes to the database.
   *
   * @param marks what may be acknowledged to each node once the database has the shards
   * @param agreedAt when the nodes were asked whose agreement makes a majority of every shard;
   *     empty if too few agree
   */
  public record Delivery(
      int ownSlot, MissedShards missed, Map<Source, Long> marks, Optional<Moment> agreedAt) {}

  private static final class Exchange {
    Optional<Moment> agreedAt = Optional.empty();
    long primaryVersion;
    long receivedMark;
    long deliveredMark;
    long rounds;
    int unansweredCalls;
    boolean isAsking;
    boolean reachesUs = true;
  }

  /** Adds the reported shards to those that this node has itself seen its database miss. */
  public PeerReports(MissedWrites missedWrites) {
    this.missedWrites = missedWrites;
  }

  /** Returns the requests to send now. The end of each must be passed to {@link #onReply}. */
  public Map<Source, RepairRequest.GetMissed> ask(
      Set<Source> connected, int ownSlot, NetworkReleases releases, Moment now) {
    exchanges.keySet().retainAll(connected);
    Map<Source, RepairRequest.GetMissed> requests = new LinkedHashMap<>();
    for (Source source : connected) {
      Exchange exchange = exchanges.computeIfAbsent(source, unused -> new Exchange());
      boolean isReference =
          !releases.isNative()
              && ReferenceGc.appliesToNode(exchange.receivedMark != 0, exchange.unansweredCalls);
      if (isReference) {
        exchange.agreedAt = Optional.of(now);
      }
      if (!exchange.isAsking
          && (!isReference || ++exchange.rounds % ReferenceGc.PROBE_SECONDS == 0)) {
        exchange.isAsking = true;
        requests.put(
            source,
            new RepairRequest.GetMissed(now.unixSeconds(), ownSlot, exchange.deliveredMark));
      }
    }
    return requests;
  }

  /** Handles the reply to a request that was made at {@code askedAt}, or its failure. */
  public void onReply(Source source, int ownSlot, Moment askedAt, RepairReply reply) {
    Exchange exchange = exchanges.computeIfAbsent(source, unused -> new Exchange());
    exchange.isAsking = false;
    exchange.unansweredCalls =
        reply instanceof RepairReply.Unsupported ? exchange.unansweredCalls + 1 : 0;
    if (reply instanceof RepairReply.Missed(var missed, boolean reachesCaller, long version)) {
      if (missed.mark() != exchange.receivedMark) {
        missedWrites.logOf(ownSlot).addAll(missed.shards());
      }
      exchange.receivedMark = missed.mark();
      exchange.reachesUs = reachesCaller;
      exchange.primaryVersion = version;
      exchange.agreedAt = reachesCaller ? Optional.of(askedAt) : Optional.empty();
    }
  }

  /** Returns everything that the database has not confirmed receiving. */
  public Delivery nextDelivery(Neighbours neighbours, Moment now) {
    Map<Source, Long> marks = new LinkedHashMap<>();
    exchanges.forEach((source, exchange) -> marks.put(source, exchange.receivedMark));
    int ownSlot = neighbours.ownSlot();
    return new Delivery(
        ownSlot, missedWrites.logOf(ownSlot).read(), marks, agreedAt(neighbours, now));
  }

  private Optional<Moment> agreedAt(Neighbours neighbours, Moment now) {
    Map<Moment, List<Integer>> newestFirst =
        new TreeMap<>(Comparator.comparingLong(moment -> now.nanos() - moment.nanos()));
    exchanges.forEach((source, exchange) ->
        exchange
            .agreedAt
            .filter(unused -> exchange.primaryVersion <= neighbours.primaryVersion())
            .ifPresent(moment ->
                newestFirst.computeIfAbsent(moment, unused -> new ArrayList<>()).add(source.slot)));
    newestFirst.putIfAbsent(now, List.of()); // A shard's only replica needs nobody's agreement.
    Set<Integer> agreeing = new HashSet<>();
    for (var round : newestFirst.entrySet()) {
      agreeing.addAll(round.getValue());
      if (neighbours.haveQuorum(agreeing::contains)) {
        return Optional.of(round.getKey());
      }
    }
    return Optional.empty();
  }

  /**
   * Notes that the database has answered the check-in, so that the senders may forget their
   * reports.
   */
  public void onDelivered(Delivery delivery) {
    missedWrites.logOf(delivery.ownSlot).acknowledge(delivery.missed.mark());
    exchanges.forEach((source, exchange) ->
        exchange.deliveredMark = delivery.marks.getOrDefault(source, exchange.deliveredMark));
  }

  /**
   * Returns whether a node of the operator in {@code slot} says that its writes do not reach us.
   */
  public boolean isUnreachableFrom(int slot) {
    return exchanges.entrySet().stream()
        .anyMatch(entry -> entry.getKey().slot == slot && !entry.getValue().reachesUs);
  }
}
