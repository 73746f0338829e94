package network.wcn.client.internal.verified;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import network.wcn.client.OperationException;
import network.wcn.client.internal.ClientSettings;
import network.wcn.client.internal.Failures;
import network.wcn.client.internal.Futures;
import network.wcn.client.internal.direct.DirectReplicas;
import network.wcn.client.internal.direct.ReplicaCalls;
import network.wcn.client.internal.operation.OperationRunner;
import network.wcn.client.internal.routing.Dispatcher;
import network.wcn.client.internal.time.WriteClock;
import network.wcn.domain.client.AttemptFailure;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.KeyspaceSchedule;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.coordination.CoordinatorEffect;
import network.wcn.domain.verified.NamespaceOwner;
import network.wcn.domain.verified.SignedRecord;
import network.wcn.domain.verified.VerifiedCoordination;
import network.wcn.domain.verified.VerifiedRetry;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;

/**
 * Runs a client's operations in verified namespaces: one {@link VerifiedCoordination} for each
 * attempt. Its calls go to the replicas' own nodes, and never to a coordinator or through a
 * forwarder. Thread-safe.
 *
 * @see "docs/use/verified-namespaces.md"
 */
final class VerifiedCalls implements AutoCloseable {
  private static final Logger LOG = System.getLogger(VerifiedCalls.class.getName());

  /** How long closing waits for writes that are still on their way to the slowest replica. */
  private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(1);

  private final ClientSettings settings;
  private final VerifiedNetwork network;
  private final Dispatcher dispatcher;
  private final Ticker ticker;
  private final ReplicaCalls calls;
  private final WriteClock clock;
  private final Semaphore permits;
  private final Set<Running> inFlight = ConcurrentHashMap.newKeySet();
  private final Set<OperatorId> knownForgers = ConcurrentHashMap.newKeySet();
  private volatile boolean isClosed;

  /**
   * @param network must be open; closing this object closes it
   * @param dispatcher reports to the client's observer and metrics
   */
  VerifiedCalls(
      ClientSettings settings, VerifiedNetwork network, Dispatcher dispatcher, Ticker ticker) {
    this.settings = settings;
    this.network = network;
    this.dispatcher = dispatcher;
    this.ticker = ticker;
    this.calls = new ReplicaCalls(ticker, /* usesForwarders= */ false);
    this.clock = new WriteClock(network);
    this.permits = new Semaphore(settings.maxConcurrentOperations());
  }

  WriteClock clock() {
    return clock;
  }

  /** Schedules a refresh of the view, because a node has reported a change. */
  void refreshViewSoon() {
    network.refreshViewSoon();
  }

  /** Returns a runner for the operations in the namespace of {@code owner}. */
  OperationRunner runnerOf(NamespaceOwner owner) {
    BatchSigner signer = new BatchSigner(owner, Futures.CALLBACKS);
    return new OperationRunner(
        operation ->
            dispatcher.listeners().observed(operation, () -> begin(operation, owner, signer)),
        settings.maxConcurrentOperations(),
        Optional.empty(),
        /* takesBatches= */ false);
  }

  private CompletableFuture<Answer> begin(
      Operation operation, NamespaceOwner owner, BatchSigner signer) {
    if (!permits.tryAcquire()) {
      return CompletableFuture.failedFuture(
          Failures.of(
              OperationException.Kind.OVERLOADED,
              settings.maxConcurrentOperations()
                  + " operations are in flight, which is the limit; retry later"));
    }
    Running running = new Running(operation, owner);
    inFlight.add(running);
    if (isClosed) {
      failAll();
    } else if (settings.sharesSignatures() && NamespaceOwner.mayShareSignature(operation)) {
      signer.sign((Operation.Write) operation, running::beginSigned);
    } else {
      running.attempt(1);
    }
    return running.outcome;
  }

  /** Returns whether the operation was still in flight, so that the caller has to complete it. */
  private boolean tryEnd(Running running) {
    boolean wasInFlight = inFlight.remove(running);
    if (wasInFlight) {
      permits.release();
    }
    return wasInFlight;
  }

  private void failAll() {
    for (Running running : List.copyOf(inFlight)) {
      if (tryEnd(running)) {
        running.outcome.completeExceptionally(
            Failures.of(OperationException.Kind.CLOSED, "the client was closed"));
      }
    }
  }

