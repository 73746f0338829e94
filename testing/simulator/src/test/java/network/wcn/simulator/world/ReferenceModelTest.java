package network.wcn.simulator.world;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import network.wcn.domain.identity.Namespace;
import network.wcn.harness.Waiting;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks {@link ReferenceDatabase} and {@link ReferenceCoordinator} against the reference. */
class ReferenceModelTest {
  private static final int RECORDED_KEYS = 10;
  private static final int COMPARED_KEYS = 60;

  private static Path recordingOf(int databases) {
    return Path.of("src/test/resources/reference-answers-" + databases + ".txt");
  }

  private static List<String> answersOfModel(int databases) {
    long now = 1_800_000_000;
    ReferenceServers model = new ModelledServers(databases, now);
    return Stream.concat(
            Stream.of(
                "# Answers of the reference with %d of 5 replicas running. See ReferenceSteps.java."
                    .formatted(databases)),
            ReferenceSteps.draw(Namespace.SHARED, RECORDED_KEYS, databases, now).stream()
                .map(step -> step.runOn(model)))
        .toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4, 5})
  void theModelGivesTheRecordedAnswersAndStoresTheSameBytes(int databases) throws IOException {
    assertThat(answersOfModel(databases))
        .containsExactlyElementsOf(Files.readAllLines(recordingOf(databases)));
  }

  /**
   * Needs a network of five operators of the reference, of which only those in {@code
   * -Dwcn.reference.databases} run. If all answers agree, {@code -Dwcn.record=true} saves the first
   * of them.
   */
  @Test
  @EnabledIfSystemProperty(named = "wcn.reference.node", matches = ".+")
  @Timeout(1_800)
  void aRunningNetworkAgreesWithTheModel() throws IOException {
    List<String> databases = List.of(System.getProperty("wcn.reference.databases").split(",", -1));
    Namespace namespace = Namespace.parse(System.getenv("WCN_NAMESPACE"));
    long now = Instant.now().getEpochSecond();
    ReferenceServers model = new ModelledServers(databases.size(), now);
    try (RunningServers real =
        new RunningServers(
            SecretKey.parse(System.getenv("WCN_CLIENT_SECRET_KEY")),
            System.getProperty("wcn.reference.node"),
            databases)) {
      for (ReferenceSteps.Step step :
          ReferenceSteps.draw(namespace, COMPARED_KEYS, databases.size(), now)) {
        String expected = step.runOn(model);
        if (step.showsStorage()) {
          Waiting.await().untilAsserted(() -> assertThat(step.runOn(real)).isEqualTo(expected));
        } else {
          assertThat(step.runOn(real)).isEqualTo(expected);
        }
      }
    }
    if (Boolean.getBoolean("wcn.record")) {
      Files.write(recordingOf(databases.size()), answersOfModel(databases.size()));
    }
  }
}
