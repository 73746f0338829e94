package network.wcn.domain.replication.coordination;

import static network.wcn.domain.replication.coordination.ReplicaGroup.NOW;
import static network.wcn.domain.replication.coordination.ReplicaGroup.expired;
import static network.wcn.domain.replication.coordination.ReplicaGroup.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.release.NetworkReleases;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.RequestTrailer;
import network.wcn.domain.replication.reads.PageLimits;
import org.junit.jupiter.api.Test;

class PagesTest {
  private static final MapKey MAP = new MapKey(ReplicaGroup.NAMESPACE, ReplicaGroup.KEY);
  private static final Operation.HScan SCAN = new Operation.HScan(MAP, 10, Optional.empty());

  private static MapEntry entry(String name, String text) {
    return new MapEntry(Bytes.utf8(name), LiveRecord.of(value(text, 1), NOW).orElseThrow());
  }

  private static MapPage page(boolean hasNext, String... names) {
    return new MapPage(Stream.of(names).map(name -> entry(name, "v")).toList(), hasNext);
  }

  private static boolean isSound(MapPage shown, StoredRecord record, String... names) {
    var headers =
        Stream.of(names)
            .map(name ->
                new ReplicaMetadata.FieldHeader(
                    Bytes.utf8(name), record.header(), Optional.empty()))
            .toList();
    return PageMetadataCheck.isValid(
        new ReplicaMetadata.OfPage(headers), shown, SCAN, RequestTrailer.Scope.ALL, NOW);
  }

  @Test
  void headersNameEachEntryOnceAndInOrder() {
    assertTrue(isSound(page(false, "a", "b"), value("v", 1), "a", "b"));
    assertFalse(isSound(page(false, "a", "a"), value("v", 1), "a", "a"));
    assertFalse(isSound(page(false, "a", "b"), value("v", 1), "a"));
    assertFalse(isSound(page(false, "a"), value("v", 1), "b"));
  }

  @Test
  void anExpiredValueThatWasAskedForMustBeThere() {
    assertFalse(isSound(page(false), expired(Bytes.utf8("v"), 1), "a"));
  }

  @Test
  void aPageOfTheReferenceLeadsForward() {
    assertFalse(ReferencePages.isValid(page(false, "a"), Optional.of(Bytes.utf8("a"))));
    assertFalse(ReferencePages.isValid(page(true), Optional.empty()));
  }

  @Test
  void ofValuesOfOneVersionTheMostFrequentWinsOnceAllPagesHaveCome() {
    ReferencePages pages = new ReferencePages(Optional.empty(), 3, /* needsValues= */ true);
    Stream.of("x", "y", "y", "z", "w")
        .forEach(text -> pages.add(new MapPage(List.of(entry("a", text)), false)));

    assertEquals(List.of(), pages.takeDecided(false));
    assertEquals(List.of(entry("a", "y")), pages.takeDecided(true));
  }

  @Test
  void furtherPagesHelpOnlyIfOneEndedBeforeTheUndecidedField() {
    ReferencePages pages = new ReferencePages(Optional.empty(), 2, /* needsValues= */ true);
    pages.add(page(false, "a", "b"));
    assertFalse(pages.needsNextPages());

    pages.add(page(true, "a"));

    assertEquals(List.of(entry("a", "v")), pages.takeDecided(false));
    assertTrue(pages.needsNextPages());
  }

  @Test
  void oneFieldMoreThanIsMissingIsAskedForWithinTheLimit() {
    MergedFields fields = new MergedFields(SCAN);
    fields.add(entry("a", "v"));

    assertEquals(10, fields.fieldsToAskFor(500));
    assertEquals(4, fields.fieldsToAskFor(4));
  }

  @Test
  void aPageIsFilledToItsLastByteAndAlwaysTakesOneEntry() {
    int maxBytes = Math.toIntExact(PageLimits.DEFAULT.maxBytes());
    MergedFields exact = new MergedFields(SCAN);
    MergedFields oversized = new MergedFields(SCAN);

    exact.add(entry("a", "v"));
    exact.add(entry("b", "v".repeat(maxBytes - 3)));
    oversized.add(entry("a", "v".repeat(maxBytes)));

    assertEquals(2, exact.count());
    assertEquals(1, oversized.count());
  }

  @Test
  void behindAPageOneFieldIsEnoughToTellWhetherMoreFollow() {
    Optional<Bytes> end = Optional.of(Bytes.utf8("k"));
    MapSegment first = MapSegment.firstOf(SCAN);

    assertEquals(
        new Operation.HScan(MAP, 10, end),
        first.next(new ReplicaMetadata.OfDigest(0, 7, end, true)).operation());
    assertEquals(
        new Operation.HScan(MAP, 1, end),
        first.next(new ReplicaMetadata.OfDigest(1, 7, end, true)).operation());
  }

  @Test
  void mergedPagesEndWhereTheShortestDoes() {
    ReplicaPages pages = new ReplicaPages(NOW, new PausedReplicas(NOW, NetworkReleases.NONE));

    Stream.of("b", "a", "c").map(Bytes::utf8).forEach(pages::endAt);

    assertEquals(Optional.of(Bytes.utf8("a")), pages.bound());
  }
}
