package network.wcn.gateway.scheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import org.junit.jupiter.api.Test;

class FairSemaphoreTest {
  private final List<String> served = new ArrayList<>();
  private final Queue<Caller> holders = new ArrayDeque<>();

  /** A caller is a letter for the user and a digit for the connection. */
  private void request(FairSemaphore turns, String callers) {
    for (String name : callers.split(" ", -1)) {
      Caller caller = new Caller(Bytes.utf8(name.substring(0, 1)), name.charAt(1));
      var _ = turns.request(caller).thenAccept(holders::add).thenRun(() -> served.add(name));
    }
  }

  private String serveAll(FairSemaphore turns) {
    while (!holders.isEmpty()) {
      turns.release(holders.remove());
    }
    assertEquals(0, turns.waitingCount());
    return String.join(" ", served);
  }

  @Test
  void aLargeRequestWaitsForAllItsPermitsAndIsNotOvertaken() {
    FairSemaphore four = new FairSemaphore(4, 4);
    Caller caller = new Caller(Bytes.empty(), 1);
    var requests = Stream.of(1, 4, 1, 1).map(count -> four.request(caller, count)).toList();
    assertThat(requests).map(CompletableFuture::isDone).containsExactly(true, false, false, false);

    four.release(caller, 1);
    assertThat(requests).map(CompletableFuture::isDone).containsExactly(true, true, false, false);
    four.release(caller, 4);
    assertThat(requests).allMatch(CompletableFuture::isDone);
  }

  @Test
  void aConnectionWaitsForOneRequestOfAnotherHoweverManyThatHasQueued() {
    FairSemaphore turns = new FairSemaphore(1, 1);
    request(turns, "a1 a1 a1 a1 a2 a2");

    assertEquals("a1 a2 a1 a2 a1 a1", serveAll(turns));
  }

  @Test
  void aUserWaitsForOneRequestOfAnotherHoweverManyConnectionsThatHas() {
    FairSemaphore turns = new FairSemaphore(1, 1);
    request(turns, "a1 a2 a3 a4 b5 b5");

    assertEquals("a1 b5 a2 b5 a3 a4", serveAll(turns));
  }

  @Test
  void aUserAtItsLimitLeavesTheFreeTurnsToOthers() {
    FairSemaphore turns = new FairSemaphore(2, 1);
    request(turns, "a1 a2 b3 c4");

    assertEquals(List.of("a1", "b3"), served);
    assertFalse(
        turns.tryAcquire(new Caller(Bytes.utf8("d"), 5), CompletableFuture.completedFuture(true)));
    assertEquals("a1 b3 c4 a2", serveAll(turns));
  }
}
