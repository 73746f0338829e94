package network.wcn.domain.replication.reads;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.FieldVisitor;
import network.wcn.domain.record.HeaderTtl;
import network.wcn.domain.record.MapHeader;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.MapState;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordReader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replica.ReferenceOrigin;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.ReplicaMetadata.OfDigest;
import network.wcn.domain.replication.ReplicaMetadata.OfPage;
import network.wcn.domain.replication.ReplicaMetadata.OfRecord;
import network.wcn.domain.replication.RequestTrailer;
import network.wcn.domain.replication.RequestTrailer.Detail;
import network.wcn.domain.replication.RequestTrailer.Scope;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.StorageResponse.Succeeded;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A database with one map, whose fields have one letter and whose values have four bytes. */
class StorageReadsTest {
  private static final long NOW = 1_800_000_000;
  private static final long DAY = 86_400;
  private static final MapKey MAP = new MapKey(Namespace.SHARED, Bytes.utf8("map"));
  private static final Bytes VALUE = Bytes.utf8("1234");
  private static final Operation.Get GET = new Operation.Get(MAP.field(Bytes.utf8("a")));
  private static final Operation.GetExp GET_EXP = new Operation.GetExp(GET.recordKey());
  private static final Operation.HCard COUNT = new Operation.HCard(MAP);

  private static final StoredRecord LIVE =
      StoredRecord.value(VALUE, new Expiration(NOW + 60), secondsAgo(9));
  private static final StoredRecord EXPIRED =
      StoredRecord.value(VALUE, new Expiration(NOW), secondsAgo(9));
  private static final StoredRecord DELETED = StoredRecord.tombstone(secondsAgo(9));
  private static final StoredRecord FORGOTTEN = StoredRecord.tombstone(secondsAgo(2 * DAY));

  private final TreeMap<Bytes, StoredRecord> fields = new TreeMap<>();
  private PageLimits limits = PageLimits.DEFAULT;
  private MissingShards missing = MissingShards.NONE;
  private boolean isOverdue;
  private ReferenceOrigin origin = ReferenceOrigin.NONE;
  private LongSupplier forgottenBy = () -> NOW;

  private class Records implements RecordReader {
    @Override
    public Optional<StoredRecord> read(RecordKey key) {
      return Optional.ofNullable(fields.get(((RecordKey.Field) key).field()));
    }

    @Override
    public Optional<RecordHeader> readHeader(RecordKey key) {
      return read(key).map(StoredRecord::header);
    }

    @Override
    public void visitMap(MapKey map, Optional<Bytes> after, FieldVisitor visitor) {
      for (var each : fields.tailMap(after.orElse(Bytes.empty()), false).entrySet()) {
        StoredRecord record = each.getValue();
        if (!visitor.visit(
            each.getKey(), record.header(), record.payload().size(), record::payload)) {
          return;
        }
      }
    }
  }

  private static RecordVersion secondsAgo(long seconds) {
    return new RecordVersion((NOW - seconds) * 1_000_000);
  }

  /** Stores the fields a, b, c and so on. */
  private void store(StoredRecord... records) {
    for (int i = 0; i < records.length; i++) {
      fields.put(Bytes.of((byte) ('a' + i)), records[i]);
    }
  }

  private static Operation.HScan scan(int count) {
    return new Operation.HScan(MAP, count, Optional.empty());
  }

  private StorageResponse answer(Operation.Read read, Optional<RequestTrailer.Read> asked) {
    return new StorageReads(
            new Records(), limits, () -> missing, () -> false, () -> origin, forgottenBy)
        .from(new Records(), () -> isOverdue)
        .answer(read, asked, NOW);
  }

  private Succeeded ask(Operation.Read read, Detail detail, Scope scope) {
    return (Succeeded) answer(read, Optional.of(new RequestTrailer.Read(detail, NOW, scope)));
  }

  private Answer plain(Operation.Read read) {
    Succeeded response = (Succeeded) answer(read, Optional.empty());
    assertEquals(Optional.empty(), response.metadata());
    return response.answer();
  }

