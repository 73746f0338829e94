package network.wcn.relay.rules;

import static network.wcn.relay.rules.Examples.SECOND;
import static network.wcn.relay.rules.Examples.TOPIC;
import static network.wcn.relay.rules.Examples.WALLET;
import static network.wcn.relay.rules.Examples.message;
import static network.wcn.relay.rules.Examples.numbered;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CursorTest {
  private static Cursor after(IntStream numbers) {
    return numbers
        .mapToObj(Examples::numbered)
        .reduce(Cursor.empty(WALLET), Cursor::with, Cursor::merge);
  }

  @Test
  void tenThousandReceiptsInARowAreOneSpan() {
    Cursor cursor = after(IntStream.range(1, 10_001));

    assertEquals(List.of(new Cursor.Span(7, 1, 10_000, 10_000 * SECOND)), cursor.spans());
    assertEquals(Cursor.MAX_RECENT, cursor.recent().size());
    assertEquals(
        List.of(false, true, true, false),
        IntStream.of(0, 1, 10_000, 10_001).mapToObj(n -> cursor.covers(numbered(n))).toList());
  }

  @Test
  void twoRelaysCursorsFillEachOthersGaps() {
    Cursor merged = after(IntStream.of(0, 2, 5)).merge(after(IntStream.of(1, 2)));

    assertEquals(
        List.of(new Cursor.Span(7, 0, 2, 2 * SECOND), new Cursor.Span(7, 5, 5, 5 * SECOND)),
        merged.spans());
    assertEquals(4, merged.recent().size());
    assertTrue(merged.lists(numbered(1).id()));
    assertFalse(merged.lists(numbered(3).id()));
  }

  @Test
  void theOldestSpansAreForgotten() {
    Cursor cursor = after(IntStream.rangeClosed(0, Cursor.MAX_SPANS).map(n -> 2 * n));

    assertFalse(cursor.covers(numbered(0)));
    assertTrue(cursor.covers(numbered(2)));
  }

  @Test
  void theSameTextIsARepetitionUntilTwoMinutesAfterItsTtl() {
    Cursor cursor = after(IntStream.of(0));

    assertTrue(cursor.covers(message("m0", 420 * SECOND - 1)));
    assertFalse(cursor.covers(message("m0", 420 * SECOND)));
  }

  @Test
  void itsTimeCoversOnlyOthersMessagesAndReplacesTheirSpans() {
    Cursor cursor =
        after(IntStream.of(0, 2)).merge(new Cursor(WALLET, 2 * SECOND, List.of(), List.of(), 0));

    assertTrue(cursor.covers(numbered(1)));
    assertFalse(cursor.covers(message("at that time", 2 * SECOND)));
    assertFalse(cursor.covers(message(TOPIC, WALLET, "own", 0)));
    assertEquals(List.of(new Cursor.Span(7, 2, 2, 2 * SECOND)), cursor.spans());
  }
}
