package network.wcn.domain.direct;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.direct.DirectRights.Verdict;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.ContractMigration;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.KeyspaceSpec;
import network.wcn.domain.membership.ViewFixture;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.RequestTrailer;
import network.wcn.domain.replication.RequestTrailer.Detail;
import network.wcn.domain.replication.RequestTrailer.Scope;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.admission.RequestLimits;
import network.wcn.domain.verified.Owners;
import org.junit.jupiter.api.Test;

/** Checks that a replica does for a client only what a coordinator would do on its word. */
class DirectRightsTest {
  private static final long NOW = 1_800_000_000;
  private static final long HOUR = 3_600;
  private static final Namespace OWN = new Namespace(ViewFixture.id(1), 1);
  private static final Bytes VALUE = Bytes.utf8("value");
  private static final RecordKey KEY = new RecordKey.Single(OWN, Bytes.utf8("key"));
  private static final Operation.Get GET = new Operation.Get(KEY);
  private static final Operation.Set SET = set(NOW, NOW + HOUR);

  private ClusterView view = ViewFixture.view(ViewFixture.sixOperators());
  private OperatorId replica = ViewFixture.id(3);
  private OptionalLong keyspaceVersion = OptionalLong.of(0);
  private long migrationId;
  private boolean isClockWrong;

  private static RecordVersion version(long unixSeconds) {
    return new RecordVersion(unixSeconds * 1_000_000);
  }

  private static Operation.Set set(long writtenAt, long expiresAt) {
    return new Operation.Set(KEY, VALUE, new Expiration(expiresAt), version(writtenAt));
  }

  private static RequestTrailer at(long unixSeconds, Scope scope) {
    return new RequestTrailer.Read(Detail.FULL, unixSeconds, scope);
  }

  private static RequestTrailer repairOf(Operation.Write write) {
    return new RequestTrailer.Repair(write.incoming().orElseThrow().header());
  }

  private StorageRequest request(Operation operation, RequestTrailer... trailer) {
    return new StorageRequest(operation, keyspaceVersion, Stream.of(trailer).findFirst());
  }

  private Verdict check(Operation operation, RequestTrailer... trailer) {
    DirectRequest direct = new DirectRequest(replica, migrationId, request(operation, trailer));
    return DirectRights.check(view, direct, OWN::equals, isClockWrong, NOW * 1_000_000_000);
  }

  private static void assertRefused(DirectRefusal reason, Verdict verdict) {
    assertEquals(new Verdict.Refuse(reason), verdict);
  }

  /** Lets migration {@code id} run since a minute: slot 5 replaces slot 0. */
  private void migrate(long id) {
    migrate(id, NOW - 60);
  }

  private void migrate(long id, long startedAt) {
    ContractView before = ViewFixture.sixOperators();
    KeyspaceSpec target = ViewFixture.spec(List.of(1, 2, 3, 4, 5));
    view =
        ViewFixture.view(
            new ContractView(
                before.owner(),
                before.settings(),
                before.operatorSlots(),
                List.of(before.keyspaceInForce(), target),
                1,
                new ContractMigration(id, startedAt, 0, target.operators()),
                Optional.empty(),
                BigInteger.TWO));
  }

  @Test
  void ordinaryReadsAndWritesAreServed() {
    Operation del = new Operation.Del(KEY, version(NOW));
    RequestTrailer now = at(NOW, Scope.LIVE);

    assertEquals(new Verdict.Serve(2, request(SET)), check(SET));
    assertEquals(new Verdict.Serve(2, request(del)), check(del));
    assertEquals(new Verdict.Serve(2, request(GET, now)), check(GET, now));
  }

  @Test
  void anotherNamespaceIsRefusedAlsoForARepair() {
    Namespace other = new Namespace(OWN.operator(), 2);
    Operation.Del del = new Operation.Del(other, KEY.key(), version(NOW - 48 * HOUR));

    assertRefused(DirectRefusal.NAMESPACE, check(del, repairOf(del)));
    assertRefused(
        DirectRefusal.NAMESPACE, check(new Operation.Get(other, KEY.key()), at(NOW, Scope.LIVE)));
    assertEquals(Optional.empty(), DirectRights.repairAfter(DirectRefusal.NAMESPACE, del));
  }