  private ReplicaMetadata metadata(Operation.Read read, Detail detail, Scope scope) {
    return ask(read, detail, scope).metadata().orElseThrow();
  }

  /** Returns the fields of a page, and a plus if more follow. */
  private static String text(Answer answer) {
    MapPage page = ((Answer.Page) answer).page();
    return page.entries().stream().map(entry -> entry.field().toUtf8()).collect(joining())
        + (page.hasNext() ? "+" : "");
  }

  /** Returns the fields of a page's headers, each with its hidden payload. */
  private static String text(ReplicaMetadata metadata) {
    return ((OfPage) metadata)
        .fields().stream()
            .map(each -> each.field().toUtf8() + each.hiddenPayload().map(Bytes::toUtf8).orElse(""))
            .collect(joining());
  }

  private static OfRecord ofRecord(StoredRecord record, Optional<Bytes> hidden) {
    return new OfRecord(Optional.of(record.header()), hidden);
  }

  @Test
  void aPlainReadShowsOnlyWhatIsLive() {
    store(LIVE, EXPIRED, DELETED, FORGOTTEN, LIVE);
    assertEquals(new Answer.Found(LiveRecord.of(LIVE, NOW)), plain(GET));
    assertEquals(new Answer.Expires(Optional.of(new Expiration(NOW + 60))), plain(GET_EXP));
    assertEquals(new Answer.Cardinality(2), plain(COUNT));
    assertEquals("ae", text(plain(scan(9))));

    store(EXPIRED);
    assertEquals(new Answer.Found(Optional.empty()), plain(GET));
    assertEquals(new Answer.Expires(Optional.empty()), plain(GET_EXP));
  }

  @Test
  void theCoordinatorsTimeDecidesWhatHasExpired() {
    store(EXPIRED);

    var response =
        (Succeeded) answer(COUNT, Optional.of(new RequestTrailer.Read(Detail.FULL, NOW - 1)));

    assertEquals(new Answer.Cardinality(1), response.answer());
  }

  @Test
  void anExpiredValueIsSentAsideUnlessOnlyLiveOnesAreWanted() {
    store(EXPIRED, LIVE, DELETED);

    assertEquals(ofRecord(EXPIRED, Optional.of(VALUE)), metadata(GET, Detail.FULL, Scope.ALL));
    assertEquals(ofRecord(EXPIRED, Optional.empty()), metadata(GET, Detail.FULL, Scope.LIVE));
    assertEquals(ofRecord(EXPIRED, Optional.empty()), metadata(GET_EXP, Detail.FULL, Scope.ALL));
    assertEquals("a1234bc", text(metadata(scan(9), Detail.FULL, Scope.ALL)));
    assertEquals("abc", text(metadata(scan(9), Detail.FULL, Scope.LIVE)));
    for (StoredRecord other : List.of(LIVE, DELETED)) {
      store(other);
      assertEquals(ofRecord(other, Optional.empty()), metadata(GET, Detail.FULL, Scope.ALL));
    }
  }

  @Test
  void aReadOfHeadersSendsOnlyTheHashOfALiveValue() {
    store(LIVE, EXPIRED);
    assertEquals(
        new Succeeded(
            new Answer.Found(Optional.empty()),
            Optional.of(ofRecord(LIVE, Optional.of(ReplicaMetadata.hash(VALUE))))),
        ask(GET, Detail.HEADERS, Scope.ALL));
    assertEquals("", text(ask(scan(9), Detail.HEADERS, Scope.ALL).answer()));
    assertEquals("ab", text(metadata(scan(9), Detail.HEADERS, Scope.ALL)));

    store(EXPIRED);
    assertEquals(ofRecord(EXPIRED, Optional.empty()), metadata(GET, Detail.HEADERS, Scope.ALL));
  }

