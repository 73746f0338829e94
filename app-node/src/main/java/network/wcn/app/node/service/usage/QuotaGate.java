package network.wcn.app.node.service.usage;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.usage.ClientQuota;
import network.wcn.domain.usage.NamespaceUsage;
import network.wcn.domain.usage.OperationMeter;
import network.wcn.domain.usage.Quotas;
import network.wcn.domain.usage.UsageReport;
import network.wcn.port.time.Ticker;

/** Counts the operations of this node's clients, and applies the {@link Quotas}. Thread-safe. */
public final class QuotaGate {
  /**
   * Further namespaces without a name count as {@link UsageReport#OTHER}, and idle ones are
   * evicted.
   */
  static final int MAX_METERS = 2_000;

  private final Ticker ticker;

  /** Each meter is guarded by its own monitor. */
  private final Map<Namespace, OperationMeter> meters = new ConcurrentHashMap<>();

  private volatile Quotas quotas = Quotas.NONE;
  private volatile UsageReport network = UsageReport.EMPTY;
  private volatile UsageReport otherNodes = UsageReport.EMPTY;

  @GuardedBy("this")
  private NamespaceUsage evicted = NamespaceUsage.NONE;

  public QuotaGate(Ticker ticker) {
    this.ticker = ticker;
  }

  /**
   * Counts an operation, and returns why it is refused, if it is. Never blocks.
   *
   * @param cost in the unit of {@link OperationMeter#WHOLE}
   */
  public Optional<Refusal> admit(PeerId client, Operation operation, int cost) {
    Quotas current = quotas;
    Namespace charged = current.chargedTo(client, operation.namespace());
    Optional<Refusal> refusal = current.storageRefusal(client, operation, network);
    Optional<ClientQuota> limit = current.rateLimit(charged);
    OperationMeter meter = meterOf(charged);
    synchronized (meter) {
      if (refusal.isEmpty() && limit.isPresent()) {
        refusal =
            meter.throttle(
                limit.get(), cost, otherNodes.of(charged).requestsPerSecond(), ticker.nanos());
      }
      meter.count(operation, cost, refusal.isPresent());
    }
    return refusal;
  }

  private OperationMeter meterOf(Namespace namespace) {
    OperationMeter known = meters.get(namespace);
    if (known != null) {
      return known;
    }
    boolean isListed = meters.size() < MAX_METERS || quotas.isNamed(namespace);
    return meters.computeIfAbsent(
        isListed ? namespace : UsageReport.OTHER, _ -> new OperationMeter(ticker.nanos()));
  }

  Quotas quotas() {
    return quotas;
  }

  /** Applies these limits from now on, and lists their namespaces even if they are idle. */
  void enforce(Quotas next) {
    quotas = next;
    for (ClientQuota client : next.clients()) {
      var _ = meterOf(client.namespace());
    }
  }

  /** Takes new figures. While no database reports, the last known sizes stay in force. */
  void update(UsageReport ofNetwork, UsageReport ofOtherNodes) {
    if (ofNetwork.shardCount() > 0) {
      network = ofNetwork;
    }
    otherNodes = ofOtherNodes;
  }

  /** Returns this node's operations, with their rates since the last call. */
  synchronized UsageReport endInterval() {
    Map<Namespace, NamespaceUsage> counted = new HashMap<>();
    for (Map.Entry<Namespace, OperationMeter> each : List.copyOf(meters.entrySet())) {
      NamespaceUsage usage = endInterval(each.getValue());
      if (meters.size() > MAX_METERS / 2
          && usage.requestsPerSecond() == 0
          && !quotas.isNamed(each.getKey())) {
        meters.remove(each.getKey());
        evicted = evicted.plus(usage);
      } else {
        counted.put(each.getKey(), usage);
      }
    }
    if (!evicted.equals(NamespaceUsage.NONE)) {
      counted.merge(UsageReport.OTHER, evicted, NamespaceUsage::plus);
    }
    return new UsageReport(0, 0, counted);
  }

  private NamespaceUsage endInterval(OperationMeter meter) {
    synchronized (meter) {
      meter.endInterval(ticker.nanos());
      return meter.usage();
    }
  }
}
