package network.wcn.domain.replication.conditional;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.client.HybridLogicalClock;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Answer.Decided.Outcome;
import network.wcn.domain.operation.Condition;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaMetadata;
import org.junit.jupiter.api.Test;

class DecisionLogTest {
  private static final long NOW = 1_800_000_000;
  private static final long MICROS = NOW * 1_000_000;
  private static final RecordKey KEY = new RecordKey.Single(Namespace.SHARED, Bytes.utf8("k"));
  private static final StoredRecord OLD =
      StoredRecord.value(Bytes.utf8("old"), new Expiration(NOW + 9), new RecordVersion(MICROS - 7));
  private static final Condition IS_OLD = new Condition(OLD.header().version(), Optional.empty());

  private DecisionLog log = DecisionLog.EMPTY;
  private Optional<StoredRecord> record = Optional.empty();
  private long now = NOW;

  /** The request's ID is also its time, in microseconds from now. */
  private Answer.Decided set(long id, Condition condition) {
    var write =
        new Operation.Set(KEY, Bytes.utf8("v"), Expiration.NEVER, new RecordVersion(MICROS + id));
    DecisionLog.Proposal proposal =
        log.decide(
            new Operation.Conditional(write, condition, id),
            record.map(DecisionLog::digestOf),
            now);
    log = proposal.log();
    return proposal.answer();
  }

  private static Answer.Decided applied(long micros) {
    return new Answer.Decided(Outcome.APPLIED, new RecordVersion(micros));
  }

  @Test
  void aWriteComesDirectlyAfterWhatItReplacesSoThatPlainWritesBesideItWin() {
    record = Optional.of(OLD);
    assertEquals(applied(MICROS - 6), set(1, IS_OLD));
  }

  @Test
  void aPlainWriteBesideItAlsoWinsIfItsClientsClockIsBehindTheValueThatBothHaveRead() {
    long slowMicros = MICROS - 5_000;
    var read = new LiveRecord(OLD.payload(), new Expiration(NOW + 9), IS_OLD.version());
    var clock = new HybridLogicalClock();
    clock.observe(new Operation.Get(KEY), new Answer.Found(Optional.of(read)), slowMicros);
    record = Optional.of(OLD);

    assertTrue(clock.next(KEY, slowMicros).isAfter(set(1, IS_OLD).version()));
  }

  @Test
  void aWriteComesAfterATombstoneFromTheFuture() {
    record = Optional.of(StoredRecord.tombstone(new RecordVersion(MICROS + 99)));
    assertEquals(applied(MICROS + 100), set(1, Condition.ABSENT));
  }

  @Test
  void aRetryGetsItsFirstOutcomeAlsoAfterTheLockIsFreeAgain() {
    assertEquals(applied(MICROS - 299_999_999), set(1, Condition.ABSENT));
    assertEquals(Answer.Decided.CONFLICT, set(2, Condition.ABSENT));
    record = Optional.of(StoredRecord.tombstone(new RecordVersion(MICROS + 3)));

    assertEquals(applied(MICROS - 299_999_999), set(1, Condition.ABSENT));
    assertEquals(Answer.Decided.CONFLICT, set(2, Condition.ABSENT));
  }

  @Test
  void aRetryAfterTooManyOthersIsUnknownAndChangesNothing() {
    IntStream.rangeClosed(1, 257).forEach(id -> set(id, Condition.ABSENT));
    DecisionLog before = log;

    assertEquals(
        new Answer.Decided(Outcome.UNKNOWN, new RecordVersion(MICROS + 257)),
        set(1, Condition.ABSENT));
    assertEquals(Answer.Decided.CONFLICT, set(2, Condition.ABSENT));
    assertEquals(before, log);
  }

  @Test
  void decisionsAreListedForAQuarterOfAnHourAndLosersOfARaceNotAtAll() {
    record = Optional.of(OLD);
    set(1, IS_OLD);
    set(2, IS_OLD);
    set(900_000_000, Condition.ABSENT);
    assertEquals(2, log.decisions().size());

    set(901_000_000, Condition.ABSENT);
    assertEquals(new RecordVersion(MICROS + 1), log.horizon());
  }

  @Test
  void whatOneCoordinatorFoundExpiredIsSoForASlowerOne() {
    record = Optional.of(OLD);
    now = NOW + 9;
    assertEquals(Answer.Decided.CONFLICT, set(1, IS_OLD));
    now = NOW;
    assertEquals(Answer.Decided.CONFLICT, set(2, IS_OLD));
  }

  @Test
  void theHashTellsTwoValuesOfOneVersionApart() {
    record = Optional.of(OLD);
    Function<String, Condition> was =
        value ->
            new Condition(IS_OLD.version(), Optional.of(ReplicaMetadata.hash(Bytes.utf8(value))));
    assertEquals(Answer.Decided.CONFLICT, set(1, was.apply("other")));
    assertEquals(Outcome.APPLIED, set(2, was.apply("old")).outcome());
  }

  @Test
  void aWriteLeavesTheLogAfterAnHour() {
    set(1, Condition.ABSENT);
    assertEquals(log, log.withoutOldWrite(NOW + 3_299));
    assertEquals(Optional.empty(), log.withoutOldWrite(NOW + 3_300).write());
  }

  @Test
  void formatOneIsReadAndWrittenAndNoOtherIs() {
    Bytes form =
        Bytes.fromHex(
            "01"
                + "0000000000000002"
                + "0001"
                + "000000000000000300000000000000040000000000000005"
                + "01"
                + "00000000000000050000000000000006"
                + "76");
    var stored =
        new DecisionLog(
            Optional.of(
                StoredRecord.value(Bytes.utf8("v"), new Expiration(6), new RecordVersion(5))),
            List.of(new DecisionLog.Decision(3, new RecordVersion(4), new RecordVersion(5))),
            new RecordVersion(2));

    assertEquals(form, DecisionLogFormat.encode(stored));
    assertEquals(Optional.of(stored), DecisionLogFormat.decode(form));
    assertEquals(
        Optional.of(DecisionLog.EMPTY),
        DecisionLogFormat.decode(DecisionLogFormat.encode(DecisionLog.EMPTY)));
    assertEquals(Optional.empty(), DecisionLogFormat.decode(form.slice(0, 20)));
    assertEquals(
        Optional.empty(),
        DecisionLogFormat.decode(Bytes.of((byte) 2).concat(form.slice(1, form.size()))));
  }
}
