package network.wcn.adapter.raft;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import network.wcn.domain.Backoff;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.ContractRefusal;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.voters.Command;
import network.wcn.domain.voters.Outcome;
import network.wcn.port.cluster.AccountSigner;
import network.wcn.port.cluster.CallNotSentException;
import network.wcn.port.cluster.ChainException;
import network.wcn.port.cluster.ContractRefusedException;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import network.wcn.wire.postcard.PostcardWriter;

/**
 * Sends requests to a Raft group through any of its voters, and gets commands applied exactly once.
 *
 * <p>A command whose reply is lost is retried with the same nonce, and the voters reply with its
 * original outcome. The command is signed with a new nonce only if the voters report that another
 * command has used the old one.
 */
final class GroupClient implements AutoCloseable {
  /** Long enough for one or two leader elections. */
  static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(15);

  private static final Backoff RETRY_PAUSE =
      new Backoff(Duration.ofMillis(25), Duration.ofMillis(250));
  private static final int MAX_NONCE_CONFLICTS = 100;

  private final List<VoterAddress> configuredVoters;
  private final Duration timeout;
  private final Metrics.Counter failures;
  private final Ticker ticker = Ticker.system();
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile int preferredIndex;

  /** The configured voters, then the other members that are known. Replaced as a whole. */
  private volatile Map<VoterAddress, VoterLink> links = Map.of();

  GroupClient(List<VoterAddress> voters, Duration timeout, Metrics metrics) {
    if (voters.isEmpty()) {
      throw new IllegalArgumentException("a group needs at least 1 voter, got none");
    }
    this.configuredVoters = List.copyOf(voters);
    this.timeout = timeout;
    this.failures = metrics.counter("wcn_raft_client_failures_total");
    useMembers(List.of());
  }

  /**
   * Uses these members in addition to the configured voters, replacing the members that were known
   * before.
   */
  synchronized void useMembers(List<VoterAddress> members) {
    if (isClosed()) {
      return;
    }
    Map<VoterAddress, VoterLink> oldLinks = new HashMap<>(links);
    Map<VoterAddress, VoterLink> newLinks = new LinkedHashMap<>();
    // Sorted, so that a new leader does not change the order.
    Stream.concat(
            configuredVoters.stream(),
            members.stream().sorted(Comparator.comparing(VoterAddress::toString)))
        .distinct()
        .forEach(voter ->
            newLinks.put(
                voter,
                Objects.requireNonNullElseGet(oldLinks.remove(voter), () -> VoterLink.to(voter))));
    links = newLinks;
    oldLinks.values().forEach(VoterLink::close);
  }

  /**
   * Fetches the current members, so that the Raft group stays reachable when the configured voters
   * are gone.
   */
  void learnMembers() {
    if (ask(new Request.Describe()) instanceof Reply.Description(VoterStatus status)
        && status.hasQuorum()) {
      useMembers(status.members());
    }
  }

  List<VoterAddress> voters() {
    return List.copyOf(links.keySet());
  }

  /**
   * Tries the voters in turn until the timeout, and returns the first reply other than {@link
   * Reply.Unavailable}.
   */
  Reply ask(Request request) {
    Deadline deadline = Deadline.after(ticker, timeout);
    Map<VoterLink, String> reasons = new LinkedHashMap<>();
    int failedRounds = 0;
    do {
      List<VoterLink> voters = List.copyOf(links.values());
      int first = preferredIndex;
      for (int i = 0; i < voters.size() && !isClosed(); i++) {
        int index = (first + i) % voters.size();
        Reply reply = ask(voters.get(index), request);
        if (!(reply instanceof Reply.Unavailable(String reason))) {
          preferredIndex = index;
          return reply;
        }
        failures.increment();
        reasons.put(voters.get(index), voters.get(index) + ": " + reason);
      }
      pause(RETRY_PAUSE.after(++failedRounds));
    } while (!deadline.hasPassed(ticker));
    throw new ChainException(
        "could not reach a majority of the voters (" + String.join("; ", reasons.values()) + ")");
  }

  private static Reply ask(VoterLink voter, Request request) {
    try {
      return voter.ask(request);
    } catch (IOException e) {
      return new Reply.Unavailable(VoterLink.reason(e));
    }
  }

  /** Reads the state of {@code network}. */
  Reply.State read(OperatorId network, Request.Read request) {
    if (!(ask(request) instanceof Reply.State state)) {
      throw new ChainException(
          "the voters have no network yet: wcn admin deploy makes one, wcn admin import restores one");
    }
    if (!state.network().equals(network)) {
      throw new ChainException(
          "the voters serve the network " + state.network() + ", not " + network);
    }
    return state;
  }

