package network.wcn.domain.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.client.CombinedUpdate.Applied;
import network.wcn.domain.client.CombinedUpdate.Step;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Condition;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordVersion;
import org.junit.jupiter.api.Test;

class CombinedUpdateTest {
  private static final Optional<LiveRecord> ABSENT = Optional.empty();
  private static final RecordVersion WRITTEN = new RecordVersion(7);
  private static final Step KEEP = step((stored, _, _) -> stored);

  private static Optional<LiveRecord> record(String value, RecordVersion version) {
    return Optional.of(new LiveRecord(Bytes.utf8(value), Expiration.NEVER, version));
  }

  private static Optional<LiveRecord> record(String value) {
    return record(value, RecordVersion.NONE);
  }

  private static Step step(CombinedUpdate.UpdateFunction function) {
    return new Step(function, Optional.empty(), false, false);
  }

  private static Step set(String value) {
    return step((_, _, _) -> record(value));
  }

  private static Step withOwnVersion(Step step) {
    return new Step(step.function(), Optional.empty(), true, false);
  }

  private static CombinedUpdate combine(Step... steps) {
    return CombinedUpdate.of(List.of(steps), ABSENT, /* isMap= */ false);
  }

  @Test
  void eachStepSeesTheOneBeforeAndOnlyTheLastChangeGetsTheVersion() {
    CombinedUpdate written =
        combine(set("a"), set("b"), KEEP)
            .writtenAs(new Answer.Decided(Answer.Decided.Outcome.APPLIED, WRITTEN));

    assertEquals(record("b", WRITTEN), written.finalRecord());
    assertEquals(
        List.of(
            new Applied(ABSENT, record("a")),
            new Applied(record("a"), record("b", WRITTEN)),
            new Applied(record("b"), record("b"))),
        written.outcomes());
  }

  @Test
  void anyChangeNeedsAWriteEvenIfItIsUndone() {
    assertFalse(combine(KEEP, KEEP).needsWrite());
    assertTrue(combine(set("a"), step((_, _, _) -> ABSENT)).needsWrite());
  }

  @Test
  void aStepThatThrowsFailsAlone() {
    Error error = new StackOverflowError();

    CombinedUpdate update =
        combine(
            step((_, _, _) -> {
              throw error;
            }),
            set("a"));

    assertEquals(
        List.of(new CombinedUpdate.Failed(error), new Applied(ABSENT, record("a"))),
        update.outcomes());
  }

  @Test
  void aStepThatNeedsItsOwnVersionEndsTheUpdateIfItChangesTheRecord() {
    CombinedUpdate update = combine(withOwnVersion(KEEP), withOwnVersion(set("a")), set("b"));

    assertEquals(2, update.outcomes().size());
    assertEquals(record("a"), update.finalRecord());
  }

  @Test
  void aKeyCountsAsAMapOnlyWhileItsRecordIsAbsent() {
    Step storeType = step((_, isMap, _) -> record(isMap ? "map" : "other"));

    CombinedUpdate update =
        CombinedUpdate.of(List.of(storeType, storeType), ABSENT, /* isMap= */ true);

    assertEquals(new Applied(record("map"), record("other")), update.outcomes().getLast());
  }

  @Test
  void theConditionCoversTheValueAsWellAsTheVersion() {
    Condition condition = CombinedUpdate.unchangedSince(record("a", WRITTEN));

    assertEquals(WRITTEN, condition.version());
    assertNotEquals(condition, CombinedUpdate.unchangedSince(record("b", WRITTEN)));
    assertEquals(Condition.ABSENT, CombinedUpdate.unchangedSince(ABSENT));
  }
}
