package network.wcn.domain.verified;

import static network.wcn.domain.verified.Owners.OWNER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.ViewFixture;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.GuardedWrite;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.admission.RequestLimits;
import network.wcn.domain.replication.coordination.CoordinatorEffect;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plays single operations against five replicas, of which the first may lie. */
class VerifiedCoordinationTest {
  private static final long NOW = 1_800_000_000;
  private static final long DAY = 86_400;
  private static final ClusterView VIEW =
      ViewFixture.view(ViewFixture.withVerifiedNamespaces(ViewFixture.sixOperators()));
  private static final MapKey MAP = new MapKey(OWNER.namespace(), Bytes.utf8("map"));
  private static final RecordKey KEY = field(0);
  private static final int LIAR = 0;
  private static final ReplicaReply DOWN = new ReplicaReply.Failed(ReplicaReply.Reason.UNREACHABLE);
  private static final ReplicaReply REFILLING =
      new ReplicaReply.Answered(StorageResponse.of(Refusal.refilling()));

  private final List<NavigableMap<Bytes, StoredRecord>> stores =
      Stream.<NavigableMap<Bytes, StoredRecord>>generate(TreeMap::new).limit(5).toList();
  private final Map<Integer, Function<Operation, ReplicaReply>> faulty = new HashMap<>();
  private final List<Operation> sent = new ArrayList<>();

  private static RecordKey.Field field(int number) {
    return MAP.field(Bytes.of((byte) number));
  }

  private static RecordVersion secondsAgo(long seconds) {
    return new RecordVersion((NOW - seconds) * 1_000_000);
  }

  private static Operation.Set set(RecordKey key, String value, long ageSeconds, long ttlSeconds) {
    Expiration expiration = new Expiration(NOW - ageSeconds + ttlSeconds);
    return new Operation.Set(key, Bytes.utf8(value), expiration, secondsAgo(ageSeconds));
  }

  private static ReplicaReply reply(Answer answer) {
    return new ReplicaReply.Answered(StorageResponse.of(answer));
  }

  private void store(SignedRecord record, int... replicas) {
    StoredRecord stored = record.toWrite().incoming().orElseThrow();
    IntStream.of(replicas)
        .forEach(
            replica -> stores.get(replica).merge(name(record.key()), stored, StoredRecord::merge));
  }

  private ReplicaReply serve(int replica, Operation operation) {
    NavigableMap<Bytes, StoredRecord> store = stores.get(replica);
    return switch (operation) {
      case Operation.Set set -> {
        GuardedWrite.Result result =
            new SignedWrite(set.recordKey(), set.incoming().orElseThrow())
                .decide(Optional.ofNullable(store.get(name(set.recordKey()))));
        result
            .incoming()
            .forEach((key, record) -> store.merge(name(key), record, StoredRecord::merge));
        yield new ReplicaReply.Answered(result.response());
      }
      case Operation.Get get ->
          reply(
              new Answer.Found(
                  Optional.ofNullable(store.get(name(get.recordKey())))
                      .flatMap(record -> LiveRecord.of(record, NOW))));
      case Operation.HScan scan -> {
        Map<Bytes, StoredRecord> rest = store.tailMap(scan.cursor().orElse(Bytes.empty()), false);
        List<MapEntry> entries =
            rest.entrySet().stream()
                .limit(scan.count())
                .map(e -> new MapEntry(e.getKey(), LiveRecord.of(e.getValue(), NOW).orElseThrow()))
                .toList();
        yield reply(new Answer.Page(new MapPage(entries, rest.size() > entries.size())));
      }
      default -> throw new AssertionError("replicas are never sent " + operation);
    };
  }

  private static Bytes name(RecordKey key) {
    return ((RecordKey.Field) key).field();
  }

  private StorageResponse run(Operation operation) {
    return run(new VerifiedCoordination(operation, OWNER, VIEW, NOW * 1_000_000_000));
  }