  @Test
  void versionsAndLifetimesHaveTheLimitsOfACoordinator() {
    assertInstanceOf(Verdict.Serve.class, check(set(NOW + 120, NOW + HOUR)));
    assertRefused(DirectRefusal.LIMITS, check(set(NOW + 121, NOW + HOUR)));
    assertInstanceOf(Verdict.Serve.class, check(set(NOW - 22 * HOUR, NOW + HOUR)));
    assertRefused(DirectRefusal.LIMITS, check(set(NOW - 22 * HOUR - 1, NOW + HOUR)));
    assertRefused(DirectRefusal.LIMITS, check(set(NOW, NOW + 31 * 24 * HOUR)));
  }

  @Test
  void aRecordThatIsTooLargeIsRefused() {
    Bytes large = Bytes.wrap(new byte[RequestLimits.MAX_RECORD_BYTES + 1]);

    assertRefused(
        DirectRefusal.LIMITS,
        check(new Operation.Set(KEY, large, SET.expiration(), SET.version())));
    assertRefused(DirectRefusal.LIMITS, check(new Operation.Get(OWN, large), at(NOW, Scope.LIVE)));
  }

  @Test
  void anExpirationIsNeverChangedSinceThatCouldReviveARecord() {
    Operation.SetExp change = new Operation.SetExp(KEY, SET.expiration(), SET.version());

    assertRefused(DirectRefusal.SET_EXP, check(change));
    assertRefused(DirectRefusal.REPAIR, check(change, repairOf(change)));
  }

  @Test
  void aRepairThatEqualsAnOrdinaryWriteIsPassedOnAsOne() {
    assertEquals(new Verdict.Serve(2, request(SET)), check(SET, repairOf(SET)));
  }

  @Test
  void aRepairWithAnOldOrFutureVersionIsLeftToTheNode() {
    Operation.Set old = set(NOW - 48 * HOUR, NOW + HOUR);
    Operation.Set early = set(NOW + 170, NOW + HOUR);

    assertRefused(DirectRefusal.REPAIR, check(old, repairOf(old)));
    assertRefused(DirectRefusal.REPAIR, check(early, repairOf(early)));
    assertEquals(
        Optional.of(new Operation.Get(KEY)), DirectRights.repairAfter(DirectRefusal.REPAIR, old));
  }

  @Test
  void aRepairCannotHideAnOldValueVersionBehindANewExpiration() {
    RecordHeader header =
        new RecordHeader(
            PayloadKind.VALUE, version(NOW - 48 * HOUR), SET.expiration(), SET.version());

    assertRefused(DirectRefusal.REPAIR, check(SET, new RequestTrailer.Repair(header)));
  }

  @Test
  void aRepairCannotGiveATombstoneAnExpirationThatKeepsAValueAlive() {
    RecordHeader header =
        new RecordHeader(
            PayloadKind.TOMBSTONE, version(NOW - HOUR), SET.expiration(), version(NOW));

    assertRefused(
        DirectRefusal.REPAIR,
        check(new Operation.Del(KEY, version(NOW)), new RequestTrailer.Repair(header)));
  }

  @Test
  void aReadCannotLookIntoThePastOrTheFuture() {
    assertInstanceOf(Verdict.Serve.class, check(GET, at(NOW - 5, Scope.LIVE)));
    assertRefused(DirectRefusal.READ_TIME, check(GET, at(NOW - 6, Scope.LIVE)));
    assertRefused(DirectRefusal.READ_TIME, check(GET, at(NOW + 6, Scope.LIVE)));
    assertRefused(DirectRefusal.READ_TIME, check(GET, at(Long.MIN_VALUE + NOW, Scope.LIVE)));
    assertRefused(DirectRefusal.READ_TIME, check(GET));
  }

  @Test
  void aMapIsReadInBoundedPartsAtTheReplicasTime() {
    Operation count = new Operation.HCard(OWN, KEY.key());
    Operation scan = new Operation.HScan(OWN, KEY.key(), 10, Optional.empty());
    var segment =
        new RequestTrailer.Page(
            RequestTrailer.Detail.DIGEST,
            /* isCount= */ true,
            /* listsDead= */ false,
            OptionalLong.empty());
    var earlier =
        new RequestTrailer.Page(
            RequestTrailer.Detail.FULL,
            /* isCount= */ false,
            /* listsDead= */ false,
            OptionalLong.of(1));

    assertInstanceOf(Verdict.Serve.class, check(count, segment));
    assertInstanceOf(Verdict.Serve.class, check(scan, at(NOW, Scope.LIVE)));
    assertRefused(DirectRefusal.SCOPE, check(count, at(NOW, Scope.LIVE)));
    assertRefused(DirectRefusal.READ_TIME, check(scan, earlier));
  }

