package network.wcn.client.internal.operation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import network.wcn.client.OperationException;
import network.wcn.client.internal.Failures;
import network.wcn.client.internal.Futures;
import network.wcn.client.internal.time.WriteClock;
import network.wcn.domain.client.AttemptFailure;
import network.wcn.domain.client.UnknownOutcomes;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.admission.CoordinatorAdmission;
import network.wcn.domain.replication.admission.RequestLimits;

/**
 * Checks and sends operations. If an earlier compare-and-set by this client has an unknown outcome,
 * it is settled (completed, or cancelled for good) before the record is used again. Its futures
 * complete on threads of the transport.
 */
public final class OperationSender {
  private final OperationRunner runner;
  private final WriteClock clock;

  OperationSender(OperationRunner runner, WriteClock clock) {
    this.runner = runner;
    this.clock = clock;
  }

  public CompletableFuture<Answer> run(Supplier<Operation> operation) {
    try {
      return submit(checked(operation.get()));
    } catch (OperationException invalid) {
      return CompletableFuture.failedFuture(invalid);
    }
  }

  /** Checks all operations before it sends the first. */
  <N> CompletableFuture<List<Answer>> runAll(List<N> names, Function<N, Operation> operationOf) {
    try {
      List<Operation> operations =
          names.stream().map(operationOf).map(OperationSender::checked).toList();
      return Batch.run(operations, runner.maxInFlight(), this::submit);
    } catch (OperationException invalid) {
      return CompletableFuture.failedFuture(invalid);
    }
  }

  /**
   * Sends as many parts as fit in one call, then sends the unanswered parts individually.
   *
   * @param refine adjusts a part's answer before it is used to decide whether the parts after
   *     {@link Operation.Batch#firstCount} run
   * @throws OperationException if a part is invalid
   */
  public CompletableFuture<List<Answer>> runBatch(
      Operation.Batch batch, BiFunction<Operation, Answer, CompletableFuture<Answer>> refine) {
    int fitting = 0;
    long bytes = 0;
    for (Operation part : batch.parts()) {
      bytes += RequestLimits.sizeBytes(checked(part));
      fitting += bytes <= Operation.Batch.MAX_BYTES && fitting < Operation.Batch.MAX_PARTS ? 1 : 0;
    }
    BatchRun run = new BatchRun(batch, refine);
    if (fitting <= 1 || !runner.takesBatches()) {
      return run.sendRest();
    }
    Operation.Batch sent =
        fitting == batch.parts().size()
            ? batch
            : new Operation.Batch(
                batch.parts().subList(0, fitting),
                Math.min(fitting, batch.firstCount()),
                batch.stopsIfFound());
    return submit(sent).thenCompose(answer -> run.take(((Answer.Batch) answer).answers()));
  }

  /** Collects the answers of a batch. Its steps run one after another. */
  private final class BatchRun {
    private final Operation.Batch batch;
    private final BiFunction<Operation, Answer, CompletableFuture<Answer>> refine;
    private final List<Answer> answers;

    BatchRun(
        Operation.Batch batch, BiFunction<Operation, Answer, CompletableFuture<Answer>> refine) {
      this.batch = batch;
      this.refine = refine;
      this.answers = new ArrayList<>(batch.parts().size());
    }

    CompletableFuture<List<Answer>> sendRest() {
      List<Operation> next = batch.next(answers);
      return next.isEmpty()
          ? CompletableFuture.completedFuture(answers)
          : Batch.run(next, runner.maxInFlight(), OperationSender.this::submit)
              .thenCompose(this::take);
    }

    CompletableFuture<List<Answer>> take(List<Answer> received) {
      int next = 0;
      while (next < received.size()) {
        CompletableFuture<Answer> refined =
            refine.apply(batch.parts().get(answers.size()), received.get(next++));
        if (refined.state() != Future.State.SUCCESS) {
          List<Answer> rest = received.subList(next, received.size());
          return refined.thenAccept(answers::add).thenCompose(unused -> take(rest));
        }
        answers.add(refined.resultNow());
      }
      return sendRest();
    }
  }

  public static Operation checked(Operation operation) {
    if (operation instanceof Operation.Extension && operation.namespace().isVerified()) {
      throw notVerifiable();
    }
    Optional<Refusal> tooLarge = RequestLimits.checkSize(operation);
    if (tooLarge.isPresent()) {
      throw Failures.of(new AttemptFailure.Refused(tooLarge.get()), 0);
    }
    if (operation instanceof Operation.HScan scan && scan.count() < 0) {
      throw Failures.of(
          OperationException.Kind.INVALID, "the page size must be at least 1, got " + scan.count());
    }
    return operation;
  }

  static OperationException notVerifiable() {
    return Failures.of(new AttemptFailure.Refused(CoordinatorAdmission.NOT_VERIFIABLE), 0);
  }

