package network.wcn.domain.replication.reads;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.map.HeaderTtl;
import network.wcn.domain.map.MapHeader;
import network.wcn.domain.map.MapState;
import network.wcn.domain.map.MapType;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.FieldVisitor;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordReader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.ReplicaMetadata.OfPage;
import network.wcn.domain.replication.ReplicaMetadata.OfRecord;
import network.wcn.domain.replication.ReplicaRequest;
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
  private static final StoredRecord DELETED_LONG_AGO = StoredRecord.tombstone(secondsAgo(2 * DAY));

  private final TreeMap<Bytes, StoredRecord> fields = new TreeMap<>();
  private PageLimits limits = PageLimits.DEFAULT;
  private MissingShards missing = MissingShards.NONE;
  private boolean isOverdue;
  private long gcHorizonSeconds = NOW;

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

  private StorageReads reads() {
    return new StorageReads(
        new Records(), limits, () -> missing, () -> isOverdue, () -> gcHorizonSeconds);
  }

  private StorageResponse answer(Operation.Read read, Optional<RequestTrailer.Read> asked) {
    return reads().answer(read, asked, NOW * 1_000);
  }

  private OfPage digest(Operation.MapRead read, boolean isCount, boolean listsDead) {
    var wanted = new RequestTrailer.Page(Detail.DIGEST, isCount, listsDead, OptionalLong.empty());
    var response =
        (Succeeded) reads().answer(new ReplicaRequest.ReadPage(read, wanted), NOW * 1_000);
    return (OfPage) response.metadata().orElseThrow();
  }

  private OfPage digest(Operation.MapRead read) {
    return digest(read, read instanceof Operation.HCard, /* listsDead= */ false);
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

  private static OfRecord ofRecord(StoredRecord record, Optional<Bytes> hidden) {
    return new OfRecord(Optional.of(record.header()), hidden, Optional.empty(), NOW * 1_000);
  }

  @Test
  void aPlainReadShowsOnlyWhatIsLive() {
    store(LIVE, EXPIRED, DELETED, DELETED_LONG_AGO, LIVE);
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
        (Succeeded)
            answer(COUNT, Optional.of(new RequestTrailer.Read(Detail.FULL, NOW - 1, Scope.ALL)));

    assertEquals(new Answer.Cardinality(1), response.answer());
  }

  @Test
  void anExpiredValueIsSentAsideUnlessOnlyLiveOnesAreWanted() {
    store(EXPIRED, LIVE, DELETED);

    assertEquals(ofRecord(EXPIRED, Optional.of(VALUE)), metadata(GET, Detail.FULL, Scope.ALL));
    assertEquals(ofRecord(EXPIRED, Optional.empty()), metadata(GET, Detail.FULL, Scope.LIVE));
    assertEquals(ofRecord(EXPIRED, Optional.empty()), metadata(GET_EXP, Detail.FULL, Scope.ALL));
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

    store(EXPIRED);
    assertEquals(ofRecord(EXPIRED, Optional.empty()), metadata(GET, Detail.HEADERS, Scope.ALL));
  }

  @Test
  void aPageEndsBeforeTheFirstLiveFieldThatDoesNotFit() {
    store(LIVE, LIVE, DELETED, LIVE, LIVE);
    assertEquals("a+", text(plain(scan(0))));
    assertEquals("abde", text(ask(scan(-1), Detail.FULL, Scope.LIVE).answer()));

    limits = new PageLimits(100, 10);
    assertEquals("ab+", text(plain(scan(9))));
    limits = new PageLimits(1, 1);
    assertEquals("a+", text(plain(scan(9))));
  }

  @Test
  void aPageEndsEarlyOnlyIfItListsManyDeadFields() {
    store(DELETED, DELETED_LONG_AGO, EXPIRED, DELETED, LIVE);
    limits = new PageLimits(2, 100);

    OfPage listing = digest(scan(9), /* isCount= */ false, /* listsDead= */ true);

    assertEquals(
        "ac", listing.listedDead().stream().map(dead -> dead.name().toUtf8()).collect(joining()));
    assertEquals(Optional.of(Bytes.utf8("c")), listing.until());
    assertEquals(Optional.empty(), digest(scan(9)).until());
  }

  @Test
  void theDigestOfAPageTellsValuesOfOneVersionApartAndSaysHowFarItReaches() {
    store(LIVE, DELETED, LIVE);
    OfPage digest = digest(scan(1));
    assertEquals(Optional.of(Bytes.utf8("a")), digest.until());

    store(new StoredRecord(LIVE.header(), Bytes.utf8("4321")));
    assertFalse(digest.agreesWith(digest(scan(1))));
  }

  @Test
  void aDigestCoversATombstoneUntilAReplicaMayHaveRemovedIt() {
    store(LIVE);
    OfPage afterGc = digest(COUNT);
    gcHorizonSeconds = 0;
    OfPage withoutGc = digest(COUNT);

    store(LIVE, DELETED_LONG_AGO);
    assertTrue(digest(COUNT).agreesWith(afterGc));
    assertFalse(digest(COUNT).agreesWith(withoutGc));
    store(LIVE, DELETED);
    assertFalse(digest(COUNT).agreesWith(afterGc));
  }

  @Test
  void aDigestIsTheSameAfterGcHasDroppedAnExpiredPayload() {
    store(EXPIRED);
    OfPage before = digest(COUNT);

    store(StoredRecord.of(EXPIRED.header().withoutPayload()));

    assertTrue(digest(COUNT).agreesWith(before));
  }

  @Test
  void aLargeMapIsCountedInSegments() {
    store(LIVE, DELETED, LIVE, LIVE);
    limits = new PageLimits(100, 100, 2);

    OfPage first = digest(COUNT);
    OfPage second =
        digest(
            new Operation.HScan(MAP, 1, first.until()),
            /* isCount= */ true,
            /* listsDead= */ false);

    assertEquals(List.of(2L, 1L), List.of(first.liveCount(), second.liveCount()));
    assertEquals(Optional.empty(), second.until());
    assertEquals(new Answer.Cardinality(3), plain(COUNT));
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
            var header = new MapHeader(MapType.HASH, ofMap);
            return Optional.of(new MapState(header, ttl, MapState.Purge.DONE).toRecord(covers));
          }
        };

    assertEquals(
        StorageResponse.of(new Answer.Expires(Optional.of(ofMap))),
        new StorageReads(racing, limits, () -> missing, () -> false)
            .answer(GET_EXP, Optional.empty(), NOW * 1_000));
  }

  @ParameterizedTest
  @CsvSource({"7, 5000, true", "8, 100, false", "1, 5001, false"})
  void aCoordinatorOfTheReferenceGetsTheWholePageOrARefusal(
      int megabytes, int count, boolean isAnswered) {
    store(
        Collections.nCopies(
                megabytes, new StoredRecord(LIVE.header(), Bytes.wrap(new byte[1 << 20])))
            .toArray(StoredRecord[]::new));

    StorageResponse response = answer(scan(count), Optional.empty());

    assertEquals(
        isAnswered ? Optional.of(megabytes) : Optional.empty(),
        response instanceof StorageResponse.Succeeded(Answer.Page(MapPage page), var _)
            ? Optional.of(page.entries().size())
            : Optional.empty());
  }
}
