package network.wcn.cli.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.cli.WithContract;
import org.junit.jupiter.api.Test;

class ContractOptionsTest extends WithContract {
  private static final String MISTYPED = "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAee";
  private static final String NOWHERE = "http://nowhere.example";
  private static final String OTHER_KEY = "11".repeat(32);

  private String config(String url, String contract, String encryptionKey) throws IOException {
    String json =
        """
        {"chain": {"chain_id": 31337, "rpc_provider_url": "%s", "contract_address": "%s",
            "owner_private_key": "%s", "port": 1, "dir": "."},
         "encryption_key": "%s", "client": {"secret_key": "", "peer_id": "", "namespaces": []},
         "operators": [{"id": "%s", "name": "operator-1", "private_key": "%s", "nodes": []}]}
        """
            .formatted(
                url,
                contract,
                network.privateKey(0),
                encryptionKey,
                network.account(1),
                network.privateKey(1));
    return Files.writeString(directory.resolve("devnet.json"), json).toString();
  }

  @Test
  void aDevnetsFileSaysEverything() throws IOException {
    String file = config(network.providerUrl(), network.contract(), "00".repeat(32));
    assertEquals(
        ExitStatus.DONE,
        network.run("", "operator", "view", "--config", file, "--as", "1", "--json"),
        network::err);
    assertEquals("operator-1", network.json().get("name").asText());
  }

  @Test
  void aWrongChecksumIsRefusedWhereMoneyOrARoleWouldGo() {
    for (String words :
        List.of(
            "admin ownership transfer --new-owner %s",
            "admin deploy --operator %s",
            "admin incentives deploy --oracle %s",
            "admin incentives oracle %s",
            "admin incentives role pauser %s",
            "admin incentives emergency-withdraw --tokens 1 --to %s",
            "governance propose owner %s",
            "operator recipient %s")) {
      assertEquals(
          ExitStatus.WRONG_USAGE, runWithoutProvider(words.replace("%s", MISTYPED)), words);
      assertTrue(network.err().contains("wrong checksum"), words + ": " + network.err());
    }
  }

  @Test
  void anAddressThatOnlyNamesSomethingIsWarnedOf() {
    for (String words :
        List.of(
            "admin operator remove --id %s",
            "admin migration plan --weight %s=200",
            "admin incentives remove --operator %s",
            "admin incentives oracle %s --revoke",
            "admin incentives roles %s",
            "operator rewards --account %s")) {
      int _ = runWithoutProvider(words.replace("%s", MISTYPED));

      assertTrue(network.err().contains("does not match its checksum"), words + network.err());
      assertFalse(network.err().contains("wrong checksum"), words + network.err());
    }
  }

  @Test
  void aContractInTheWrongLetterCaseIsUsedWithOneWarning() throws IOException {
    String contract = "0xC" + network.contract().substring(3);
    String file = config(network.providerUrl(), contract, "00".repeat(32));

    assertEquals(ExitStatus.DONE, network.run("", "admin", "view", "--config", file), network::err);

    assertEquals(1, network.err().lines().filter(line -> line.contains("checksum")).count());
  }

  @Test
  void anAmountWithThreeDecimalsIsTakenWithAWarning() {
    int _ = runWithoutProvider("operator stake lock --tokens 250.000 --weeks 52");

    assertTrue(network.err().startsWith("Warning: \"250.000\" is read as 250,"), network::err);
    assertFalse(network.err().contains("Invalid value"), network::err);
  }

  /** Such a command ends after it has read its options, and connects to nothing. */
  private int runWithoutProvider(String words) {
    return network.run("", (words + " --contract-address " + network.contract()).split(" ", -1));
  }

  @Test
  void whatAnOptionSaysWinsOverTheFile() throws IOException {
    String file = config(NOWHERE, network.account(6).toString(), OTHER_KEY);
    assertEquals(
        ExitStatus.DONE, network.as(2, "operator", "view", "--config", file), network::err);
    assertTrue(network.out().contains("Name: operator-2\n"), network.out());
    assertTrue(network.out().contains("IPv4 address: 10.0.0.20\n"), network.out());
  }

  @Test
  void theFileStillSaysWhatOptionsLeaveOut() throws IOException {
    String file = config(NOWHERE, network.contract(), "00".repeat(32));
    assertEquals(
        ExitStatus.DONE,
        network.run(
            "",
            "operator",
            "view",
            "--config",
            file,
            "--as",
            "1",
            "--rpc-provider-url",
            network.providerUrl()),
        network::err);
    assertTrue(network.out().contains("Name: operator-1\n"), network.out());
  }

