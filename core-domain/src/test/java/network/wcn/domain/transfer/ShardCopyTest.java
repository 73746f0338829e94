package network.wcn.domain.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.membership.ViewFixture;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.repair.RepairReply;
import network.wcn.domain.transfer.ShardTransfer.Purpose;
import network.wcn.domain.transfer.TransferSchedule.Attempt;
import network.wcn.domain.verified.Owners;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks what a database holds after a copy. Replicas are written as one letter each, ours first:
 * {@code o} an old value, {@code O} a later old value, {@code y} a young one, {@code d} one of 23
 * and a half hours, {@code x} an old value whose lifetime was cut short, {@code e} an old value
 * with a recent TTL change, {@code -} nothing, and {@code !} nothing on a replica that vouches for
 * the time of {@code o}, but not of {@code O}.
 */
class ShardCopyTest {
  private static final long NOW = 1_800_000_000;
  private static final long HOUR = 3_600;
  private static final RecordKey KEY = new RecordKey.Single(Namespace.OF_NODES, Bytes.utf8("key"));

  private static final RecordKey VERIFIED_KEY =
      new RecordKey.Single(Owners.OWNER.namespace(), KEY.key());

  private static Optional<StoredRecord> record(char letter) {
    return switch (letter) {
      case 'o' -> Optional.of(valueAged(72 * HOUR));
      case 'O' -> Optional.of(valueAged(48 * HOUR));
      case 'd' -> Optional.of(valueAged(47 * HOUR / 2));
      case 'x' ->
          Optional.of(
              valueAged(72 * HOUR)
                  .merge(
                      StoredRecord.bareExpiration(
                          new Expiration(NOW - 48 * HOUR),
                          valueAged(71 * HOUR).header().version())));
      case 'e' ->
          Optional.of(
              valueAged(72 * HOUR)
                  .merge(
                      StoredRecord.bareExpiration(
                          Expiration.NEVER, valueAged(2 * HOUR).header().version())));
      case 'y' -> Optional.of(valueAged(HOUR));
      default -> Optional.empty();
    };
  }

  private static StoredRecord valueAged(long seconds) {
    RecordVersion version = new RecordVersion((NOW - seconds) * 1_000_000);
    return StoredRecord.value(Bytes.utf8("value"), new Expiration(NOW + HOUR), version);
  }

  /** Returns a copy of a shard with five replicas, from the first {@code sources} others. */
  private static ShardCopy copy(Purpose purpose, int sources) {
    return copy(purpose, sources, Map.of());
  }

  private static ShardCopy copy(Purpose purpose, int sources, Map<ShardCopy.Pass, Long> vouched) {
    List<Integer> others = purpose == Purpose.JOIN ? List.of(1, 2, 3, 4, 5) : List.of(1, 2, 3, 4);
    ShardTransfer transfer =
        new ShardTransfer(ShardSet.ALL.ranges(), OptionalInt.empty(), others, purpose);
    return new ShardCopy(new Attempt(1, transfer, others.subList(0, sources)), vouched, NOW);
  }

  private static ShardCopy copyFromTheReference() {
    List<Integer> sources = List.of(1, 2, 3, 4);
    ShardTransfer transfer =
        new ShardTransfer(ShardSet.ALL.ranges(), OptionalInt.of(5), sources, Purpose.JOIN);
    Map<ShardCopy.Pass, RepairReply> statuses = new HashMap<>();
    sources.forEach(
        slot -> statuses.put(new ShardCopy.Pass.Copy(slot), new RepairReply.Unsupported()));
    ShardCopy copy =
        ShardCopy.of(
            new Attempt(1, transfer, sources),
            statuses,
            ViewFixture.view(ViewFixture.sixOperators()),
            NOW);
    assertTrue(copy.mayLackTombstones());
    return copy;
  }

