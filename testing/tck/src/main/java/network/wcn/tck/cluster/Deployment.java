package network.wcn.tck.cluster;

import java.util.Optional;
import network.wcn.port.cluster.ClusterContract;

/** Lets {@link ClusterContractSuite} run the same tests on a blockchain and on a fake. */
public interface Deployment extends AutoCloseable {
  /** Opens a connection that signs as {@code signer}, or only reads. */
  Connection connect(Optional<TestAccount> signer);

  @Override
  void close();

  /** One process' connection to the contract. */
  interface Connection {
    ClusterContract contract();

    /** Makes the contract unreachable for this connection, until {@link #restore()}. */
    void cut();

    void restore();
  }
}
