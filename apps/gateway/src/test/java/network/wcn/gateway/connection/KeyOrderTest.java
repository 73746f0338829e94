package network.wcn.gateway.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import network.wcn.domain.Bytes;
import network.wcn.gateway.command.Action;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyOrderTest {
  @SuppressWarnings("NullAway") // The order never runs a command.
  private static KeyOrder.Turn write(String command, String field, Runnable start) {
    List<Bytes> keys = List.of(Bytes.utf8("k"));
    return new KeyOrder.Turn(
        new Action.Work(
            command,
            keys,
            Set.of(Bytes.utf8(field)),
            true,
            null,
            null,
            null,
            Optional.empty(),
            Optional.empty()),
        start);
  }

  @SuppressWarnings("NullAway") // The order never runs a command.
  private static KeyOrder.Turn read(String command, Runnable start) {
    List<Bytes> keys = List.of(Bytes.utf8("k"));
    return new KeyOrder.Turn(
        new Action.Work(
            command, keys, Set.of(), false, null, null, null, Optional.empty(), Optional.empty()),
        start);
  }

  @ParameterizedTest
  @CsvSource({"exists, true", "watch, false"})
  void aReadWaitsForAWatchOfItsKeyButNotForAnotherRead(String first, boolean runTogether) {
    KeyOrder order = new KeyOrder();
    AtomicBoolean hasStarted = new AtomicBoolean();
    order.add(read(first, () -> {}));
    order.add(read("get", () -> hasStarted.set(true)));
    assertEquals(runTogether, hasStarted.get());
  }

  @ParameterizedTest
  @CsvSource({
    "hset, hset, true",
    "sadd, sadd, true",
    "hdel, hset, false",
    "hexpireat, hset, false",
    "hgetex, hset, false",
    "hexpire, hpexpire, true",
    "hset, hsetex, false",
    "hsetex, hsetex, false",
    "hset, sadd, false",
    "srem, hdel, false"
  })
  void commandsOnDifferentFieldsRunTogetherUnlessTheirOrderShows(
      String first, String second, boolean runTogether) {
    KeyOrder order = new KeyOrder();
    AtomicBoolean hasStarted = new AtomicBoolean();
    order.add(write(first, "a", () -> {}));
    order.add(write(second, "b", () -> hasStarted.set(true)));
    assertEquals(runTogether, hasStarted.get());
  }
}
