package network.wcn.adapter.raft;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.ContractSettings;
import network.wcn.domain.membership.Genesis;
import network.wcn.domain.membership.OperatorEntry;
import network.wcn.port.cluster.AccountSigner;
import network.wcn.port.cluster.ClusterContract;
import network.wcn.port.metrics.Metrics;
import network.wcn.tck.cluster.Deployment;
import network.wcn.tck.cluster.TestAccount;
import network.wcn.tck.net.TcpRelay;
import network.wcn.tck.process.TestPorts;
import network.wcn.wire.identity.SecretKey;

/** A group of one voter in this process, with its real ports and directory. */
final class SingleVoter implements Deployment {
  static final OperatorId NETWORK = OperatorId.parse("0x" + "12".repeat(20));

  static final Genesis GENESIS =
      new Genesis(
          TestAccount.OWNER.id(),
          new ContractSettings(64, 1, Bytes.empty()),
          List.of(
              new OperatorEntry(TestAccount.ALL.get(1).id(), Bytes.of((byte) 1)),
              new OperatorEntry(TestAccount.ALL.get(2).id(), Bytes.of((byte) 2))));

  private static final Voter.Listener UNHEARD =
      new Voter.Listener() {
        @Override
        public void onQuorum(boolean hasQuorum) {}

        @Override
        public void onStopped() {}
      };

  final VoterConfig config;
  private final List<Runnable> closers = new ArrayList<>();
  private Voter voter;

  SingleVoter(Path directory) {
    this(directory, TestAccount.OWNER.id());
  }

  SingleVoter(Path directory, OperatorId founder) {
    SecretKey key = SecretKey.random();
    config =
        new VoterConfig(
            key,
            directory,
            List.of(new VoterAddress(key.peerId(), "127.0.0.1", TestPorts.reserve(2))),
            founder,
            Optional.of(InetAddress.getLoopbackAddress()));
    try {
      VoterDirectory.init(config);
      voter = start(config);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Voter start(VoterConfig config) throws IOException {
    return Voter.start(config, UNHEARD, Metrics.none());
  }

  SingleVoter deploy(Genesis genesis) {
    deploy(genesis, TestSigner.OWNER);
    return this;
  }

  void deploy(Genesis genesis, AccountSigner owner) {
    try (RaftDeployment deployment = new RaftDeployment(config.voters(), owner)) {
      OperatorId _ = deployment.deploy(genesis, NETWORK);
    }
  }

  void restart() throws IOException {
    voter.close();
    voter = start(config);
  }

  RaftClusterContract contract(AccountSigner signer) {
    RaftClusterContract contract =
        new RaftClusterContract(config.voters(), NETWORK, Optional.of(signer), Metrics.none());
    closers.add(contract::close);
    return contract;
  }

  /** Gives up after one try while it is cut off, so that no test waits for a timeout. */
  @Override
  public Connection connect(Optional<TestAccount> signer) {
    TcpRelay relay = new TcpRelay(config.self().port());
    VoterAddress address = new VoterAddress(config.key().peerId(), "127.0.0.1", relay.port());
    GroupClient client = new GroupClient(List.of(address), Duration.ZERO, Metrics.none());
    ClusterContract contract = new RaftClusterContract(client, NETWORK, signer.map(TestSigner::of));
    closers.addAll(List.of(contract::close, relay::close));
    return new Connection() {
      @Override
      public ClusterContract contract() {
        return contract;
      }

      @Override
      public void cut() {
        relay.cut();
      }

      @Override
      public void restore() {
        relay.restore();
      }
    };
  }

  @Override
  public void close() {
    closers.forEach(Runnable::run);
    try {
      voter.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
