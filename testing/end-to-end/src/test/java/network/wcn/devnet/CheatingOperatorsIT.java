package network.wcn.devnet;

import static network.wcn.harness.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import network.wcn.adapter.evm.EvmClusterContract;
import network.wcn.adapter.evm.EvmConnection;
import network.wcn.adapter.evm.incentive.EvmIncentiveContracts;
import network.wcn.adapter.evm.provider.EvmSettings;
import network.wcn.adapter.evm.signing.ChainSigner;
import network.wcn.app.base.http.HttpReply;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.Tokens;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.open.Exit;
import network.wcn.domain.open.Standing;
import network.wcn.port.cluster.CallReceipt;
import network.wcn.port.metrics.Metrics;
import network.wcn.tck.chain.DevelopmentChain;
import network.wcn.tck.process.ChildProcess;
import network.wcn.tck.process.CommandRun;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * One epoch on a devnet in which operators cheat, each in its own way.
 *
 * <p>The oracle observes a minute or two, which stand for the whole week.
 */
@EnabledIfSystemProperty(named = "wcn.long", matches = "true")
class CheatingOperatorsIT {
  private static final int HONEST = 1;
  private static final int EMPTY = 2;
  private static final int DROPS_A_TENTH = 3;
  private static final int BORROWS_NODES = 4;
  private static final int REFUSES_CLIENTS = 5;
  private static final int ATTACKER = 2;
  private static final int DROPS_HALF = 3;
  private static final List<Integer> CHEATS =
      List.of(EMPTY, DROPS_A_TENTH, BORROWS_NODES, REFUSES_CLIENTS);
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final Class<?> ORACLE_MAIN = network.wcn.app.oracle.Main.class;

  private final List<ChildProcess> servers = new ArrayList<>();

  @TempDir Path directory;

  @Tag("audits")
  @Test
  void eachCheatEarnsLessAndTheHonestOperatorLosesNothing() throws IOException {
    try (TestDevnet network = new TestDevnet(directory, "--incentives")) {
      try {
        CommandRun _ =
            network.owner(
                "admin",
                "incentives",
                "penalties",
                "--score-factor",
                "2",
                "--withhold-at-bps",
                "5000",
                "--suspend-after",
                "1",
                "--yes");
        CommandRun _ = network.devnet("next-epoch");
        CommandRun _ = network.devnet("kill", "oracle");
        cheat(network);
        Epoch epoch = observeNextEpoch(network, 100);

        await("the oracle notices every cheat")
            .atMost(TIMEOUT)
            .until(() -> CHEATS.stream().allMatch(cheat -> score(network, cheat) < 10_000));
        assertThat(network.operator(DROPS_A_TENTH, "operator", "rewards").out())
            .contains("FAILED", "missing: key");
        await("the node shows a failed audit")
            .atMost(TIMEOUT)
            .until(() -> nodePage(network, EMPTY, "/status/rewards").contains("key_hex"));
        assertThat(nodePage(network, EMPTY, "/metrics"))
            .containsPattern("wcn_rewards_failed_audit_age_seconds \\d");
        await("enough audits to withhold an epoch")
            .atMost(TIMEOUT)
            .until(() -> rewards(network, EMPTY).at("/operator/audits/counted").asInt() >= 100);
        await("those without service are down in most units that the oracle has observed")
            .atMost(TIMEOUT)
            .until(() ->
                isMostlyDown(network, BORROWS_NODES) && isMostlyDown(network, REFUSES_CLIENTS));
        // "wcn devnet next-epoch" would ask for the devnet's own oracle.
        Epoch _ = new DevnetIncentives(network.devnet().network()).nextEpoch(System.out::println);

        assertThat(earned(network, HONEST, epoch)).isEqualTo(Tokens.wei(1_000));
        assertThat(CHEATS)
            .allSatisfy(
                cheat -> assertThat(earned(network, cheat, epoch)).isLessThan(Tokens.wei(1_000)));
        assertThat(earned(network, EMPTY, epoch)).isZero();
        await("the oracle suspends the empty one")
            .atMost(TIMEOUT)
            .until(() -> rewards(network, EMPTY).at("/operator/suspended").asBoolean());
      } finally {
        servers.forEach(ChildProcess::close);
      }
    }
  }

