package network.wcn.domain.membership;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import network.wcn.domain.identity.PeerId;

/**
 * Tells whether a cluster key is that of the network, before any address is dialled. Addresses are
 * not authenticated, so a wrong key turns them into random ones.
 *
 * <p>The key is right if a node's listed address is one at which it is known to be. Otherwise each
 * operator is a witness:
 *
 * <pre>
 *  its data has a check value                    for the key if that matches, else against it
 *  two of its addresses share the first 16 bits  for: that is chance once in 65,536 times
 *  it lists an address that no node can have     against
 * </pre>
 *
 * <p>The key is right if more are for it than against, or if a third of all addresses are private
 * ones. It is wrong if two or more are against, so that one operator cannot stop the others; or if
 * nobody is for it, and a node is listed elsewhere than it is known to be.
 *
 * @see "docs/contract.md#checking-the-cluster-key"
 */
public final class ClusterKeyCheck {
  private static final int MIN_WITNESSES_AGAINST = 2;

  /** Unless fewer are listed: one random address in a hundred is a private one. */
  private static final int MIN_PRIVATE_ADDRESSES = 3;

  /** What is known of a key. */
  public enum Verdict {
    RIGHT,
    WRONG,
    /** Only for data without check values, as the reference and earlier revisions write it. */
    UNKNOWN
  }

  /** An address of a node. */
  public record Location(PeerId node, Ipv4Address address) {}

  private enum Witness {
    FOR,
    AGAINST,
    SILENT
  }

  private ClusterKeyCheck() {}

  /**
   * Judges the key with which {@code reader} decrypts.
   *
   * @param expected where nodes are reached, so that the contract should list them there
   * @param possible where the contract may list a node, such as at any address of its machine
   */
  public static Verdict verdictOn(
      ContractView view,
      ContractDataReader reader,
      Set<Location> expected,
      Set<Location> possible) {
    List<Witness> witnesses = new ArrayList<>();
    Set<Location> listed = new LinkedHashSet<>();
    for (OperatorEntry entry : view.operatorSlots().stream().flatMap(Optional::stream).toList()) {
      List<NodeEndpoint> nodes = reader.operator(entry).nodes();
      listed.addAll(locations(nodes));
      witnesses.add(
          reader
              .matchesKey(entry)
              .map(matches -> matches ? Witness.FOR : Witness.AGAINST)
              .orElseGet(() -> byAddresses(nodes)));
    }
    int inFavour = Collections.frequency(witnesses, Witness.FOR);
    int against = Collections.frequency(witnesses, Witness.AGAINST);
    if (listed.stream().anyMatch(one -> expected.contains(one) || possible.contains(one))
        || inFavour > against
        || hasManyPrivate(listed)) {
      return Verdict.RIGHT;
    }
    Set<PeerId> expectedNodes = expected.stream().map(Location::node).collect(Collectors.toSet());
    boolean isListedElsewhere =
        listed.stream().map(Location::node).anyMatch(expectedNodes::contains);
    return against >= MIN_WITNESSES_AGAINST || (inFavour == 0 && isListedElsewhere)
        ? Verdict.WRONG
        : Verdict.UNKNOWN;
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
    Set<Location> locations = locations(nodes);
    long prefixes = locations.stream().map(one -> one.address.bits() >>> 16).distinct().count();
    if (prefixes < locations.size()) {
      return Witness.FOR;
    }
    return nodes.stream().anyMatch(ClusterKeyCheck::isImpossible)
        ? Witness.AGAINST
        : Witness.SILENT;
  }

  private static boolean isImpossible(NodeEndpoint node) {
    return node.address().isReserved()
        || node.privateAddress().filter(inner -> !inner.isPrivate()).isPresent();
  }

  private static boolean hasManyPrivate(Set<Location> listed) {
    long count = listed.stream().map(Location::address).filter(Ipv4Address::isPrivate).count();
    return count >= Math.clamp(listed.size(), 1, MIN_PRIVATE_ADDRESSES)
        && 3 * count >= listed.size();
  }
}
