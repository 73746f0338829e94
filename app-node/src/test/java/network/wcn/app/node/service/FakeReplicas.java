package network.wcn.app.node.service;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import network.wcn.app.node.service.membership.OperatorLink;
import network.wcn.app.node.service.membership.OperatorLinks;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.replication.RequestTrailer;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.reads.PageLimits;
import network.wcn.domain.replication.reads.StorageReads;
import network.wcn.port.rpc.CallOutcome;
import network.wcn.port.rpc.FrameStream;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.storage.Merge;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.tck.storage.FakeDisk;
import network.wcn.tck.storage.FakeRecordStore;
import network.wcn.wire.storage.StorageCodec;

/**
 * Fake replicas for tests, each with its own store. They answer before the call returns, unless the
 * test cuts them off or silences them.
 */
public final class FakeReplicas implements OperatorLinks {
  private final Map<Integer, FakeRecordStore> stores = new HashMap<>();
  private final Map<Integer, OperatorLink> operators = new HashMap<>();
  private final Set<Integer> cutOff = new HashSet<>();
  private final Set<Integer> silent = new HashSet<>();
  private final Set<Integer> refilling = new HashSet<>();
  private final Set<Integer> readOnly = new HashSet<>();
  private final Set<Integer> failing = new HashSet<>();
  private final List<StorageRequest> asked = new ArrayList<>();
  private final List<CallOutcome> unanswered = new ArrayList<>();

  public void cutOff(int slot) {
    cutOff.add(slot);
  }

  /** Lets the replica of {@code slot} keep its calls without an answer. */
  public void silence(int slot) {
    silent.add(slot);
  }

  /** Lets the database of {@code slot} refuse reads, because it has lost its data. */
  public void refill(int slot) {
    refilling.add(slot);
  }

  /** Lets the nodes of {@code slot} fail all calls, because their database is away. */
  public void fail(int slot) {
    failing.add(slot);
  }

  /** Lets the replica of {@code slot} fail writes only. */
  public void failWrites(int slot) {
    readOnly.add(slot);
  }

  public List<StorageRequest> asked() {
    return asked;
  }

  public List<CallOutcome> unanswered() {
    return unanswered;
  }

  public FakeRecordStore store(int slot) {
    return stores.computeIfAbsent(
        slot, _ -> new FakeRecordStore(new FakeDisk(), TestNetwork.CLOCK));
  }

  @Override
  public OperatorLink operator(int slot) {
    return operators.computeIfAbsent(
        slot, _ -> new OperatorLink(List.of(link(slot)), Duration.ofMinutes(1), Ticker.system()));
  }

  private FakeLink link(int slot) {
    LinkTarget target =
        new LinkTarget(
            TestNetwork.peer(slot, 0), InetSocketAddress.createUnresolved("node", 1), Api.REPLICA);
    return new FakeLink(target) {
      @Override
      public boolean isOpen() {
        return !cutOff.contains(slot);
      }

      @Override
      public void call(RpcMethod method, Bytes request, Deadline deadline, CallOutcome outcome) {
        StorageRequest decoded = StorageCodec.decodeRequest(method, request);
        asked.add(decoded);
        if (silent.contains(slot)) {
          unanswered.add(outcome);
        } else if (failing.contains(slot)
            || (readOnly.contains(slot) && decoded.operation() instanceof Operation.Write)) {
          outcome.failed(new LinkException(LinkException.Kind.STREAM_FINISHED, "for this test"));
        } else {
          MissingShards missing =
              refilling.contains(slot) ? MissingShards.all(1) : MissingShards.NONE;
          outcome.answered(StorageCodec.encodeResponse(answer(store(slot), decoded, missing)));
        }
      }

      @Override
      public FrameStream open(RpcMethod method, Deadline deadline) {
        throw new LinkException(LinkException.Kind.NOT_CONNECTED, "no stream is expected");
      }
    };
  }

  private static StorageResponse answer(
      FakeRecordStore store, StorageRequest request, MissingShards missing) {
    Optional<RequestTrailer.Read> read =
        request
            .trailer()
            .filter(RequestTrailer.Read.class::isInstance)
            .map(RequestTrailer.Read.class::cast);
    return switch (request.operation()) {
      case Operation.Read operation ->
          new StorageReads(store, PageLimits.DEFAULT, () -> missing, () -> false)
              .answer(operation, read, TestNetwork.NOW_SECONDS);
      case Operation.Write operation -> {
        request
            .incoming()
            .ifPresent(record -> store.apply(List.of(new Merge(operation.recordKey(), record))));
        yield StorageResponse.of(Answer.Done.INSTANCE);
      }
      case Operation.Extension other -> throw new IllegalArgumentException("unexpected: " + other);
    };
  }

  @Override
  public OptionalInt ownSlot() {
    return OptionalInt.of(0);
  }
}
