package network.wcn.devnet;

import java.net.URI;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.wcn.adapter.evm.EvmClusterContract;
import network.wcn.adapter.evm.provider.EvmSettings;
import network.wcn.adapter.evm.signing.ChainSigner;
import network.wcn.adapter.raft.RaftClusterContract;
import network.wcn.adapter.raft.RaftDeployment;
import network.wcn.adapter.raft.VoterAddress;
import network.wcn.app.voter.VoterServer;
import network.wcn.app.voter.VoterSettings;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.keyspace.Placement;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.ContractView;
import network.wcn.port.cluster.ClusterContract;
import network.wcn.port.metrics.Metrics;
import network.wcn.wire.onchain.KeyspaceCalls;

/** Connects to where a devnet stores its cluster view: a contract on anvil, or the voters. */
final class DevnetChain {
  private final DevnetFile file;

  DevnetChain(DevnetFile file) {
    this.file = file;
  }

  /** Connects as the network's owner. */
  ClusterContract asOwner() {
    return as(file.chain().ownerPrivateKey());
  }

  ClusterContract as(String privateKey) {
    DevnetFile.Chain chain = file.chain();
    ChainSigner signer = ChainSigner.of(privateKey);
    if (ChainKind.of(file) == ChainKind.RAFT) {
      return new RaftClusterContract(voters(), address(), Optional.of(signer), Metrics.none());
    }
    return new EvmClusterContract(
        EvmSettings.of(
            List.of(URI.create(chain.rpcProviderUrl())),
            OptionalLong.of(chain.chainId()),
            Optional.empty()),
        address(),
        Optional.of(signer),
        Metrics.none());
  }

  private OperatorId address() {
    return OperatorId.parse(file.chain().contractAddress());
  }

  List<VoterAddress> voters() {
    return file.chain().voters().stream().map(DevnetChain::addressOf).toList();
  }

  static VoterAddress addressOf(DevnetFile.Server voter) {
    return new VoterAddress(PeerId.parse(voter.peerId()), voter.address(), voter.primaryPort());
  }

  static String urls(List<DevnetFile.Server> voters) {
    return voters.stream()
        .map(voter -> addressOf(voter).toString())
        .collect(Collectors.joining(","));
  }

  /** Bootstraps the voters, unless one of them already has a data directory. */
  void initNewVoters(ServerCommand commands) {
    if (file.chain().voters().stream()
        .noneMatch(voter -> Files.exists(Program.JAVA.dataOf(voter)))) {
      for (ServerName name : file.chainNames()) {
        URI _ = new VoterServer(VoterSettings.from(commands.settings(name, Program.JAVA))).init();
      }
    }
  }

  /**
   * Gives a new network the placement that its file asks for. A contract always begins with
   * strategy 0, so this is a migration; there is no data yet, so every operator completes it at
   * once.
   */
  void placeReplicas() {
    Integer replicas = file.replicas();
    if (replicas == null) {
      return;
    }
    try (ClusterContract owner = asOwner()) {
      ContractView view = owner.view();
      if (view.migration().id() != 0) {
        return;
      }
      List<Placement.Member> members =
          IntStream.range(0, file.operators().size())
              .mapToObj(slot ->
                  new Placement.Member(
                      slot, file.operators().get(slot).labels(), Placement.DEFAULT_WEIGHT))
              .toList();
      KeyspaceCalls.toPlace(view, new Placement(replicas, members)).forEach(owner::submit);
    }
    for (DevnetFile.Operator operator : file.operators()) {
      try (ClusterContract contract = as(operator.privateKey())) {
        contract.submit(new ContractCall.CompleteMigration(1));
      }
    }
  }

  /** Deploys the network on the voters, unless they already have it. */
  void deployOnVoters() {
    try (RaftDeployment deployment =
        new RaftDeployment(voters(), ChainSigner.of(file.chain().ownerPrivateKey()))) {
      if (!deployment.hasNetwork()) {
        OperatorId _ = deployment.deploy(DevnetGenesis.of(file), address());
      }
    }
  }
}
