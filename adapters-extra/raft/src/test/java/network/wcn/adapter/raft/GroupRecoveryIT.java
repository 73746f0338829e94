package network.wcn.adapter.raft;

import static network.wcn.harness.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import network.wcn.adapter.raft.VoterStatus.Phase;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.ContractView;
import network.wcn.harness.Extended;
import network.wcn.port.cluster.CallNotSentException;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Three voters, and what their operators and disks do to them. */
@Timeout(300)
@Extended
class GroupRecoveryIT {
  @TempDir Path directory;
  private LocalVoters voters;

  @BeforeEach
  void threeVoters() throws IOException {
    voters = new LocalVoters(directory, 3);
    voters.found(0, 1, 2);
    voters.deploy();
  }

  @AfterEach
  void stopAll() throws IOException {
    voters.close();
  }

  private void awaitPhase(int number, Phase phase) {
    voters.awaitStatus(number, status -> status.standing().phase() == phase);
  }

  @Test
  void aVoterFromBeforeARestoreStaysOutAndKeepsItsView() throws IOException {
    ViewBackup backup = new ViewBackup(SingleVoter.NETWORK, voters.change(1));
    ContractView lost = voters.change(3);
    voters.awaitExport(2, lost.version());
    voters.stop(0, 1, 2);
    FileTree.remove(voters.directory(0));
    FileTree.remove(voters.directory(1));
    VoterDirectory.init(voters.config(0));
    VoterDirectory.init(voters.config(1));

    // It is back before the new group has a leader or a network, and has the longest log.
    voters.start(2, 0, 1);
    voters.awaitHealthy(0, 1);
    try (RaftDeployment deployment = voters.deployment()) {
      deployment.restore(backup);
    }
    awaitPhase(2, Phase.OTHER_FOUNDING);

    assertEquals(backup.view(), voters.viewOf(0));
    assertFalse(voters.status(2).hasQuorum());
    assertEquals(lost, VoterLink.exportOf(voters.address(2)).view());
  }

  @Test
  void aLiveVoterIsNotRemovedWhileAnotherIsDead() throws IOException {
    int dead = (voters.leader() + 1) % 3;
    int live = (dead + 1) % 3;
    PeerId leader = voters.address((dead + 2) % 3).peer();
    PeerId fresh = SecretKey.random().peerId();
    voters.stop(dead);

    try (RaftClusterContract owner = voters.owner()) {
      CallNotSentException refusal =
          assertThrows(
              CallNotSentException.class,
              () -> owner.setVoters(List.of(leader, voters.address(dead).peer(), fresh)));
      assertTrue(
          String.valueOf(refusal.getMessage()).contains("not a majority"), refusal::toString);

      owner.setVoters(List.of(leader, voters.address(live).peer(), fresh));
    }

    voters.awaitStatus(live, status -> status.members().size() == 2);
    assertEquals(voters.change(1), voters.viewOf(live));
  }

  @Test
  @EnabledIfSystemProperty(named = "wcn.long", matches = "true")
  void aVoterThatHasLostAnAcknowledgedChangeDoesNotHelpToUndoIt() throws IOException {
    voters.stop(2);
    ContractView acknowledged = voters.change(2);
    voters.awaitExport(1, acknowledged.version());
    voters.stop(0, 1);
    for (Path file : FileTree.filesOf(voters.directory(1))) {
      if (file.toString().matches(".*/(log_|snapshot\\.).*")) {
        Files.delete(file);
      }
    }

    voters.start(1, 2);
    awaitPhase(1, Phase.DAMAGED);
    assertFalse(voters.status(2).hasQuorum());
    assertEquals(acknowledged, VoterLink.exportOf(voters.address(1)).view());

    voters.start(0);
    voters.awaitHealthy(0, 2, 1);
    assertEquals(acknowledged, voters.viewOf(1));
    assertEquals(acknowledged, voters.viewOf(2));
  }

