package network.wcn.adapter.raft;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import network.wcn.adapter.raft.VoterStatus.Phase;
import network.wcn.adapter.raft.VoterStatus.Standing;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.voters.Bootstrap;
import network.wcn.domain.voters.BootstrapRules;
import network.wcn.domain.voters.BootstrapRules.Choice;
import network.wcn.domain.voters.BootstrapRules.Report;
import network.wcn.domain.voters.Candidacy;
import network.wcn.domain.voters.GroupState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a voter may start Raft with its directory, and prepares the directory for it.
 *
 * <p>Raft is safe only if a voter never loses what it has stored, and never mixes the logs of two
 * different Raft groups (each bootstrap creates a new group). So the directory is checked against
 * the status of the other voters first:
 *
 * <pre>
 * the directory is                the voter
 * from another bootstrap          stays out until its operator moves the directory away
 * initialised                     agrees on a bootstrap with the other initial voters
 * empty, and there is a genesis   bootstraps with all initial voters, or joins: see {@link Candidacy}
 * intact                          starts
 * damaged, but nothing is lost    rejoins if the others have a majority, else repairs it
 * empty, or something is lost     rejoins as a new member, once the others have a majority
 * </pre>
 *
 * <p>Used by one thread.
 */
final class Admission {
  private static final Logger log = LoggerFactory.getLogger(Admission.class);

  private final VoterConfig config;
  private final VoterDirectory directory;
  private final Membership membership;

  /** The directory's log; read once, since nothing changes it while Raft does not run. */
  private final Optional<StoredLog> storedLog;

  Admission(VoterConfig config, VoterDirectory directory, Membership membership)
      throws IOException {
    this.config = config;
    this.directory = directory;
    this.membership = membership;
    this.storedLog =
        directory.bootstrap().isPresent() && directory.hasEverStoredData()
            ? Optional.of(directory.readLog())
            : Optional.empty();
  }

  /** Returns the newest state in the directory's log. */
  Optional<GroupState> state() {
    return storedLog.flatMap(StoredLog::state);
  }

  /**
   * Checks the directory against the other voters' status, and repairs or resets it if needed. Raft
   * may start if the result's phase is {@code RUNNING}.
   */
  Standing decide(List<VoterHealth> others) throws IOException {
    Optional<VoterStatus> majority = VoterHealth.majorityStatus(others);
    Optional<Report> conflicting = findConflictingVoter(state(), others);
    if (conflicting.isPresent()) {
      // Two initial voters may pick a bootstrap ID at once. The loser has stored nothing.
      boolean hasLostBootstrapRace =
          conflicting.get().hasQuorum() && directory.isInitialVoter() && state().isEmpty();
      return hasLostBootstrapRace
          ? join(majority, Optional.empty())
          : conflictStanding(conflicting.get());
    }
    if (!directory.hasEverStoredData()) {
      return directory.isInitialVoter() ? bootstrap(others) : join(majority, Optional.empty());
    }
    if (storedLog.isEmpty()) {
      return join(majority, Optional.of("it has no log for the Raft group named in FORMAT"));
    }
    long committed = committedByThisVoter(others);
    directory.progress().update(reached -> reached.atLeast(0, committed));
    Optional<String> loss = storedLog.get().dataLoss(directory.progress().reached());
    Optional<String> recoverableDamage = storedLog.get().recoverableDamage();
    if (loss.isPresent() || (recoverableDamage.isPresent() && majority.isPresent())) {
      return join(majority, loss.or(() -> recoverableDamage));
    }
    recoverableDamage.ifPresent(description ->
        log.atWarn()
            .addKeyValue("found", description)
            .log("The voter's directory was repaired; no applied entry was lost"));
    storedLog.get().repair();
    return Standing.RUNNING;
  }

  /** Returns whether the other voters' status shows that a running replica must stop. */
  boolean mustStop(Replica running, List<VoterHealth> others) {
    // A rejoining voter starts with an empty log, so it is expected to lack entries that it
    // committed earlier.
    boolean isBeingAdded =
        VoterHealth.majorityStatus(others)
            .filter(majority -> !majority.hasMember(config.self().peer()))
            .isPresent();
    return findConflictingVoter(running.applied().state(), others).isPresent()
        || (!isBeingAdded && committedByThisVoter(others) > running.lastIndex());
  }

  private Optional<Bootstrap> bootstrap(Optional<GroupState> state) {
    return directory.bootstrap().map(id -> new Bootstrap(id, state.map(GroupState::group)));
  }

  private Optional<Report> findConflictingVoter(
      Optional<GroupState> state, List<VoterHealth> others) {
    return bootstrap(state)
        .flatMap(ownBootstrap ->
            BootstrapRules.findRival(ownBootstrap, config.voters().size(), reports(others)));
  }

  /**
   * Returns the last index that others have seen this voter commit. A log that ends before it is an
   * older copy.
   */
  private long committedByThisVoter(List<VoterHealth> others) {
    Bootstrap ownBootstrap = bootstrap(state()).orElseThrow();
    return others.stream()
        .flatMap(other -> other.status().stream())
        .filter(status ->
            status
                .bootstrap()
                .filter(otherBootstrap -> !ownBootstrap.differsFrom(otherBootstrap))
                .isPresent())
        .mapToLong(status -> status.committed().getOrDefault(config.self().peer(), -1L))
        .filter(index -> index > 0) // Ratis reports 0 for a member it has no data about.
        .max()
        .orElse(-1);
  }

