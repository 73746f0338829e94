package network.wcn.domain.replication.conditional;

import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.GuardedWrite;
import network.wcn.domain.replication.ReplicaMetadata.Vote;
import network.wcn.domain.replication.RequestTrailer;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.admission.RequestLimits;

/**
 * The Paxos acceptor of a compare-and-set: one replica's response to a prepare or accept request.
 *
 * <p>The acceptor's state is stored as an ordinary record in the same shard, so migrations,
 * rebuilds and GC handle it like any other. The payload holds the accepted {@link DecisionLog},
 * with its ballot as the version. The version of the expiration is the promised ballot.
 *
 * @param record the key of the record that the compare-and-set targets
 * @param isComplete whether the database still holds every write to the shard that it has
 *     acknowledged
 * @see "docs/use/compare-and-set.md"
 */
public record Acceptor(RecordKey record, RequestTrailer.Ballot ballot, BooleanSupplier isComplete)
    implements GuardedWrite {
  private static final Answer NO_ANSWER = new Answer.Expires(Optional.empty());

  @Override
  public RecordKey key() {
    Bytes rest =
        record instanceof RecordKey.Field field
            ? Bytes.of((byte) 1).concat(field.field())
            : Bytes.of((byte) 0);
    return new RecordKey.Field(
        Namespace.OF_BALLOTS, record.key(), record.namespace().toBytes().concat(rest));
  }

  @Override
  public long sizeBytes() {
    return (long) record.sizeBytes() + ballot.log().map(Bytes::size).orElse(0);
  }

  /** Returns a refusal if the ballot is out of range. */
  public Optional<Refusal> refusal(long nowUnixSeconds) {
    return RequestLimits.OF_REPLICATION.check(
        new Operation.Del(record, ballot.number()), nowUnixSeconds);
  }

  @Override
  public Result decide(Function<RecordKey, Optional<StoredRecord>> stored) {
    boolean votes = isComplete.getAsBoolean();
    Optional<StoredRecord> state = stored.apply(key());
    RecordVersion promised = state.map(own -> own.header().version()).orElse(RecordVersion.NONE);
    RecordVersion number = ballot.number();
    boolean isOutbid =
        ballot.log().isPresent() ? promised.isAfter(number) : !number.isAfter(promised);
    if (isOutbid) {
      return result(
          Optional.empty(), new Vote(promised, votes, Optional.empty(), Optional.empty()));
    }
    Expiration end = new Expiration(number.unixSeconds() + DecisionLog.LIFETIME_SECONDS);
    if (ballot.log().isPresent()) {
      return result(
          Optional.of(StoredRecord.value(ballot.log().get(), end, number)),
          new Vote(RecordVersion.NONE, votes, Optional.empty(), Optional.empty()));
    }
    return result(
        Optional.of(StoredRecord.bareExpiration(end, number)),
        new Vote(
            RecordVersion.NONE, votes, state, stored.apply(record).map(DecisionLog::digestOf)));
  }

  private static Result result(Optional<StoredRecord> incoming, Vote vote) {
    return new Result(incoming, new StorageResponse.Succeeded(NO_ANSWER, Optional.of(vote)));
  }
}
