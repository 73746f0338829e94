package network.wcn.domain.client.update;

import static network.wcn.domain.client.update.Examples.HOUR;
import static network.wcn.domain.client.update.Examples.KEY;
import static network.wcn.domain.client.update.Examples.NOW;
import static network.wcn.domain.client.update.Examples.ONE;
import static network.wcn.domain.client.update.Examples.SET_IF_ABSENT;
import static network.wcn.domain.client.update.Examples.absent;
import static network.wcn.domain.client.update.Examples.holding;
import static network.wcn.domain.client.update.Examples.name;
import static network.wcn.domain.client.update.Examples.names;
import static network.wcn.domain.client.update.Examples.read;
import static network.wcn.domain.client.update.Examples.step;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.client.update.KeyUpdater.GuessResult;
import network.wcn.domain.draft.DraftLimits;
import network.wcn.domain.draft.KeyDraft;
import network.wcn.domain.draft.KeyTooLargeException;
import network.wcn.domain.draft.LoadedKey;
import network.wcn.domain.draft.Wanted;
import network.wcn.domain.map.MapHeader;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.KeySnapshot;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.Turn;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.TimeToLive;
import org.junit.jupiter.api.Test;

/** Updates a key that the client has not cached. */
class NearestGuessTest {
  private static final Answer.Decided APPLIED =
      new Answer.Decided(Answer.Decided.Outcome.APPLIED, new RecordVersion(1));
  private final KeyGuesses guesses = new KeyGuesses(16);
  private final KeyUpdater updater = new KeyUpdater(KEY, guesses);
  private CombinedSteps steps = finalized(Wanted.NOTHING, SET_IF_ABSENT);

  NearestGuessTest() {
    guesses.onSnapshot(absent(Wanted.NOTHING).snapshot(), NOW, NOW);
    guesses.markUnknown(KEY);
  }

  private static CombinedSteps finalized(Wanted wanted, Consumer<KeyDraft> function) {
    return CombinedSteps.prefixOf(
        List.of(step(wanted, function)), TimeToLive.MAX, DraftLimits.DEFAULT);
  }

  private UpdateEffect nearestHas(Function<Wanted, LoadedKey> state) {
    assertInstanceOf(UpdateEffect.MustRead.class, updater.begin(steps, NOW));
    Wanted wanted =
        assertInstanceOf(UpdateEffect.ReadNearest.class, updater.load(steps, 0)).wanted();
    return updater.onNearestRead(Optional.of(state.apply(wanted)), NOW);
  }

  private UpdateEffect.WriteGuess writeOn(Function<Wanted, LoadedKey> state) {
    return assertInstanceOf(UpdateEffect.WriteGuess.class, nearestHas(state));
  }

  private static LoadedKey withLastingFields(Wanted wanted, Bytes... names) {
    LiveRecord field = new LiveRecord(Bytes.empty(), Expiration.NEVER, new RecordVersion(1));
    return read(
        wanted,
        Optional.empty(),
        Stream.of(names).map(name -> new MapEntry(name, field)).toList(),
        !wanted.selectionOf(KEY).probes());
  }

  @Test
  void aWriteNeedsNoQuorumRead() {
    writeOn(Examples::absent);

    assertInstanceOf(UpdateEffect.Finish.class, updater.onGuessApplied(APPLIED));
  }

  @Test
  void fieldsThatWereOverwrittenOneByOneNeedNoFurtherRead() {
    for (int field = 0; field < 2; field++) {
      steps = overwriting(field);
      writeOn(NearestGuessTest::withWantedFields);
      updater.onGuessApplied(APPLIED);
    }

    var write = assertInstanceOf(UpdateEffect.WriteGuess.class, updater.begin(overwriting(0), NOW));

    assertThat(write.update().condition().selection().fields()).containsExactly(name(0));
  }

  private static CombinedSteps overwriting(int field) {
    Expiration byDefault = Expiration.ofDefault(NOW.unixMillis() / 1_000 + 3_600);
    return finalized(
        names(field, field + 1), draft -> draft.map().field(name(field)).set(ONE, byDefault));
  }

  private static LoadedKey withWantedFields(Wanted wanted) {
    var field = Optional.of(new LiveRecord(Bytes.empty(), Expiration.NEVER, new RecordVersion(1)));
    KeySnapshot snapshot =
        new KeySnapshot(
            NOW.unixMillis(),
            MapHeader.NONE,
            List.of(Optional.empty(), field),
            List.of(),
            /* isWholeMap= */ false);
    return new LoadedKey(
        wanted.selectionOf(KEY), snapshot, /* isConverted= */ false, /* isGuess= */ false);
  }

  @Test
  void onlyAQuorumCanSayThatALockIsHeld() {
    assertInstanceOf(
        UpdateEffect.MustRead.class,
        nearestHas(wanted -> read(wanted, Optional.of(holding(ONE)), List.of(), true)));
    assertInstanceOf(UpdateEffect.Load.class, updater.load(steps, 0));
  }

  @Test
  void theSecondGuessClaimsATurnAndIsTheLast() {
    assertThat(writeOn(Examples::absent).turn()).isEmpty();
    updater.onGuessResult(GuessResult.CONFLICT, 10_000_000);

    assertThat(writeOn(Examples::absent).turn().map(Turn::holdMillis)).contains(30);
    updater.onGuessResult(GuessResult.CONFLICT, 10_000_000);

    assertInstanceOf(UpdateEffect.Load.class, updater.load(steps, 0));
  }

  @Test
  void theConditionCoversTheFieldThatRulesOutAnOldTtlNote() {
    steps = finalized(names(5, 6), draft -> draft.map().field(name(5)).set(ONE, HOUR));

    KeyDraft.Result update = writeOn(wanted -> withLastingFields(wanted, name(0))).update();

    assertThat(update.condition().selection().fields()).contains(name(0));
  }

  /** A field that is both named and leading counts twice towards the size of a read. */
  @Test
  void aStepIsNotTooLargeBecauseOfWhatItUsedOnAGuess() {
    Wanted all = Wanted.WHOLE_MAP.and(Wanted.VALUES);
    steps =
        finalized(
            all,
            draft -> draft.map().names().forEach(name -> draft.map().field(name).set(ONE, HOUR)));
    writeOn(wanted -> withLastingFields(wanted, name(0), name(1)));
    updater.onGuessResult(GuessResult.REFUSED, 0);
    assertThat(firstReadOf(updater.load(steps, 0))).isEqualTo(all.and(names(0, 2)));

    KeyTooLargeException cause = KeyTooLargeException.ofBytes();

    assertThat(firstReadOf(updater.onTooLarge(cause, 0))).isEqualTo(all);
    assertInstanceOf(UpdateEffect.Finish.class, updater.onTooLarge(cause, 0));
  }

  private static Wanted firstReadOf(UpdateEffect effect) {
    KeyLoad load = assertInstanceOf(UpdateEffect.Load.class, effect).load();
    return assertInstanceOf(LoadEffect.Read.class, load.start()).wanted();
  }

  @Test
  void anUnusedTurnSurvivesAFailedNearestRead() {
    writeOn(Examples::absent);
    updater.onGuessResult(GuessResult.CONFLICT, 10_000_000);
    updater.load(steps, 0);

    updater.onFailure();

    assertThat(writeOn(Examples::absent).turn()).isPresent();
  }
}