  /** Replies come in the order of their calls, the liar's first; timers never end. */
  private StorageResponse run(VerifiedCoordination machine) {
    List<CoordinatorEffect> effects = new ArrayList<>(machine.begin());
    while (true) {
      effects.sort(
          Comparator.comparing(
              effect -> effect instanceof CoordinatorEffect.Ask ask && ask.replica() != LIAR));
      switch (effects.removeFirst()) {
        case CoordinatorEffect.Answer(StorageResponse response) -> {
          return response;
        }
        case CoordinatorEffect.Ask ask -> {
          Operation asked = ask.message().operation();
          sent.add(asked);
          ReplicaReply reply =
              faulty
                  .getOrDefault(ask.replica(), operation -> serve(ask.replica(), operation))
                  .apply(asked);
          effects.addAll(machine.onReply(ask.call(), reply));
        }
        case CoordinatorEffect.WakeAfter _ -> {}
      }
    }
  }

  private Optional<String> get() {
    StorageResponse.Succeeded response = (StorageResponse.Succeeded) run(new Operation.Get(KEY));
    return ((Answer.Found) response.answer()).record().map(record -> record.value().toUtf8());
  }

  private static Refusal refusal(StorageResponse response) {
    return assertInstanceOf(StorageResponse.Refused.class, response).refusal();
  }

  private static void assertSays(String expected, Refusal refusal) {
    assertTrue(refusal.message().orElseThrow().contains(expected), refusal::toString);
  }

  @Test
  void aWriteNeedsFourReplicasAndNamesThoseThatFailed() {
    faulty.put(1, _ -> DOWN);
    assertEquals(StorageResponse.of(Answer.Done.INSTANCE), run(set(KEY, "one", 2, DAY)));

    faulty.put(2, _ -> reply(Answer.Done.INSTANCE));
    Refusal refusal = refusal(run(set(KEY, "two", 1, DAY)));

    assertTrue(refusal.isRetryable());
    assertSays(ViewFixture.id(2) + " is not connected", refusal);
    assertSays(ViewFixture.id(3) + " has a database of the reference", refusal);
  }

  @Test
  void oneReplicaCannotMakeARefusalFinal() {
    ReplicaReply invalid = new ReplicaReply.Answered(StorageResponse.of(Refusal.invalid("no")));
    faulty.put(LIAR, _ -> invalid);
    faulty.put(1, _ -> DOWN);
    assertTrue(refusal(run(set(KEY, "one", 1, DAY))).isRetryable());

    faulty.put(1, _ -> invalid);
    assertFalse(refusal(run(set(KEY, "one", 1, DAY))).isRetryable());
  }

  @Test
  void aWriteThatThreeReplicasShowIsWrittenBackBeforeItIsAnswered() {
    store(OWNER.sign(set(KEY, "half finished", 1, DAY)), LIAR, 1, 2);

    assertEquals(Optional.of("half finished"), get());
    assertEquals(4, stores.stream().filter(store -> !store.isEmpty()).count());
  }

  @Test
  void theFifthAnswerSavesTheWriteBack() {
    store(OWNER.sign(set(KEY, "hidden by the liar", 1, DAY)), 1, 2, 3, 4);

    assertEquals(Optional.of("hidden by the liar"), get());
    assertTrue(sent.stream().allMatch(Operation.Get.class::isInstance));
  }

  @Test
  void aForgedRecordLosesAndNamesItsSender() {
    store(OWNER.sign(set(KEY, "true", 9, DAY)), 1, 2, 3, 4);
    store(Owners.STRANGER.sign(set(KEY, "forged", 1, DAY)), LIAR);
    VerifiedCoordination machine =
        new VerifiedCoordination(new Operation.Get(KEY), OWNER, VIEW, NOW * 1_000_000_000);

    var _ = run(machine);

    assertEquals(Set.of(ViewFixture.id(LIAR + 1)), machine.forgers());
    assertEquals(Optional.of("true"), get());
  }

