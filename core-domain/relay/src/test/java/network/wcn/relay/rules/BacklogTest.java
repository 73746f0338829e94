package network.wcn.relay.rules;

import static network.wcn.relay.rules.Examples.SECOND;
import static network.wcn.relay.rules.Examples.WALLET;
import static network.wcn.relay.rules.Examples.numbered;
import static network.wcn.relay.rules.Examples.page;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BacklogTest {
  private static final Cursor NONE = Cursor.empty(WALLET);

  private static Backlog read(Cursor stored, int atSeconds, int... numbers) {
    Backlog backlog = new Backlog(NONE, atSeconds * SECOND, 2, Set.of());
    backlog.add(page(IntStream.of(numbers).mapToObj(Examples::numbered).toList(), stored));
    return backlog;
  }

  @Test
  void theCursorStopsBeforeAMessageThatWaits() {
    Backlog backlog = read(NONE.with(numbered(0)).with(numbered(2)), 100, 0, 1, 2);

    assertEquals(List.of(numbered(1)), backlog.waiting());
    assertEquals(1, backlog.cursor().untilMicros());
    assertEquals(1, backlog.skippedCount());
    assertEquals(0, read(backlog.cursor(), 100, 0, 1, 2).skippedCount());
    assertEquals(OptionalLong.of(1), read(backlog.cursor(), 100).fromMicros());
  }

  @Test
  void theCursorStaysBehindWritesThatMayStillBeOnTheirWay() {
    Cursor both = NONE.with(numbered(0)).with(numbered(1));

    assertEquals(1, read(both, 21, 0, 1).cursor().untilMicros());
    assertEquals(SECOND + 1, read(both, 22, 0, 1).cursor().untilMicros());
  }

  @Test
  void noPageIsReadBeyondWhatWasAskedFor() {
    assertEquals(Backlog.End.WHOLE, read(NONE, 100, 0, 1).end());
    assertEquals(Backlog.End.FULL, read(NONE, 100, 0, 1, 2).end());
    assertEquals(OptionalLong.empty(), read(NONE, 100, 0, 1, 2).fromMicros());
  }

  @Test
  void aMessageThatCameDuringTheReadWaitsForTheOneBeforeIt() {
    assertEquals(Backlog.End.GAP, read(NONE, 1, 0, 2).end());
    assertEquals(Backlog.End.WHOLE, read(NONE, 0, 0, 1).end());
    assertEquals(Backlog.End.GAP, read(NONE, 12, 0, 2).end(), "our clock may be ahead");
    assertEquals(Backlog.End.WHOLE, read(NONE, 13, 0, 2).end());
  }

  @Test
  void aGapThatTheNextReadStillShowsHoldsNothingUpWhateverTheClocksSay() {
    Backlog next = new Backlog(NONE, SECOND, 2, Set.of(read(NONE, 1, 0, 21).gap().orElseThrow()));
    next.add(page(List.of(numbered(0), numbered(21))));

    assertEquals(List.of(numbered(0), numbered(21)), next.waiting());
  }
}