  @Test
  void anAnswerWithAnExpiredValueIsWithheld() {
    StorageRequest whole = request(GET, at(NOW, Scope.ALL));
    Optional<RecordHeader> header = set(NOW - 9, NOW - 1).incoming().map(StoredRecord::header);
    Function<Optional<Bytes>, StorageResponse> hiding =
        payload ->
            new StorageResponse.Succeeded(
                new Answer.Found(Optional.empty()),
                Optional.of(new ReplicaMetadata.OfRecord(header, payload)));

    assertEquals(
        Optional.of(DirectRefusal.EXPIRED_VALUE),
        DirectRights.refusalOfAnswer(whole, hiding.apply(Optional.of(VALUE))));
    assertEquals(
        Optional.empty(), DirectRights.refusalOfAnswer(whole, hiding.apply(Optional.empty())));
  }

  @Test
  void anOperatorThatDoesNotHoldTheKeyStoresNothing() {
    replica = ViewFixture.id(6);
    assertRefused(DirectRefusal.NOT_A_REPLICA, check(SET));

    replica = ViewFixture.id(99);
    assertRefused(DirectRefusal.NOT_A_REPLICA, check(SET));
  }

  @Test
  void aJoinerIsCalledWithTheMigrationsKeyspaceOnly() {
    migrate(1);
    migrationId = 1;
    replica = ViewFixture.id(6);
    assertRefused(DirectRefusal.KEYSPACE, check(SET));

    keyspaceVersion = OptionalLong.empty();
    assertRefused(DirectRefusal.KEYSPACE, check(SET));

    keyspaceVersion = OptionalLong.of(1);
    assertEquals(new Verdict.Serve(5, request(SET)), check(SET));
  }

  @Test
  void theViewOfAnAbortedMigrationDoesNotPassForThatOfTheNext() {
    migrate(2);
    migrationId = 1;
    keyspaceVersion = OptionalLong.of(1);

    assertRefused(DirectRefusal.KEYSPACE, check(SET));
  }

  @Test
  void aClientMayMissTheStartOfAMigrationUntilItTakesEffect() {
    migrationId = 1;
    migrate(2, NOW - 1);
    assertEquals(new Verdict.Serve(2, request(SET)), check(SET));

    migrate(2, NOW - 60);
    assertRefused(DirectRefusal.KEYSPACE, check(SET));
  }

  /** Its version may be that of an aborted migration. */
  @Test
  void aClientThatHasMissedTwoMigrationsIsRefusedAtOnce() {
    migrationId = 1;
    migrate(3, NOW - 1);

    assertRefused(DirectRefusal.KEYSPACE, check(SET));
  }

  @Test
  void aNodeWhoseClockIsWrongJudgesNothing() {
    isClockWrong = true;

    assertRefused(DirectRefusal.CLOCK, check(SET));
  }

  @Test
  void inAVerifiedNamespaceAClientWritesBackOldRecordsAndReadsAtLength() {
    RecordKey key = new RecordKey.Single(Owners.OWNER.namespace(), KEY.key());
    Function<StorageRequest, Verdict> check =
        request ->
            DirectRights.check(
                view,
                new DirectRequest(replica, 0, request),
                _ -> true,
                false,
                NOW * 1_000_000_000);
    Operation old = new Operation.Set(key, VALUE, SET.expiration(), version(NOW - 500 * HOUR));
    Operation early = new Operation.Set(key, VALUE, SET.expiration(), version(NOW + HOUR));

    assertInstanceOf(Verdict.Serve.class, check.apply(request(old)));
    assertInstanceOf(
        Verdict.Serve.class,
        check.apply(request(new Operation.Get(key), at(NOW - 60, Scope.LIVE))));
    assertRefused(DirectRefusal.LIMITS, check.apply(request(early)));
  }

  @Test
  void aReadMayBeFiveSecondsAhead() {
    assertInstanceOf(Verdict.Serve.class, check(GET, at(NOW + 5, Scope.LIVE)));
  }

  @Test
  void aReadOfLiveValuesRevealsNoExpiredOne() {
    assertFalse(DirectRights.mayRevealExpiredValue(request(GET, at(NOW, Scope.LIVE))));
  }

  @Test
  void anOperatorOfNeitherKeyspaceServesNothingDuringAMigration() {
    view = ViewFixture.inMigrationWithASeventhOperator();
    keyspaceVersion = OptionalLong.of(1);
    migrationId = 1;
    assertInstanceOf(Verdict.Serve.class, check(SET));

    replica = ViewFixture.id(7);

    assertInstanceOf(Verdict.Refuse.class, check(SET));
  }
}
