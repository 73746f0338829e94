package network.wcn.domain.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.FieldVisitor;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordReader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.Retention;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.RequestTrailer;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.admission.RequestLimits;
import network.wcn.domain.replication.reads.PageLimits;
import network.wcn.domain.replication.reads.StorageReads;
import network.wcn.harness.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Audits of one operator by seeded histories, on the rules by which databases merge, forget and
 * answer.
 */
class AuditHistoriesTest {
  private static final long FIRST_SEED = Seeds.first(1);
  private static final int HISTORIES = 200;
  private static final int AUDITS = 200;
  private static final long START = 1_800_000_000;
  private static final long MAX_DELAY = 3 * 86_400;
  private static final int LIAR = 1;
  private static final Set<Integer> OTHER_REPLICAS = Set.of(LIAR, 2, 3, 4);
  private static final RecordKey KEY = new RecordKey.Single(Namespace.SHARED, Bytes.utf8("key"));

  /** A database that holds at most the one record. */
  private static final class Database implements RecordReader {
    private final boolean isOurs;
    private Optional<StoredRecord> stored = Optional.empty();

    Database(boolean isOurs) {
      this.isOurs = isOurs;
    }

    void write(Operation.Write write, long now) {
      if (!isOurs || RequestLimits.OF_DATABASE.check(write, now).isEmpty()) {
        StoredRecord incoming = write.incoming().orElseThrow();
        stored = Optional.of(stored.map(old -> old.merge(incoming)).orElse(incoming));
      }
    }

    StorageResponse.Succeeded answer(long now) {
      stored =
          stored.flatMap(record ->
              switch (Retention.STANDARD.verdictOn(record.header(), now)) {
                case KEEP -> Optional.of(record);
                case DROP_PAYLOAD ->
                    Optional.of(
                        new StoredRecord(Retention.withoutPayload(record.header()), Bytes.empty()));
                case REMOVE -> Optional.empty();
              });
      var trailer =
          new RequestTrailer.Read(RequestTrailer.Detail.FULL, now, RequestTrailer.Scope.LIVE);
      return (StorageResponse.Succeeded)
          new StorageReads(this, PageLimits.DEFAULT, () -> MissingShards.NONE, () -> false)
              .answer(
                  new Operation.Get(KEY), Optional.of(trailer).filter(_ -> isOurs), now * 1_000);
    }

    @Override
    public Optional<StoredRecord> read(RecordKey key) {
      return stored;
    }

    @Override
    public Optional<RecordHeader> readHeader(RecordKey key) {
      return stored.map(StoredRecord::header);
    }

    @Override
    public void visitMap(MapKey map, Optional<Bytes> after, FieldVisitor visitor) {
      throw new UnsupportedOperationException("audits read no maps");
    }
  }

  /**
   * One week of an operator that runs our database or the reference, and may be reached only
   * through others.
   */
  private static final class Week {
    private final SplittableRandom random;
    private final boolean isOurs;
    private final boolean isForwarded;
    private final Set<Integer> otherOperators;

    Week(long seed) {
      random = new SplittableRandom(seed);
      isOurs = random.nextBoolean();
      isForwarded = random.nextBoolean();
      otherOperators =
          IntStream.range(1, random.nextInt(5, 21)).boxed().collect(Collectors.toSet());
    }

    AuditTally run(boolean hasLiar, double droppedShare) {
      return Stream.generate(() -> audit(hasLiar, droppedShare))
          .limit(AUDITS)
          .reduce(AuditTally.NONE, AuditTally::plus);
    }

    private AuditTally audit(boolean hasLiar, double droppedShare) {
      long dueAt = START + Audit.delaySeconds(random.nextDouble(), MAX_DELAY);
      var write = new Operation.Set(KEY, value(), Audit.expiration(dueAt), version(START, 0));
      Audit audit = new Audit(write, dueAt, 0, forwarder(), isOurs ? otherReplicas() : Set.of());
      OptionalInt reader = forwarder();
      long outageSeconds = random.nextBoolean() ? 0 : random.nextLong(3 * 3_600);
      long now = dueAt + outageSeconds;

      Database database = new Database(isOurs);
      boolean isWriteSwallowed = hasLiar && isLiar(audit.forwarder()) && random.nextBoolean();
      if (!isWriteSwallowed && random.nextDouble() >= droppedShare) {
        database.write(write, START);
      }
      if (hasLiar && (isOurs || isLiar(audit.forwarder()) || isLiar(reader))) {
        overwrite(database, now);
      }
      Database answering =
          hasLiar && isLiar(reader) ? new Database(random.nextBoolean()) : database;
      if (outageSeconds > 3_600) { // The audit's window has passed.
        return AuditTally.NONE;
      }
      return audit
          .check(
              answering.answer(now),
              reader.stream().boxed().collect(Collectors.toSet()),
              otherOperators,
              now)
          .map(failure -> AuditTally.of(audit, failure, audit.ageSeconds(now), now))
          .orElse(AuditTally.PASSED);
    }