  @Test
  @EnabledIfSystemProperty(named = "wcn.long", matches = "true")
  void anOlderCopyOfAWholeDirectoryJoinsAnew() throws IOException {
    int follower = (voters.leader() + 1) % 3;
    int leader = voters.leader();
    Path older = directory.resolve("copy");
    voters.stop(follower);
    LocalVoters.copy(voters.directory(follower), older);
    voters.start(follower);
    ContractView newest = voters.change(3);
    PeerId peer = voters.address(follower).peer();
    voters.awaitStatus(
        leader,
        status ->
            status.committed().values().stream().distinct().count() == 1 && status.hasMember(peer));
    voters.stop(follower);
    LocalVoters.copy(older, voters.directory(follower));

    voters.start(follower);
    voters.awaitHealthy(follower);

    assertEquals(newest, voters.viewOf(follower));
    assertTrue(Files.isDirectory(voters.directory(follower).resolve("damaged/raft")));
  }

  @Test
  @EnabledIfSystemProperty(named = "wcn.long", matches = "true")
  void aVoterThatHasCaughtUpByASnapshotIsNotTakenForDamaged() throws IOException {
    voters.awaitExport(2, voters.change(1).version());
    // A restart closes the segment, and only closed ones are purged.
    voters.stop(0, 1, 2);
    voters.start(0, 1);
    voters.awaitHealthy(0, 1);
    ContractView _ = voters.change(5);
    voters.stop(0, 1);
    voters.start(0, 1);
    voters.awaitHealthy(0, 1);
    ContractView newest = voters.change(3 * RatisSetup.ENTRIES_PER_SNAPSHOT);
    assertFalse(
        FileTree.filesOf(voters.directory(voters.leader())).stream()
            .anyMatch(file -> file.toString().contains("log_0-")));

    voters.start(2);
    voters.awaitExport(2, newest.version());
    voters.stop(0, 1, 2);
    voters.start(1, 2);
    voters.awaitHealthy(1, 2);

    assertEquals(newest, voters.viewOf(2));
  }

  @Test
  void aVoterRejoinsAlthoughItsRemovalWasInterruptedByAnElection() throws IOException {
    int leader = voters.leader();
    int lost = (leader + 1) % 3;
    int absent = (leader + 2) % 3;
    VoterConfig config = voters.config(lost);
    Membership membership =
        new Membership(config, new RatisSetup(config, PeerTls.keyManager(config.key()), _ -> true));
    voters.stop(absent);
    // The remaining two have no majority, so the leader steps down in the middle of the change.
    assertThrows(IOException.class, () -> membership.ensureRemoved(voters.status(leader)));
    voters.stop(lost);
    FileTree.remove(voters.directory(lost));

    voters.start(absent, lost);

    voters.awaitHealthy(leader, absent, lost);
    assertEquals(voters.change(1), voters.viewOf(lost));
  }

  @Test
  void aLeaderWhoseDiskHangsLetsAnotherLead() {
    int leader = voters.leader();

    await()
        .until(() -> {
          voters.voter(leader).setDiskStalled(true);
          return voters.status((leader + 1) % 3).isLeader()
              || voters.status((leader + 2) % 3).isLeader();
        });

    assertEquals(
        "disk_stalled", VoterProbe.ask(List.of(voters.address(leader))).getFirst().state());
  }

  @Test
  void aCopyAtAnotherAddressStopsInsteadOfHavingTheOriginalRemoved(@TempDir Path copied)
      throws IOException {
    try (LocalVoters group = new LocalVoters(copied, 3)) {
      group.found(0, 1, 2);
      group.deploy();
      Path directory = copied.resolve("copy");
      group.copyWhileRunning(2, directory);
      var _ = group.change(3);
      VoterConfig original = group.config(2);
      VoterConfig elsewhere =
          new VoterConfig(
              original.key(),
              directory,
              original.voters(),
              original.founder(),
              Optional.of(InetAddress.ofLiteral("127.0.0.9")));
      AtomicBoolean hasStopped = new AtomicBoolean();
      Voter.Listener listener =
          new Voter.Listener() {
            @Override
            public void onQuorum(boolean hasQuorum) {}

            @Override
            public void onStopped() {
              hasStopped.set(true);
            }
          };

      try (Voter _ = Voter.start(elsewhere, listener, Metrics.none())) {
        await().until(() -> hasStopped.get() || group.status(0).members().size() < 3);
      }

      assertEquals(3, group.status(0).members().size());
      assertTrue(group.status(2).hasQuorum());
    }
  }
}
