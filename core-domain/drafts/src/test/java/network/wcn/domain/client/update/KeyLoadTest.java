package network.wcn.domain.client.update;

import static network.wcn.domain.client.update.Examples.KEY;
import static network.wcn.domain.client.update.Examples.NOW;
import static network.wcn.domain.client.update.Examples.ONE;
import static network.wcn.domain.client.update.Examples.SET_IF_ABSENT;
import static network.wcn.domain.client.update.Examples.holding;
import static network.wcn.domain.client.update.Examples.name;
import static network.wcn.domain.client.update.Examples.names;
import static network.wcn.domain.client.update.Examples.read;
import static network.wcn.domain.client.update.Examples.steps;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.InvariantException;
import network.wcn.domain.draft.KeyDraft;
import network.wcn.domain.draft.LoadedKey;
import network.wcn.domain.draft.Wanted;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.replication.admission.RequestLimits;
import org.junit.jupiter.api.Test;

class KeyLoadTest {
  private final KeyGuesses guesses = new KeyGuesses(16);

  private static void useFiveFields(KeyDraft draft) {
    IntStream.range(0, 5).forEach(i -> draft.map().load(List.of(name(i))));
  }

  private KeyLoad loadOf(Wanted first, Consumer<KeyDraft> function) {
    return new KeyLoad(KEY, steps(function), first, guesses);
  }

  /** Answers a read of a map whose other fields stay unknown. */
  private static LoadEffect answer(KeyLoad load, LoadEffect effect) {
    Wanted wanted = assertInstanceOf(LoadEffect.Read.class, effect).wanted();
    return load.onRead(read(wanted, Optional.empty(), List.of(), /* isWholeMap= */ false));
  }

  @Test
  void oneReadIsEnoughIfItCoversWhatTheStepsUse() {
    KeyLoad load = loadOf(names(0, 5), KeyLoadTest::useFiveFields);

    LoadEffect last = answer(load, load.start());

    assertEquals(names(0, 5), assertInstanceOf(LoadEffect.Loaded.class, last).needed());
  }

  @Test
  void aLoadedKeyBecomesTheNextGuess() {
    KeyLoad load = loadOf(Wanted.VALUES, SET_IF_ABSENT);
    LoadedKey stored =
        read(Wanted.VALUES, Optional.of(holding(ONE)), List.of(), /* isWholeMap= */ true);
    load.start();

    load.onRead(stored);
    guesses.onSnapshot(stored.snapshot(), NOW, NOW);

    assertEquals(Optional.of(stored.guessAt(NOW.unixMillis())), guesses.guess(KEY, NOW));
  }

  @Test
  void theSecondAndThirdMissOfAFieldPrefetchTheMap() {
    KeyLoad load = loadOf(Wanted.NOTHING, KeyLoadTest::useFiveFields);

    LoadEffect first = answer(load, load.start());
    LoadEffect second = answer(load, first);
    LoadEffect third = answer(load, second);
    LoadEffect fourth = answer(load, third);

    assertEquals(new LoadEffect.Read(names(0, 1)), first);
    assertEquals(new LoadEffect.Read(names(0, 2).and(Wanted.SMALL_MAP)), second);
    assertEquals(new LoadEffect.Read(names(0, 3).and(Wanted.WHOLE_MAP)), third);
    assertEquals(new LoadEffect.Read(names(0, 4)), fourth);
  }

  @Test
  void aPrefetchThatIsTooLargeIsRepeatedWithOnlyWhatIsNeeded() {
    KeyLoad load = loadOf(Wanted.NOTHING, KeyLoadTest::useFiveFields);
    answer(load, answer(load, load.start()));

    assertEquals(new LoadEffect.Read(names(0, 2)), load.onTooLarge());
    assertInstanceOf(LoadEffect.TooLarge.class, load.onTooLarge());
  }

  @Test
  void aSharedReadThatIsTooLargeIsRepeatedAlone() {
    KeyLoad load = loadOf(names(0, 5), KeyLoadTest::useFiveFields);

    assertEquals(new LoadEffect.ReadShared(names(0, 5)), load.startShared());
    assertEquals(new LoadEffect.Read(names(0, 5)), load.onTooLarge());
  }

  @Test
  void tooManyFieldsEndTheLoadWithoutARead() {
    KeyLoad load = loadOf(names(0, KeySelection.MAX_NAMED_FIELDS + 1), KeyLoadTest::useFiveFields);

    assertInstanceOf(LoadEffect.TooLarge.class, load.start());
  }

  @Test
  void namesThatAreTooLongTogetherEndTheLoadWithoutARead() {
    Bytes longName = Bytes.wrap(new byte[RequestLimits.MAX_RECORD_BYTES]);
    KeyLoad load = loadOf(Wanted.fields(List.of(longName, ONE)), KeyLoadTest::useFiveFields);

    assertInstanceOf(LoadEffect.TooLarge.class, load.start());
  }

  @Test
  void theNoteIsReadBeforeEveryReadOfTheKey() {
    KeyLoad load =
        loadOf(
            Wanted.NOTHING,
            draft -> {
              Expiration _ = draft.map().expiration();
              draft.map().load(List.of(ONE));
            });

    assertEquals(new LoadEffect.ReadNote(), answer(load, load.start()));
    assertEquals(new LoadEffect.ReadNote(), answer(load, load.onNote(false)));
    assertInstanceOf(LoadEffect.Loaded.class, answer(load, load.onNote(false)));
  }

  @Test
  void aMapWhoseFieldsKeepExpiringIsGivenUpAfterEightRepeats() {
    KeyLoad load = loadOf(Wanted.WHOLE_MAP, draft -> draft.map().names());
    LoadEffect next = load.start();

    for (int repeat = 0; repeat < 8; repeat++) {
      next = answer(load, next);
    }

    assertEquals(new LoadEffect.FieldsKeepExpiring(), answer(load, next));
  }

  @Test
  void anAnswerThatWasNotAskedForIsABug() {
    KeyLoad load = loadOf(Wanted.NOTHING, SET_IF_ABSENT);
    load.start();

    assertThrows(InvariantException.class, () -> load.onNote(false));
  }

  @Test
  void aReadIsRepeatedIfItsScanHasAFieldThatIsAbsentByName() {
    Wanted wanted = names(0, 1).and(Wanted.WHOLE_MAP);
    KeyLoad load =
        new KeyLoad(KEY, Examples.steps(draft -> draft.map().names()), wanted, new KeyGuesses(1));
    load.start();
    LoadedKey torn =
        Examples.read(
            wanted,
            Optional.empty(),
            List.of(new MapEntry(Examples.name(0), Examples.holding(Examples.ONE))),
            true);

    assertEquals(new LoadEffect.Read(wanted), load.onRead(torn));
  }

  @Test
  void aMapWhoseNoteWasNotConvertedIsNotUsed() {
    KeyLoad load =
        loadOf(Wanted.NOTHING, draft -> assertFalse(draft.map().expiration().isExplicit()));

    assertEquals(new LoadEffect.ReadNote(), answer(load, load.start()));
    assertEquals(new LoadEffect.NotConverted(), answer(load, load.onNote(true)));
  }
}
