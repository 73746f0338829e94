package network.wcn.bench.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import network.wcn.bench.compare.Schedule.Round;
import network.wcn.bench.compare.Schedule.Step;
import org.junit.jupiter.api.Test;

/** Checks which loads each store of a comparison gets, and which of them count. */
class ScheduleTest {
  private static final Schedule SCHEDULE =
      new Schedule(
          List.of(Load.MAPS_400, Load.RECORDS_1, Load.FIRST_MINUTE),
          Duration.ofSeconds(60),
          Duration.ofSeconds(10),
          Duration.ofSeconds(2),
          Duration.ofSeconds(5),
          3);

  private static Step step(Load load, int seconds) {
    return new Step(load, Duration.ofSeconds(seconds));
  }

  @Test
  void ourServersAreMeasuredNewAndThenAfterAWarmUpWithEveryLoad() {
    assertEquals(
        List.of(
            new Round(List.of(), step(Load.FIRST_MINUTE, 60)),
            new Round(
                List.of(
                    step(Load.RECORDS_100, 4),
                    step(Load.MAPS_400, 4),
                    step(Load.RECORDS_100, 2),
                    step(Load.RECORDS_1, 2)),
                step(Load.RECORDS_1, 5)),
            new Round(List.of(step(Load.MAPS_400, 2)), step(Load.MAPS_400, 5))),
        SCHEDULE.roundsOf(Contender.SERVER));
  }

  @Test
  void etcdAndOurServersTakeLocksAndOnlyRedisServersTakeHashes() {
    Duration second = Duration.ofSeconds(1);
    Schedule schedule =
        new Schedule(List.of(Load.LOCKS_1, Load.HASHES_100), second, second, second, second, 1);
    Step lock = step(Load.LOCKS_1, 1);

    assertEquals(List.of(new Round(List.of(lock), lock)), schedule.roundsOf(Contender.ETCD));
    assertEquals(
        List.of(new Round(List.of(step(Load.LOCKS_100, 1), lock), lock)),
        schedule.roundsOf(Contender.SERVER));
    assertEquals(
        step(Load.HASHES_100, 1), schedule.roundsOf(Contender.VALKEY).getLast().measured());
  }

  @Test
  void etcdGetsNoWarmUpAndNoMaps() {
    assertEquals(
        List.of(
            new Round(List.of(), step(Load.FIRST_MINUTE, 60)),
            new Round(List.of(step(Load.RECORDS_1, 2)), step(Load.RECORDS_1, 5))),
        SCHEDULE.roundsOf(Contender.ETCD));
  }
}
