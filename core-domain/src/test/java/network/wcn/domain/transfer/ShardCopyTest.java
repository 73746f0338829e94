package network.wcn.domain.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.atomic.log.KeyLog;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.map.MapHeader;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.release.Release;
import network.wcn.domain.release.ServerReleases;
import network.wcn.domain.repair.DatabaseGc;
import network.wcn.domain.repair.GcState;
import network.wcn.domain.repair.RepairReply;
import network.wcn.domain.repair.RepairRequest;
import network.wcn.domain.replica.Loss;
import network.wcn.domain.replica.Provenance;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.transfer.ShardTransfer.Purpose;
import network.wcn.domain.transfer.TransferSchedule.Attempt;
import network.wcn.domain.verified.Owners;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks what a database holds after a copy. Replicas are written as one letter each, ours first:
 * {@code o} an old value, {@code O} a later old value, {@code x} a delete of both, {@code y} a
 * young value, {@code r} that value with a later version, {@code ?} the delete in the reference,
 * and {@code -} nothing. After a renewal, {@code n} is the later old value, and {@code s} the
 * earlier one as the reference has it.
 */
class ShardCopyTest {
  private static final long NOW = 1_800_000_000;
  private static final long HOUR = 3_600;
  private static final RecordKey KEY = new RecordKey.Single(Namespace.SHARED, Bytes.utf8("key"));

  private static final RecordKey VERIFIED_KEY =
      new RecordKey.Single(Owners.OWNER.namespace(), KEY.key());

  private boolean isNative = true;
  private boolean isPartial;
  private RepairReply ownStatus = statusWith(Provenance.NONE);
  private IntFunction<RepairReply> statusOfSlot = _ -> statusWith(Provenance.NONE);
  private Optional<String> problem = Optional.empty();

  /** What the replicas that send no shards answer to a read; {@code ?} if one is down. */
  private String unreadAnswers = "?";

  private static StorageResponse responseOf(char letter) {
    return letter == '?'
        ? StorageResponse.of(Refusal.network("down"))
        : StorageResponse.of(
            new Answer.Found(record(letter).flatMap(held -> LiveRecord.of(held, NOW))));
  }

  private static Optional<StoredRecord> record(char letter) {
    RecordHeader renewed = valueAged(HOUR).header();
    return switch (letter) {
      case 'o' -> Optional.of(valueAged(72 * HOUR));
      case 'O' -> Optional.of(valueAged(48 * HOUR));
      case 'x' -> Optional.of(StoredRecord.tombstone(valueAged(47 * HOUR).header().version()));
      case 'y' -> Optional.of(valueAged(HOUR));
      case 'r' -> Optional.of(new StoredRecord(valueAged(0).header(), valueAged(HOUR).payload()));
      case 'n' ->
          Optional.of(
              valueAged(48 * HOUR)
                  .merge(
                      StoredRecord.renewal(
                          RecordVersion.NONE, renewed.expiration(), renewed.version())));
      case 's' -> Optional.of(new StoredRecord(renewed, valueAged(72 * HOUR).payload()));
      default -> Optional.empty();
    };
  }

  private static StoredRecord valueAged(long seconds) {
    RecordVersion version = new RecordVersion((NOW - seconds) * 1_000_000);
    return StoredRecord.value(Bytes.utf8("aged " + seconds), new Expiration(NOW + HOUR), version);
  }

  /** Returns a copy of a shard with five replicas, from the first {@code sources} others. */
  private ShardCopy copy(Purpose purpose, int sources) {
    List<Integer> others = purpose == Purpose.JOIN ? List.of(1, 2, 3, 4, 5) : List.of(1, 2, 3, 4);
    ShardTransfer transfer =
        new ShardTransfer(ShardSet.ALL.ranges(), OptionalInt.empty(), others, purpose);
    return copy(new Attempt(1, transfer, others.subList(0, sources), isPartial, List.of()));
  }

  private ShardCopy copy(Attempt attempt) {
    return new ShardCopy(attempt, ownStatus, statusOfSlot, isNative, NOW);
  }

  /** Returns the live record that our database ends with. */
  private Optional<StoredRecord> afterCopy(Purpose purpose, String replicas) {
    return storedAfterCopy(purpose, replicas).filter(record -> record.isLive(NOW));
  }