    /** Sends what any node may send, with versions and expirations that are soon forgotten. */
    private void overwrite(Database database, long auditAt) {
      for (int i = random.nextInt(3); i > 0; i--) {
        long now = random.nextLong(START, auditAt);
        RecordVersion version =
            pick(
                List.of(
                    version(START, -1),
                    version(START, 0),
                    version(START, 1),
                    version(now, 0),
                    version(now + 900_000, 0)));
        var expiration = new Expiration(pick(List.of(1L, now, auditAt + 99, now + 99_000_000)));
        database.write(
            pick(
                List.<Operation.Write>of(
                    new Operation.Del(KEY, version),
                    new Operation.Set(KEY, value(), expiration, version),
                    new Operation.SetExp(KEY, expiration, version))),
            now);
      }
    }

    /** The liar need not be one of them: any node can list the keys of our database. */
    private Set<Integer> otherReplicas() {
      return random
          .ints(1, otherOperators.size() + 1)
          .distinct()
          .limit(4)
          .boxed()
          .collect(Collectors.toSet());
    }

    private OptionalInt forwarder() {
      return isForwarded ? OptionalInt.of(random.nextInt(1, 5)) : OptionalInt.empty();
    }

    private static boolean isLiar(OptionalInt slot) {
      return slot.equals(OptionalInt.of(LIAR));
    }

    private Bytes value() {
      return Bytes.utf8(Long.toString(random.nextLong()));
    }

    private static RecordVersion version(long unixSeconds, long plusMicros) {
      return new RecordVersion(unixSeconds * 1_000_000 + plusMicros);
    }

    private <T> T pick(List<T> choices) {
      return choices.get(random.nextInt(choices.size()));
    }
  }

  private static LongStream seeds() {
    return LongStream.range(FIRST_SEED, FIRST_SEED + HISTORIES);
  }

  @Test
  void anHonestOperatorWithOutagesFailsNoAudit() {
    seeds()
        .forEach(seed -> {
          AuditTally tally = new Week(seed).run(false, 0);
          assertThat(tally.failed()).as("-Dwcn.seed=%d", seed).isZero();
          assertThat(tally.answered()).as("-Dwcn.seed=%d", seed).isPositive();
        });
  }

  @Test
  void noFailureThatALiarCausesCounts() {
    List<AuditTally> tallies = seeds().mapToObj(seed -> new Week(seed).run(true, 0)).toList();

    for (int i = 0; i < HISTORIES; i++) {
      assertThat(tallies.get(i).counted()).as("-Dwcn.seed=%d", FIRST_SEED + i).isZero();
    }
    assertThat(tallies).anyMatch(tally -> tally.failed() > 0);
  }

  @Tag("audits")
  @Test
  void anOperatorThatDropsAThirdIsCaughtOnEveryRoute() {
    seeds()
        .forEach(seed ->
            assertThat(new Week(seed).run(false, 1 / 3.0).failedBps())
                .as("-Dwcn.seed=%d", seed)
                .isBetween(500, 5_000));
  }

  @Test
  void aDamagedValueUnderTheRightVersionIsWrong() {
    var version = new RecordVersion(START * 1_000_000);
    var write = new Operation.Set(KEY, Bytes.utf8("value"), Audit.expiration(START), version);
    Database database = new Database(true);
    database.write(new Operation.Set(KEY, Bytes.utf8("val"), write.expiration(), version), START);

    assertThat(
            new Audit(write, START, 0, OptionalInt.empty(), OTHER_REPLICAS)
                .check(database.answer(START), Set.of(), START))
        .contains(new Audit.Failure(Audit.Fault.WRONG, Set.of()));
  }
}
