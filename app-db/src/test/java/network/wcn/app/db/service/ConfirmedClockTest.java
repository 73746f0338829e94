package network.wcn.app.db.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.atomic.AtomicLong;
import network.wcn.domain.record.GcCutoff;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.Retention;
import org.junit.jupiter.api.Test;

class ConfirmedClockTest {
  private static final long NOON = 1_800_000_000L;

  private final AtomicLong machine = new AtomicLong(NOON);
  private final ConfirmedClock clock = new ConfirmedClock(() -> machine.get() * 1_000_000);

  @Test
  void aJumpCountsOnlyOnceAWriteConfirmsIt() {
    assertEquals(Retention.FORGET_NOTHING, clock.unixSeconds());

    clock.confirm(new RecordVersion(NOON * 1_000_000));
    machine.addAndGet(86_400);
    assertEquals(NOON, clock.unixSeconds());

    clock.confirm(new RecordVersion((NOON + 86_400) * 1_000_000));
    assertEquals(NOON + 86_400, clock.unixSeconds());
  }

  @Test
  void aVersionOfTheFarFutureSaysNothing() {
    clock.confirm(new RecordVersion(NOON * 1_000_000));
    clock.confirm(new RecordVersion(-1));

    assertEquals(NOON, clock.unixSeconds());
  }

  @Test
  void gcResumesWithTheFirstWriteAfterAClockCorrection() {
    clock.confirm(new RecordVersion(machine.addAndGet(7_200) * 1_000_000));
    machine.set(NOON);

    clock.confirm(new RecordVersion(NOON * 1_000_000));
    clock.confirm(new RecordVersion((NOON + 7_200) * 1_000_000 + 1));

    assertEquals(NOON, clock.unixSeconds());
  }

  @Test
  void anEngineThatReadsOnlyThePlainTimeAlsoWaitsForOtherReplicas() {
    clock.confirm(new RecordVersion(NOON * 1_000_000));

    clock.limitTo(new GcCutoff(NOON, NOON - 86_400));

    assertEquals(NOON - 86_400, clock.unixSeconds());
  }

  @Test
  void aClockFarBehindTheNewestWriteForgetsNothing() {
    clock.confirm(new RecordVersion(NOON * 1_000_000));
    machine.set(0);

    assertEquals(Retention.FORGET_NOTHING, clock.unixSeconds());
  }
}