  private Optional<StoredRecord> storedAfterCopy(Purpose purpose, String replicas) {
    ShardCopy copy = copy(purpose, replicas.length() - 1);
    Optional<StoredRecord> own = record(replicas.charAt(0));
    for (var next = copy.nextPass(); next.isPresent(); next = copy.nextPass()) {
      ShardCopy.Pass pass = next.get();
      if (pass instanceof ShardCopy.Pass.Ask ask) {
        char answer = unreadAnswers.charAt(ask.slot() - replicas.length());
        ask.keys()
            .forEach(key -> assertEquals(answer != '?', copy.onAnswer(key, responseOf(answer))));
        continue;
      }
      if (replicas.charAt(pass.source().orElse(0)) == '?') {
        copy.onAmbiguousDelete(KEY, record('x').orElseThrow().header());
      }
      Optional<StoredRecord> read =
          pass.source().isPresent() ? record(replicas.charAt(pass.source().getAsInt())) : own;
      Optional<StoredRecord> stored = read.flatMap(record -> copy.toStore(pass, KEY, record));
      if (stored.isPresent()) {
        own = own.map(stored.get()::merge).or(() -> stored);
      }
    }
    problem = copy.problem();
    return own;
  }

  @ParameterizedTest(name = "{3}")
  @CsvSource({
    "REFILL, -o---,  o, a value that one source has is copied however old it is",
    "REFILL, -ooO-,  O, the highest copy wins",
    "REFILL, oOOx-,  -, also if it is a tombstone",
    "REFILL, o---,   -, a rebuild removes an old value that no source has",
    "REFILL, oo---,  o, but keeps it if one has",
    "REFILL, y----,  y, and keeps a young one that may be a write in flight",
    "STAY,   o--,    o, a migration removes nothing",
    "JOIN,   ---o,   o, a joiner takes everything",
  })
  void inNativeModeAbsenceNeverWins(Purpose purpose, String replicas, char expected, String why) {
    assertEquals(record(expected), afterCopy(purpose, replicas), why);
    assertEquals(Optional.empty(), problem);
  }

  @ParameterizedTest(name = "{4}")
  @CsvSource({
    "REFILL, -ooo-,  o, false, a value is copied once a majority has sent it",
    "REFILL, -yyr-,  r, false, whatever its versions are",
    "REFILL, -yooo,  o, false, a higher version is outvoted",
    "REFILL, -xooo,  o, false, and so is a tombstone",
    "REFILL, -y---,  -, false, a value that a majority lacks is left out",
    "REFILL, oo---,  -, false, and is removed if it is old",
    "REFILL, ooo--,  o, true,  unless our copy may have been the third",
    "REFILL, -oo--,  -, true,  two holders and the lost disk may have been a majority",
    "REFILL, -o--,   -, true,  so may one holder and a replica that is down",
    "REFILL, ryy--,  r, false, a write during the rebuild settles that",
    "STAY,   o--oo,  o, false, a replica that stays has a vote",
    "STAY,   ---oo,  -, false, and does not copy what only two leavers have",
    "JOIN,   -oo---, -, false, nor does a joiner",
    "JOIN,   -oo--,  o, false, unless the replica that is down may have been the third holder",
    "JOIN,   -oox-,  -, false, and no source has a later delete",
    "JOIN,   -oo??,  -, false, or what may be one in the reference",
    "JOIN,   -nnss,  -, false, values with the version of one renewal cannot be ranked",
    "JOIN,   -ssnn,  -, false, whichever is read first",
    "JOIN,   -ooO??, O, false, a delete that a majority has missed ends no dispute",
    "JOIN,   -ooO--, O, false, the highest is taken if a majority has a value but none agrees",
    "JOIN,   -Ooo--, O, false, in whatever order they arrive",
    "REFILL, -oOo-,  O, false, and a rebuild does not wait for such a key",
    "JOIN,   -ooyo-, o, false, but not if a later source makes a majority",
  })
  void inCompatibleModeAMajorityDecides(
      Purpose purpose, String replicas, char expected, boolean isUndecided, String why) {
    isNative = false;

    assertEquals(record(expected), afterCopy(purpose, replicas), why);
    assertEquals(isUndecided, problem.isPresent(), why);
  }

