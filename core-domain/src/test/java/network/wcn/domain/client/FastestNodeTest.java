package network.wcn.domain.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A client in Europe chooses among nodes in Europe (eu), America (us) and Asia (ap). */
class FastestNodeTest {
  private static final long MILLI = 1_000_000;
  private static final Operation GET = new Operation.Get(Namespace.SHARED, Bytes.utf8("key"));

  private final NodeChoice<String> choice = new NodeChoice<>();
  private final Map<String, Integer> roundTripMillis =
      Map.of("us1", 90, "ap1", 170, "eu1", 10, "us2", 90, "eu2", 12);
  private final Map<String, Integer> serviceMillis =
      new HashMap<>(Map.of("us1", 90, "ap1", 170, "eu1", 90, "us2", 90, "eu2", 90));
  private final Set<String> closed = new HashSet<>();
  private long now;

  @BeforeEach
  void fiveOperators() {
    choice.install(Stream.of("us1", "ap1", "eu1", "us2", "eu2").map(List::of).toList());
  }

  private ClientCall<String> newCall() {
    return new ClientCall<>(
        RetryPolicy.DEFAULT,
        choice,
        node -> !closed.contains(node),
        node -> Duration.ofMillis(roundTripMillis.getOrDefault(node, 0)),
        now);
  }

  private String start(ClientCall<String> call, Operation operation) {
    return switch (call.start(operation, now).getFirst()) {
      case ClientEffect.Send<String> send -> send.node();
      case ClientEffect<String> other -> throw new AssertionError(other);
    };
  }

  /** Makes operations one after another, and returns how many each node got. */
  private Map<String, Integer> run(int count, Operation operation) {
    Map<String, Integer> asked = new HashMap<>();
    for (int i = 0; i < count; i++) {
      ClientCall<String> call = newCall();
      String node = start(call, operation);
      asked.merge(node, 1, Integer::sum);
      now += (roundTripMillis.getOrDefault(node, 0) + serviceMillis.getOrDefault(node, 0)) * MILLI;
      var _ = call.answered(1, Answer.Done.INSTANCE, now);
    }
    return asked;
  }

  /** Begins operations at once, and returns how many each node got. */
  private Map<String, Integer> burst(int count) {
    Map<String, Integer> asked = new HashMap<>();
    for (int i = 0; i < count; i++) {
      asked.merge(start(newCall(), GET), 1, Integer::sum);
    }
    return asked;
  }

  @Tag("nearest-node")
  @Test
  void theNearestNodesShareAllCallsFromTheFirstOn() {
    assertEquals(Map.of("eu1", 500, "eu2", 500), run(1_000, GET));
  }

  @Test
  void aNearNodeThatAnswersSlowlyGetsOneCallInFiveSeconds() {
    serviceMillis.put("eu2", 400);

    Map<String, Integer> asked = run(1_000, GET);

    assertEquals(Set.of("eu1", "eu2"), asked.keySet());
    assertTrue(asked.getOrDefault("eu2", 0) <= 21, asked::toString);
  }

  @Test
  void aNodeThatIsFastAgainGetsItsShareBack() {
    serviceMillis.put("eu2", 400);
    run(100, GET);
    serviceMillis.put("eu2", 90);
    run(60, GET);

    assertEquals(Map.of("eu1", 50, "eu2", 50), run(100, GET));
  }

  @Test
  void distantNodesAreAskedWhenTheyAnswerSooner() {
    run(100, GET);
    serviceMillis.putAll(Map.of("eu1", 500, "eu2", 500));
    run(50, GET);

    Map<String, Integer> asked = run(100, GET);

    assertTrue(asked.getOrDefault("us1", 0) + asked.getOrDefault("us2", 0) > 85, asked::toString);
  }

  @Test
  void oneSlowAnswerDoesNotSendTheClientAbroad() {
    closed.add("eu2");
    run(20, GET);
    serviceMillis.put("eu1", 900);
    run(1, GET);
    serviceMillis.put("eu1", 90);

    assertEquals(Map.of("eu1", 20), run(20, GET));
  }

  @Test
  void slowScansSayNothingAboutANode() {
    run(20, GET);
    serviceMillis.putAll(Map.of("eu1", 900, "eu2", 900));

    Operation count = new Operation.HCard(Namespace.SHARED, Bytes.utf8("map"));

    assertEquals(Set.of("eu1", "eu2"), run(50, count).keySet());
  }

  @Test
  void withoutNearNodesTheNextNearestAreAsked() {
    closed.addAll(List.of("eu1", "eu2"));

    assertEquals(Set.of("us1", "us2"), run(100, GET).keySet());
  }

  @Test
  void aBurstIsSpreadOverTheNearestNodesAndOnlyThenOverOthers() {
    run(20, GET);

    assertEquals(Map.of("eu1", 500, "eu2", 500), burst(1_000));
    assertTrue(burst(500).keySet().containsAll(List.of("us1", "us2")));
  }
}
