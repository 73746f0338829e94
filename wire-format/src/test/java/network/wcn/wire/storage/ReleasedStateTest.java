package network.wcn.wire.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.wcn.domain.Bytes;
import network.wcn.domain.repair.GcClock;
import network.wcn.domain.repair.GcState;
import network.wcn.domain.repair.RepairHistory;
import org.junit.jupiter.api.Test;

/** Reads the state of GC as releases have stored it. */
class ReleasedStateTest {
  private static final long NOW = 1_800_000_000;
  private static final long GENERATION = 1_799_000_000_000_000L;

  private static final Bytes FORMAT_1 =
      Bytes.fromHex(
          "01" // format
              + "80a4a7da06e0c7ffffffffffffff01ac02" // a clock that has jumped back
              + "c4a3a7da06a89fa7da06" // expired by, forgotten by
              + "01040003" // a history of keyspace version 4, with three peers
              + "0080e0cd9fe5859903a89fa7da060000" // confirmed
              + "0280c0b9fad7e89803e8d8ffd9060f00" // away for a week
              + "c80100000001" // of the reference
              + "a89fa7da0680e0cd9fe5859903f0a204" // round, generation caught up, bytes held
              + "01be1184fa046f77"); // checksum

  private static final Bytes FORMAT_2 =
      Bytes.fromHex(
          "02" // format
              + "80a4a7da06e0c7ffffffffffffff01ac02" // a clock that has jumped back
              + "c4a3a7da06a89fa7da06" // expired by, GC horizon
              + "01040003" // a history of keyspace version 4, with three peers
              + "0080e0cd9fe5859903a89fa7da060000" // confirmed
              + "0280c0b9fad7e89803e8d8ffd9060f00" // away for a week
              + "c80100000001" // of the reference
              + "a89fa7da0680e0cd9fe5859903f0a204" // round, generation caught up, bytes held
              + "090900" // fetched
              + "070700" // settled
              + "4c71e820f29679f9"); // checksum

  private static GcState state(long horizonSeconds, long fetchedSeconds, long settledSeconds) {
    var peers =
        Map.of(
            0,
                new RepairHistory.Peer(
                    GENERATION, fetchedSeconds, NOW - 600, settledSeconds, 0, false),
            2,
                new RepairHistory.Peer(
                    1_798_000_000_000_000L,
                    fetchedSeconds,
                    NOW - 15 * 43_200 - 600,
                    settledSeconds,
                    15,
                    false),
            200, new RepairHistory.Peer(0, 0, 0, 0, 0, true));
    var history = new RepairHistory(4, false, new TreeMap<>(peers), NOW - 600, GENERATION, 70_000);
    return new GcState(
        new GcClock(NOW, -7_200, 300), NOW - 60, horizonSeconds, Optional.of(history));
  }

  /** Earlier releases gave up on replicas, so their horizon proves nothing about the others. */
  @Test
  void format1IsReadWithoutItsGcHorizon() {
    GcState state = GcStateCodec.decode(FORMAT_1);

    assertEquals(state(0, 0, 0), state);
    assertEquals(0, state.cutoffAt(NOW).tombstoneSeconds());
  }

  @Test
  void format2KeepsTheGcHorizonAndTheTimesOfEachPeer() {
    GcState state = state(NOW - 600, 9, 7);

    assertEquals(FORMAT_2.toHex(), GcStateCodec.encode(state).toHex());
    assertEquals(state, GcStateCodec.decode(FORMAT_2));
  }
}