  @ParameterizedTest(name = "{3}")
  @CsvSource({
    "JOIN,   -xxxoo, x, a joiner gets a delete that a majority has",
    "JOIN,   -oxxox, x, in whatever order",
    "JOIN,   -o--xo, x, also if the reference has dropped its tombstones",
    "JOIN,   -xxooo, o, but not one that is outvoted",
    "STAY,   -xx,    x, a replica that stays has a vote",
    "REFILL, oxxx,   x, a restored database gets the delete",
  })
  void inCompatibleModeACopyKeepsATombstoneThatStopsALateWrite(
      Purpose purpose, String replicas, char expected, String why) {
    isNative = false;

    assertEquals(record(expected), storedAfterCopy(purpose, replicas), why);
  }

  @ParameterizedTest(name = "{4}")
  @CsvSource({
    "-oxo, o, o, false, it completes a majority",
    "oo--, -, -, false, or outvotes a value",
    "-oo-, O, o, false, or shows that a majority has some value",
    "-oo-, -, -, true,  but two holders and the lost disk may still have been a majority",
    "-oxo, ?, -, true,  and a replica that is down decides nothing",
  })
  void aRebuildAsksAReplicaThatSendsNoShardsForItsVote(
      String replicas, String answer, char expected, boolean isUndecided, String why) {
    isNative = false;
    unreadAnswers = answer;

    assertEquals(record(expected), afterCopy(Purpose.REFILL, replicas), why);
    assertEquals(isUndecided, problem.isPresent(), why);
  }

  @ParameterizedTest(name = "{3}")
  @CsvSource({
    "-o, ---, -, a value that the three other replicas lack gets no second vote",
    "-o, oo-, o, one that a majority has is copied",
    "-o, o-?, o, and so is one that a replica which is down may complete",
    "-o, o--, -, but not one that only the lost disk could complete",
    "-o, OOo, -, nor one that a majority may have overwritten",
    "-O, Ooo, O, unlike the later value",
    "-x, ???, x, a tombstone needs no vote",
  })
  void inCompatibleModeAPartialCopyAsksTheOtherReplicas(
      String replicas, String answer, char expected, String why) {
    isNative = false;
    isPartial = true;
    unreadAnswers = answer;

    assertEquals(record(expected), storedAfterCopy(Purpose.REFILL, replicas), why);
    assertEquals(Optional.empty(), problem);
  }

  @ParameterizedTest(name = "{4}")
  @CsvSource({
    "9, 7, true,  false, a database that does not know yet whether it was given up",
    "8, 7, false, false, one of 0.8.0 that has missed six days of repair",
    "8, 5, false, true,  but not after five days",
    "9, 7, false, true,  and GC has waited for one of this release",
  })
  void nothingIsCopiedFromAReplicaThatMayBeStale(
      int minor, long roundDaysAgo, boolean wasAway, boolean isRead, String why) {
    RepairReply source =
        TransferScheduleTest.statusWith(
                Optional.of(new Loss(Loss.Cause.AWAY, 1)).filter(_ -> wasAway),
                NOW - roundDaysAgo * 24 * HOUR)
            .withReleases(new ServerReleases(new Release(0, minor, 0), Optional.empty()));
    isPartial = wasAway;
    statusOfSlot = slot -> slot == 1 ? source : statusWith(Provenance.NONE);

    ShardCopy copy = copy(Purpose.REFILL, wasAway ? 1 : 4);

    assertEquals(isRead, copy.nextPass().isPresent(), why);
    assertEquals(isRead, copy.failedSource().isEmpty(), why);
  }

  /** Whichever three have acknowledged the later value, and whatever the other two hold. */
  @Test
  void noAcknowledgedOldValueIsLeftOut() {
    List<String> all = IntStream.range(0, 243).mapToObj(ShardCopyTest::fiveReplicas).toList();
    for (String replicas : all) {
      if (replicas.chars().filter(letter -> letter == 'O').count() < 3) {
        continue;
      }
      for (int heard = 3; heard <= 5; heard++) {
        String some = replicas.substring(0, heard);
        assertEquals(record('O'), afterCopy(Purpose.JOIN, "-" + some), replicas);
        assertEquals(record('O'), afterCopy(Purpose.STAY, some), replicas);
        if (heard < 5) {
          assertEquals(record('O'), afterCopy(Purpose.REFILL, "o" + some), replicas);
        }
      }
    }
  }

