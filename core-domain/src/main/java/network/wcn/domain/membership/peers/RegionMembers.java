package network.wcn.domain.membership.peers;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import network.wcn.domain.membership.ClusterView;

/**
 * The operators of one region that hold data.
 *
 * @param region empty for the operators that name none
 * @param slots ascending
 */
public record RegionMembers(String region, List<Integer> slots) {
  public RegionMembers {
    slots = List.copyOf(slots);
  }

  /** Returns the regions of the keyspace in force by name; none if no member names a region. */
  public static List<RegionMembers> of(ClusterView view) {
    Map<String, List<Integer>> slots =
        view.primary().members().stream()
            .collect(
                Collectors.groupingBy(
                    slot -> view.labels(slot).region(), TreeMap::new, Collectors.toList()));
    if (slots.keySet().equals(Set.of(""))) {
      return List.of();
    }
    return slots.entrySet().stream()
        .map(entry -> new RegionMembers(entry.getKey(), entry.getValue()))
        .toList();
  }
}
