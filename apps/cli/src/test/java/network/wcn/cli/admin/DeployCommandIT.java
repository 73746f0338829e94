package network.wcn.cli.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.math.BigInteger;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.cli.ContractFixture;
import network.wcn.cli.Main;
import network.wcn.cli.contract.ContractText;
import network.wcn.domain.identity.OperatorId;
import network.wcn.harness.Extended;
import network.wcn.tck.chain.DevelopmentChain;
import network.wcn.tck.cluster.TestAccount;
import network.wcn.tck.process.CommandRun;
import network.wcn.wire.identity.AddressChecksum;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that {@code wcn admin deploy} puts a working smart contract on a local blockchain. */
@Extended
class DeployCommandIT {
  private static final Path ROOT = Path.of(System.getProperty("wcn.root", "../.."));
  private static final String ENCRYPTION_KEY = "42".repeat(32);
  private static final List<TestAccount> OPERATORS = TestAccount.ALL.subList(1, 7);
  private static final TestAccount OWNER = TestAccount.OWNER;

  /** Nobody gives money to this account. */
  private static final TestAccount BEGGAR =
      new TestAccount(
          "0x" + "0".repeat(63) + "1",
          OperatorId.parse("0x7e5f4552091a69125d5dfcb7b8c2659029395bdf"));

  private static DevelopmentChain chain;

  @TempDir private Path directory = Path.of("");

  @BeforeAll
  static void startChain() {
    chain = DevelopmentChain.start(ROOT);
  }

  @AfterAll
  static void stopChain() {
    chain.close();
  }

  /** Where chains of the OP stack tell what they ask for data. */
  private static final String GAS_PRICE_ORACLE = "0x420000000000000000000000000000000000000F";

  /** Code that answers 10^18 to every call. */
  private static final String ASKS_ONE_ETHER = "0x670de0b6b3a76400005f5260205ff3";

  private static CommandRun run(String typed, TestAccount account, String... arguments) {
    return CommandRun.of(
        Main::commandLine,
        typed,
        Stream.concat(
                Stream.of(arguments),
                Stream.of(
                    "--rpc-provider-url",
                    chain.webSocketUrl().toString(),
                    "--encryption-key",
                    ENCRYPTION_KEY,
                    "--private-key",
                    account.privateKeyHex()))
            .toArray(String[]::new));
  }

  private static String[] deploy(String... further) {
    List<String> arguments = new ArrayList<>(List.of("admin", "deploy"));
    for (TestAccount operator : OPERATORS.subList(0, 5)) {
      arguments.addAll(List.of("--operator", operator.id().toString()));
    }
    arguments.addAll(List.of(further));
    return arguments.toArray(String[]::new);
  }

  private static String address(CommandRun run) {
    assertEquals(ExitStatus.DONE, run.status(), run.err());
    assertTrue(run.out().contains("\nDeployed!\nSmart-contract address: 0x"), run.out());
    return run.out().substring(run.out().lastIndexOf("0x")).strip();
  }

  @Test
  void aRepeatedCommandFindsItsContractAndSendsNothing() {
    String[] command = deploy("--operator", OPERATORS.getLast().id().toString(), "--yes");
    String first = address(run("", OWNER, command));

    CommandRun again = run("", OWNER, command);

    assertEquals(first, address(again));
    assertTrue(again.err().contains("on the chain already; nothing is sent"), again.err());
  }

  @Test
  void aDeploymentNamesTheModeOfItsNetwork() {
    CommandRun text = run("", OWNER, deploy("--clock-skew-ms", "510", "--yes"));
    CommandRun json = run("", OWNER, deploy("--clock-skew-ms", "510", "--yes", "--json"));

    assertTrue(text.err().contains("The network is in compatible mode"), text.err());
    assertEquals("compatible", json.json().path("mode").asText());
  }

  @Test
  void aNetworkWithThreeReplicasBeginsWithAMigration() {
    String[] command =
        deploy("--replicas", "3", "--weight", "1=250", "--clock-skew-ms", "501", "--yes");
    String contract = address(run("", OWNER, command));

    JsonNode view =
        run("", OWNER, "admin", "view", "--contract-address", contract, "--json").json();

    assertEquals("1", view.get("keyspace_version").asText());
    assertEquals(3, view.at("/new_placement/replicas").asInt());
    assertEquals(250, view.at("/new_placement/members/1/weight").asInt());
  }