  private CompletableFuture<Answer> submit(Operation operation) {
    return operation instanceof Operation.HScan scan
        ? ReferencePages.read(scan, this::settleAndSend)
        : settleAndSend(operation);
  }

  private CompletableFuture<Answer> settleAndSend(Operation operation) {
    Set<UnknownOutcomes.Request> open =
        runner.updates().map(queues -> queues.unknown().toSettleBefore(operation)).orElse(Set.of());
    return open.isEmpty()
        ? runner.begin().apply(operation)
        : Batch.run(
                List.copyOf(open),
                runner.maxInFlight(),
                each -> settle(each).exceptionallyCompose(OperationSender::ignoreDiskFull))
            .thenCompose(unused -> runner.begin().apply(operation));
  }

  /**
   * Ignores a failure to settle that a full disk caused. Reads must still work, because they are
   * needed to delete records and free space.
   */
  private static CompletableFuture<Boolean> ignoreDiskFull(Throwable failure) {
    return isDiskFull(failure)
        ? CompletableFuture.completedFuture(false)
        : CompletableFuture.failedFuture(failure);
  }

  private static boolean isDiskFull(Throwable failure) {
    return Futures.unwrap(failure) instanceof OperationException e
        && e.refusal().filter(refusal -> refusal.kind() == Refusal.Kind.DISK_FULL).isPresent();
  }

  /**
   * Completes the record's undecided write, if any, and makes sure that the request {@code id} is
   * not applied later.
   */
  public CompletableFuture<Boolean> settle(RecordKey key, long id) {
    return settle(new UnknownOutcomes.OfRecord(key, id));
  }

  private CompletableFuture<Boolean> settle(UnknownOutcomes.Request request) {
    UnknownOutcomes unknown =
        runner.updates().orElseThrow(OperationSender::notVerifiable).unknown();
    return runner
        .begin()
        .apply(request.settlingAt(new RecordVersion(clock.unixMillis() * 1_000)))
        .handle((unused, failure) -> {
          Throwable cause = failure == null ? null : Futures.unwrap(failure);
          // INVALID means that the network does not support such requests. Retrying
          // would block the record forever.
          if (cause == null
              || (cause instanceof OperationException e
                  && e.kind() == OperationException.Kind.INVALID)) {
            unknown.remove(request);
          }
          if (cause instanceof OperationException e
              && e.kind() == OperationException.Kind.UNKNOWN_OUTCOME) {
            // Only the earlier write is in doubt, so this operation has no unknown outcome.
            throw isDiskFull(e)
                ? Failures.of(new AttemptFailure.Refused(Refusal.diskFull()), e.attempts())
                : Failures.of(
                    OperationException.Kind.TIMEOUT,
                    "an earlier compare-and-set of this record could not be settled yet; retry later");
          }
          if (cause != null) {
            throw new CompletionException(cause);
          }
          return true;
        });
  }

  /** Runs a compare-and-set, and returns its answer, or empty on a conflict; blocks. */
  public Optional<Answer.Decided> decide(Operation.CompareAndSet request) {
    Optional<Answer.Decided> written =
        Futures.await(
            decide(request, new UnknownOutcomes.OfRecord(request.recordKey(), request.id())));
    written.ifPresent(applied -> clock.expirations().onWrite(request.write(), applied.version()));
    return written;
  }

  /** Starts an atomic update of a key. Completes with its answer, or empty on a conflict. */
  CompletableFuture<Optional<Answer.Decided>> decide(Operation.UpdateKey request) {
    return decide(request, new UnknownOutcomes.OfKey(request.selection().key(), request.id()));
  }

  private CompletableFuture<Optional<Answer.Decided>> decide(
      Operation request, UnknownOutcomes.Request ifUnknown) {
    return run(() -> request)
        .thenApply(answer -> ifApplied((Answer.Decided) answer))
        .whenComplete((unused, failure) -> {
          if (failure != null
              && Futures.unwrap(failure) instanceof OperationException e
              && e.kind() == OperationException.Kind.UNKNOWN_OUTCOME) {
            runner.updates().ifPresent(queues -> queues.unknown().add(ifUnknown));
          }
        });
  }

  private static Optional<Answer.Decided> ifApplied(Answer.Decided decided) {
    return switch (decided.outcome()) {
      case APPLIED -> Optional.of(decided);
      case CONFLICT -> Optional.empty();
      case UNKNOWN ->
          throw Failures.unknownOutcome(
              "too many later writes of the record were decided first", 1);
    };
  }

  /** Updates the client's caches after a plain write by a record handle or a pipeline. */
  public void onWritten(Operation.Write write) {
    clock.expirations().onWrite(write, write.version());
    runner
        .updates()
        .ifPresent(queues -> {
          queues.recordGuesses().onPlainWrite(write);
          queues.keyGuesses().onPlainWrite(write);
        });
  }
}
