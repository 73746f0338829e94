package network.wcn.domain.voters;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.PeerId;

/**
 * A new voter's offer to bootstrap the Raft group automatically. A voter makes this offer if it has
 * an empty directory and a genesis, which describes the first view.
 *
 * <p>Each initial voter draws a random <i>ticket</i> and stores it in its directory. A bootstrap
 * needs the tickets of <b>all</b> initial voters, and its ID is derived from them. A majority is
 * not enough: two of three voters that have lost their disks look new, and would bootstrap a second
 * group while the third is unreachable.
 *
 * <p>A voter that has lost its directory has also lost its ticket. So it cannot resume its former
 * place in a group in which it may already have voted.
 *
 * @param genesis a digest of the first view and of the initial voters
 * @param tickets the voter's own ticket or, once it has chosen a bootstrap, all tickets of that
 *     bootstrap
 */
public record Candidacy(Bytes genesis, List<UUID> tickets) {
  /**
   * Sorts the tickets.
   *
   * @throws IllegalArgumentException if there is none
   */
  public Candidacy {
    tickets = tickets.stream().sorted().toList();
    if (tickets.isEmpty()) {
      throw new IllegalArgumentException("a candidacy has at least 1 ticket, got none");
    }
  }

  /** What a candidate does next. */
  public sealed interface Step {
    /** Takes part in a bootstrap that includes this voter's ticket. */
    record Adopt(Candidacy bootstrap) implements Step {}

    /** Starts the bootstrap, because all initial voters are new. */
    record Found(Candidacy bootstrap) implements Step {}

    /** Joins as a new member: a group exists that was bootstrapped without this voter's ticket. */
    record Join() implements Step {}

    /**
     * Waits for initial voters that are unreachable, are not candidates, or have another genesis.
     */
    record Wait(List<PeerId> missing, List<PeerId> withOtherGenesis) implements Step {}
  }

  /** Returns the bootstrap ID that is derived from these tickets. */
  public UUID bootstrapId() {
    return UUID.nameUUIDFromBytes(tickets.toString().getBytes(StandardCharsets.US_ASCII));
  }

  /**
   * Returns the next step of the voter with this candidacy, which has no log yet.
   *
   * @param others the other initial voters
   * @param reports the replies of those that are reachable
   */
  public Step next(List<PeerId> others, List<BootstrapRules.Report> reports) {
    boolean hasChosenBootstrap = tickets.size() > 1;
    if (hasChosenBootstrap) {
      return new Step.Adopt(this);
    }
    Map<PeerId, Candidacy> offers = new HashMap<>();
    for (BootstrapRules.Report report : reports) {
      Optional<Candidacy> theirs = report.candidacy();
      if (theirs.filter(other -> other.tickets.containsAll(tickets)).isPresent()) {
        return new Step.Adopt(theirs.get());
      }
      theirs
          .filter(other -> other.tickets.size() == 1)
          .ifPresent(other -> offers.put(report.peer(), other));
    }
    if (reports.stream().anyMatch(other -> other.bootstrap().isPresent() || other.hasNetwork())) {
      return new Step.Join();
    }
    List<PeerId> missing = new ArrayList<>();
    List<PeerId> ofOtherGenesis = new ArrayList<>();
    List<UUID> allTickets = new ArrayList<>(tickets);
    for (PeerId other : others) {
      Candidacy offer = offers.get(other);
      if (offer == null) {
        missing.add(other);
      } else if (offer.genesis.equals(genesis)) {
        allTickets.addAll(offer.tickets);
      } else {
        ofOtherGenesis.add(other);
      }
    }
    return missing.isEmpty() && ofOtherGenesis.isEmpty()
        ? new Step.Found(new Candidacy(genesis, allTickets))
        : new Step.Wait(missing, ofOtherGenesis);
  }
}