  @Tag("audits")
  @Test
  void anOpenNetworkSuspendsWhoDropsVerifiedDataAndPaysAVictimInFull(@TempDir Path logs)
      throws IOException {
    Path attacked = Files.createFile(logs.resolve("attacked"));
    try (TestDevnet network = new TestDevnet(directory, "--open")) {
      try {
        CommandRun _ = network.devnet("kill", "oracle");
        CommandRun _ = network.devnet("kill", "oracle-2");
        dropAndAttack(network, attacked);
        Epoch epoch = observeNextEpoch(network, 20);

        await("enough attacks")
            .atMost(TIMEOUT)
            .pollInterval(Duration.ofSeconds(1))
            .until(() -> Files.readAllLines(attacked).size(), count -> count >= 300);
        for (int operator : List.of(HONEST, DROPS_HALF)) {
          await("enough audits")
              .atMost(TIMEOUT)
              .pollInterval(Duration.ofSeconds(5))
              .until(() -> audits(network, operator, "answered"), count -> count >= 100);
        }
        JsonNode tally = rewards(network, DROPS_HALF).at("/operator/audits");
        System.out.println("The audits of the operator that drops half: " + tally);
        double expected = tally.path("answered").asInt() / 2.0;
        assertThat(tally.path("counted").asDouble())
            .isCloseTo(expected, within(5 * Math.sqrt(expected / 2)));
        assertThat(audits(network, HONEST, "failed")).isZero();
        Epoch _ = new DevnetIncentives(network.devnet().network()).nextEpoch(System.out::println);

        assertThat(earned(network, HONEST, epoch)).isEqualTo(Tokens.wei(1_000));
        assertThat(earned(network, DROPS_HALF, epoch)).isZero();
        await("the cheat has to go")
            .atMost(TIMEOUT)
            .pollInterval(Duration.ofSeconds(1))
            .until(() -> member(network, DROPS_HALF).exit() == Exit.SUSPENSION);
        assertThat(member(network, HONEST).exit()).isEqualTo(Exit.NONE);
      } finally {
        servers.forEach(ChildProcess::close);
      }
    }
  }

  private void dropAndAttack(TestDevnet network, Path log) throws IOException {
    // With one node each, every write passes the attacker's.
    for (int operator = 1; operator <= 5; operator++) {
      CommandRun _ = network.devnet("kill", operator + "/node-2");
    }
    DevnetFile.Server victim = network.file().find(ServerName.node(HONEST, 1)).server();
    ServerName attacker = ServerName.node(ATTACKER, 1);
    ServerName database = ServerName.database(DROPS_HALF);
    replace(
        network,
        attacker,
        "attack",
        victim.peerId(),
        String.valueOf(victim.primaryPort()),
        log.toString());
    replace(network, database, "forget-verified", "50");
    await("the cheats serve")
        .atMost(TIMEOUT)
        .until(() -> isReady(network, attacker) && isReady(network, database));
  }

  /** Moves the chain to an epoch of which no oracle has seen anything yet, and starts one. */
  private Epoch observeNextEpoch(TestDevnet network, int auditsPerRound) throws IOException {
    Epoch epoch = new Epoch(rewards(network, HONEST).path("epoch").asLong()).plus(1);
    DevelopmentChain.moveTo(network.file().chain().port(), epoch.start());
    for (DevnetFile.NamedServer oracle : network.file().oracles()) {
      startOracle(network, oracle.name(), auditsPerRound);
    }
    return epoch;
  }

  private static Standing member(TestDevnet network, int operator) {
    DevnetFile file = network.file();
    OperatorId id = OperatorId.parse(file.operators().get(operator - 1).id());
    OperatorId rewards =
        file.findIncentives()
            .map(DevnetFile.Incentives::rewardsAddress)
            .map(OperatorId::parse)
            .orElseThrow();
    try (EvmConnection chain = DevnetIncentives.connect(file, file.chain().ownerPrivateKey())) {
      return EvmIncentiveContracts.ofRewards(chain, rewards)
          .open()
          .orElseThrow()
          .roster()
          .members()
          .stream()
          .filter(each -> each.address().equals(id))
          .findFirst()
          .orElseThrow();
    }
  }

  private static int audits(TestDevnet network, int operator, String figure) {
    return rewards(network, operator).at("/operator/audits/" + figure).asInt(-1);
  }