  private static String fiveReplicas(int number) {
    return Integer.toString(243 + number, 3)
        .substring(1)
        .replace('0', '-')
        .replace('1', 'o')
        .replace('2', 'O');
  }

  @Test
  void aSourceThatSendsAValueTwiceHasOneVote() {
    isNative = false;
    ShardCopy copy = copy(Purpose.REFILL, 4);
    StoredRecord old = record('o').orElseThrow();

    assertFalse(copy.toStore(copy.passes().get(0), KEY, old).isPresent());
    assertFalse(copy.toStore(copy.passes().get(0), KEY, old).isPresent());
    assertFalse(copy.toStore(copy.passes().get(1), KEY, old).isPresent());
    assertTrue(copy.toStore(copy.passes().get(2), KEY, old).isPresent());
  }

  @Test
  void aWitnessAddsVerifiedRecordsOnlyAndHasNoVote() {
    isNative = false;
    ShardTransfer transfer =
        new ShardTransfer(ShardSet.ALL.ranges(), OptionalInt.of(5), List.of(1, 2, 3, 4))
            .withWitnesses();
    ShardCopy copy = copy(new Attempt(1, transfer, List.of(5, 1, 2)));
    StoredRecord old = valueAged(72 * HOUR);

    assertEquals(Optional.of(old), copy.toStore(copy.passes().getFirst(), KEY, old));
    assertEquals(Optional.empty(), copy.toStore(copy.passes().getLast(), KEY, old));
    assertEquals(Optional.of(old), copy.toStore(copy.passes().getLast(), VERIFIED_KEY, old));
  }

  @Test
  void aRefillKeepsAnOldVerifiedRecordThatOneSourceHas() {
    isNative = false;
    ShardCopy copy = copy(Purpose.REFILL, 4);
    StoredRecord old = valueAged(72 * HOUR);

    assertEquals(Optional.of(old), copy.toStore(copy.passes().getFirst(), VERIFIED_KEY, old));
    assertEquals(Optional.empty(), copy.toStore(new ShardCopy.Pass.Sweep(), VERIFIED_KEY, old));
  }

  @Test
  void onlyAPartialCopyOrOurOwnSweepReadsAnIncompleteDatabase() {
    ShardTransfer lost =
        new ShardTransfer(ShardSet.ALL.ranges(), OptionalInt.empty(), List.of(1, 2));
    ShardCopy partial = copy(new Attempt(1, lost, List.of(1), true, List.of()));
    ShardCopy whole = copy(Purpose.REFILL, 3);

    assertTrue(partial.isPartial());
    assertFalse(whole.isPartial());
    assertEquals(List.of(true), partial.passes().stream().map(partial::allowsIncomplete).toList());
    assertEquals(
        List.of(false, false, false, true),
        whole.passes().stream().map(whole::allowsIncomplete).toList());
  }

  @Test
  void theHolderOfOneKeyDoesNotCountForAnother() {
    isNative = false;
    ShardCopy copy = copy(Purpose.REFILL, 4);
    RecordKey other = new RecordKey.Single(KEY.namespace(), Bytes.utf8("other"));
    StoredRecord old = valueAged(72 * HOUR);

    assertEquals(Optional.empty(), copy.toStore(copy.passes().get(0), KEY, old));
    assertEquals(Optional.empty(), copy.toStore(copy.passes().get(1), KEY, old));
    assertEquals(Optional.empty(), copy.toStore(copy.passes().get(2), other, old));
  }

  private static RepairReply statusWith(Provenance provenance) {
    return new DatabaseGc(GcState.lastUsedAt(0), 1)
        .status()
        .withOrigin(Optional.empty(), provenance);
  }

  private static long microsAgo(long hours) {
    return (NOW - hours * HOUR) * 1_000_000;
  }

