package network.wcn.adapter.raft;

import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.wcn.adapter.raft.VoterStatus.Phase;
import network.wcn.adapter.raft.VoterStatus.Standing;
import network.wcn.domain.voters.Bootstrap;
import network.wcn.domain.voters.GroupState;
import network.wcn.domain.voters.Outcome;
import network.wcn.port.time.WallClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Manages a voter's participation in the Raft group. It runs a {@link Replica} while {@link
 * Admission} allows that. Otherwise it reports why not (its {@link Standing}), and the newest view
 * stored in the voter's directory. One thread changes the state; any thread may read it.
 */
final class Participation implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Participation.class);
  private static final Standing STALLED =
      new Standing(Phase.DISK_STALLED, "its disk does not answer; dmesg says why");

  private final VoterConfig config;
  private final VoterDirectory directory;
  private final RatisSetup setup;
  private final Membership membership;
  private volatile Admission admission;
  private volatile Optional<ViewBackup> storedView;
  private volatile Optional<Replica> replica = Optional.empty();
  private volatile Standing standing;
  private volatile boolean isDiskStalled;
  private volatile boolean isClosed;

  /** Thrown when Ratis cannot or must not start, and a retry would not help. */
  static final class CannotStartException extends IOException {
    private static final long serialVersionUID = 1L;

    CannotStartException(String message) {
      super(message);
    }

    CannotStartException(VoterConfig config, Exception cause) {
      super(
          "Raft does not start in %s with TCP port %d"
              .formatted(config.directory(), config.self().peerPort()),
          cause);
    }
  }

  Participation(VoterConfig config, VoterDirectory directory, RatisSetup setup) throws IOException {
    this.config = config;
    this.directory = directory;
    this.setup = setup;
    this.membership = new Membership(config, setup);
    directory.prepareCandidacy(config.firstView().map(first -> first.digest(config.voters())));
    this.admission = new Admission(config, directory, membership);
    this.storedView = VoterDirectory.export(config.directory());
    this.standing = startupStanding();
  }

  /**
   * Returns the standing at startup. Other initial voters must see at once that this one is
   * bootstrapping, or two of them would pick a bootstrap ID.
   */
  private Standing startupStanding() {
    boolean needsBootstrap = directory.isInitialVoter() && directory.bootstrap().isEmpty();
    return new Standing(needsBootstrap ? Phase.FOUNDING : Phase.WAITING, "it is starting");
  }

  Optional<Replica> replica() {
    return replica;
  }

  Standing standing() {
    return isDiskStalled ? STALLED : standing;
  }

  /** Returns whether this voter has yet to bootstrap the network from its genesis. */
  boolean isBootstrapping() {
    return directory.candidacy().isPresent();
  }

  /**
   * Records a disk stall. A stalled leader steps down, because it commits nothing that it has not
   * stored itself.
   */
  void setDiskStalled(boolean isStalled) {
    isDiskStalled = isStalled;
    replica
        .filter(running -> isStalled && running.isLeader() && running.members().size() > 1)
        .ifPresent(Replica::stepDown);
  }

  /** Starts the replica if {@link Admission} allows it, or else takes a step towards that. */
  void tryToStart(List<VoterHealth> others) throws IOException {
    Standing next = admission.decide(others);
    if (next.phase() == Phase.RUNNING) {
      start();
    } else if (!next.equals(standing)) {
      log.atLevel(next.phase() == Phase.FOUNDING ? Level.INFO : Level.WARN)
          .addKeyValue("state", next.phase().text())
          .addKeyValue("reason", next.reason())
          .log("This voter is not participating in the Raft group");
    }
    standing = next;
  }

  private synchronized void start() throws IOException {
    if (isClosed) {
      return;
    }
    try {
      // The directory may have been emptied.
      if (!directory.hasLog()) {
        readDirectory();
      }
      replica = Optional.of(Replica.start(setup, directory));
    } catch (IOException | RuntimeException e) {
      throw new CannotStartException(config, e);
    }
  }

  private void readDirectory() throws IOException {
    admission = new Admission(config, directory, membership);
    storedView = VoterDirectory.export(config.directory());
  }

  /**
   * Handles a replica without a majority: stops it if the other voters' status requires that, or
   * else asks them to add it.
   */
  void seekMajority(Replica running, List<VoterHealth> others) throws IOException {
    if (admission.mustStop(running, others)) {
      stop(running);
      return;
    }
    Optional<VoterStatus> majority = VoterHealth.majorityStatus(others);
    if (majority.isPresent()) {
      membership.requestJoin(majority.get());
    }
  }

  private synchronized void stop(Replica running) throws IOException {
    standing = startupStanding();
    replica = Optional.empty();
    running.close();
    readDirectory();
  }

  /**
   * Bootstraps the network from the genesis, if that is still to be done. The replica must have a
   * majority.
   */
  void finishBootstrap(Replica running) throws IOException {
    if (running.isTakingOver()) {
      return;
    }
    Optional<FirstView> first = config.firstView().filter(_ -> isBootstrapping());
    if (first.isPresent() && running.applied().state().isEmpty()) {
      long now = WallClock.system().unixSeconds();
      if (running.append(new LedgerStateMachine.Entry(now, first.get().bootstrapCommand(now)))
          instanceof Outcome.Applied) {
        log.atInfo()
            .addKeyValue("network", first.get().genesis().network())
            .log("The network is bootstrapped");
      }
    }
    directory.endBootstrap();
  }

  /** Removes the members that the owner has not named. Call it on the leader. */
  void removeUnlistedMembers(Replica leader) throws IOException {
    membership.removeUnlistedMembers(
        directory.bootstrap().orElseThrow(),
        leader.members(),
        leader.applied().state().map(GroupState::voters).orElse(List.of()));
  }

  /** Returns the newest view that this voter has, whether or not a majority has confirmed it. */
  Optional<ViewBackup> newestView() {
    return replica.flatMap(Replica::newestState).map(ViewBackup::of).or(() -> storedView);
  }

  VoterStatus status(boolean hasQuorum) {
    Optional<Replica> running = replica;
    Optional<GroupState> applied = running.flatMap(each -> each.applied().state());
    // Without a majority, Ratis may not have replayed the stored log yet.
    Optional<GroupState> state = hasQuorum ? applied : applied.or(admission::state);
    Optional<ViewBackup> view =
        state.map(ViewBackup::of).or(() -> storedView.filter(_ -> !hasQuorum));
    return new VoterStatus(
        running.filter(Replica::isLeader).isPresent(),
        hasQuorum && !isDiskStalled,
        running.map(Replica::members).orElse(List.of()),
        view.map(ViewBackup::network),
        view.map(known -> known.view().version()).orElse(BigInteger.ZERO),
        directory.bootstrap().map(id -> new Bootstrap(id, state.map(GroupState::group))),
        standing(),
        running.map(Replica::commitIndexes).orElse(Map.of()),
        directory.candidacy());
  }

  @Override
  public synchronized void close() throws IOException {
    isClosed = true;
    if (replica.isPresent()) {
      replica.get().close();
    }
  }
}
