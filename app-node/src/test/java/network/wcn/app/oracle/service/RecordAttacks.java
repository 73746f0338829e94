package network.wcn.app.oracle.service;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.operation.Condition;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapHeader;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.paxos.KeyLog;
import network.wcn.domain.replication.paxos.KeyLogFormat;

/** The requests with which one member can try to destroy a record at another replica. */
final class RecordAttacks {
  private static final long YEAR_MICROS = 365 * 86_400_000_000L;

  private RecordAttacks() {}

  static List<ReplicaRequest> on(Operation.Set write) {
    RecordKey key = write.recordKey();
    RecordVersion later = new RecordVersion(write.version().micros() + 1_000);
    RecordVersion future = new RecordVersion(later.micros() + YEAR_MICROS);
    Expiration expired = new Expiration(later.unixSeconds() - 1);
    Bytes greater = write.value().concat(Bytes.utf8("!"));
    MapKey map = new MapKey(key.namespace(), key.key());
    StoredRecord cleared =
        new MapHeader(/* isSet= */ false, Expiration.NEVER, later, Optional.empty())
            .toRecord(later);

    List<ReplicaRequest> attacks = new ArrayList<>();
    attacks.addAll(
        waysToStore(key, StoredRecord.value(greater, write.expiration(), write.version())));
    attacks.addAll(waysToStore(key, StoredRecord.value(greater, write.expiration(), later)));
    attacks.addAll(waysToStore(key, StoredRecord.value(write.value(), expired, later)));
    attacks.addAll(waysToStore(key, StoredRecord.tombstone(later)));
    attacks.addAll(waysToStore(MapHeader.keyOf(map), cleared));
    attacks.add(new ReplicaRequest.Repair(key, StoredRecord.tombstone(future)));
    attacks.add(new ReplicaRequest.Repair(key, StoredRecord.bareExpiration(expired, later)));
    attacks.add(
        new ReplicaRequest.Write(
            new Operation.SetExp(key, expired, later), /* allowsLongLifetime= */ false));
    attacks.add(new ReplicaRequest.Prepare(key, future));
    attacks.add(new ReplicaRequest.Accept(key, future, greater));
    return attacks;
  }

  private static List<ReplicaRequest> waysToStore(RecordKey key, StoredRecord record) {
    var repair = new ReplicaRequest.Repair(key, record);
    RecordVersion version = record.header().version();
    // A log names only the field, which the replica then looks up in the request's namespace.
    RecordKey logged =
        key instanceof RecordKey.Field field
            ? new RecordKey.Field(Namespace.SHARED, key.key(), field.field())
            : key;
    var log =
        new KeyLog(
            Map.of(logged, record),
            version,
            version,
            List.of(),
            RecordVersion.NONE,
            Optional.empty());
    return List.of(
        repair,
        new ReplicaRequest.Write(repair.asWrite(), /* allowsLongLifetime= */ true),
        new ReplicaRequest.Decide(
            new Operation.Conditional(repair.asWrite(), Condition.ABSENT, 1),
            version.unixSeconds()),
        new ReplicaRequest.CommitKey(
            new MapKey(key.namespace(), key.key()),
            KeyLog.ballotFrom(version),
            KeyLogFormat.encode(log)));
  }
}
