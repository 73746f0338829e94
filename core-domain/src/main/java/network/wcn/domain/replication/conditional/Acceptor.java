package network.wcn.domain.replication.conditional;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.GuardedWrite;
import network.wcn.domain.replication.ReplicaMetadata.Vote;
import network.wcn.domain.replication.RequestTrailer;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.admission.RequestLimits;
import network.wcn.domain.replication.reads.ExactExpiry;
import network.wcn.domain.replication.reads.StorageReads;

/**
 * The Paxos acceptor of a compare-and-set: one replica's response to a prepare or accept request.
 *
 * <p>The acceptor's state is stored as an ordinary record in the same shard, so migrations,
 * rebuilds and GC handle it like any other. The payload holds the accepted {@link DecisionLog},
 * with its ballot as the version. The version of the expiration is the promised ballot.
 *
 * @param record the key of the record that the compare-and-set targets
 * @param clockUnixMillis the database's time
 * @see "docs/use/compare-and-set.md"
 */
public record Acceptor(
    RecordKey record, RequestTrailer.Ballot ballot, StorageReads database, long clockUnixMillis)
    implements GuardedWrite {
  private static final Answer NO_ANSWER = new Answer.Expires(Optional.empty());

  /** The plain answer that goes with a promise if the replica has no map with the record's key. */
  public static final Answer NO_MAP = new Answer.Expires(Optional.of(new Expiration(0)));

  /** With more dead fields, the replica does not find out whether there is a map. */
  private static final int MAX_FIELDS_PASSED = 64;

  /** Returns the key of the acceptor's state for {@code record}. */
  static RecordKey stateKey(RecordKey record) {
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
    boolean votes = database.isComplete(record);
    Optional<StoredRecord> state = stored.apply(stateKey(record));
    RecordVersion promised = state.map(own -> own.header().version()).orElse(RecordVersion.NONE);
    RecordVersion number = ballot.number();
    boolean isOutbid =
        ballot.log().isPresent() ? promised.isAfter(number) : !number.isAfter(promised);
    if (isOutbid) {
      return result(
          Map.of(), NO_ANSWER, new Vote(promised, votes, Optional.empty(), Optional.empty()));
    }
    if (ballot.log().isPresent()) {
      return result(
          Map.of(
              stateKey(record),
              StoredRecord.value(ballot.log().get(), expirationOf(number), number)),
          NO_ANSWER,
          new Vote(RecordVersion.NONE, votes, Optional.empty(), Optional.empty()));
    }
    ExactExpiry now = new ExactExpiry(database.records(), clockUnixMillis / 1_000, clockUnixMillis);
    Observed own = observe(record, stored.apply(record), now);
    return result(
        Map.of(stateKey(record), StoredRecord.bareExpiration(expirationOf(number), number)),
        own.lacksMap() ? NO_MAP : NO_ANSWER,
        new Vote(RecordVersion.NONE, votes, state, own.digest()));
  }

  static Expiration expirationOf(RecordVersion ballot) {
    return new Expiration(ballot.unixSeconds() + DecisionLog.LIFETIME_SECONDS);
  }

  /** Returns what this replica alone shows. It looks for a map only if the record is absent. */
  public static Observed observe(RecordKey key, Optional<StoredRecord> stored, ExactExpiry now) {
    Optional<StoredRecord> digest = stored.map(now::shown).map(DecisionLog::digestOf);
    boolean lacksMap =
        key instanceof RecordKey.Single
            && digest.stream().noneMatch(record -> record.isLive(now.nowUnixSeconds()))
            && lacksMap(new MapKey(key.namespace(), key.key()), now);
    return new Observed(digest, lacksMap, /* keepsTwoVersions= */ true);
  }

  private static boolean lacksMap(MapKey map, ExactExpiry now) {
    List<Boolean> areDead = new ArrayList<>();
    now.visitMap(
        map,
        Optional.empty(),
        (_, header, _, _) -> {
          // A TTL change may have extended a value that only other replicas hold.
          boolean isDeleted =
              header.kind() == PayloadKind.TOMBSTONE
                  && header.version().equals(header.payloadVersion());
          areDead.add(
              areDead.size() < MAX_FIELDS_PASSED
                  && (isDeleted || header.expiration().isPast(now.nowUnixSeconds())));
          return areDead.getLast();
        });
    return !areDead.contains(false);
  }

  private static Result result(Map<RecordKey, StoredRecord> incoming, Answer answer, Vote vote) {
    return new Result(incoming, new StorageResponse.Succeeded(answer, Optional.of(vote)));
  }
}
