package network.wcn.domain.membership.key;

import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.ContractDataReader;
import network.wcn.domain.membership.Ipv4Address;

/**
 * A server's evidence about its cluster key from sources other than the contract, and the decision
 * whether it may dial other nodes.
 *
 * <p>A server whose key {@link ClusterKeyCheck} does not confirm runs, but dials no listed address.
 * A listed node soon gets calls from other nodes, and their source addresses confirm the key if
 * they match the decrypted ones. If all nodes waited for that, none would ever call. So a database
 * that has served under this key confirms it too, and as a last resort a node dials first if there
 * is no evidence against its key.
 *
 * @param self the peer ID under which the contract may list the server
 * @param ownAddresses the addresses of its machine, and its public address
 * @param expectsListing whether the server's settings name the address at which it should be listed
 * @param callers the address from which each node has called last
 * @see "docs/internals/contract.md#checking-the-cluster-key"
 */
public record KeyEvidence(
    PeerId self,
    Set<Ipv4Address> ownAddresses,
    boolean expectsListing,
    Map<PeerId, Ipv4Address> callers,
    Database database) {
  /** How long a listed node waits for callers before it acts on {@link Standing#PRESUMED}. */
  public static final Duration CALLER_WAIT = Duration.ofSeconds(30);

  /** A single unmatched address is no evidence, because all callers behind a proxy share one. */
  private static final int MIN_CALLERS_AGAINST = 2;

  /** To which network the server's database belongs. A network's ID includes a hash of the key. */
  public enum Database {
    OF_THIS_NETWORK,
    /**
     * The database is new, or runs the reference or a release up to 0.3.0; or the server needs
     * none.
     */
    OF_NO_NETWORK,
    OF_ANOTHER_NETWORK,
    NO_ANSWER
  }

  /** What the server may do. */
  public enum Standing {
    /** The server dials other nodes. */
    CONFIRMED,
    /** The server is listed, and there is no evidence either way. It dials if no node calls it. */
    PRESUMED,
    /** The server runs, but dials no listed address. */
    UNCONFIRMED,
    /** The server does not start. */
    WRONG
  }

  public KeyEvidence {
    ownAddresses = Set.copyOf(ownAddresses);
    callers = Map.copyOf(callers);
  }

  /** Judges the key with which {@code reader} has decrypted {@code view}. */
  public Standing standing(ClusterView view, ContractDataReader reader) {
    Set<Ipv4Address> known = new HashSet<>(ownAddresses);
    known.addAll(callers.values());
    ClusterKeyCheck.Verdict verdict = ClusterKeyCheck.verdictOn(view.contract(), reader, known);
    if (verdict == ClusterKeyCheck.Verdict.WRONG) {
      return Standing.WRONG;
    }
    if (verdict == ClusterKeyCheck.Verdict.RIGHT || database == Database.OF_THIS_NETWORK) {
      return Standing.CONFIRMED;
    }
    boolean isUncontested =
        verdict == ClusterKeyCheck.Verdict.UNKNOWN
            && !expectsListing
            && database == Database.OF_NO_NETWORK
            && Set.copyOf(callers.values()).size() < MIN_CALLERS_AGAINST;
    return isUncontested && view.isNode(self) ? Standing.PRESUMED : Standing.UNCONFIRMED;
  }
}
