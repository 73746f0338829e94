package network.wcn.tck.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigInteger;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.Genesis;
import network.wcn.port.cluster.ClusterContract;
import org.junit.jupiter.api.Test;

/** Checks that the fake smart contract passes the tests that every real one must pass. */
class FakeClusterContractTest extends ClusterContractSuite {
  private static final long NOW_MICROS = 1_700_000_000_000_000L;

  @Override
  protected Deployment deploy(Genesis genesis) {
    FakeCluster cluster = new FakeCluster(genesis, () -> NOW_MICROS);
    return new Deployment() {
      @Override
      public Connection connect(Optional<TestAccount> signer) {
        FakeClusterContract contract = cluster.connect(signer.map(TestAccount::id));
        return new Connection() {
          @Override
          public ClusterContract contract() {
            return contract;
          }

          @Override
          public void cut() {
            contract.partition();
          }

          @Override
          public void restore() {
            contract.heal();
          }
        };
      }

      @Override
      public void close() {}
    };
  }

  @Test
  void lostEventLeavesAGapInTheVersions() {
    FakeClusterContract owner = owner(cluster());
    RecordedEvents heard = new RecordedEvents();
    owner.subscribe(heard);

    owner.loseNextEvents(1);
    owner.submit(change(1));
    owner.submit(change(2));

    assertEquals(BigInteger.valueOf(3), heard.next().version());
  }

  private static FakeCluster cluster() {
    return new FakeCluster(genesis(5), () -> NOW_MICROS);
  }

  private static FakeClusterContract owner(FakeCluster cluster) {
    return cluster.connect(Optional.of(TestAccount.OWNER.id()));
  }

  private static ContractCall change(int data) {
    return new ContractCall.UpdateNodeOperatorData(
        TestAccount.ALL.get(1).id(), Bytes.of((byte) data));
  }
}