  /**
   * Submits {@code action}, and returns the digest of the command that was applied.
   *
   * @param precondition runs after each nonce is read
   */
  Bytes submit(
      OperatorId network, AccountSigner signer, Command.Action action, Runnable precondition) {
    for (int conflicts = 0; conflicts < MAX_NONCE_CONFLICTS; conflicts++) {
      Reply.State state;
      try {
        state =
            read(
                network,
                new Request.Read(signer.account(), /* withLedger= */ false, Optional.empty()));
        precondition.run();
      } catch (ChainException e) {
        throw CallNotSentException.before(e);
      }
      SignedCommand signed = sign(signer, state.group(), state.nextNonce(), action);
      if (send(signed)) {
        return signed.digest();
      }
    }
    throw CallNotSentException.before(
        new ChainException(
            "try again later: another process is sending commands with the account "
                + signer.account()));
  }

  /**
   * Submits the calls that {@code nextCall} derives from the view. View and nonce are read
   * together, so a call is not applied if the account has made another one since.
   */
  void submitUntilDone(
      OperatorId network,
      AccountSigner signer,
      Function<ContractView, Optional<ContractCall>> nextCall) {
    for (int conflicts = 0; conflicts < MAX_NONCE_CONFLICTS; ) {
      Reply.State state =
          read(
              network,
              new Request.Read(signer.account(), /* withLedger= */ true, Optional.empty()));
      Optional<ContractCall> call =
          nextCall.apply(
              state
                  .ledger()
                  .orElseThrow(() ->
                      new ChainException("a voter's response did not include the cluster view"))
                  .view());
      if (call.isEmpty()) {
        return;
      }
      conflicts =
          send(sign(signer, state.group(), state.nextNonce(), new Command.Call(call.get())))
              ? 0
              : conflicts + 1;
    }
    throw new ChainException(
        "try again later: another process is sending commands with the account "
            + signer.account());
  }

  static SignedCommand sign(AccountSigner signer, Bytes group, long nonce, Command.Action action) {
    Command command =
        new Command(group, signer.account(), nonce, WallClock.system().unixSeconds(), action);
    try {
      return SignedCommand.sign(command, signer);
    } catch (UnsupportedOperationException e) {
      throw new CallNotSentException(
          "nothing was sent: a signing service signs only transactions of a chain; a Raft group needs the private key or a key in KMS",
          e);
    } catch (ChainException e) {
      throw CallNotSentException.before(e);
    }
  }

  /** Returns whether the command is applied; false if another one has used its nonce. */
  boolean send(SignedCommand signed) {
    Request request = new Request.Submit(signed);
    int size = PostcardWriter.encode(request::write).size();
    int maxBytes =
        signed.command().action() instanceof Command.Found
            ? Request.MAX_BOOTSTRAP_BYTES
            : Request.MAX_BYTES;
    if (size > maxBytes) {
      throw CallNotSentException.before(
          new ChainException(
              "the command is oversized: it has " + size + " bytes, and the limit is " + maxBytes));
    }
    Reply reply;
    try {
      reply = ask(request);
    } catch (ChainException e) {
      throw new ChainException(
          e.getMessage()
              + "; the command may still be applied, so check the view before you repeat it",
          e);
    }
    if (!(reply instanceof Reply.Done(Outcome outcome))) {
      throw new ChainException("a voter did not report the outcome of the command");
    }
    return isApplied(outcome);
  }

  private static boolean isApplied(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Applied _ -> true;
      case Outcome.Repeated(Outcome first) -> isApplied(first);
      case Outcome.Refused(ContractRefusal refusal) -> throw new ContractRefusedException(refusal);
      case Outcome.Rejected(Outcome.Cause cause, _) when cause == Outcome.Cause.NONCE_TAKEN ->
          false;
      case Outcome.Rejected(Outcome.Cause cause, String detail) -> {
        ChainException rejected =
            new ChainException("the voters reject the command (" + cause.text() + "): " + detail);
        // The voters no longer know which command used the nonce. It may have been an
        // earlier attempt of this one.
        throw cause == Outcome.Cause.REPLAYED
            ? rejected
            : new CallNotSentException(String.valueOf(rejected.getMessage()), rejected);
      }
    };
  }

  /**
   * Sleeps for {@code duration}.
   *
   * @throws ChainException if the client is closed, or the thread interrupted
   */
  void pause(Duration duration) {
    try {
      if (closed.await(duration.toNanos(), TimeUnit.NANOSECONDS)) {
        throw new ChainException("the connection to the voters is closed");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ChainException("interrupted while waiting for the voters", e);
    }
  }

  boolean isClosed() {
    return closed.getCount() == 0;
  }

  @Override
  public synchronized void close() {
    closed.countDown();
    links.values().forEach(VoterLink::close);
  }
}
