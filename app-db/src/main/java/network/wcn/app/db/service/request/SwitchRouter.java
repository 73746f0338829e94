package network.wcn.app.db.service.request;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import network.wcn.app.db.service.commit.GroupCommitter;
import network.wcn.app.db.service.commit.SignatureGuard;
import network.wcn.app.db.service.transfer.RebuildListener;
import network.wcn.app.db.switching.LiveSwitch;
import network.wcn.app.db.switching.LocalTransfers;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordReader;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.switching.SwitchState;
import network.wcn.domain.switching.SwitchState.Side;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.storage.Merge;

/**
 * Routes requests to this database, the reference's, or both during a live switch, as {@link
 * SwitchState} decides.
 */
public final class SwitchRouter {
  private static final StorageResponse DONE = StorageResponse.of(Answer.Done.INSTANCE);
  private static final Refusal NO_ANSWER =
      Refusal.network("the other database of a switch does not answer");

  private final Supplier<Optional<LiveSwitch.Route>> routes;
  private final LocalTransfers localTransfers;
  private final RecordReader records;
  private final ReaderThreads readers;
  private final GroupCommitter committer;
  private final Metrics.Counter errors;

  public SwitchRouter(
      Supplier<Optional<LiveSwitch.Route>> routes,
      LocalTransfers localTransfers,
      RecordReader records,
      ReaderThreads readers,
      GroupCommitter committer,
      Metrics metrics) {
    this.routes = routes;
    this.localTransfers = localTransfers;
    this.records = records;
    this.readers = readers;
    this.committer = committer;
    this.errors = metrics.counter("wcn_db_switch_forward_errors");
  }

  /**
   * Returns whether the switch forbids this bulk method, so that its stream must end without a
   * reply.
   */
  boolean refuses(RpcMethod method) {
    return routes.get().filter(route -> route.state().refuses(method)).isPresent();
  }

  /** Runs a {@code write_data}, so that the copy of a switch cannot overtake it. */
  void runWritingTransfer(Runnable transfer) {
    localTransfers.run(transfer);
  }

  /** Returns the service for the transfers to this database that the switch {@link #refuses}. */
  RoutedTransfers transfers(SignatureGuard signatures, RebuildListener listener) {
    return new RoutedTransfers(routes, committer, signatures, listener);
  }

  /**
   * Serves a request if the reference's database has to take part in it. Never blocks.
   *
   * @return false if the caller has to serve the request from the local store
   */
  boolean serve(StorageRequest request, StorageCall call) {
    Optional<LiveSwitch.Route> route = routes.get();
    if (route.isEmpty()) {
      return false;
    }
    SwitchState state = route.get().state();
    if (request.isExtension() && state.writers().contains(Side.REFERENCE)) {
      // The operator may still go back to the reference, so reply as the reference would.
      call.answer(StorageResponse.of(new Answer.Expires(Optional.empty())));
      return true;
    }
    List<Side> sides =
        request.operation() instanceof Operation.Write ? state.writers() : List.of(state.reader());
    if (!sides.contains(Side.REFERENCE)) {
      return false;
    }
    new RoutedCall(route.get(), request, call).run(sides);
    return true;
  }

  /** One request, sent to each database in turn. The first refusal ends it. */
  private final class RoutedCall {
    private final LiveSwitch.Route route;
    private final StorageRequest request;
    private final StorageCall call;

    RoutedCall(LiveSwitch.Route route, StorageRequest request, StorageCall call) {
      this.route = route;
      this.request = request;
      this.call = call;
    }

    void run(List<Side> sides) {
      CompletableFuture<StorageResponse> response =
          request.operation() instanceof Operation.Write write
                  && route.state().needsRecordFirst(write)
              ? copyRecord(write.recordKey())
              : completedFuture(DONE);
      for (Side side : sides) {
        response =
            response.thenCompose(before ->
                before instanceof StorageResponse.Refused ? completedFuture(before) : sendTo(side));
      }
      var _ =
          response
              .exceptionally(_ -> StorageResponse.of(Refusal.internal()))
              .thenAccept(call::answer);
    }

    private CompletableFuture<StorageResponse> sendTo(Side side) {
      if (side == Side.REFERENCE) {
        return forward(request.operation());
      }
      // The reference applies a TTL change to any value, and its copies lack the value's version.
      Optional<StoredRecord> incoming =
          request.operation() instanceof Operation.SetExp change
              ? change.incoming()
              : request.incoming();
      if (incoming.isEmpty() || !(request.operation() instanceof Operation.Write write)) {
        return completedFuture(DONE);
      }
      CompletableFuture<StorageResponse> stored = new CompletableFuture<>();
      committer.submit(
          new Merge(write.recordKey(), incoming.get()),
          call.deadline(),
          failure -> stored.complete(failure.map(StorageResponse::of).orElse(DONE)));
      return stored;
    }

    private CompletableFuture<StorageResponse> forward(Operation operation) {
      return route
          .reference()
          .call(
              new StorageRequest(operation, request.keyspaceVersion(), Optional.empty()),
              call.deadline())
          .exceptionally(_ -> {
            errors.increment();
            return StorageResponse.of(NO_ANSWER);
          });
    }

    private CompletableFuture<StorageResponse> copyRecord(RecordKey key) {
      CompletableFuture<Optional<StoredRecord>> held = new CompletableFuture<>();
      boolean isQueued =
          readers.submit(() -> {
            try {
              Optional<StoredRecord> record = records.read(key);
              return () -> held.complete(record);
            } catch (RuntimeException failure) {
              return () -> held.completeExceptionally(failure);
            }
          });
      if (!isQueued) {
        return completedFuture(StorageResponse.of(Refusal.network("too many reads are queued")));
      }
      return held.thenCompose(record ->
          record
              .flatMap(stored -> SwitchState.copyOf(key, stored))
              .map(this::forward)
              .orElse(completedFuture(DONE)));
    }
  }
}
