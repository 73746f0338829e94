package network.wcn.domain.replication;

import java.util.Optional;
import java.util.OptionalLong;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.RequestTrailer.Detail;
import org.jspecify.annotations.Nullable;

/**
 * Converts between the replica protocol and the messages that carry it.
 *
 * <p>Every message must be harmless to the reference implementation, which knows only plain
 * operations and ignores trailers. So a Paxos request travels as a read of the record's expiration,
 * and a repair as a plain write. Only this class and the codecs know that.
 *
 * @see "docs/internals/protocol.md#our-extensions"
 */
public final class ReplicaMessages {
  private static final Answer NO_EXPIRATION = new Answer.Expires(Optional.empty());

  /** In a promise, an expiration at time 0 encodes that no map has the record's key. */
  private static final Answer NO_MAP = new Answer.Expires(Optional.of(new Expiration(0)));

  /** How the reference implementation responds to a Paxos request or another extension. */
  public static final StorageResponse NOT_UNDERSTOOD = StorageResponse.of(NO_EXPIRATION);

  /** Says that a replica has committed a key's log. The request travels as a read. */
  public static final StorageResponse COMMITTED =
      StorageResponse.of(new Answer.Decided(Answer.Decided.Outcome.APPLIED, RecordVersion.NONE));

  private ReplicaMessages() {}

  /** Returns the message that carries {@code request}. */
  public static StorageRequest toWire(ReplicaRequest request, long keyspaceVersion) {
    return switch (request) {
      case ReplicaRequest.Read(var read, var metadata) ->
          message(read, keyspaceVersion, metadata.orElse(null));
      case ReplicaRequest.Write(var write, boolean allowsLongLifetime) ->
          message(
              write,
              keyspaceVersion,
              allowsLongLifetime ? new RequestTrailer.LongLifetime() : null);
      case ReplicaRequest.Repair repair ->
          message(
              repair.asWrite(),
              keyspaceVersion,
              new RequestTrailer.Repair(repair.record().header()));
      case ReplicaRequest.Prepare(var key, var ballot) ->
          message(
              new Operation.GetExp(key),
              keyspaceVersion,
              new RequestTrailer.Ballot(ballot, Optional.empty()));
      case ReplicaRequest.Accept(var key, var ballot, var log) ->
          message(
              new Operation.GetExp(key),
              keyspaceVersion,
              new RequestTrailer.Ballot(ballot, Optional.of(log)));
      case ReplicaRequest.Decide(var write, long now) ->
          message(write, keyspaceVersion, new RequestTrailer.Read(Detail.FULL, now));
      case ReplicaRequest.ListKeys(var list, long now) ->
          message(list, keyspaceVersion, new RequestTrailer.Read(Detail.HEADERS, now));
      case ReplicaRequest.ReadKey(var selection, var detail, long now) ->
          message(
              new Operation.ReadKey(selection),
              keyspaceVersion,
              new RequestTrailer.Read(detail, now));
      case ReplicaRequest.PrepareKey(var selection, var ballot, var detail, long millis) ->
          message(
              new Operation.ReadKey(selection),
              keyspaceVersion,
              new RequestTrailer.KeyBallot(
                  ballot, detail, millis, Optional.empty(), /* isChosen= */ false));
      case ReplicaRequest.AcceptKey accept ->
          logMessage(accept, accept.log(), /* isChosen= */ false, keyspaceVersion);
      case ReplicaRequest.CommitKey commit ->
          logMessage(commit, commit.log(), /* isChosen= */ true, keyspaceVersion);
      case ReplicaRequest.DecideKey(var update, long now) ->
          message(update, keyspaceVersion, new RequestTrailer.Read(Detail.HEADERS, now));
      case ReplicaRequest.ScanFields(var map, var filter, var after) ->
          message(
              new Operation.ReadKey(KeySelection.of(map)),
              keyspaceVersion,
              new RequestTrailer.FieldScan(filter, after));
    };
  }

  private static StorageRequest logMessage(
      ReplicaRequest.KeyPaxos step, Bytes log, boolean isChosen, long keyspaceVersion) {
    Detail detail =
        step instanceof ReplicaRequest.AcceptKey accept && accept.completesQuorum()
            ? Detail.FULL
            : Detail.HEADERS;
    return message(
        new Operation.ReadKey(KeySelection.of(step.key())),
        keyspaceVersion,
        new RequestTrailer.KeyBallot(
            step.ballot(), detail, /* viewUnixMillis= */ 0, Optional.of(log), isChosen));
  }

  private static StorageRequest message(
      Operation operation, long keyspaceVersion, @Nullable RequestTrailer trailer) {
    return new StorageRequest(
        operation, OptionalLong.of(keyspaceVersion), Optional.ofNullable(trailer));
  }

