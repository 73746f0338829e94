package network.wcn.domain.client.update;

import static network.wcn.domain.client.update.Examples.KEY;
import static network.wcn.domain.client.update.Examples.NOW;
import static network.wcn.domain.client.update.Examples.ONE;
import static network.wcn.domain.client.update.Examples.absent;
import static network.wcn.domain.client.update.Examples.holding;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.draft.KeyDraft;
import network.wcn.domain.draft.LoadedKey;
import network.wcn.domain.draft.ValueCodec;
import network.wcn.domain.draft.Wanted;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.TimeToLive;
import org.junit.jupiter.api.Test;

class KeyGuessesTest {
  private static final MapKey OTHER = new MapKey(Namespace.SHARED, Bytes.utf8("other"));

  private final KeyGuesses guesses = new KeyGuesses(1);

  KeyGuessesTest() {
    guesses.onSnapshot(absent(Wanted.NOTHING).snapshot(), NOW, NOW);
  }

  private void set(RecordKey key, Bytes value) {
    LiveRecord record = holding(value);
    guesses.onPlainWrite(new Operation.Set(key, value, record.expiration(), record.version()));
  }

  private void setSingle(Bytes value) {
    set(KeySelection.of(KEY).single(), value);
  }

  @Test
  void aReplacementThatStoresNothingDoesNotFreeLaterStepsOfTheirCondition() {
    KeyDraft draft =
        new KeyDraft(
            LoadedKey.guess(KEY, Optional.empty()).guessAt(5_000),
            ValueCodec.PLAIN,
            TimeToLive.UNLIMITED);

    draft.replace(Bytes.utf8("expired"), new Expiration(1));
    draft.single().set(Bytes.utf8("conditional"), Expiration.NEVER);

    assertFalse(draft.replacesKey());
  }

  @Test
  void nothingIsGuessedWithoutTheReplicasTime() {
    assertEquals(Optional.empty(), new KeyGuesses(1).guess(KEY, NOW));
  }

  @Test
  void aPlainSetIsTheNextGuess() {
    setSingle(ONE);

    assertEquals(
        List.of(Optional.of(holding(ONE))),
        guesses.guess(KEY, NOW).orElseThrow().snapshot().named());
  }

  @Test
  void anEvictedKeyIsTakenToBeAbsent() {
    setSingle(ONE);
    guesses.markUnknown(OTHER);

    assertTrue(guesses.guess(KEY, NOW).orElseThrow().isAbsent());
  }

  @Test
  void aKeyWithALargeValueIsNotGuessed() {
    setSingle(Bytes.wrap(new byte[513]));

    assertEquals(Optional.empty(), guesses.guess(KEY, NOW));
  }

  @Test
  void aMapIsNotGuessedAfterAPlainWriteOfAField() {
    set(KEY.field(ONE), ONE);

    assertEquals(Optional.empty(), guesses.guess(KEY, NOW));
  }

  @Test
  void wrongGuessesOfAbsentKeysDoNotStopThoseOfKnownKeys() {
    setSingle(ONE);
    guesses.onWrongGuess(guesses.guess(OTHER, NOW).orElseThrow());
    guesses.onWrongGuess(guesses.guess(OTHER, NOW).orElseThrow());

    assertTrue(guesses.guess(KEY, NOW).isPresent());
    assertEquals(Optional.empty(), guesses.guess(OTHER, NOW));
  }
}