  @Test
  void aPageEndsBeforeTheFirstLiveFieldThatDoesNotFit() {
    store(LIVE, LIVE, DELETED, LIVE, LIVE);
    assertEquals("a+", text(plain(scan(0))));
    assertEquals("abde", text(plain(scan(-1))));
    assertEquals("abc", text(metadata(scan(2), Detail.FULL, Scope.ALL)));

    limits = new PageLimits(100, 10);
    assertEquals("ab+", text(plain(scan(9))));
    limits = new PageLimits(1, 1);
    assertEquals("a+", text(plain(scan(9))));
  }

  @Test
  void expiredValuesFillAPageOnlyIfTheyAreSent() {
    store(EXPIRED, EXPIRED, LIVE);
    limits = new PageLimits(100, 7);

    assertEquals("+", text(ask(scan(9), Detail.FULL, Scope.ALL).answer()));
    assertEquals("c", text(ask(scan(9), Detail.FULL, Scope.LIVE).answer()));
  }

  @Test
  void aPageSaysIfItEndsAtADeadField() {
    store(DELETED, DELETED, DELETED, LIVE);
    limits = new PageLimits(2, 100);

    assertEquals("ab", text(metadata(scan(9), Detail.FULL, Scope.LIVE)));
    assertTrue(((OfPage) metadata(scan(9), Detail.FULL, Scope.LIVE)).endsAtDeadField());
    assertFalse(((OfPage) metadata(scan(9), Detail.FULL, Scope.ALL)).endsAtDeadField());
    store(LIVE, LIVE, LIVE);
    assertFalse(((OfPage) metadata(scan(9), Detail.FULL, Scope.LIVE)).endsAtDeadField());
  }

  @Test
  void theDigestOfAPageTellsValuesOfOneVersionApartAndSaysHowFarItReaches() {
    store(LIVE, DELETED, LIVE);
    var digest = (OfDigest) metadata(scan(1), Detail.DIGEST, Scope.ALL);
    assertEquals(new OfDigest(1, digest.hash(), Optional.of(Bytes.utf8("b"))), digest);

    store(new StoredRecord(LIVE.header(), Bytes.utf8("4321")));
    assertNotEquals(digest, metadata(scan(1), Detail.DIGEST, Scope.ALL));
  }

  @Test
  void theDigestOfACountCoversDeletionsUntilTheyAreForgotten() {
    store(LIVE);
    ReplicaMetadata alone = metadata(COUNT, Detail.DIGEST, Scope.ALL);

    store(LIVE, FORGOTTEN);
    assertEquals(alone, metadata(COUNT, Detail.DIGEST, Scope.ALL));
    store(LIVE, DELETED);
    assertNotEquals(alone, metadata(COUNT, Detail.DIGEST, Scope.ALL));
  }

  @Test
  void aLargeMapIsCountedInSegments() {
    store(LIVE, DELETED, LIVE, LIVE, LIVE);
    limits = new PageLimits(100, 100, 2);
    assertEquals(new Answer.Cardinality(4), ask(COUNT, Detail.DIGEST, Scope.ALL).answer());

    var first = (OfDigest) metadata(COUNT, Detail.DIGEST, Scope.COUNT);
    Succeeded second =
        ask(new Operation.HScan(MAP, 1, first.coveredUntil()), Detail.DIGEST, Scope.COUNT);

    assertEquals(new OfDigest(1, first.hash(), Optional.of(Bytes.utf8("b"))), first);
    assertEquals("+", text(second.answer()));
    assertEquals(2, ((OfDigest) second.metadata().orElseThrow()).liveCount());
  }

  @Test
  void noMapIsReadForACallerThatHasGivenUp() {
    store(LIVE);
    isOverdue = true;

    assertEquals(new Answer.Cardinality(0), plain(COUNT));
  }

  @Test
  void aMissingShardIsNotReadExceptForTheRecordsOfNodes() {
    missing = MissingShards.all(1);

    assertEquals(StorageResponse.of(Refusal.refilling()), answer(GET, Optional.empty()));
    assertEquals(
        new Answer.Cardinality(0), plain(new Operation.HCard(Namespace.OF_NODES, MAP.key())));
  }

