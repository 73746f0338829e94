package network.wcn.adapter.raft;

import static network.wcn.harness.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.IntStream;
import network.wcn.port.cluster.ClusterContract;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.tck.cluster.RecordedEvents;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Voters and nodes whose settings do not name a voter that was added later. */
@EnabledIfSystemProperty(named = "wcn.long", matches = "true")
@Timeout(300)
class LearnedVotersTest {
  @Test
  void oldSettingsNeedNoEdit(@TempDir Path home) throws IOException {
    try (LocalVoters voters = new LocalVoters(home, 3);
        RaftClusterContract node = voters.owner(0)) {
      voters.knowOnlyEachOther(0, 1);
      voters.found(0, 1);
      voters.deploy();
      node.setVoters(
          IntStream.range(0, 3).mapToObj(number -> voters.address(number).peer()).toList());
      voters.start(2);
      voters.awaitHealthy(2);
      try (ClusterContract.Subscription _ = node.subscribe(new RecordedEvents())) {
        await().until(() -> node.voters().contains(voters.address(2)));
      }

      voters.stop(0);
      assertEquals(voters.change(1), node.view());

      FileTree.remove(voters.directory(0));
      voters.start(0);
      voters.awaitHealthy(0);
      assertEquals(node.view(), voters.viewOf(0));
    }
  }
}