  @Test
  void aValueStaysGoneWeeksAfterAShortLivedOneHasReplacedIt() {
    store(OWNER.sign(set(KEY, "replayed", 20 * DAY, 30 * DAY)), LIAR, 1);
    store(OWNER.sign(set(KEY, "short-lived", 19 * DAY, 60)), 2, 3, 4);

    assertEquals(Optional.empty(), get());
  }

  @Test
  void aRecordThatReplicasKeepNoLongerIsNotWrittenBack() {
    Operation.Set ancient = OWNER.sign(set(KEY, "replayed", 31 * DAY, 30 * DAY)).toWrite();
    LiveRecord shown = new LiveRecord(ancient.value(), ancient.expiration(), ancient.version());
    faulty.put(LIAR, _ -> reply(new Answer.Found(Optional.of(shown))));

    assertEquals(Optional.empty(), get());
    assertTrue(sent.stream().allMatch(Operation.Get.class::isInstance));
  }

  @Test
  void aChangeOfTheExpirationNeverUndoesADeletionThatItDidNotSee() {
    store(OWNER.sign(set(KEY, "value", 9, DAY)), 0, 1, 2, 3, 4);
    Expiration later = new Expiration(NOW + 2 * DAY);

    var _ = run(new Operation.SetExp(KEY, later, secondsAgo(1)));
    assertEquals(
        StorageResponse.of(new Answer.Expires(Optional.of(later))), run(new Operation.GetExp(KEY)));

    store(OWNER.sign(new Operation.Del(KEY, secondsAgo(5))), 1, 2, 3);
    assertEquals(Optional.empty(), get());
  }

  @Test
  void aChangeOfTheExpirationRevivesNothingAndEndsAfterThirtyDays() {
    store(OWNER.sign(set(KEY, "expired", 9, 1)), 0, 1, 2, 3, 4);
    store(OWNER.sign(set(field(1), "old", 29 * DAY, 30 * DAY)), 0, 1, 2, 3, 4);
    Expiration later = new Expiration(NOW + 2 * DAY);

    var _ = run(new Operation.SetExp(KEY, later, secondsAgo(0)));
    Refusal refusal = refusal(run(new Operation.SetExp(field(1), later, secondsAgo(0))));

    assertEquals(Optional.empty(), get());
    assertTrue(refusal.isInvalid());
    assertSays("write it again", refusal);
  }

  @Test
  void aLiarHidesNoFieldFromACountAndEndsNoMap() {
    for (int i = 0; i < 100; i++) {
      store(OWNER.sign(set(field(i), "value", 9, DAY)), 2, 3, 4);
    }
    store(OWNER.sign(new Operation.Del(field(7), secondsAgo(1))), 1, 2, 3);
    faulty.put(LIAR, _ -> reply(new Answer.Page(new MapPage(List.of(), false))));

    assertEquals(StorageResponse.of(new Answer.Cardinality(99)), run(new Operation.HCard(MAP)));
  }

  @Test
  void aPageReachesPastDeletedFieldsAndKnowsWhetherALiveOneFollows() {
    for (int i = 0; i < 50; i++) {
      store(OWNER.sign(new Operation.Del(field(i), secondsAgo(9))), 0, 1, 2, 3, 4);
    }
    store(OWNER.sign(set(field(30), "only", 1, DAY)), 0, 1, 2, 3, 4);

    StorageResponse response = run(new Operation.HScan(MAP, 1, Optional.empty()));

    LiveRecord only =
        new LiveRecord(Bytes.utf8("only"), new Expiration(NOW - 1 + DAY), secondsAgo(1));
    MapPage page = new MapPage(List.of(new MapEntry(field(30).field(), only)), false);
    assertEquals(StorageResponse.of(new Answer.Page(page)), response);
  }