  @Test
  void aContractIsDeployedOnceThatIsConfirmed() {
    CommandRun declined = run("n\n", OWNER, deploy());
    assertEquals(ExitStatus.FAILED, declined.status(), declined.err());
    assertTrue(
        declined.out().startsWith("chain_id: 31337\nowner: " + AddressChecksum.format(OWNER.id())));
    assertTrue(declined.err().contains("Declined"), declined.err());
    CommandRun unanswered = run("", OWNER, deploy());
    assertEquals(ExitStatus.FAILED, unanswered.status());
    assertTrue(unanswered.err().contains("pass --yes"), unanswered.err());

    String contract = address(run("y\n", OWNER, deploy("--min-operators", "5")));
    CommandRun view = run("", OWNER, "admin", "view", "--contract-address", contract, "--json");
    assertEquals(ExitStatus.DONE, view.status(), view.err());
    assertEquals(OWNER.id().toString(), view.json().get("owner").asText());
    JsonNode first = view.json().get("operators").get(0);
    assertEquals("Operator0", first.get("name").asText());
    assertEquals(OPERATORS.getFirst().id().toString(), first.get("id").asText());
    assertEquals(2, first.get("nodes").size());

    CommandRun set =
        run(
            "",
            OPERATORS.getFirst(),
            "operator",
            "node",
            "set",
            "--name",
            "real",
            "--node",
            ContractText.line(ContractFixture.node(1)),
            "--node",
            ContractText.line(ContractFixture.node(2)),
            "--yes",
            "--contract-address",
            contract);
    assertEquals(ExitStatus.DONE, set.status(), set.err());
  }

  @Test
  void aReferenceScriptDeploysWithoutAQuestion() {
    List<String> words = new ArrayList<>(List.of(deploy()));
    words.add(1, "--drop-in");
    CommandRun run = run("", OWNER, words.toArray(String[]::new));
    assertEquals(ExitStatus.DONE, run.status(), run.err());
    assertTrue(run.out().startsWith("Deployed!\nSmart-contract address: 0x"), run.out());
    assertTrue(run.err().contains("chain_id: 31337"), run.err());
  }

  @Test
  void operatorsBeginWithWhatTheyToldTheOwner() throws IOException {
    Path told = directory.resolve("sixth.json");
    Files.writeString(
        told,
        """
        {"id": "%s", "name": "sixth", "nodes": [
          {"peer_id": "%s", "ipv4_address": "10.0.0.1", "primary_port": 1, "secondary_port": 2},
          {"peer_id": "%s", "ipv4_address": "10.0.0.2", "private_ipv4_address": "192.168.0.2",
           "primary_port": 3, "secondary_port": 4}]}
        """
            .formatted(OPERATORS.get(5).id(), ContractFixture.peer(1), ContractFixture.peer(2)));
    CommandRun run = run("", OWNER, deploy("--onboarding", told.toString(), "--yes", "--json"));
    assertEquals(ExitStatus.DONE, run.status(), run.err());
    assertEquals("sixth", run.json().get("operators").get(0).get("name").asText());
    String contract = run.json().get("contract_address").asText();
    CommandRun view = run("", OWNER, "admin", "view", "--contract-address", contract);
    assertTrue(
        view.out().contains("node[1]: " + ContractFixture.peer(2) + " 10.0.0.2 192.168.0.2 3 4"),
        view.out());
    assertTrue(view.out().contains("operator[1]: Operator1 "), view.out());

    Files.writeString(told, "{\"id\": \"" + OPERATORS.get(5).id() + "\"}");
    CommandRun broken = run("", OWNER, deploy("--onboarding", told.toString(), "--yes"));
    assertEquals(ExitStatus.FAILED, broken.status());
    assertTrue(broken.err().contains("/name is missing"), broken.err());
  }

  @Test
  void aDryRunOfAChangeShowsTheFeeAndFailsWithoutEther() {
    String contract = address(run("", OWNER, deploy("--clock-skew-ms", "502", "--yes")));
    String dryRun = " --dry-run --contract-address " + contract;
    String transfer = "admin ownership transfer --new-owner " + BEGGAR.id();
    String[] accept = ("admin ownership accept --json" + dryRun).split(" ", -1);

    CommandRun one = run("", OWNER, (transfer + dryRun).split(" ", -1));
    assertTrue(one.out().contains("The fee is about 0.0"), one.told());
    String migration = "admin migration start --replicas 3 --force --clients-upgraded";
    CommandRun two = run("", OWNER, (migration + dryRun).split(" ", -1));
    assertTrue(two.out().contains(" gas in 2 transactions."), two.told());
    assertEquals("OwnableUnauthorizedAccount", run("", BEGGAR, accept).json().get("kind").asText());

    CommandRun offered =
        run("", OWNER, (transfer + " --yes --contract-address " + contract).split(" ", -1));
    assertEquals(ExitStatus.DONE, offered.status(), offered.err());
    CommandRun unpaid = run("", BEGGAR, accept);
    assertEquals(ExitStatus.FAILED, unpaid.status());
    assertEquals("InsufficientEther", unpaid.json().get("kind").asText());
  }