  private void cheat(TestDevnet network) throws IOException {
    for (int operator : List.of(BORROWS_NODES, REFUSES_CLIENTS)) {
      CommandRun _ = network.devnet("kill", operator + "/node-2");
    }
    CommandRun _ = network.devnet("kill", BORROWS_NODES + "/node-1");
    CommandRun _ = network.devnet("kill", BORROWS_NODES + "/db");
    listNodesOf(network.file(), BORROWS_NODES, HONEST);
    replace(network, ServerName.database(EMPTY), "forget", "100");
    replace(network, ServerName.database(DROPS_A_TENTH), "forget", "10");
    replace(network, ServerName.node(REFUSES_CLIENTS, 1), "refuse-clients");
    for (int operator : List.of(EMPTY, DROPS_A_TENTH, REFUSES_CLIENTS)) {
      await("the cheats serve")
          .atMost(TIMEOUT)
          .until(() ->
              isReady(network, ServerName.database(operator))
                  && isReady(network, ServerName.node(operator, 1)));
    }
  }

  private void replace(TestDevnet network, ServerName server, String... cheat) throws IOException {
    CommandRun _ = network.devnet("kill", server.toString());
    servers.add(ChildProcess.start(network.process(server, CheatingServer.class, cheat)));
  }

  /** Commands refuse to list another operator's nodes, so this calls the contract itself. */
  private static void listNodesOf(DevnetFile file, int borrower, int lender) {
    DevnetFile.Operator own = file.operators().get(borrower - 1);
    OperatorId id = OperatorId.parse(own.id());
    Bytes data = DevnetGenesis.entry(file, file.operators().get(lender - 1)).data();
    var settings =
        EvmSettings.of(
            List.of(URI.create(file.chain().rpcProviderUrl())),
            OptionalLong.empty(),
            Optional.empty());
    try (var contract =
        new EvmClusterContract(
            settings,
            OperatorId.parse(file.chain().contractAddress()),
            Optional.of(ChainSigner.of(file.chain().ownerPrivateKey())),
            Metrics.none())) {
      CallReceipt _ = contract.submit(new ContractCall.UpdateNodeOperatorData(id, data));
    }
  }

  /** Starts an oracle that audits often and soon, so that a few rounds find a lost tenth. */
  private void startOracle(TestDevnet network, ServerName name, int auditsPerRound)
      throws IOException {
    ProcessBuilder oracle = network.process(name, ORACLE_MAIN, "run");
    oracle
        .environment()
        .putAll(
            Map.of(
                "ORACLE_AUDITS_PER_ROUND",
                String.valueOf(auditsPerRound),
                "ORACLE_AUDIT_MAX_DELAY_SECS",
                "1",
                "ORACLE_PROBE_TIMEOUT_MS",
                "12000"));
    servers.add(ChildProcess.start(oracle));
  }

  private static JsonNode rewards(TestDevnet network, int operator) {
    return network.operator(operator, "operator", "rewards", "--json").json();
  }

  private static int score(TestDevnet network, int operator) {
    return rewards(network, operator).at("/operator/score_bps").asInt(10_000);
  }

  /** Not always: a round in which other operators were late excuses a failure. */
  private static boolean isMostlyDown(TestDevnet network, int operator) {
    JsonNode week = rewards(network, operator).path("operator");
    return 2 * week.path("seconds_missed").asInt() > week.path("seconds_observed").asInt();
  }

  private static BigInteger earned(TestDevnet network, int operator, Epoch epoch) {
    JsonNode epochs = rewards(network, operator).path("epochs");
    JsonNode newest = epochs.path(epochs.size() - 1);
    assertThat(newest.path("epoch").asLong()).isEqualTo(epoch.number());
    System.out.println("Operator " + operator + ": " + newest);
    return new BigInteger(newest.path("amount_wei").asText());
  }

  private static boolean isReady(TestDevnet network, ServerName server) {
    return Devnet.page(network.file().find(server).server().metricsPort(), "/health/ready")
        .filter(HttpReply::isOk)
        .isPresent();
  }

  private static String nodePage(TestDevnet network, int operator, String path) {
    return Devnet.page(
            network.file().find(ServerName.node(operator, 1)).server().metricsPort(), path)
        .map(page -> page.body().toUtf8())
        .orElse("");
  }
}
