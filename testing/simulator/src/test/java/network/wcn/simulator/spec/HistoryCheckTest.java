package network.wcn.simulator.spec;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import network.wcn.simulator.spec.Call.Order;
import org.junit.jupiter.api.Test;

/** Positions in these histories are also their Unix times in milliseconds. */
class HistoryCheckTest {
  private static Call call(int begin, int end, String command, String reply) {
    return call(Order.LINEARIZABLE, begin, end, command, Optional.of(reply));
  }

  private static Call unknown(int begin, int end, String command) {
    return call(Order.LINEARIZABLE, begin, end, command, Optional.empty());
  }

  private static Call call(
      Order order, int begin, int end, String command, Optional<String> reply) {
    return new Call(
        List.of(List.of(command.split(" ", -1))),
        reply.map(List::of),
        order,
        begin,
        end,
        begin,
        end,
        List.of((long) begin),
        false);
  }

  /** Returns the index of the call that cannot be explained, or -1. */
  private static int violationIn(Call... calls) {
    return HistoryCheck.of(List.of(calls), 0).map(HistoryCheck.Violation::callIndex).orElse(-1);
  }

  @Test
  void concurrentIncrementsMayEndInEitherOrder() {
    assertThat(violationIn(call(0, 5, "INCR k", "2"), call(1, 6, "INCR k", "1"))).isEqualTo(-1);
  }

  @Test
  void aLostIncrementIsFound() {
    assertThat(violationIn(call(0, 5, "INCR k", "1"), call(1, 6, "INCR k", "1"))).isEqualTo(1);
  }

  @Test
  void aReadMustSeeAWriteThatHasEnded() {
    assertThat(violationIn(call(0, 1, "SET k 1", "OK"), call(2, 3, "GET k", "(nil)"))).isEqualTo(1);
  }

  @Test
  void anUnknownOutcomeMayTakeEffectLateButOnlyOnce() {
    Call lost = unknown(0, Integer.MAX_VALUE, "INCR k");

    assertThat(violationIn(lost, call(2, 3, "GET k", "(nil)"), call(4, 5, "GET k", "1")))
        .isEqualTo(-1);
    assertThat(violationIn(lost, call(2, 3, "GET k", "1"), call(4, 5, "GET k", "2"))).isEqualTo(2);
  }

  @Test
  void aSettledOutcomeCannotTakeEffectAnyMore() {
    assertThat(
            violationIn(
                unknown(0, 1, "INCR k"), call(2, 3, "GET k", "(nil)"), call(4, 5, "GET k", "1")))
        .isEqualTo(2);
  }

  @Test
  void aLockCanBeTakenOnlyOnceItMayHaveExpired() {
    Call held = call(0, 1, "SET k a NX PX 100", "OK");

    assertThat(violationIn(held, call(90, 99, "SET k b NX", "OK"))).isEqualTo(1);
    assertThat(violationIn(held, call(90, 100, "SET k b NX", "OK"))).isEqualTo(-1);
  }

  @Test
  void whatWasSeenToExpireStaysExpiredUnlessClocksDifferInCompatibleMode() {
    List<Call> skewed =
        List.of(
            call(0, 1, "SET k a PX 100", "OK"),
            call(90, 110, "GET k", "(nil)"),
            onSlowClock("GET k", "a"));

    assertThat(HistoryCheck.of(skewed, 30)).isPresent();
    assertThat(HistoryCheck.of(inCompatibleMode(skewed), 0)).isPresent();
    assertThat(HistoryCheck.of(inCompatibleMode(skewed), 30)).isEmpty();
  }

  @Test
  void onlyInCompatibleModeMayASlowClockSeeAnExpiredFieldAfterAnUpdate() {
    List<Call> skewed =
        List.of(
            call(0, 1, "HSET k f a g b h c", "3"),
            call(2, 3, "HPEXPIREAT k 100 FIELDS 1 f", "[1]"),
            call(90, 110, "HDEL k f g", "1"),
            onSlowClock("HGET k f", "a"));

    assertThat(HistoryCheck.of(skewed, 30)).isPresent();
    assertThat(HistoryCheck.of(inCompatibleMode(skewed), 0)).isPresent();
    assertThat(HistoryCheck.of(inCompatibleMode(skewed), 30)).isEmpty();
  }

  /** Returns a call at position 111, on a server whose clock may still show 90. */
  private static Call onSlowClock(String command, String reply) {
    return new Call(
        List.of(List.of(command.split(" ", -1))),
        Optional.of(List.of(reply)),
        Order.LINEARIZABLE,
        111,
        112,
        90,
        112,
        List.of(90L),
        false);
  }

  @Test
  void plainReadsMayShowAPartOfARunningWriteButAtomicOnesMayNot() {
    Call write = call(0, 9, "HSET k f 1 g 1", "2");
    for (Order order : Order.values()) {
      Call first = call(order, 1, 2, "HGET k f", Optional.of("1"));
      Call second = call(order, 3, 4, "HGET k g", Optional.of("(nil)"));

      assertThat(violationIn(write, first, second)).isEqualTo(order == Order.LINEARIZABLE ? 2 : -1);
    }
  }

  @Test
  void aPagedReadIsExactUnlessTheKeyChangesMeanwhile() {
    Call write = call(0, 5, "HSET k f 1 g 1", "2");

    assertThat(violationIn(write, call(Order.PAGED_READ, 4, 7, "HLEN k", Optional.of("1"))))
        .isEqualTo(-1);
    assertThat(violationIn(write, call(Order.PAGED_READ, 6, 7, "HLEN k", Optional.of("1"))))
        .isEqualTo(1);
  }

  private static List<Call> inCompatibleMode(List<Call> calls) {
    return calls.stream()
        .map(call ->
            new Call(
                call.commands(),
                call.replies(),
                call.order(),
                call.begin(),
                call.end(),
                call.earliestMillis(),
                call.latestMillis(),
                call.clockReadings(),
                /* mayCapFieldTtls= */ true))
        .toList();
  }
}