  private Standing conflictStanding(Report conflicting) {
    String ownBootstrap = bootstrap(state()).orElseThrow().name();
    String otherBootstrap = conflicting.bootstrap().orElseThrow().name();
    return conflicting.hasQuorum()
        ? new Standing(
            Phase.OTHER_FOUNDING,
            ("its directory belongs to the Raft group %s, but the other voters belong to %s:"
                    + " they were restored, or serve another network. %s")
                .formatted(ownBootstrap, otherBootstrap, VoterDirectory.REMEDY))
        : new Standing(
            Phase.WAITING,
            ("its directory belongs to the Raft group %s, the directory of %s belongs to %s,"
                    + " and neither group has a majority; start the other voters")
                .formatted(ownBootstrap, conflicting.peer(), otherBootstrap));
  }

  private Standing bootstrap(List<VoterHealth> others) throws IOException {
    if (directory.bootstrap().isPresent()) {
      return Standing.RUNNING;
    }
    if (directory.candidacy().isPresent()) {
      return bootstrapFromGenesis(directory.candidacy().get(), others);
    }
    return switch (BootstrapRules.choose(
        config.self().peer(), config.voters().size(), reports(others))) {
      case Choice.Adopt(Bootstrap bootstrap) -> beginWithEmptyLog(bootstrap.id());
      case Choice.Draw _ -> beginWithEmptyLog(UUID.randomUUID());
      case Choice.Join _ -> join(VoterHealth.majorityStatus(others), Optional.empty());
      case Choice.Wait _ ->
          new Standing(
              Phase.FOUNDING,
              "it is waiting for a majority of the voters; run wcn voter init on each, and start them");
    };
  }

  private Standing bootstrapFromGenesis(Candidacy candidacy, List<VoterHealth> others)
      throws IOException {
    return switch (candidacy.next(VoterAddress.peers(config.others()), reports(others))) {
      case Candidacy.Step.Adopt(Candidacy bootstrap) -> beginWithEmptyLog(bootstrap);
      case Candidacy.Step.Found(Candidacy bootstrap) -> {
        Optional<String> objection = config.firstView().orElseThrow().objection().get();
        yield objection.isPresent()
            ? new Standing(Phase.FOUNDING, objection.get())
            : beginWithEmptyLog(bootstrap);
      }
      case Candidacy.Step.Join _ -> join(VoterHealth.majorityStatus(others), Optional.empty());
      case Candidacy.Step.Wait(List<PeerId> missing, List<PeerId> ofOtherGenesis) ->
          new Standing(
              Phase.FOUNDING,
              ofOtherGenesis.isEmpty()
                  ? "a network bootstraps once all of its initial voters are running with an empty"
                      + " directory and its genesis file; waiting for "
                      + hosts(missing)
                  : "RAFT_GENESIS or RAFT_VOTERS differ at "
                      + hosts(ofOtherGenesis)
                      + "; use the same values on all initial voters");
    };
  }

  private String hosts(List<PeerId> peers) {
    return config.others().stream()
        .filter(other -> peers.contains(other.peer()))
        .map(VoterAddress::hostAndPort)
        .collect(Collectors.joining(", "));
  }

  private Standing beginWithEmptyLog(Candidacy bootstrap) throws IOException {
    directory.saveCandidacy(bootstrap);
    return beginWithEmptyLog(bootstrap.bootstrapId());
  }

  private Standing beginWithEmptyLog(UUID bootstrap) throws IOException {
    directory.startEmptyLog(bootstrap);
    log.atInfo()
        .addKeyValue("founding", bootstrap)
        .log("The voter is starting with an empty Raft log");
    return Standing.RUNNING;
  }

  private Standing join(Optional<VoterStatus> majority, Optional<String> damage)
      throws IOException {
    if (majority.isPresent() && membership.ensureRemoved(majority.get())) {
      directory.endBootstrap();
      return beginWithEmptyLog(majority.get().bootstrap().orElseThrow().id());
    }
    String cause =
        damage
            .map(description -> "its directory is damaged: " + description)
            .orElse("it has no log");
    String nextStep;
    if (majority.isPresent()) {
      nextStep = "It joins the others as a new member";
    } else if (damage.isPresent()) {
      nextStep =
          "It rejoins once the other voters have a majority. If they cannot, restore the"
              + " group from wcn voter export";
    } else if (config.firstView().isPresent()) {
      nextStep =
          "The network exists, so it joins once the other voters have a majority. If they cannot, restore the group from wcn voter export";
    } else {
      nextStep =
          "It joins once the other voters have a majority. If they have all lost their logs, see"
              + " docs/operate/recovery.md#restore-the-voters. A new group needs wcn voter init";
    }
    return new Standing(
        damage.isPresent() ? Phase.DAMAGED : Phase.JOINING, cause + ". " + nextStep);
  }

  private static List<Report> reports(List<VoterHealth> others) {
    return others.stream()
        .flatMap(other ->
            other.status().stream()
                .map(status ->
                    new Report(
                        other.address().peer(),
                        status.bootstrap(),
                        status.standing().phase() == Phase.FOUNDING && status.candidacy().isEmpty(),
                        status.hasQuorum(),
                        status.network().isPresent(),
                        status.candidacy())))
        .toList();
  }
}
