package network.wcn.adapter.raft;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import network.wcn.domain.identity.PeerId;
import network.wcn.port.cluster.ChainException;

/**
 * What came of asking one voter how it is.
 *
 * @param status empty if it did not answer
 * @param failure why it did not; else empty
 */
public record VoterHealth(VoterAddress address, Optional<VoterStatus> status, String failure) {
  /** Enough for a connection, and for a voter to find that it has no majority. */
  private static final Duration TIMEOUT = Duration.ofSeconds(8);

  /** Asks all {@code voters} at once, and returns the results in their order. */
  public static List<VoterHealth> of(List<VoterAddress> voters) {
    return of(voters, TIMEOUT);
  }

  static List<VoterHealth> of(List<VoterAddress> voters, Duration timeout) {
    List<Callable<VoterStatus>> questions =
        voters.stream()
            .<Callable<VoterStatus>>map(voter -> () -> VoterLink.statusOf(voter))
            .toList();
    // It is not closed, which would wait: the look-up of a name cannot be interrupted.
    ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    try {
      List<Future<VoterStatus>> answers =
          threads.invokeAll(questions, timeout.toMillis(), TimeUnit.MILLISECONDS);
      List<VoterHealth> results = new ArrayList<>();
      for (int i = 0; i < voters.size(); i++) {
        results.add(of(voters.get(i), answers.get(i)));
      }
      return List.copyOf(results);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ChainException("interrupted while the voters were asked", e);
    } finally {
      threads.shutdown();
    }
  }

  private static VoterHealth of(VoterAddress voter, Future<VoterStatus> answer) {
    return switch (answer.state()) {
      case SUCCESS -> new VoterHealth(voter, Optional.of(answer.resultNow()), "");
      case FAILED ->
          new VoterHealth(
              voter, Optional.empty(), String.valueOf(answer.exceptionNow().getMessage()));
      case CANCELLED, RUNNING ->
          new VoterHealth(voter, Optional.empty(), voter.hostAndPort() + ": timed out");
    };
  }

  /** Returns those of {@code voters} that are healthy. */
  public static List<PeerId> healthy(List<VoterHealth> voters) {
    return voters.stream().filter(VoterHealth::isHealthy).map(one -> one.address.peer()).toList();
  }

  /** Returns what the first of {@code voters} says that has a majority behind it. */
  public static Optional<VoterStatus> majorityOf(List<VoterHealth> voters) {
    return voters.stream().filter(VoterHealth::isHealthy).findFirst().flatMap(VoterHealth::status);
  }

  /** Returns whether the voter answers, and has a majority behind it. */
  public boolean isHealthy() {
    return status.filter(VoterStatus::hasQuorum).isPresent();
  }

  /**
   * Returns one word: {@code leader}, {@code follower}, {@code no_majority}, {@code no_answer}, or
   * the phase of a voter that does not take part.
   */
  public String state() {
    if (status.isEmpty()) {
      return "no_answer";
    }
    VoterStatus said = status.get();
    if (said.hasQuorum()) {
      return said.isLeader() ? "leader" : "follower";
    }
    VoterStatus.Phase phase = said.standing().phase();
    return phase == VoterStatus.Phase.RUNNING ? "no_majority" : phase.text();
  }

  /** Returns what is wrong and what to do about it, unless the voter is healthy. */
  public Optional<String> problem() {
    if (isHealthy()) {
      return Optional.empty();
    }
    if (status.isEmpty()) {
      return Optional.of("no answer (" + failure + "); start it, or open its port");
    }
    String reason = status.get().standing().reason();
    return Optional.of(
        reason.isEmpty()
            ? "it reaches no leader; start most of the voters, and open TCP %d between them"
                .formatted(address.peerPort())
            : reason);
  }
}
