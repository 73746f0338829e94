package network.wcn.domain.membership.key;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.ContractDataReader;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.Ipv4Address;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.domain.membership.OperatorEntry;

/**
 * Tells whether a cluster key is that of the network, before any address is dialled. Addresses are
 * not authenticated, so a wrong key turns them into random ones.
 *
 * <p>Each operator is a witness:
 *
 * <pre>
 *  its data has a check value                    for the key if that matches, else against it
 *  two of its addresses share the first 16 bits  for: that is chance once in 65,536 times
 *  it lists an address that no node can have     against
 * </pre>
 *
 * <p>The key is right if more are for it than against, or if the addresses cannot be random: one is
 * known to be in use, a third are private, or many are neighbours. Only more than half of the
 * operators make a key wrong, since that stops servers, and any operator can write any data. An
 * address that is not listed where it is expected proves nothing: there are tunnels and NAT.
 *
 * @see "docs/internals/contract.md#checking-the-cluster-key"
 */
public final class ClusterKeyCheck {
  private static final int MIN_WITNESSES_AGAINST = 2;
  private static final int PREFIXES = 1 << 16;

  /** Unless fewer are listed: one random address in a hundred is a private one. */
  private static final int MIN_PRIVATE_ADDRESSES = 3;

  /** What is known of a key. Only {@link #RIGHT} allows to dial the addresses that it decrypts. */
  public enum Verdict {
    RIGHT,
    /** Only for data without check values, as the reference and releases up to 0.3.0 write it. */
    UNKNOWN,
    /** Unknown, and two or more operators list addresses that no node can have. */
    DOUBTFUL,
    /** The check values of two or more operators are against it, but not those of most. */
    DISPUTED,
    WRONG
  }

  private record Location(PeerId node, Ipv4Address address) {}

  private enum Witness {
    FOR,
    AGAINST_BY_CHECK_VALUE,
    AGAINST_BY_ADDRESS,
    SILENT
  }

  private ClusterKeyCheck() {}

  /**
   * Judges the key with which {@code reader} decrypts.
   *
   * @param known addresses that were not decrypted and may be listed, such as this machine's
   */
  public static Verdict verdictOn(
      ContractView view, ContractDataReader reader, Set<Ipv4Address> known) {
    List<Witness> witnesses = new ArrayList<>();
    Set<Location> listed = new LinkedHashSet<>();
    for (OperatorEntry entry : view.operatorSlots().stream().flatMap(Optional::stream).toList()) {
      List<NodeEndpoint> nodes = reader.operator(entry).nodes();
      listed.addAll(locations(nodes));
      witnesses.add(
          reader
              .matchesKey(entry)
              .map(matches -> matches ? Witness.FOR : Witness.AGAINST_BY_CHECK_VALUE)
              .orElseGet(() -> byAddresses(nodes)));
    }
    int majority = Math.max(MIN_WITNESSES_AGAINST, witnesses.size() / 2 + 1);
    int byCheckValue = Collections.frequency(witnesses, Witness.AGAINST_BY_CHECK_VALUE);
    int against = byCheckValue + Collections.frequency(witnesses, Witness.AGAINST_BY_ADDRESS);
    // First, since an operator who has written its data with a wrong key finds its own address.
    if (byCheckValue >= majority) {
      return Verdict.WRONG;
    }
    if (Collections.frequency(witnesses, Witness.FOR) > against
        || listed.stream().map(Location::address).anyMatch(known::contains)
        || hasManyPrivate(listed)
        || hasManyNeighbours(listed)) {
      return Verdict.RIGHT;
    }
    if (against >= majority) {
      return Verdict.WRONG;
    }
    if (byCheckValue >= MIN_WITNESSES_AGAINST) {
      return Verdict.DISPUTED;
    }
    return against >= MIN_WITNESSES_AGAINST ? Verdict.DOUBTFUL : Verdict.UNKNOWN;
  }

  /** One peer ID with one address counts once: under any key it gives one address again. */
  private static Set<Location> locations(List<NodeEndpoint> nodes) {
    Set<Location> locations = new LinkedHashSet<>();
    for (NodeEndpoint node : nodes) {
      locations.add(new Location(node.peerId(), node.address()));
      node.privateAddress().ifPresent(inner -> locations.add(new Location(node.peerId(), inner)));
    }
    return locations;
  }

  private static Witness byAddresses(List<NodeEndpoint> nodes) {
    if (neighbours(locations(nodes)) > 0) {
      return Witness.FOR;
    }
    return nodes.stream().anyMatch(ClusterKeyCheck::isImpossible)
        ? Witness.AGAINST_BY_ADDRESS
        : Witness.SILENT;
  }

  /** Returns how many addresses share their first 16 bits with an earlier one. */
  private static long neighbours(Set<Location> locations) {
    return locations.size()
        - locations.stream().map(one -> one.address.bits() >>> 16).distinct().count();
  }

  /** A node without an inner address may repeat its public one, which every key preserves. */
  private static boolean isImpossible(NodeEndpoint node) {
    return node.address().isReserved()
        || node.privateAddress()
            .filter(inner -> !inner.isPrivate() && !inner.equals(node.address()))
            .isPresent();
  }

  private static boolean hasManyPrivate(Set<Location> listed) {
    long count = listed.stream().map(Location::address).filter(Ipv4Address::isPrivate).count();
    return count >= Math.clamp(listed.size(), 1, MIN_PRIVATE_ADDRESSES)
        && 3 * count >= listed.size();
  }

  /**
   * Returns whether random addresses have as many neighbours less than once in 65,536 times. If m
   * pairs of them are expected to be neighbours, the chance of k is at most m^k / k!.
   */
  private static boolean hasManyNeighbours(Set<Location> listed) {
    double expected = listed.size() * (listed.size() - 1.0) / 2 / PREFIXES;
    double chance = 1;
    for (long k = neighbours(listed); k > 0; k--) {
      chance *= expected / (double) k;
    }
    return chance < 1.0 / PREFIXES;
  }
}
