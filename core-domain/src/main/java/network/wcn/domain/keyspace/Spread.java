package network.wcn.domain.keyspace;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import network.wcn.domain.keyspace.Placement.Member;

/**
 * Decides whether some members of a {@link Placement} can be completed to an optimally spread
 * replica set.
 *
 * <p>A set's <em>overlap</em> counts its pairs of replicas in one region and, as a tie-break, its
 * pairs in one organization. The best sets have the least overlap. A greedy choice would miss them.
 * Example: A and B are in Europe, C is in America, and A and C belong to one organization. After
 * choosing A, both B and C overlap with it, although the set of B and C has no overlap.
 *
 * <p>So a set is completed as a minimum-cost flow, by successive shortest paths. Each member is an
 * edge from its region to its organization, and adding a replica to a region or organization that
 * already has n replicas costs n new pairs. Members are identified by their index in the placement.
 * Not thread-safe.
 *
 * @see "Ahuja, Magnanti and Orlin, Network Flows, 1993, sections 9.7 and 14.3"
 */
final class Spread {
  /** The overlap of a pair in one region: more than that of all ten pairs in one organization. */
  private static final int REGION_PAIR_COST = 16;

  private static final int UNREACHED = Integer.MAX_VALUE / 2;
  private static final int NONE = -1;

  /** The size limit of the result cache. */
  private static final int MAX_CACHED = 1 << 17;

  private final int replicas;
  private final int[] regions;
  private final int[] organizations;

  /** Each member's equivalence class: members of one kind are interchangeable in any set. */
  private final int[] kinds;

  private final int leastOverlap;
  private final Map<Long, Boolean> answersByKinds = new HashMap<>();

  Spread(Placement placement) {
    List<Member> members = placement.members();
    replicas = placement.replicas();
    regions = assignIds(members, member -> member.labels().region());
    organizations =
        assignIds(
            members,
            member ->
                member.labels().organization().isEmpty() ? member : member.labels().organization());
    kinds = assignIds(IntStream.range(0, members.size()).boxed().toList(), this::kind);
    leastOverlap = new Completion(new int[0], 0).overlapOfBest();
  }

  /** Returns for each item a number below the count of items; equal keys get equal numbers. */
  private static <T> int[] assignIds(List<T> items, Function<T, Object> key) {
    List<Object> keys = items.stream().map(key).toList();
    return keys.stream().mapToInt(keys::indexOf).toArray();
  }

  private List<Integer> kind(int member) {
    int organization = organizations[member];
    boolean isShared = Arrays.stream(organizations).filter(o -> o == organization).count() > 1;
    return List.of(regions[member], isShared ? organization : NONE);
  }

  /** Returns whether some best set contains the first {@code count} of {@code members}. */
  boolean canBeBest(int[] members, int count) {
    int overlap = overlap(members, count);
    if (overlap > leastOverlap || count == replicas) {
      return overlap <= leastOverlap;
    }
    long key = sortedKinds(members, count);
    Boolean answer = answersByKinds.get(key);
    if (answer == null) {
      answer = new Completion(members, count).overlapOfBest() == leastOverlap;
      if (answersByKinds.size() < MAX_CACHED) {
        answersByKinds.put(key, answer);
      }
    }
    return answer;
  }

  private int overlap(int[] members, int count) {
    int overlap = 0;
    for (int i = 1; i < count; i++) {
      for (int j = 0; j < i; j++) {
        overlap += regions[members[i]] == regions[members[j]] ? REGION_PAIR_COST : 0;
        overlap += organizations[members[i]] == organizations[members[j]] ? 1 : 0;
      }
    }
    return overlap;
  }

  private long sortedKinds(int[] members, int count) {
    int[] sorted = new int[count];
    Arrays.setAll(sorted, i -> kinds[members[i]]);
    Arrays.sort(sorted);
    long key = count;
    for (int kind : sorted) {
      key = key << Byte.SIZE | kind;
    }
    return key;
  }

  /** Adds members to some fixed ones, with the least overlap. */
  private final class Completion {
    private final int size = regions.length;
    private final int[] inRegion = new int[size];
    private final int[] inOrganization = new int[size];
    private final boolean[] isFixed = new boolean[size];
    private final boolean[] isAdded = new boolean[size];
    private final int fixedCount;
    private final int fixedOverlap;

    // The cheapest path to each region and organization, and the member at its end.
    private final int[] regionCost = new int[size];
    private final int[] regionVia = new int[size];
    private final int[] organizationCost = new int[size];
    private final int[] organizationVia = new int[size];

    Completion(int[] fixed, int count) {
      fixedCount = count;
      fixedOverlap = overlap(fixed, count);
      for (int i = 0; i < count; i++) {
        isFixed[fixed[i]] = true;
        inRegion[regions[fixed[i]]]++;
        inOrganization[organizations[fixed[i]]]++;
      }
    }

    int overlapOfBest() {
      int overlap = fixedOverlap;
      for (int count = fixedCount; count < replicas; count++) {
        findPaths();
        int end = 0;
        for (int organization = 1; organization < size; organization++) {
          end = costOfEnding(organization) < costOfEnding(end) ? organization : end;
        }
        overlap += costOfEnding(end);
        augment(end);
      }
      return overlap;
    }

    private int costOfEnding(int organization) {
      return organizationCost[organization] + inOrganization[organization];
    }

    /**
     * Finds the cheapest paths (Bellman-Ford). A path goes forward over a member that is not in the
     * set, and back over one that was added.
     */
    private void findPaths() {
      Arrays.setAll(regionCost, region -> inRegion[region] * REGION_PAIR_COST);
      Arrays.fill(regionVia, NONE);
      Arrays.fill(organizationCost, UNREACHED);
      boolean hasImproved = true;
      while (hasImproved) {
        hasImproved = false;
        for (int member = 0; member < size; member++) {
          hasImproved |= !isFixed[member] && relax(member);
        }
      }
    }

    private boolean relax(int member) {
      int region = regions[member];
      int organization = organizations[member];
      if (isAdded[member] && organizationCost[organization] < regionCost[region]) {
        regionCost[region] = organizationCost[organization];
        regionVia[region] = member;
        return true;
      }
      if (!isAdded[member] && regionCost[region] < organizationCost[organization]) {
        organizationCost[organization] = regionCost[region];
        organizationVia[organization] = member;
        return true;
      }
      return false;
    }

    /** Applies the augmenting path backwards from its end, which grows the set by one member. */
    private void augment(int end) {
      inOrganization[end]++;
      int added = organizationVia[end];
      isAdded[added] = true;
      while (regionVia[regions[added]] != NONE) {
        int removed = regionVia[regions[added]];
        isAdded[removed] = false;
        added = organizationVia[organizations[removed]];
        isAdded[added] = true;
      }
      inRegion[regions[added]]++;
    }
  }
}