  @Test
  void aValueHasToFitWithItsEnvelope() {
    Bytes value = Bytes.wrap(new byte[RequestLimits.MAX_RECORD_BYTES - KEY.sizeBytes()]);

    StorageResponse response =
        run(new Operation.Set(KEY, value, new Expiration(NOW + 1), secondsAgo(0)));

    assertTrue(refusal(response).isInvalid());
    assertEquals(List.of(), sent);
  }

  @Test
  void theOwnerOfTheNetworkHasToAllowVerifiedNamespaces() {
    ClusterView plain = ViewFixture.view(ViewFixture.sixOperators());

    Refusal refusal =
        refusal(run(new VerifiedCoordination(new Operation.Get(KEY), OWNER, plain, 0)));

    assertSays("--verified-namespaces true", refusal);
    assertEquals(List.of(), sent);
  }

  @Test
  void threeReplicasAreTooFew() {
    Refusal refusal =
        VerifiedCoordination.refusalOf(ViewFixture.verifiedWithThreeReplicas()).orElseThrow();

    assertSays("needs five replicas", refusal);
  }

  @Test
  void aMigrationHasToKeepFiveReplicas() {
    assertEquals(
        Optional.empty(), VerifiedCoordination.refusalOf(ViewFixture.verifiedInMigration()));
    assertSays(
        "needs five replicas",
        VerifiedCoordination.refusalOf(ViewFixture.verifiedOnTheWayToThreeReplicas())
            .orElseThrow());
  }

  @Test
  void aDeletionRemovesAValue() {
    var _ = run(set(KEY, "value", 9, DAY));

    assertEquals(
        StorageResponse.of(Answer.Done.INSTANCE), run(new Operation.Del(KEY, secondsAgo(1))));
    assertEquals(Optional.empty(), get());
  }

  @Test
  void theNewerVersionWinsWhateverTheBytes() {
    store(OWNER.sign(set(KEY, "z", 9, DAY)), LIAR, 1);
    store(OWNER.sign(set(KEY, "a", 1, DAY)), 2, 3, 4);

    assertEquals(Optional.of("a"), get());
  }

  @Test
  void ofOneVersionADeletionBeatsAValue() {
    store(OWNER.sign(set(KEY, "value", 1, DAY)), LIAR, 1);
    store(OWNER.sign(new Operation.Del(KEY, secondsAgo(1))), 2, 3, 4);

    assertEquals(Optional.empty(), get());
  }

  @Test
  void anExpirationCanMoveToExactlyThirtyDaysAfterTheWrite() {
    store(OWNER.sign(set(KEY, "value", DAY, 2 * DAY)), 0, 1, 2, 3, 4);
    Expiration latest = new Expiration(NOW + 29 * DAY);

    assertEquals(
        StorageResponse.of(Answer.Done.INSTANCE),
        run(new Operation.SetExp(KEY, latest, secondsAgo(0))));
  }

  @Test
  void aJoinerThatHasLostItsDataCountsAsFaulty() {
    store(OWNER.sign(set(KEY, "value", 9, DAY)), 0, 1, 2, 3, 4);
    faulty.put(1, _ -> DOWN);
    faulty.put(
        5,
        operation ->
            operation instanceof Operation.Get
                ? REFILLING
                : new ReplicaReply.Answered(SignatureCheck.STORED));

    StorageResponse response =
        run(
            new VerifiedCoordination(
                new Operation.GetExp(KEY),
                OWNER,
                ViewFixture.verifiedInMigration(),
                NOW * 1_000_000_000));

    assertInstanceOf(StorageResponse.Refused.class, response);
  }

  @Test
  void aHolderThatRefillsDoesNotCountAsEmpty() {
    faulty.put(1, _ -> DOWN);
    faulty.put(2, _ -> REFILLING);

    assertSays(
        ViewFixture.id(3) + " refused: NETWORK: refilling", refusal(run(new Operation.Get(KEY))));
  }

