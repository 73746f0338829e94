package network.wcn.devnet;

import static network.wcn.harness.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import network.wcn.adapter.evm.signing.ChainSigner;
import network.wcn.app.base.command.CommandShell;
import network.wcn.app.oracle.shell.OracleCommand;
import network.wcn.app.rewards.OracleClient;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.OperatorUptime;
import network.wcn.harness.Extended;
import network.wcn.tck.chain.DevelopmentChain;
import network.wcn.tck.process.CommandRun;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** A whole epoch on a devnet, with a dead database, a killed oracle and late receipts. */
@Extended
@EnabledIfSystemProperty(named = "wcn.long", matches = "true")
class RewardEpochIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final int VICTIM = 3;

  @TempDir Path directory;

  @Tag("oracle")
  @Test
  void eachOperatorGetsWhatTheRulesSayAndNobodyTwice() {
    try (TestDevnet network = new TestDevnet(directory, "--incentives")) {
      Epoch epoch = new Epoch(rewards(network, 1).path("epoch").asLong());
      loseADatabaseAndTheOracle(network);
      reportWithoutReceiptsThroughACrash(network, epoch);

      JsonNode report =
          oracle(network, "report", "--json", "--oracle-url", incentives(network).oracleUrl())
              .json();
      assertThat(report.path("matches").asBoolean()).isTrue();
      JsonNode accounts =
          oracle(network, "accounts", "--json", "--oracle-url", incentives(network).oracleUrl())
              .json();
      assertThat(accounts.path("matches").asBoolean()).isTrue();
      assertThat(accounts.at("/operators/0/own_word/writes").asLong()).isPositive();
      assertThat(oracle(network, "submit").out()).contains("No report is due");
      assertThat(network.devnet("next-epoch", "--json").json().path("claimable_epoch").asLong())
          .isEqualTo(epoch.number() + 1);
      for (int number = 1; number <= 5; number++) {
        long scoreBps = report.path("operators").path(number - 1).path("score_bps").asLong();
        assertThat(scoreBps < 10_000).isEqualTo(number == VICTIM);
        JsonNode paid =
            network
                .operator(
                    number, "operator", "claim", "--epoch", epoch.toString(), "--yes", "--json")
                .json();
        assertThat(paid.path("performance_wei").asText()).isEqualTo(scoreBps + "0".repeat(17));
        assertThat(
                network
                    .tried(
                        "operator",
                        "claim",
                        "--epoch",
                        epoch.toString(),
                        "--yes",
                        "--as",
                        "" + number)
                    .told())
            .contains("already");
      }
      await("the node shows the claim")
          .atMost(TIMEOUT)
          .until(() -> nodePage(network, "/status/rewards").contains("AlreadyClaimed"));
      assertThat(nodePage(network, "/metrics"))
          .containsPattern("wcn_rewards_claimable_tokens\\{kind=\"performance\"} 1000(\\.0)?\n");
    }
  }

  private static void loseADatabaseAndTheOracle(TestDevnet network) {
    awaitUnits(network, OperatorUptime::unitsObserved, 1);
    CommandRun _ = network.devnet("kill", VICTIM + "/db");
    awaitUnits(network, OperatorUptime::unitsDown, 2);
    CommandRun _ = network.devnet("kill", "oracle");
    JsonNode atTheCrash =
        oracle(network, "status", "--json").json().path("operators").path(VICTIM - 1);

    // The database is down for longer than the oracle knows, which costs nothing.
    CommandRun _ = network.devnet("start", VICTIM + "/db");
    await("all nodes have their database again")
        .atMost(TIMEOUT)
        .until(() -> network.triedDevnet("status").status() == 0);
    CommandRun _ = network.devnet("start", "oracle");
    awaitUnits(
        network,
        OperatorUptime::unitsObserved,
        atTheCrash.path("seconds_observed").asLong() / 15 + 1);

    JsonNode seen = rewards(network, VICTIM).path("operator");
    assertThat(seen.path("seconds_missed")).isEqualTo(atTheCrash.path("seconds_missed"));
    assertThat(seen.path("outages")).hasSize(1);
  }

  private static void reportWithoutReceiptsThroughACrash(TestDevnet network, Epoch epoch) {
    int port = network.file().chain().port();
    String pending =
        "\"%s\",\"pending\""
            .formatted(ChainSigner.of(incentives(network).oraclePrivateKey()).account());
    String _ = DevelopmentChain.call(port, "evm_setAutomine", "false");
    DevelopmentChain.moveTo(port, epoch.end());
    await("the report is sent")
        .atMost(TIMEOUT)
        .until(
            () -> !DevelopmentChain.call(port, "eth_getTransactionCount", pending).equals("0x0"));
    CommandRun _ = network.devnet("kill", "oracle");
    CommandRun _ = network.devnet("start", "oracle");

    String _ = DevelopmentChain.call(port, "evm_setAutomine", "true");
    // A report that is mined only now would be late, and wait for another day.
    String _ = DevelopmentChain.call(port, "evm_mine", "");
    DevelopmentChain.moveTo(port, epoch.finalAt());
  }

  private static DevnetFile.Incentives incentives(TestDevnet network) {
    return network.file().findIncentives().orElseThrow();
  }

  private static JsonNode rewards(TestDevnet network, int number) {
    return network.operator(number, "operator", "rewards", "--json").json();
  }

  private static void awaitUnits(
      TestDevnet network, ToIntFunction<OperatorUptime> count, long units) {
    Epoch epoch = new Epoch(rewards(network, VICTIM).path("epoch").asLong());
    OracleClient oracle = new OracleClient(URI.create(incentives(network).oracleUrl()));
    await("the oracle has " + units + " such units")
        .atMost(TIMEOUT)
        .until(() -> {
          try {
            var uptime = new OperatorUptime(epoch, VICTIM, List.of(oracle.samples(epoch)));
            return count.applyAsInt(uptime) >= units;
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }

  private static CommandRun oracle(TestDevnet network, String... words) {
    Map<String, String> variables =
        new ServerCommand(network.devnet().network().directory(), network.file())
            .environment(ServerName.ORACLE);
    OracleCommand command =
        new OracleCommand() {
          @Override
          protected Map<String, String> variables() {
            return variables;
          }
        };
    return CommandRun.of(_ -> CommandShell.of(command), "", words);
  }

  private static String nodePage(TestDevnet network, String path) {
    return Devnet.page(network.file().find(ServerName.node(1, 1)).server().metricsPort(), path)
        .map(page -> page.body().toUtf8())
        .orElse("");
  }
}
