package network.wcn.domain.verified;

import static network.wcn.domain.verified.Owners.OWNER;
import static network.wcn.domain.verified.Owners.SIGNATURES;
import static network.wcn.domain.verified.Owners.STRANGER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BatchProofTest {
  private static final RecordVersion VERSION = new RecordVersion(1_800_000_000_000_000L);
  private static final Expiration END = new Expiration(1_800_000_060);

  private static RecordKey key(int number) {
    return new RecordKey.Single(OWNER.namespace(), Bytes.utf8("key " + number));
  }

  private static List<Operation.Write> writes(int count) {
    return IntStream.range(0, count)
        .<Operation.Write>mapToObj(i ->
            i % 3 == 2
                ? new Operation.Del(key(i), VERSION)
                : new Operation.Set(key(i), Bytes.utf8("value " + i), END, VERSION))
        .toList();
  }

  private static boolean isValid(RecordKey key, RecordVersion version, Bytes envelope) {
    return SignedRecord.verify(key, version, envelope, SIGNATURES).isPresent();
  }

  private static Bytes firstOf(int count) {
    return OWNER.signTogether(writes(count)).getFirst().toWrite().value();
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "2, 1", "3, 1", "37, 1", "64, 1", "65, 2", "200, 4"})
  void eachRecordIsCheckedWithoutTheOthers(int records, int signatures) {
    Set<Bytes> seen = new HashSet<>();
    Signatures noting =
        (key, message, signature) -> {
          seen.add(signature);
          return SIGNATURES.verify(key, message, signature);
        };

    List<SignedRecord> signed = OWNER.signTogether(writes(records));

    for (int i = 0; i < records; i++) {
      assertEquals(
          i % 3 == 2 ? Optional.empty() : Optional.of(Bytes.utf8("value " + i)),
          SignedRecord.verify(key(i), VERSION, signed.get(i).toWrite().value(), noting)
              .orElseThrow()
              .content()
              .value());
    }
    assertEquals(signatures, seen.size());
  }

  @Test
  void aLoneWriteHasTheFormatOfEarlierReleases() {
    assertEquals(OWNER.sign((Operation.Set) writes(1).getFirst()).toWrite().value(), firstOf(1));
  }

  @Test
  void noChangedBitPasses() {
    Bytes envelope = firstOf(5);

    for (int bit = 0; bit < Byte.SIZE * envelope.size(); bit++) {
      byte[] changed = envelope.toArray();
      changed[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
      assertFalse(isValid(key(0), VERSION, Bytes.wrap(changed)), "bit " + bit);
    }
  }

  @Test
  void aProofCanBeNeitherCutNorContinued() {
    Bytes envelope = firstOf(5);

    for (int size = 0; size < envelope.size(); size++) {
      assertFalse(isValid(key(0), VERSION, envelope.slice(0, size)), size + " bytes");
    }
    for (int more = 1; more <= BatchProof.MAX_SIZE_BYTES; more++) {
      assertFalse(isValid(key(0), VERSION, envelope.concat(Bytes.wrap(new byte[more]))));
    }
  }

  @Test
  void aRecordFitsNoOtherPlaceOfItsBatchAndNoOtherVersion() {
    assertTrue(isValid(key(0), VERSION, firstOf(2)));
    assertFalse(isValid(key(1), VERSION, firstOf(2)));
    assertFalse(isValid(key(0), new RecordVersion(VERSION.micros() + 1), firstOf(2)));
  }

  @Test
  void aStrangersBatchIsForged() {
    assertFalse(
        isValid(key(0), VERSION, STRANGER.signTogether(writes(2)).getFirst().toWrite().value()));
  }

  @Test
  void aLaterExpirationReplacesARecordOfABatch() {
    SignedRecord first = OWNER.signTogether(writes(64)).getFirst();
    Operation.SetExp change =
        new Operation.SetExp(key(0), END, new RecordVersion(VERSION.micros() + 1));

    Bytes changed = OWNER.sign(change, first).toWrite().value();

    assertTrue(changed.compareTo(first.toWrite().value()) > 0);
    assertTrue(SignedRecord.lacksChange(first.toWrite().value(), changed));
    assertFalse(SignedRecord.lacksChange(changed, first.toWrite().value()));
  }

  @Test
  void largeValuesAndChangesOfExpirationsShareNoSignature() {
    Operation.Write large = new Operation.Set(key(0), Bytes.wrap(new byte[64 << 10]), END, VERSION);
    Operation.Write change = new Operation.SetExp(key(0), END, VERSION);

    assertThrows(IllegalArgumentException.class, () -> OWNER.signTogether(List.of(large)));
    assertThrows(IllegalArgumentException.class, () -> OWNER.signTogether(List.of(change)));
  }
}