  @Test
  void aReplicasReasonIsShortenedAndCannotControlATerminal() {
    Refusal hostile = Refusal.internal("\033[2J" + "x".repeat(1_000));
    faulty.put(LIAR, _ -> new ReplicaReply.Answered(StorageResponse.of(hostile)));
    faulty.put(1, _ -> DOWN);

    assertSays(
        "refused:  [2J" + "x".repeat(116) + "; operator", refusal(run(new Operation.Get(KEY))));
  }

  /** A page of one field asks the replicas for two. */
  @ParameterizedTest
  @CsvSource({"'',true", "3,true", "4 5 6,false"})
  void aPageThatLeadsNowhereOrIsTooLongExcludesItsSender(String fields, boolean hasNext) {
    List<MapEntry> entries = new ArrayList<>();
    for (String number : fields.isEmpty() ? new String[0] : fields.split(" ", -1)) {
      RecordKey.Field key = field(Integer.parseInt(number));
      StoredRecord signed =
          OWNER.sign(set(key, "value", 9, DAY)).toWrite().incoming().orElseThrow();
      entries.add(new MapEntry(key.field(), LiveRecord.of(signed, NOW).orElseThrow()));
    }
    faulty.put(LIAR, _ -> reply(new Answer.Page(new MapPage(entries, hasNext))));
    faulty.put(1, _ -> DOWN);

    Refusal refusal = refusal(run(new Operation.HScan(MAP, 1, Optional.of(field(3).field()))));

    assertSays(ViewFixture.id(LIAR + 1) + " sent an answer that does not fit", refusal);
  }

  @Test
  void aLiarThatEndsTheMapEarlySettlesNothingThatOthersHaveYetToList() {
    for (int i = 0; i < 10; i++) {
      store(OWNER.sign(new Operation.Del(field(i), secondsAgo(9))), 1, 2, 3, 4);
    }
    store(OWNER.sign(set(field(10), "last", 1, DAY)), 1, 2, 3, 4);

    assertEquals(List.of(field(10).field()), fieldsOf(scan(1)));
  }

  @Test
  void pagesOfDeadFieldsGrowSoThatFewCallsPassThem() {
    for (int i = 0; i < 100; i++) {
      store(OWNER.sign(new Operation.Del(field(i), secondsAgo(9))), 0, 1, 2, 3, 4);
    }

    assertEquals(new MapPage(List.of(), false), scan(1));
    assertThat(sent).hasSizeLessThan(100);
  }

  @Test
  void aFullPageIsAnsweredWithoutReadingOn() {
    for (int i = 0; i < 20; i++) {
      store(OWNER.sign(set(field(i), "value", 9, DAY)), 0, 1, 2, 3, 4);
    }

    MapPage page = scan(2);

    assertEquals(List.of(field(0).field(), field(1).field()), fieldsOf(page));
    assertTrue(page.hasNext());
    assertThat(sent).hasSizeLessThanOrEqualTo(5);
  }

  @Test
  void aWriteBackWaitsFiftyMillisecondsForTheFifthReplica() {
    store(OWNER.sign(set(KEY, "half finished", 1, DAY)), 0, 1, 2);
    var machine =
        new VerifiedCoordination(new Operation.Get(KEY), OWNER, VIEW, NOW * 1_000_000_000);

    List<CoordinatorEffect> effects = serveAllBut(4, machine, machine.begin());
    assertEquals(List.of(new CoordinatorEffect.WakeAfter(0, Duration.ofMillis(50))), effects);

    assertThat(serveAllBut(4, machine, machine.onWake()))
        .singleElement()
        .isInstanceOf(CoordinatorEffect.Answer.class);
  }

  /** Returns the effects of the replies. */
  private List<CoordinatorEffect> serveAllBut(
      int silent, VerifiedCoordination machine, List<CoordinatorEffect> asks) {
    List<CoordinatorEffect> effects = new ArrayList<>();
    for (CoordinatorEffect effect : asks) {
      if (effect instanceof CoordinatorEffect.Ask ask && ask.replica() != silent) {
        effects.addAll(
            machine.onReply(ask.call(), serve(ask.replica(), ask.message().operation())));
      }
    }
    return effects;
  }

