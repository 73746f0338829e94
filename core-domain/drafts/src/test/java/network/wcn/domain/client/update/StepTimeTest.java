package network.wcn.domain.client.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.draft.DraftRun;
import network.wcn.domain.draft.KeyDraft;
import network.wcn.domain.draft.LoadedKey;
import network.wcn.domain.draft.NotLoadedException;
import network.wcn.domain.draft.StepTime;
import network.wcn.domain.draft.ValueCodec;
import network.wcn.domain.draft.Wanted;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.TimeToLive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StepTimeTest {
  private final LongSupplier clock = new AtomicLong()::incrementAndGet;
  private final StepTime time = new StepTime();

  /** Returns a draft in which the first fields have these values. */
  private static KeyDraft draftOf(boolean isWholeMap, int... values) {
    List<MapEntry> fields =
        IntStream.range(0, values.length)
            .mapToObj(
                i -> new MapEntry(Examples.name(i), Examples.holding(Examples.name(values[i]))))
            .toList();
    return new KeyDraft(
        Examples.read(Wanted.SMALL_MAP, Optional.empty(), fields, isWholeMap),
        ValueCodec.PLAIN,
        TimeToLive.MAX);
  }

  private long timeOnPart(int... values) {
    return time.on(draftOf(/* isWholeMap= */ false, values), clock);
  }

  @Test
  void theFirstRunOnAKeyReplacesAProvisionalTime() {
    assertEquals(1, time.withoutKey(clock));
    assertTrue(time.isProvisional());
    assertEquals(2, timeOnPart());
    assertEquals(2, time.withoutKey(clock));
  }

  @Test
  void aStepKeepsItsTimeWhileItReadsMoreUntilAValueChanges() {
    assertThat(List.of(timeOnPart(7), timeOnPart(7, 8), timeOnPart(), timeOnPart(7, 9)))
        .containsExactly(1L, 1L, 1L, 2L);
  }

  @Test
  void anUnseenFieldIsAChangeIfTheWholeMapWasSeenOrAfterAWait() {
    assertEquals(1, time.on(draftOf(/* isWholeMap= */ true), clock));
    assertEquals(2, timeOnPart(7));
    time.afterWait();
    assertEquals(2, timeOnPart(7));
    assertEquals(3, timeOnPart(7, 8));
  }

  @Test
  void aStepThatIsAlwaysOvertakenKeepsItsTimeInTheEnd() {
    assertThat(IntStream.range(0, 100).mapToLong(this::timeOnPart).distinct())
        .hasSize(StepTime.MAX_TIMES);
  }

  @Test
  void aGuessGivesNoTime() {
    LoadedKey read =
        Examples.read(Wanted.SMALL_MAP, Optional.empty(), List.of(), /* isWholeMap= */ true);
    LoadedKey guess = read.guessAt(read.snapshot().unixMillis() - 6_000);

    assertThrows(
        NotLoadedException.class,
        () -> time.on(new KeyDraft(guess, ValueCodec.PLAIN, TimeToLive.MAX), clock));
    assertEquals(1, time.on(new KeyDraft(read, ValueCodec.PLAIN, TimeToLive.MAX), clock));
  }

  @ParameterizedTest
  @CsvSource({"-2000, 0", "-180, 220", "0, 220", "180, 0"})
  void aStepWaitsForSlowerClocksIfOnlyAFastOneHasPassedItsExpiration(
      long offsetMillis, long waitMillis) {
    LoadedKey read =
        Examples.read(Wanted.SMALL_MAP, Optional.empty(), List.of(), /* isWholeMap= */ true);
    LoadedKey doubted =
        new LoadedKey(read.selection(), read.snapshot().withDoubt(220), false, false);
    Expiration end = Expiration.ofUnixMillis(read.snapshot().unixMillis() + offsetMillis);
    Consumer<KeyDraft> lock = draft -> draft.single().set(Bytes.empty(), end);

    DraftRun run =
        DraftRun.of(() -> new KeyDraft(doubted, ValueCodec.PLAIN, TimeToLive.MAX), List.of(lock));

    assertEquals(waitMillis, run.doubtAboutTime().toMillis());
  }

  @ParameterizedTest
  @CsvSource({"50, true", "5000, false"})
  void aGuessCannotBothCountATtlAndJudgeAnExpirationThatIsNear(long inMillis, boolean needsRead) {
    LoadedKey read =
        Examples.read(Wanted.SMALL_MAP, Optional.empty(), List.of(), /* isWholeMap= */ true);
    long now = read.snapshot().unixMillis();
    KeyDraft draft = new KeyDraft(read.guessAt(now), ValueCodec.PLAIN, TimeToLive.MAX);

    draft.single().set(Bytes.empty(), Duration.ofMinutes(1));
    draft.map().field("f").set(Bytes.empty(), Expiration.ofUnixMillis(now + inMillis));

    assertEquals(needsRead, draft.missing().isPresent());
  }

  @Test
  void aStepFollowsAnEarlierOneOnItsDraft() {
    assertEquals(1, timeOnPart());
    KeyDraft shared = draftOf(/* isWholeMap= */ false);
    assertEquals(50, new StepTime().on(shared, () -> 50));

    assertEquals(51, time.on(shared, clock));
  }
}