  /** The value is 72 hours old, and no source has a GC horizon, as after an upgrade. */
  @ParameterizedTest(name = "{3}")
  @CsvSource({
    "100, 999, true,  a value that was written after the loss was deleted",
    "50,  60,  false, an earlier one may have been lost",
    "50,  40,  true,  unless a round has confirmed it since",
    "70,  60,  true,  also if the value was younger than a day at that round",
  })
  void afterAnAcceptedLossAValueIsRemovedOnlyIfAMajorityHasHadItSince(
      long lossHoursAgo, long roundHoursAgo, boolean isRemoved, String why) {
    ownStatus = statusWith(new Provenance(0, NOW, NOW - roundHoursAgo * HOUR));
    RepairReply source = statusWith(new Provenance(microsAgo(lossHoursAgo), 0, 0));
    statusOfSlot = slot -> slot == 2 ? source : statusWith(Provenance.NONE);

    ShardCopy copy = copy(Purpose.REFILL, 3);

    assertEquals(
        isRemoved,
        copy.toStore(new ShardCopy.Pass.Sweep(), KEY, valueAged(72 * HOUR)).isPresent(),
        why);
  }

  @ParameterizedTest(name = "{3}")
  @CsvSource({
    "1, 3, true,  a step after the loss has seen the key without the restored value",
    "4, 3, false, a step before it has not",
    "1, 0, false, and a value that is younger than the loss may be in flight",
  })
  void aLateRestoreAddsNothingToAKeyThatAnAtomicStepHasDecidedOn(
      long stepHoursAgo, long valueHoursAgo, boolean isRemoved, String why) {
    MapKey map = new MapKey(KEY.namespace(), KEY.key());
    statusOfSlot = _ -> statusWith(new Provenance(microsAgo(2), 0, 0));
    ShardCopy copy = copy(Purpose.REFILL, 3);

    var _ =
        copy.toStore(
            new ShardCopy.Pass.Copy(1), KeyLog.stateKey(map), valueAged(stepHoursAgo * HOUR));

    for (RecordKey key : List.of(KEY, map.field(KEY.key()), MapHeader.keyOf(map))) {
      assertEquals(
          isRemoved,
          copy.toStore(new ShardCopy.Pass.Sweep(), key, valueAged(valueHoursAgo * HOUR))
              .isPresent(),
          why);
    }
  }

  @Test
  void aRoundConfirmsAYoungerValueOnlyADayLater() {
    ownStatus = statusWith(new Provenance(0, NOW, NOW - 20 * HOUR));
    statusOfSlot = _ -> statusWith(new Provenance(microsAgo(25), 0, 0));

    ShardCopy copy = copy(Purpose.REFILL, 3);

    assertEquals(
        Optional.empty(), copy.toStore(new ShardCopy.Pass.Sweep(), KEY, valueAged(30 * HOUR)));
  }

  @Test
  void aJoinerInheritsTheLatestLossOfItsSources() {
    statusOfSlot = slot -> statusWith(new Provenance(microsAgo(slot), 0, 0));

    Optional<RepairRequest> request = copy(Purpose.JOIN, 3).lossToInherit();

    assertEquals(Optional.of(new RepairRequest.InheritLoss(microsAgo(1))), request);
  }

  @Test
  void theLossOfAReplicaThatIsEmptyCountsToo() {
    ShardTransfer lost =
        new ShardTransfer(ShardSet.ALL.ranges(), OptionalInt.empty(), List.of(1, 2));
    statusOfSlot =
        slot -> statusWith(slot == 2 ? new Provenance(microsAgo(1), 0, 0) : Provenance.NONE);

    ShardCopy copy = copy(new Attempt(1, lost, List.of(1), false, List.of(2)));

    assertEquals(
        Optional.empty(), copy.toStore(new ShardCopy.Pass.Sweep(), KEY, valueAged(72 * HOUR)));
  }

  @Test
  void inNativeModeACallThatEndsWithoutAReplyIsNoStatus() {
    statusOfSlot = _ -> new RepairReply.Unsupported();

    ShardCopy copy = copy(Purpose.JOIN, 1);

    assertEquals(1, copy.failedSource().orElseThrow().slot());
  }

  @Test
  void aRebuildRemovesNothingWithoutTheStatusOfEachSource() {
    statusOfSlot = slot -> slot == 4 ? new RepairReply.Failed("down") : statusWith(Provenance.NONE);

    ShardCopy copy = copy(Purpose.REFILL, 4);

    assertEquals(
        Optional.empty(), copy.toStore(new ShardCopy.Pass.Sweep(), KEY, valueAged(72 * HOUR)));
    assertEquals(4, copy.failedSource().orElseThrow().slot());
  }
}