  @Test
  void atMost64RecordsAreWrittenBackAtOnce() {
    for (int i = 0; i < 70; i++) {
      store(OWNER.sign(set(field(i), "value", 9, DAY)), 0, 1, 2);
    }
    var machine =
        new VerifiedCoordination(new Operation.HCard(MAP), OWNER, VIEW, NOW * 1_000_000_000);
    var _ = serveAllBut(4, machine, machine.begin());

    assertThat(machine.onWake())
        .filteredOn(effect -> effect instanceof CoordinatorEffect.Ask ask && ask.replica() == 3)
        .hasSize(64);
  }

  private MapPage scan(int count) {
    var response =
        (StorageResponse.Succeeded) run(new Operation.HScan(MAP, count, Optional.empty()));
    return ((Answer.Page) response.answer()).page();
  }

  private static List<Bytes> fieldsOf(MapPage page) {
    return page.entries().stream().map(MapEntry::field).toList();
  }

  @Test
  void aScanGoesOnBehindItsCursor() {
    for (int i = 0; i < 20; i++) {
      store(OWNER.sign(set(field(i), "value", 9, DAY)), 0, 1, 2, 3, 4);
    }

    var response =
        (StorageResponse.Succeeded) run(new Operation.HScan(MAP, 1, Optional.of(field(9).field())));

    assertEquals(List.of(field(10).field()), fieldsOf(((Answer.Page) response.answer()).page()));
  }

  @ParameterizedTest
  @CsvSource({"0", "2"})
  void aFailedWriteThatIsShownLateKeepsAnAcknowledgedExpiration(int shownBy) {
    run(set(KEY, "first", 9, 60));
    run(new Operation.SetExp(KEY, new Expiration(NOW + DAY), secondsAgo(1)));

    store(OWNER.sign(set(KEY, "second", 5, 1)), shownBy);

    var kept = new LiveRecord(Bytes.utf8("second"), new Expiration(NOW + DAY), secondsAgo(1));
    for (int read = 0; read < 2; read++) {
      assertEquals(
          StorageResponse.of(new Answer.Found(Optional.of(kept))), run(new Operation.Get(KEY)));
    }
  }

  private void assertExtended(String value) {
    var kept = new LiveRecord(Bytes.utf8(value), new Expiration(NOW + DAY), secondsAgo(1));
    assertEquals(
        StorageResponse.of(new Answer.Found(Optional.of(kept))), run(new Operation.Get(KEY)));
  }

  private void pushToAll(Operation.Set withheld) {
    IntStream.range(0, 5).forEach(replica -> serve(replica, OWNER.sign(withheld).toWrite()));
  }

  @Test
  void aFailedWriteThatTheLiarSendsToAllUndoesNoAcknowledgedExpiration() {
    run(set(KEY, "first", 9, 60));
    run(new Operation.SetExp(KEY, new Expiration(NOW + DAY), secondsAgo(1)));

    pushToAll(set(KEY, "second", 5, 1));

    assertExtended("first");
  }

  @Test
  void aSlowWriteOfTheOwnerIsStoredWithTheLaterExpiration() {
    run(set(KEY, "first", 9, 60));
    run(new Operation.SetExp(KEY, new Expiration(NOW + DAY), secondsAgo(1)));

    assertEquals(StorageResponse.of(Answer.Done.INSTANCE), run(set(KEY, "second", 5, 1)));

    assertExtended("second");
  }

  @Test
  void aWriteThatComesBetweenTheStepsOfSetExpGetsItsExpiration() {
    run(set(KEY, "first", 9, 60));
    faulty.put(
        LIAR,
        operation -> {
          if (operation instanceof Operation.Set) {
            pushToAll(set(KEY, "second", 5, 1));
          }
          return serve(LIAR, operation);
        });

    run(new Operation.SetExp(KEY, new Expiration(NOW + DAY), secondsAgo(1)));

    assertExtended("second");
  }
}
