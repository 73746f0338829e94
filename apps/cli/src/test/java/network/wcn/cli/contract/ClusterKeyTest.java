package network.wcn.cli.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.cli.ContractFixture;
import network.wcn.cli.WithContract;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.Ipv4Address;
import network.wcn.domain.membership.NodeEndpoint;
import org.junit.jupiter.api.Test;

/** Checks what commands do with a wrong cluster key. None of those here has a transport. */
class ClusterKeyTest extends WithContract {
  private int withWrongKey(String command) {
    String all =
        "%s --rpc-provider-url %s --contract-address %s --private-key %s --encryption-key %s"
            .formatted(
                command,
                network.providerUrl(),
                network.contract(),
                network.privateKey(1),
                "11".repeat(32));
    return network.run("", all.split(" ", -1));
  }

  @Test
  void onceOperatorsHaveWrittenTheirDataAWrongKeyNeitherReadsNorWrites() {
    for (int operator = 1; operator <= 2; operator++) {
      assertEquals(
          ExitStatus.DONE, network.as(operator, "operator", "label", "--region", "eu", "--yes"));
    }
    ContractView before = network.view();

    for (String command : List.of("admin view", "operator label --region us --yes")) {
      assertEquals(ExitStatus.FAILED, withWrongKey(command));
      assertTrue(network.err().contains("the cluster key (--encryption-key) is not"), network::err);
    }

    assertEquals(before, network.view());
    assertEquals(ExitStatus.DONE, withWrongKey("admin view --skip-key-check"), network::err);
  }

  @Test
  void aKeyThatNothingConfirmsIsWarnedOfUntilTheUserVouchesForIt() {
    for (int number = 1; number <= 5; number++) {
      network.update(
          network.readable(number).withNodes(List.of(scattered(number), scattered(number + 10))));
    }

    assertEquals(ExitStatus.DONE, network.as(1, "operator", "label", "--region", "eu", "--yes"));
    assertTrue(network.err().contains("cannot be verified against the contract"), network::err);
    assertEquals(
        ExitStatus.DONE,
        network.as(1, "operator", "label", "--region", "us", "--yes", "--skip-key-check"));

    assertEquals(ExitStatus.DONE, network.as(2, "operator", "label", "--region", "eu", "--yes"));
    assertFalse(network.err().contains("cannot be verified"), network::err);
  }

  /** Lists addresses for documentation and tests, which say nothing of the key. */
  private void listUnrelatedAddresses() {
    List<String> ranges = List.of("192.0.2", "198.51.100", "203.0.113", "198.18.0", "198.19.0");
    for (int number = 1; number <= 5; number++) {
      network.update(network.readable(number).withNodes(twice(number, ranges.get(number - 1))));
    }
  }

  private static List<NodeEndpoint> twice(int number, String range) {
    Ipv4Address address = Ipv4Address.parse(range + "." + number);
    PeerId peer = ContractFixture.peer(number);
    return List.of(
        new NodeEndpoint(peer, address, Optional.empty(), 3010, 3011),
        new NodeEndpoint(peer, address, Optional.empty(), 3020, 3021));
  }

  @Test
  void aMigrationStartsWithoutAskingNodesWhileNothingConfirmsTheKey() {
    listUnrelatedAddresses();
    network.submit(0, new ContractCall.AddNodeOperator(network.entry(6)));
    network.update(network.readable(6).withNodes(twice(6, "192.0.2")));

    int status = network.as(0, "admin", "migration", "start", "--add", "5", "--yes");

    assertEquals(ExitStatus.DONE, status, network::err);
    assertTrue(network.err().contains("no node was checked"), network::err);
  }

  @Test
  void theListedAddressOfThisMachineConfirmsTheKey() {
    listUnrelatedAddresses();
    network.set("PUBLIC_ADDRESS", "192.0.2.1");

    assertEquals(ExitStatus.DONE, network.as(1, "admin", "view"), network::err);

    assertFalse(network.err().contains("cannot be verified"), network::err);
  }

  private static NodeEndpoint scattered(int number) {
    Ipv4Address address = Ipv4Address.parse((20 + number) + ".1.2.3");
    return new NodeEndpoint(ContractFixture.peer(number), address, Optional.empty(), 3010, 3011);
  }
}