  @Test
  void whatIsNoArnOfAKeyIsRefusedAndNotRepeated() throws IOException {
    String file = config(network.providerUrl(), network.contract(), "00".repeat(32));

    int status =
        network.run("", "admin", "view", "--config", file, "--kms-key-arn", network.privateKey(0));

    assertEquals(ExitStatus.WRONG_USAGE, status);
    assertTrue(network.err().contains("--kms-key-arn must be arn:aws:kms:REGION:"), network.err());
    assertFalse(network.err().contains(network.privateKey(0)), network.err());
  }

  @Test
  void theOwnersKeyAndItsKmsKeyInTheEnvironmentAreOneTooMany() {
    network.set("OPTIMISM_RPC_PROVIDER_URL", network.providerUrl());
    network.set("WCN_CLUSTER_SMART_CONTRACT_ADDRESS", network.contract());
    network.set("WCN_CLUSTER_SMART_CONTRACT_OWNER_PRIVATE_KEY", network.privateKey(0));
    network.set("WCN_CLUSTER_SMART_CONTRACT_OWNER_KMS_KEY_ARN", "never read");

    assertEquals(ExitStatus.WRONG_USAGE, network.run("", "admin", "view"));
    assertTrue(network.err().contains("one account only: unset"), network.err());
  }

  @Test
  void onANodesMachineItsSettingsServeCommands() {
    network.set("SMART_CONTRACT_SIGNER_PRIVATE_KEY", network.privateKey(3));
    assertServesTheThird();
  }

  private void assertServesTheThird() {
    network.set("RPC_PROVIDER_URL", network.providerUrl());
    network.set("SMART_CONTRACT_ADDRESS", network.contract());
    network.set("SMART_CONTRACT_ENCRYPTION_KEY", "00".repeat(32));
    assertEquals(ExitStatus.DONE, network.run("", "operator", "view"), network::err);
    assertTrue(network.out().contains("Name: operator-3\n"), network.out());
  }

  @Test
  void onANodesMachineItsFilesWithSecretsServeCommands() throws IOException {
    Path key = Files.writeString(directory.resolve("account"), network.privateKey(3) + "\n");
    network.set("SMART_CONTRACT_SIGNER_PRIVATE_KEY_FILE", key.toString());
    assertServesTheThird();
  }

  @Test
  void onANodesMachineItsSignerServesCommands() throws IOException {
    String answer =
        "{\"jsonrpc\":\"2.0\",\"id\":1,\"result\":[\"%s\"]}".formatted(network.account(3));
    HttpServer service =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    service.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(200, answer.length());
          exchange.getResponseBody().write(answer.getBytes(StandardCharsets.UTF_8));
          exchange.close();
        });
    service.start();
    try {
      network.set(
          "SMART_CONTRACT_SIGNER_URL", "http://127.0.0.1:" + service.getAddress().getPort());
      assertServesTheThird();
    } finally {
      service.stop(0);
    }
  }

  @Test
  void oneAccountSigns() throws IOException {
    String file = config(network.providerUrl(), network.contract(), "00".repeat(32));
    assertEquals(
        ExitStatus.WRONG_USAGE, network.as(2, "operator", "view", "--config", file, "--as", "1"));
    assertTrue(network.err().contains("pass only one of --private-key"), network.err());
  }

  @Test
  void aSignerThatCannotBeAskedIsWrongUsageAndItsUrlIsNotRepeated() {
    for (String url : new String[] {"ftp://host/secret", "http:// secret", "secret"}) {
      assertEquals(
          ExitStatus.WRONG_USAGE,
          network.run(
              "",
              "operator",
              "view",
              "--rpc-provider-url",
              network.providerUrl(),
              "--contract-address",
              network.contract(),
              "--signer-url",
              url));
      assertTrue(network.err().contains("begins with http:// or https://"), network.err());
      assertFalse(network.err().contains("secret"), network.err());
    }
  }

  @Test
  void whatIsNoAddressOfAContractIsCalledThat() throws IOException {
    assertEquals(
        ExitStatus.WRONG_USAGE,
        network.run(
            "",
            "admin",
            "view",
            "--rpc-provider-url",
            network.providerUrl(),
            "--contract-address",
            "0x1234"));
    assertTrue(
        network
            .err()
            .startsWith(
                "Error: --contract-address must be an address: 0x and 40 hex digits, got \"0x1234\""),
        network.err());
    String file = config(network.providerUrl(), "nowhere", OTHER_KEY);
    assertEquals(ExitStatus.WRONG_USAGE, network.run("", "admin", "view", "--config", file));
    assertTrue(
        network.err().contains(file + ", line 1: /chain/contract_address is \"nowhere\""),
        network.err());
  }

  @Test
  void whatIsBeingSentIsNotYetSaidToBeSent() {
    assertEquals(ExitStatus.DONE, network.as(2, "operator", "rename", "-n", "fresh", "-y"));
    assertTrue(
        network.err().startsWith("Sending as " + network.shown(2) + ", waiting"), network.err());
  }
}
