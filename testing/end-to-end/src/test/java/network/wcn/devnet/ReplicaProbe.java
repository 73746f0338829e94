package network.wcn.devnet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import network.wcn.client.wiring.QuicTransports;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.KeyspaceSchedule;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.port.rpc.CallOutcome;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.LinkSettings;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.Priority;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.storage.StorageCodec;

/** Sends requests to a node as another node does, to test which keyspace versions it accepts. */
final class ReplicaProbe implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final Ticker ticker = Ticker.system();
  private final WallClock clock = WallClock.system();
  private final RpcTransport transport;
  private final RpcLink link;
  private final Operation.Get operation;

  /**
   * @param identity key of a node that takes part
   * @param asked the node that is asked
   */
  ReplicaProbe(SecretKey identity, DevnetFile.Server asked, Namespace namespace) {
    transport = QuicTransports.open(identity);
    LinkTarget target =
        new LinkTarget(
            PeerId.parse(asked.peerId()),
            new InetSocketAddress(asked.address(), asked.primaryPort()),
            Api.REPLICA);
    link =
        transport.dial(
            target,
            new LinkSettings(
                Duration.ofSeconds(2),
                Duration.ofMillis(200),
                10,
                Duration.ofSeconds(2),
                Priority.HIGH));
    operation = new Operation.Get(new RecordKey.Single(namespace, Bytes.utf8("probe")));
  }

  /**
   * Checks that a version is served or refused as the time rules of a keyspace change say.
   *
   * @return whether the replica serves it
   */
  boolean check(KeyspaceSchedule schedule, long version) {
    boolean before = isDue(schedule, version);
    boolean served = serves(OptionalLong.of(version));
    if (before == isDue(schedule, version)) {
      assertEquals(before, served, "is keyspace version " + version + " served?");
    }
    return served;
  }

  private boolean isDue(KeyspaceSchedule schedule, long version) {
    return schedule.acceptsOperation(version, KeyspaceSchedule.unixNanos(clock.unixMicros()));
  }

  /** Returns whether a request of that keyspace version is served; asks until it is answered. */
  boolean serves(OptionalLong version) {
    Deadline deadline = Deadline.after(ticker, TIMEOUT);
    Optional<Boolean> verdict = Optional.empty();
    while (verdict.isEmpty()) {
      assertTrue(link.awaitOpen(deadline), "the replica does not answer");
      verdict = ask(version, deadline);
    }
    return verdict.get();
  }

  /** Returns the value that the replica itself holds under {@code key}. */
  Optional<Bytes> find(Bytes key, long version) {
    Operation.Get get = new Operation.Get(new RecordKey.Single(operation.namespace(), key));
    Deadline deadline = Deadline.after(ticker, TIMEOUT);
    assertTrue(link.awaitOpen(deadline), "the replica does not answer");
    try {
      Bytes response =
          link.callAndWait(
              StorageCodec.method(get),
              StorageCodec.encodeRequest(
                  new StorageRequest(get, OptionalLong.of(version), Optional.empty())),
              deadline);
      return switch (StorageCodec.decodeResponse(StorageCodec.method(get), response)) {
        case StorageResponse.Succeeded(Answer.Found(var found), var _) ->
            found.map(LiveRecord::value);
        case StorageResponse other -> throw new AssertionError("the replica answers " + other);
      };
    } catch (InterruptedException e) {
      throw new AssertionError("interrupted while a replica was asked", e);
    }
  }

  private Optional<Boolean> ask(OptionalLong version, Deadline deadline) {
    CompletableFuture<Optional<Bytes>> response = new CompletableFuture<>();
    link.call(
        StorageCodec.method(operation),
        StorageCodec.encodeRequest(new StorageRequest(operation, version, Optional.empty())),
        deadline,
        new CallOutcome() {
          @Override
          public void answered(Bytes frame) {
            response.complete(Optional.of(frame));
          }

          @Override
          public void failed(LinkException fault) {
            response.complete(Optional.empty());
          }
        });
    return response
        .join()
        .map(frame -> StorageCodec.decodeResponse(StorageCodec.method(operation), frame))
        .flatMap(ReplicaProbe::verdict);
  }

  /** Returns nothing for refusals that have nothing to do with versions. */
  private static Optional<Boolean> verdict(StorageResponse response) {
    return switch (response) {
      case StorageResponse.Succeeded _ -> Optional.of(true);
      case StorageResponse.Refused(Refusal refusal)
          when refusal.code() == Refusal.Code.KEYSPACE_VERSION_MISMATCH ->
          Optional.of(false);
      case StorageResponse.Refused _ -> Optional.empty();
    };
  }

  @Override
  public void close() {
    link.close();
    transport.close();
  }
}
