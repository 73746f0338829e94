package network.wcn.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.OperatorId;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks over real QUIC that each setting works at the ends of its range, or is refused. */
@Timeout(120)
class BuilderRangeTest {
  private static final Duration FOREVER = ChronoUnit.FOREVER.getDuration();

  private static Named<UnaryOperator<WcnClientBuilder>> setting(
      String name, UnaryOperator<WcnClientBuilder> set) {
    return Named.of(name, set);
  }

  static Stream<Named<UnaryOperator<WcnClientBuilder>>> extremes() {
    return Stream.of(
        setting("most retries", builder -> builder.maxRetries(Integer.MAX_VALUE)),
        setting("no retry", builder -> builder.maxRetries(0)),
        setting("endless operations", builder -> builder.operationTimeout(FOREVER)),
        setting("endless connecting", builder -> builder.connectTimeout(FOREVER)),
        setting("one operation", builder -> builder.maxConcurrentOperations(1)),
        setting("most operations", builder -> builder.maxConcurrentOperations(Integer.MAX_VALUE)));
  }

  @ParameterizedTest
  @MethodSource("extremes")
  void aClientWorksWith(UnaryOperator<WcnClientBuilder> setting) {
    try (TestNode node = new TestNode(Api.COORDINATOR);
        WcnClient client =
            setting.apply(node.builder().bootstrap(node.address() + "\n")).connect()) {
      Records records = client.namespace(Namespace.SHARED);

      records.msetStrings(Map.of("a", "1", "b", "2", "c", "3"), Duration.ofHours(1));

      assertEquals(3, records.mget("a", "b", "c").size());
    }
  }

  private static void assertRefused(String cause, Executable setting) {
    RuntimeException refused = assertThrows(RuntimeException.class, setting);
    assertTrue(refused.toString().contains(cause), refused::toString);
  }

  @Test
  void aValueOutOfRangeIsRefusedWithItsCause() {
    WcnClientBuilder builder = WcnClient.builder();

    assertRefused("retries must be 0 or more, got -1", () -> builder.maxRetries(-1));
    assertRefused(
        "operation timeout must be positive", () -> builder.operationTimeout(Duration.ZERO));
    assertRefused(
        "connect timeout must be positive", () -> builder.connectTimeout(Duration.ofDays(-1)));
    assertRefused("operations must be at least 1, got 0", () -> builder.maxConcurrentOperations(0));
    assertRefused("secret is empty", () -> builder.encryptValues(Bytes.empty()));
    assertRefused("needs a secret", () -> builder.encryptValues(List.of()));
  }

  @Test
  void aSecretKeyInAWrongPlaceIsNotRepeatedInTheError() {
    String key = SecretKey.random().secretText();
    List<Executable> mistakes =
        List.of(
            () -> WcnClient.builder().bootstrap(key),
            () -> WcnClient.builder().bootstrap(key + "@127.0.0.1:3010"),
            () -> Namespace.parse(key),
            () -> OperatorId.parse(key));
    for (Executable mistake : mistakes) {
      assertFalse(assertThrows(IllegalArgumentException.class, mistake).toString().contains(key));
    }
  }
}
