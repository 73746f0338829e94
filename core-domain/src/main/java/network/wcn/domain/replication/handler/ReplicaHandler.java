package network.wcn.domain.replication.handler;

import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaMessages;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.admission.RequestLimits;
import network.wcn.domain.replication.paxos.Acceptor;
import network.wcn.domain.replication.paxos.KeyAcceptor;
import network.wcn.domain.replication.paxos.LocalDecision;
import network.wcn.domain.replication.paxos.LocalKeyDecision;
import network.wcn.domain.replication.reads.ExactExpiry;
import network.wcn.domain.replication.reads.FieldSummaries;
import network.wcn.domain.replication.reads.StorageReads;
import network.wcn.domain.verified.SignatureCheck;

/**
 * Validates the requests that a database gets, and decides how it serves them.
 *
 * <p>Keyspace versions are ignored, because the node has checked them. Free space is checked by
 * {@link DiskAdmission} when a write is committed, because its effect is known only then.
 *
 * @param reads serves reads from the database's records, and knows which shards are incomplete
 * @param missing the shards that await a rebuild; while there are any, keys are not listed
 * @param gcUnixSeconds the time that decides for GC what has expired
 * @see "docs/internals/read-write-path.md"
 */
public record ReplicaHandler(
    StorageReads reads,
    Supplier<MissingShards> missing,
    FieldSummaries summaries,
    LongSupplier gcUnixSeconds) {

  /** Returns what to do for a message from a node. Does not read the store. */
  public ReplicaStep handle(StorageRequest message, long clockUnixMillis) {
    Optional<ReplicaRequest> request = ReplicaMessages.fromWire(message);
    return request.isPresent()
        ? handle(request.get(), clockUnixMillis)
        : new ReplicaStep.Respond(StorageResponse.of(LocalDecision.DECLINED));
  }

  private ReplicaStep handle(ReplicaRequest request, long clockUnixMillis) {
    Optional<Refusal> refusal = checkLimits(request, clockUnixMillis / 1_000);
    if (refusal.isPresent()) {
      return new ReplicaStep.Reject(refusal.get());
    }
    return switch (request) {
      case ReplicaRequest.Read read -> new ReplicaStep.ReadStore(read, reads);
      case ReplicaRequest.Write write -> write(write);
      case ReplicaRequest.Repair(var key, var record) -> merge(request, key, record);
      case ReplicaRequest.Paxos paxos ->
          new ReplicaStep.CommitGuarded(request, new Acceptor(paxos, reads, clockUnixMillis));
      case ReplicaRequest.Decide(var operation, long now) ->
          new ReplicaStep.CommitGuarded(
              request, new LocalDecision(operation, reads, now, clockUnixMillis));
      case ReplicaRequest.ReadKey read -> new ReplicaStep.ReadKey(read, reads);
      case ReplicaRequest.KeyPaxos paxos ->
          new ReplicaStep.CommitGuarded(request, new KeyAcceptor(paxos, reads, clockUnixMillis));
      case ReplicaRequest.DecideKey decide ->
          new ReplicaStep.CommitGuarded(
              request,
              new LocalKeyDecision(
                  decide.operation(), reads, decide.nowUnixSeconds(), clockUnixMillis));
      case ReplicaRequest.ScanFields scan ->
          new ReplicaStep.ScanFields(PurgeList.limitedTo(scan, gcUnixSeconds), reads, summaries);
      // Nodes of 0.8.0 list their own namespace to find out whether a database is ours.
      case ReplicaRequest.ListKeys(var list, var unused)
          when list.namespace().equals(Namespace.OF_NODES) ->
          new ReplicaStep.Respond(StorageResponse.of(new Answer.Keys(List.of(), ShardId.COUNT)));
      case ReplicaRequest.ListKeys(var list, long now) ->
          new ReplicaStep.ScanKeys(
              list, new ExactExpiry(reads.records(), now, clockUnixMillis), missing);
    };
  }

  private static Optional<Refusal> checkLimits(ReplicaRequest request, long nowUnixSeconds) {
    return switch (request) {
      case ReplicaRequest.Write(var write, boolean allowsLongLifetime) ->
          (allowsLongLifetime ? RequestLimits.OF_LONG_LIFETIMES : RequestLimits.OF_DATABASE)
              .check(write, nowUnixSeconds);
      case ReplicaRequest.Repair repair ->
          RequestLimits.OF_REPLICATION.check(repair.asWrite(), nowUnixSeconds);
      // A ballot is stored as a version, so check it as the version of a write.
      case ReplicaRequest.Paxos paxos ->
          RequestLimits.OF_REPLICATION.check(
              new Operation.Del(paxos.key(), paxos.ballot()), nowUnixSeconds);
      case ReplicaRequest.KeyPaxos paxos ->
          checkUpdate(KeySelection.of(paxos.key()), paxos.ballot(), nowUnixSeconds);
      case ReplicaRequest.DecideKey(var update, var unused) ->
          checkUpdate(update.selection(), update.id().time(), nowUnixSeconds);
      case ReplicaRequest.Read unused -> Optional.empty();
      case ReplicaRequest.ReadKey unused -> Optional.empty();
      case ReplicaRequest.ScanFields unused -> Optional.empty();
      case ReplicaRequest.Decide unused -> Optional.empty();
      case ReplicaRequest.ListKeys unused -> Optional.empty();
    };
  }

  /**
   * Refuses any atomic update in a verified namespace, because its writes carry no signatures, and
   * in the namespace of headers, where it could write a verified map's. Otherwise checks the
   * ballot.
   */
  private static Optional<Refusal> checkUpdate(
      KeySelection selection, RecordVersion ballot, long nowUnixSeconds) {
    Namespace namespace = selection.key().namespace();
    return namespace.isVerified() || namespace.equals(Namespace.OF_MAP_HEADERS)
        ? Optional.of(SignatureCheck.NOT_SIGNED)
        : RequestLimits.OF_REPLICATION.check(
            new Operation.Del(selection.single(), ballot), nowUnixSeconds);
  }

  private static ReplicaStep write(ReplicaRequest.Write request) {
    Operation.Write write = request.operation();
    Optional<StoredRecord> record = write.incoming();
    if (record.isPresent()) {
      return merge(request, write.recordKey(), record.get());
    }
    // A write of version 0 never takes effect. The reference still acknowledges it.
    return write.namespace().isVerified()
        ? new ReplicaStep.Reject(SignatureCheck.NOT_SIGNED)
        : new ReplicaStep.Respond(StorageResponse.of(Answer.Done.INSTANCE));
  }

  private static ReplicaStep merge(ReplicaRequest request, RecordKey key, StoredRecord record) {
    return SignatureCheck.appliesTo(key)
        ? new ReplicaStep.CheckSignature(request, key, record)
        : new ReplicaStep.Commit(request, key, record);
  }
}