  /**
   * Returns what {@code message} asks of a replica, or empty if only a coordinator can serve it.
   */
  public static Optional<ReplicaRequest> fromWire(StorageRequest message) {
    RequestTrailer trailer = message.trailer().orElse(null);
    return switch (message.operation()) {
      case Operation.RecordRead read
          when trailer instanceof RequestTrailer.Ballot(var ballot, var log) ->
          Optional.of(
              log.isPresent()
                  ? new ReplicaRequest.Accept(read.recordKey(), ballot, log.get())
                  : new ReplicaRequest.Prepare(read.recordKey(), ballot));
      case Operation.Read read when trailer instanceof RequestTrailer.Read metadata ->
          Optional.of(new ReplicaRequest.Read(read, Optional.of(metadata)));
      case Operation.Read read -> Optional.of(new ReplicaRequest.Read(read, Optional.empty()));
      case Operation.Write write
          when trailer instanceof RequestTrailer.Repair(var header) && !write.version().isNone() ->
          write
              .incoming()
              .map(
                  plain -> new ReplicaRequest.Repair(write.recordKey(), withHeader(plain, header)));
      case Operation.Write write -> Optional.of(new ReplicaRequest.Write(write, trailer != null));
      case Operation.CompareAndSet write when trailer instanceof RequestTrailer.Read read ->
          Optional.of(new ReplicaRequest.Decide(write, read.nowUnixSeconds()));
      case Operation.ListKeys list when trailer instanceof RequestTrailer.Read read ->
          Optional.of(new ReplicaRequest.ListKeys(list, read.nowUnixSeconds()));
      case Operation.ReadKey(var selection) when trailer instanceof RequestTrailer.Read read ->
          Optional.of(new ReplicaRequest.ReadKey(selection, read.detail(), read.nowUnixSeconds()));
      case Operation.ReadKey(var selection) when trailer instanceof RequestTrailer.KeyBallot step ->
          Optional.of(paxosStep(selection, step));
      case Operation.UpdateKey update when trailer instanceof RequestTrailer.Read read ->
          Optional.of(new ReplicaRequest.DecideKey(update, read.nowUnixSeconds()));
      case Operation.ReadKey(var selection) when trailer instanceof RequestTrailer.FieldScan scan ->
          Optional.of(new ReplicaRequest.ScanFields(selection.key(), scan.filter(), scan.after()));
      case Operation.Extension unused -> Optional.empty();
    };
  }

  private static ReplicaRequest paxosStep(KeySelection selection, RequestTrailer.KeyBallot step) {
    if (step.log().isEmpty()) {
      return new ReplicaRequest.PrepareKey(
          selection, step.number(), step.detail(), step.viewUnixMillis());
    }
    return step.isChosen()
        ? new ReplicaRequest.CommitKey(selection.key(), step.number(), step.log().get())
        : new ReplicaRequest.AcceptKey(
            selection.key(), step.number(), step.log().get(), step.detail() == Detail.FULL);
  }

  /**
   * Returns the record of a repair. A header that contradicts the plain write is ignored, because
   * replicas of the reference see only that write.
   */
  private static StoredRecord withHeader(StoredRecord plain, RecordHeader header) {
    RecordHeader plainHeader = plain.header();
    boolean agrees =
        plainHeader.kind() == header.kind()
            && plainHeader.expirationVersion().equals(header.expirationVersion())
            && (plainHeader.kind() == PayloadKind.TOMBSTONE
                || plainHeader.expiration().equals(header.expiration()));
    // Take Expiration.detail() from the plain write, because the header is sent without it.
    return agrees
        ? new StoredRecord(header.withDetail(plainHeader.expiration().detail()), plain.payload())
        : plain;
  }

  /** Returns whether {@code message} carries a {@link ReplicaRequest.Repair}. */
  public static boolean isRepair(StorageRequest message) {
    return message.trailer().orElse(null) instanceof RequestTrailer.Repair;
  }

  /** Returns whether {@code message} carries a {@link ReplicaRequest.Paxos} request. */
  static boolean isPaxos(StorageRequest message) {
    return message.trailer().orElse(null) instanceof RequestTrailer.Ballot;
  }

  /**
   * Returns the response to a Paxos request.
   *
   * @param lacksMap whether this is a promise from a replica that has no map with the record's key
   */
  public static StorageResponse vote(ReplicaMetadata.Vote vote, boolean lacksMap) {
    return new StorageResponse.Succeeded(lacksMap ? NO_MAP : NO_EXPIRATION, Optional.of(vote));
  }

  /** Returns a promise as {@link #vote} does, with the status of the log of the record's key. */
  public static StorageResponse vote(
      ReplicaMetadata.Vote vote, boolean lacksMap, LogStatus keyLog) {
    return keyLog.equals(LogStatus.NONE)
        ? vote(vote, lacksMap)
        : new StorageResponse.Succeeded(
            lacksMap ? NO_MAP : NO_EXPIRATION,
            Optional.of(new ReplicaMetadata.BesideKeyLog(vote, keyLog)));
  }

  /** Returns the response to a request about a whole key. */
  public static StorageResponse reply(ReplicaMetadata metadata) {
    return new StorageResponse.Succeeded(NO_EXPIRATION, Optional.of(metadata));
  }

  /** Returns whether a {@link #vote} says that no map has the record's key. */
  public static boolean lacksMap(StorageResponse.Succeeded vote) {
    return vote.answer().equals(NO_MAP);
  }
}
