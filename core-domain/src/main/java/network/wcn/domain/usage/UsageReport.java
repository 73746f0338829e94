package network.wcn.domain.usage;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.keyspace.ShardId;

/**
 * The usage of all namespaces, as one server or several see it.
 *
 * @param shardCount the shard replicas whose records were counted; 0 if none has been yet
 * @param ageSeconds the time since the oldest of those counts began
 */
public record UsageReport(
    long shardCount, long ageSeconds, Map<Namespace, NamespaceUsage> namespaces) {
  public static final UsageReport EMPTY = new UsageReport(0, 0, Map.of());

  /** Stands for all namespaces that are not listed by themselves. No client can use it. */
  public static final Namespace OTHER = Namespace.OF_NODES;

  /** How many of the largest, and of the busiest, namespaces a server reports. */
  public static final int MAX_LISTED = 500;

  public UsageReport {
    namespaces = Collections.unmodifiableMap(new LinkedHashMap<>(namespaces));
  }

  /**
   * Estimates the usage of the whole network, with each record counted once. Keys are spread by
   * hash, so the counted shard replicas are a sample of all. The result is exact if every shard was
   * counted equally often, as when all operators report, or each holds all shards.
   *
   * @param byOperator the reports of each operator's nodes, which share one database
   */
  public static UsageReport ofNetwork(Collection<List<UsageReport>> byOperator) {
    UsageReport sum = EMPTY;
    for (List<UsageReport> nodes : byOperator) {
      boolean isStorageCounted = false;
      for (UsageReport node : nodes) {
        // An operator's nodes all report the same database, so count its storage only once.
        sum = sum.plus(isStorageCounted ? new UsageReport(0, 0, node.scaledStorage(0)) : node);
        isStorageCounted |= node.shardCount > 0;
      }
    }
    return new UsageReport(
        sum.shardCount,
        sum.ageSeconds,
        sum.scaledStorage((double) ShardId.COUNT / Math.max(1, sum.shardCount)));
  }

  private Map<Namespace, NamespaceUsage> scaledStorage(double factor) {
    Map<Namespace, NamespaceUsage> scaled = new LinkedHashMap<>(namespaces);
    scaled.replaceAll((unused, usage) -> usage.withStorageScaledBy(factor));
    return scaled;
  }

  public NamespaceUsage of(Namespace namespace) {
    return namespaces.getOrDefault(namespace, NamespaceUsage.NONE);
  }

  public UsageReport plus(UsageReport other) {
    Map<Namespace, NamespaceUsage> sum = new LinkedHashMap<>(namespaces);
    other.namespaces.forEach(
        (namespace, usage) -> sum.merge(namespace, usage, NamespaceUsage::plus));
    return new UsageReport(
        shardCount + other.shardCount, Math.max(ageSeconds, other.ageSeconds), sum);
  }

  /**
   * Returns this report with the largest namespace first. It lists the {@code count} largest, the
   * {@code count} busiest and those that are always listed, and sums up the rest as {@link #OTHER}.
   */
  public UsageReport top(int count, Predicate<Namespace> isAlwaysListed) {
    Set<Namespace> top = new HashSet<>();
    List<Namespace> bySize = descending(NamespaceUsage::bytes);
    bySize.stream().limit(count).forEach(top::add);
    descending(usage -> usage.reads() + usage.writes()).stream().limit(count).forEach(top::add);
    Map<Namespace, NamespaceUsage> listed = new LinkedHashMap<>();
    for (Namespace each : bySize) {
      listed.merge(
          top.contains(each) || isAlwaysListed.test(each) ? each : OTHER,
          of(each),
          NamespaceUsage::plus);
    }
    return new UsageReport(shardCount, ageSeconds, listed);
  }

  private List<Namespace> descending(ToLongFunction<NamespaceUsage> figure) {
    return namespaces.keySet().stream()
        .sorted(Comparator.comparing(this::of, Comparator.comparingLong(figure).reversed()))
        .toList();
  }
}
