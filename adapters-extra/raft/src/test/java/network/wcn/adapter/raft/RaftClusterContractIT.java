package network.wcn.adapter.raft;

import java.nio.file.Path;
import network.wcn.domain.membership.Genesis;
import network.wcn.harness.Extended;
import network.wcn.tck.cluster.ClusterContractSuite;
import network.wcn.tck.cluster.Deployment;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a Raft group passes the tests that every contract must pass. */
@Tag("raft")
@Extended
class RaftClusterContractIT extends ClusterContractSuite {
  @TempDir Path directory;

  @Override
  protected Deployment deploy(Genesis genesis) {
    return new SingleVoter(directory).deploy(genesis);
  }
}