  @Test
  void aDryRunTellsThePriceAndFailsWithoutEther() {
    CommandRun tried = run("", OWNER, deploy("--clock-skew-ms", "503", "--dry-run", "--json"));
    assertEquals(ExitStatus.DONE, tried.status(), tried.err());
    assertEquals("dry_run", tried.json().get("result").asText());
    assertEquals(31_337, tried.json().get("chain_id").asInt());
    assertTrue(tried.json().get("cost_wei").bigIntegerValue().signum() > 0, tried.out());
    assertFalse(tried.json().has("contract_address"));

    CommandRun unpaid = run("", BEGGAR, deploy("--dry-run", "--json"));
    assertEquals(ExitStatus.FAILED, unpaid.status());
    assertEquals("InsufficientEther", unpaid.json().get("kind").asText());
    assertTrue(
        unpaid.out().contains("has 0 ether, but the deployment costs about 0.0"), unpaid.out());

    CommandRun refused = run("", BEGGAR, deploy("--yes"));
    assertEquals(ExitStatus.FAILED, refused.status());
    assertTrue(
        refused.err().contains("has 0 ether, but the deployment costs about 0.0"), refused.err());
  }

  @Test
  void aDryRunTellsTheFeeForDataWhereTheChainHasOne() throws Exception {
    CommandRun without = run("", OWNER, deploy("--dry-run", "--json"));
    assertFalse(without.json().has("data_fee_wei"), without.out());
    setCode(GAS_PRICE_ORACLE, ASKS_ONE_ETHER);
    try {
      CommandRun json = run("", OWNER, deploy("--dry-run", "--json"));
      BigInteger fee = json.json().get("data_fee_wei").bigIntegerValue();
      assertEquals(BigInteger.TWO.multiply(BigInteger.TEN.pow(18)), fee);
      assertTrue(json.json().get("cost_wei").bigIntegerValue().compareTo(fee) > 0, json.out());
    } finally {
      setCode(GAS_PRICE_ORACLE, "0x");
    }
  }

  private static void setCode(String address, String code) throws Exception {
    String request =
        """
        {"jsonrpc": "2.0", "id": 1, "method": "anvil_setCode", "params": ["%s", "%s"]}\
        """
            .formatted(address, code);
    try (HttpClient http = HttpClient.newHttpClient()) {
      HttpResponse<String> answer =
          http.send(
              HttpRequest.newBuilder(chain.httpUrl())
                  .header("Content-Type", "application/json")
                  .POST(HttpRequest.BodyPublishers.ofString(request))
                  .build(),
              HttpResponse.BodyHandlers.ofString());
      assertTrue(answer.body().contains("\"result\""), answer.body());
    }
  }

  @Test
  void whatTheNetworkCouldNotUseIsRefused() {
    CommandRun few = run("", OWNER, "admin", "deploy", "-o", OWNER.id().toString());
    assertEquals(ExitStatus.WRONG_USAGE, few.status());
    assertTrue(few.err().contains("needs 5 to 256 operators"), few.err());

    CommandRun twice = run("", OWNER, deploy("-o", OPERATORS.getFirst().id().toString()));
    assertEquals(ExitStatus.WRONG_USAGE, twice.status());
    assertTrue(twice.err().contains("is listed twice"), twice.err());

    CommandRun more = run("", OWNER, deploy("--min-operators", "6", "--json"));
    assertEquals(ExitStatus.FAILED, more.status());
    assertEquals("InsufficientOperators", more.json().get("kind").asText());

    CommandRun elsewhere = run("", OWNER, deploy("--chain-id", "10"));
    assertEquals(ExitStatus.FAILED, elsewhere.status());
    assertTrue(elsewhere.err().contains("expected chain ID 10"), elsewhere.err());
  }
}