  private static boolean isCopiedFromTheReference(int... holders) {
    ShardCopy copy = copyFromTheReference();
    return IntStream.of(holders)
        .mapToObj(slot -> copy.toStore(new ShardCopy.Pass.Copy(slot), KEY, valueAged(HOUR)))
        .anyMatch(Optional::isPresent);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void aStaleValueWithTheVersionOfATtlChangeIsNotCopiedFromOneReplica(int staleSlot) {
    ShardCopy copy = copyFromTheReference();
    StoredRecord right = valueAged(HOUR);
    StoredRecord stale = new StoredRecord(right.header(), Bytes.utf8("zzz stale"));

    assertThat(
            Stream.of(1, 2, 3, 4)
                .flatMap(slot ->
                    copy
                        .toStore(
                            new ShardCopy.Pass.Copy(slot), KEY, slot == staleSlot ? stale : right)
                        .stream()))
        .containsOnly(right);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void aStaleValueIsNotCopiedIfTheRecordIsRenewedBetweenThePasses(int staleSlot) {
    ShardCopy copy = copyFromTheReference();
    List<Bytes> stored = new ArrayList<>();

    for (int slot = 1; slot <= 4; slot++) {
      Bytes value = Bytes.utf8(slot == staleSlot ? "stale" : "right");
      StoredRecord renewed = new StoredRecord(valueAged(-slot).header(), value);
      copy.toStore(new ShardCopy.Pass.Copy(slot), KEY, renewed).ifPresent(_ -> stored.add(value));
    }

    assertThat(stored).containsOnly(Bytes.utf8("right"));
  }

  @Test
  void fromTheReferenceEvenAYoungValueIsNotCopiedIfAMajorityLacksIt() {
    assertFalse(isCopiedFromTheReference(2));
    assertTrue(isCopiedFromTheReference(2, 4));
  }

  /** Returns the live record that our database ends with. */
  private static Optional<StoredRecord> afterCopy(Purpose purpose, String replicas) {
    Map<ShardCopy.Pass, Long> vouched = new HashMap<>();
    for (int slot = 0; slot < replicas.length(); slot++) {
      if (replicas.charAt(slot) == '!') {
        vouched.put(
            slot == 0 ? new ShardCopy.Pass.Vote() : new ShardCopy.Pass.Copy(slot), NOW - 30 * HOUR);
      }
    }
    ShardCopy copy = copy(purpose, replicas.length() - 1, vouched);
    Optional<StoredRecord> own = record(replicas.charAt(0));
    for (ShardCopy.Pass pass : copy.passes()) {
      Optional<StoredRecord> read =
          pass.source().isPresent() ? record(replicas.charAt(pass.source().getAsInt())) : own;
      Optional<StoredRecord> stored = read.flatMap(record -> copy.toStore(pass, KEY, record));
      if (stored.isPresent()) {
        own = own.map(stored.get()::merge).or(() -> stored);
      }
    }
    return own.filter(record -> record.isLive(NOW));
  }

  @ParameterizedTest(name = "{3}")
  @CsvSource({
    "REFILL, o---,   -, a refill removes an old value that three others lack",
    "REFILL, oo---,  -, also if a fourth has it",
    "REFILL, o,      -, and if a majority is empty so that nobody is read",
    "REFILL, -o---,  -, and does not copy it from that one",
    "REFILL, -oo--,  o, two holders and the lost disk may have acknowledged it",
    "REFILL, -o--,   o, so may one holder and an operator that is down",
    "REFILL, o--,    o, two others are too few to remove anything",
    "REFILL, d----,  d, a value is not removed in the first hour in which it is old",
    "REFILL, y----,  y, a young value stays whoever lacks it",
    "REFILL, -y---,  y, and is copied whoever lacks it",
    "REFILL, -o-!,   -, one holder is not enough if another replica vouches for the delete",
    "REFILL, -!oo-,  -, nor are two",
    "REFILL, oo-!,   -, and our own copy is removed",
    "REFILL, -ooo!,  o, but a majority outweighs it",
    "REFILL, -O-!,   O, it cannot vouch for a later time than it has fetched",
    "REFILL, -e-!,   e, nor for a value whose TTL change it may have missed",
    "STAY,   !oo,    -, a replica that stays can vouch itself",
    "JOIN,   -oo!,   -, a joiner does not copy from two stale replicas either",
    "STAY,   ---oo,  -, a replica that stays does not copy what only two leavers have",
    "STAY,   oo---,  -, and removes what it shares with one other replica",
    "STAY,   --ooo,  o, but copies what a majority has",
    "STAY,   o--oo,  o, of which it may be a part",
    "JOIN,   -o,     o, a joiner takes everything from a single source",
    "JOIN,   -oo---, -, but from five only what three have",
    "JOIN,   -xxo--, -, a value that has expired is not taken from the one that missed that",
  })
  void theMajorityDecidesOnOldValues(Purpose purpose, String replicas, char expected, String why) {
    assertEquals(record(expected), afterCopy(purpose, replicas), why);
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
    ShardCopy copy = copy(Purpose.REFILL, 4);
    StoredRecord old = record('o').orElseThrow();

    assertFalse(copy.toStore(copy.passes().get(0), KEY, old).isPresent());
    assertFalse(copy.toStore(copy.passes().get(0), KEY, old).isPresent());
    assertTrue(copy.toStore(copy.passes().get(1), KEY, old).isPresent());
  }

  @Test
  void aWitnessAddsVerifiedRecordsOnlyAndHasNoVote() {
    ShardTransfer transfer =
        new ShardTransfer(ShardSet.ALL.ranges(), OptionalInt.of(5), List.of(1, 2, 3, 4))
            .withWitnesses();
    ShardCopy copy = new ShardCopy(new Attempt(1, transfer, List.of(5, 1, 2)), Map.of(), NOW);
    StoredRecord old = valueAged(72 * HOUR);

    assertEquals(Optional.of(old), copy.toStore(copy.passes().getFirst(), KEY, old));
    assertEquals(Optional.empty(), copy.toStore(copy.passes().getLast(), KEY, old));
    assertEquals(Optional.of(old), copy.toStore(copy.passes().getLast(), VERIFIED_KEY, old));
  }

  @Test
  void aRefillKeepsAnOldVerifiedRecordThatOneSourceHas() {
    ShardCopy copy = copy(Purpose.REFILL, 4);
    StoredRecord old = valueAged(72 * HOUR);

    assertEquals(Optional.of(old), copy.toStore(copy.passes().getFirst(), VERIFIED_KEY, old));
    assertEquals(Optional.empty(), copy.toStore(new ShardCopy.Pass.Sweep(), VERIFIED_KEY, old));
  }

  @Test
  void onlyAPartialCopyOrOurOwnSweepReadsAnIncompleteDatabase() {
    ShardTransfer lost =
        new ShardTransfer(ShardSet.ALL.ranges(), OptionalInt.empty(), List.of(1, 2));
    ShardCopy partial = new ShardCopy(new Attempt(1, lost, List.of(1), true), Map.of(), NOW);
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
    ShardCopy copy = copy(Purpose.REFILL, 4);
    RecordKey other = new RecordKey.Single(KEY.namespace(), Bytes.utf8("other"));
    StoredRecord old = valueAged(72 * HOUR);

    assertEquals(Optional.empty(), copy.toStore(copy.passes().get(0), KEY, old));
    assertEquals(Optional.empty(), copy.toStore(copy.passes().get(1), other, old));
  }
}
