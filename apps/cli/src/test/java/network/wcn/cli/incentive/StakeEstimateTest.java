package network.wcn.cli.incentive;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.cli.Main;
import network.wcn.tck.process.CommandRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StakeEstimateTest {
  private static CommandRun estimate(String options) {
    return CommandRun.of(
        Main::commandLine,
        "",
        ("operator stake estimate --from 2024-12-30 " + options).split(" ", -1));
  }

  @Test
  void scriptsGetTheWeightInWei() {
    JsonNode answer = estimate("--tokens 500000 --weeks 104 --json").json();

    assertThat(answer.path("weight_wei").asText()).isEqualTo("246411485202997092585600");
    assertThat(answer.path("epochs_with_enough").asInt()).isEqualTo(62);
  }

  @Test
  void peopleLearnHowMuchWouldBeEnough() {
    assertThat(estimate("--tokens 200962 --weeks 104").out())
        .contains("Thu 2025-01-02", "not enough for any epoch", "at least 202,913 WCT");
    assertThat(estimate("--tokens 202913 --weeks 104").out()).contains("enough for 1 epoch,");
    assertThat(estimate("--tokens 200962 --weeks 104 --permanent").out())
        .contains("until you unlock");
    assertThat(estimate("--tokens 9000000 --weeks 1").out()).contains("the lock has ended by then");
  }

  @Test
  void theAmountForADateIsTheLeastThatLastsSoLong() {
    assertThat(estimate("--until 2025-12-31").out())
        .contains(
            "until Thu 2026-01-01", "at least 401,924 WCT for 104 weeks", "at least 200,962 WCT");
    assertThat(estimate("--tokens 401924").out()).contains("52 epochs, until Thu 2026-01-01");
    assertThat(estimate("--tokens 401923").out()).contains("51 epochs, until Thu 2025-12-25");
    assertThat(estimate("--until 2025-12-31 --weeks 52").out()).contains("ends too early");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--tokens 1 --weeks 0",
        "--tokens 1 --weeks 210",
        "--weeks 4",
        "--until 2025-01-01",
        "--until 31.12.2025",
        "--until 1969-01-01",
        "--tokens -1 --weeks 4",
        "--tokens 1 --weeks 5 --permanent"
      })
  void anImpossibleLockIsWrongUsage(String options) {
    assertThat(estimate(options).status()).isEqualTo(ExitStatus.WRONG_USAGE);
  }
}