  private void warnOf(OperatorId forger) {
    if (knownForgers.add(forger)) {
      LOG.log(
          Level.WARNING,
          "Operator {0} has sent a record that its namespace''s owner did not sign. Such answers"
              + " are ignored; this is logged once for each operator.",
          forger);
    }
  }

  @Override
  public void close() {
    isClosed = true;
    failAll();
    calls.awaitWrites(Deadline.after(ticker, DRAIN_TIMEOUT));
    network.close();
  }

  /** One operation, with all its attempts. */
  private final class Running {
    private final Operation operation;
    private final NamespaceOwner owner;
    private final Deadline deadline =
        Deadline.after(ticker, settings.retryPolicy().operationTimeout());
    private final CompletableFuture<Answer> outcome = new CompletableFuture<>();

    private volatile Function<VerifiedCoordination, List<CoordinatorEffect>> start =
        VerifiedCoordination::begin;

    Running(Operation operation, NamespaceOwner owner) {
      this.operation = operation;
      this.owner = owner;
    }

    /** Starts with an already signed record, which every attempt then sends. */
    void beginSigned(SignedRecord record) {
      start = machine -> machine.begin(record);
      attempt(1);
    }

    void attempt(int number) {
      Optional<DirectReplicas> replicas = network.replicas();
      OptionalLong unixMicros = network.agreedMicros();
      if (replicas.isEmpty() || unixMicros.isEmpty()) {
        refused(
            number,
            Refusal.network("the operators do not agree on a valid cluster view or on the time"));
      } else {
        long unixNanos = KeyspaceSchedule.unixNanos(unixMicros.getAsLong());
        new Attempt(number, replicas.get(), unixNanos).feed(start);
      }
    }

    private void ended(int attempt, StorageResponse response) {
      switch (response) {
        case StorageResponse.Refused(Refusal refusal) -> refused(attempt, refusal);
        case StorageResponse.Succeeded(Answer answer, var unused) -> {
          clock.observe(operation, answer);
          if (tryEnd(this)) {
            outcome.complete(answer);
          }
        }
      }
    }

    private void refused(int attempt, Refusal refusal) {
      network.refreshViewSoon();
      Optional<Duration> pause =
          VerifiedRetry.pauseAfter(
              attempt,
              refusal,
              settings.retryPolicy().maxAttempts(),
              deadline.remainingNanos(ticker));
      if (pause.isPresent()) {
        network.schedule(pause.get(), () -> attempt(attempt + 1));
      } else if (tryEnd(this)) {
        outcome.completeExceptionally(Failures.of(new AttemptFailure.Refused(refusal), attempt));
      }
    }

    /** One attempt. Its state machine runs under its lock, and its effects outside of it. */
    private final class Attempt {
      private final int number;
      private final DirectReplicas replicas;
      private final VerifiedCoordination machine;

      Attempt(int number, DirectReplicas replicas, long unixNanos) {
        this.number = number;
        this.replicas = replicas;
        this.machine = new VerifiedCoordination(operation, owner, replicas.view(), unixNanos);
      }

      void feed(Function<VerifiedCoordination, List<CoordinatorEffect>> event) {
        List<CoordinatorEffect> effects;
        synchronized (this) {
          effects = event.apply(machine);
          machine.forgers().forEach(VerifiedCalls.this::warnOf);
        }
        effects.forEach(this::carryOut);
      }

      /**
       * Feeds map reads on a virtual thread: verifying a page's signatures is too slow for a
       * transport or timer thread.
       */
      private void feedFromCallback(Function<VerifiedCoordination, List<CoordinatorEffect>> event) {
        if (operation instanceof Operation.MapRead) {
          Futures.CALLBACKS.execute(() -> feed(event));
        } else {
          feed(event);
        }
      }

      private void carryOut(CoordinatorEffect effect) {
        switch (effect) {
          case CoordinatorEffect.Ask ask ->
              calls.call(
                  replicas,
                  ask.replica(),
                  ask.message(),
                  deadline,
                  dispatcher.listeners()::attempted,
                  reply -> feedFromCallback(running -> running.onReply(ask.call(), reply)));
          case CoordinatorEffect.WakeAfter(var unused, Duration delay) ->
              network.schedule(delay, () -> feedFromCallback(VerifiedCoordination::onWake));
          case CoordinatorEffect.Answer(StorageResponse response) -> ended(number, response);
        }
      }
    }
  }
}
