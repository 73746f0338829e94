package com.example.chain;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.Genesis;
import network.wcn.port.cluster.ClusterContract;
import network.wcn.tck.cluster.ClusterContractSuite;
import network.wcn.tck.cluster.Deployment;
import network.wcn.tck.cluster.TestAccount;
import org.junit.jupiter.api.io.TempDir;

/** Runs the kit's tests. Each connection uses a link to the folder, which an outage removes. */
class FolderChainTest extends ClusterContractSuite {
  @TempDir private Path directory;

  @Override
  protected Deployment deploy(Genesis genesis) {
    Path root = directory.resolve("chain");
    OperatorId network = new FolderDeployment(root, genesis.owner()).deploy(genesis);
    List<ClusterContract> contracts = new ArrayList<>();
    return new Deployment() {
      @Override
      public Deployment.Connection connect(Optional<TestAccount> signer) {
        Path link = directory.resolve("link-" + contracts.size());
        contracts.add(new FolderContract(new Blocks(link, network), signer.map(TestAccount::id)));
        Linked connection = new Linked(contracts.getLast(), link, root);
        connection.restore();
        return connection;
      }

      @Override
      public void close() {
        contracts.forEach(ClusterContract::close);
      }
    };
  }

  private record Linked(ClusterContract contract, Path link, Path root)
      implements Deployment.Connection {
    @Override
    public void cut() {
      assertDoesNotThrow(() -> Files.delete(link));
    }

    @Override
    public void restore() {
      assertDoesNotThrow(() -> Files.createSymbolicLink(link, root));
    }
  }
}