  @Test
  void aCopyFromTheReferenceAffectsOnlyItsOwnShards() {
    ShardId own = ShardId.of(GET.key());
    store(LIVE);

    origin = ReferenceOrigin.of(ShardSet.ALL.filter(shard -> !shard.equals(own)), NOW);

    assertTrue(ask(GET, Detail.FULL, Scope.ALL).metadata().isPresent());
  }

  @Test
  void aDatabaseThatMayLackDeletionsTellsVersionsOnlyOfALiveRecordThatHasTwo() {
    origin = ReferenceOrigin.of(ShardSet.ALL, NOW);
    store(LIVE);
    assertEquals(Optional.empty(), ask(GET, Detail.FULL, Scope.ALL).metadata());

    StoredRecord prolonged =
        LIVE.merge(StoredRecord.bareExpiration(new Expiration(NOW + DAY), secondsAgo(1)));
    store(prolonged);
    assertEquals(
        ofRecord(prolonged, Optional.of(Bytes.empty())), metadata(GET, Detail.FULL, Scope.ALL));
  }

  @Test
  void duringAPauseADatabaseShowsWhatItWouldHaveForgottenToThoseWhoAsk() {
    store(FORGOTTEN, LIVE);
    forgottenBy = () -> NOW - 2 * DAY;

    var paused = (ReplicaMetadata.Paused) metadata(scan(9), Detail.HEADERS, Scope.RETAINED);

    assertEquals(NOW - 2 * DAY, paused.forgottenByUnixSeconds());
    assertEquals("ab", text(paused.retained()));
    assertEquals("b", text(metadata(scan(9), Detail.HEADERS, Scope.ALL)));
  }

  @Test
  void aPauseThatEndsDuringAReadIsNotClaimed() {
    forgottenBy = LongStream.of(NOW - 2 * DAY, NOW).iterator()::nextLong;

    assertInstanceOf(OfPage.class, metadata(scan(9), Detail.HEADERS, Scope.RETAINED));
  }

  @ParameterizedTest
  @CsvSource({"0,1,1", "1,0,1", "1,1,0"})
  void everyLimitIsAtLeastOne(int entries, int bytes, int counted) {
    assertThrows(IllegalArgumentException.class, () -> new PageLimits(entries, bytes, counted));
  }

  @Test
  void aFieldThatAnUpdateWritesDuringTheReadHasTheTtlOfItsMap() {
    Expiration ofMap = new Expiration(NOW + 60);
    RecordReader racing =
        new Records() {
          private RecordVersion covers = secondsAgo(9);

          @Override
          public Optional<StoredRecord> read(RecordKey key) {
            if (key.equals(GET.recordKey())) {
              covers = secondsAgo(1);
              return Optional.of(StoredRecord.value(VALUE, Expiration.NEVER, covers));
            }
            var ttl = Optional.of(new HeaderTtl(ofMap, covers, /* hasCopies= */ false));
            var header = new MapHeader(/* isSet= */ false, ofMap);
            return Optional.of(new MapState(header, ttl, MapState.Purge.DONE).toRecord(covers));
          }
        };

    assertEquals(
        StorageResponse.of(new Answer.Expires(Optional.of(ofMap))),
        new StorageReads(racing, limits, () -> missing, () -> false)
            .answerAt(GET_EXP, Optional.empty(), NOW * 1_000));
  }

  @ParameterizedTest
  @CsvSource({"7, 7", "8, 3"})
  void aCoordinatorOfTheReferenceGetsTheWholePageIfItFitsIntoAFrame(int megabytes, int returned) {
    store(
        Collections.nCopies(
                megabytes, new StoredRecord(LIVE.header(), Bytes.wrap(new byte[1 << 20])))
            .toArray(StoredRecord[]::new));

    MapPage page =
        ((Answer.Page) ((StorageResponse.Succeeded) answer(scan(100), Optional.empty())).answer())
            .page();

    assertEquals(returned, page.entries().size());
    assertEquals(returned < megabytes, page.hasNext());
  }
}
