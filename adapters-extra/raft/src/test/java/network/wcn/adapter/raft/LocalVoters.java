package network.wcn.adapter.raft;

import static network.wcn.harness.Waiting.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.ContractView;
import network.wcn.harness.Directories;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.tck.cluster.TestAccount;
import network.wcn.tck.process.TestPorts;
import network.wcn.wire.identity.SecretKey;

/** The voters of one group in this process, numbered from 0, with real ports and directories. */
final class LocalVoters implements AutoCloseable {

  private final Path home;
  private final List<SecretKey> keys;
  private final List<VoterAddress> addresses = new ArrayList<>();
  private final Map<Integer, Voter> running = new HashMap<>();
  private final Map<Integer, List<VoterAddress>> known = new HashMap<>();
  private int changeCount;

  LocalVoters(Path home, int count) {
    this(home, Stream.generate(SecretKey::random).limit(count).toList());
  }

  LocalVoters(Path home, List<SecretKey> keys) {
    this.home = home;
    this.keys = keys;
    keys.forEach(
        key -> addresses.add(new VoterAddress(key.peerId(), "127.0.0.1", TestPorts.reserve(2))));
  }

  VoterAddress address(int number) {
    return addresses.get(number);
  }

  Path directory(int number) {
    return home.resolve("voter-" + number);
  }

  VoterConfig config(int number) {
    return new VoterConfig(
        keys.get(number),
        directory(number),
        known.getOrDefault(number, addresses),
        TestAccount.OWNER.id(),
        Optional.of(InetAddress.getLoopbackAddress()));
  }

  /** Lets the settings of these voters name only each other. */
  void knowOnlyEachOther(int... numbers) {
    for (int number : numbers) {
      known.put(number, IntStream.of(numbers).mapToObj(this::address).toList());
    }
  }

  /** Makes these the first voters of a new group, and waits until they have a majority. */
  void found(int... numbers) throws IOException {
    for (int number : numbers) {
      VoterDirectory.init(config(number));
    }
    start(numbers);
    awaitHealthy(numbers);
  }

  void deploy() {
    try (RaftDeployment deployment = deployment()) {
      OperatorId _ = deployment.deploy(SingleVoter.GENESIS, SingleVoter.NETWORK);
    }
  }

  RaftDeployment deployment() {
    return new RaftDeployment(addresses, TestSigner.OWNER);
  }

  void start(int... numbers) throws IOException {
    for (int number : numbers) {
      running.put(number, SingleVoter.start(config(number)));
    }
  }

  Voter voter(int number) {
    return Optional.ofNullable(running.get(number)).orElseThrow();
  }

  /** Stops them at the same time: each waits some seconds for the calls of the others to end. */
  void stop(int... numbers) {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      IntStream.of(numbers)
          .mapToObj(running::remove)
          .map(voter -> CompletableFuture.runAsync(() -> close(voter), threads))
          .toList()
          .forEach(CompletableFuture::join);
    }
  }

  private static void close(Voter voter) {
    try {
      voter.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Connects to these voters; to all if there is none. */
  RaftClusterContract owner(int... numbers) {
    return new RaftClusterContract(
        numbers.length == 0 ? addresses : IntStream.of(numbers).mapToObj(this::address).toList(),
        SingleVoter.NETWORK,
        Optional.of(TestSigner.OWNER),
        Metrics.none());
  }

  /** Makes changes, and returns the view after them. */
  ContractView change(int count) {
    try (RaftClusterContract owner = owner()) {
      for (int i = 0; i < count; i++) {
        owner.submit(
            new ContractCall.UpdateNodeOperatorData(
                TestAccount.ALL.get(1).id(), Bytes.utf8("change " + ++changeCount)));
      }
      return owner.view();
    }
  }

  ContractView viewOf(int number) {
    try (RaftClusterContract owner = owner(number)) {
      return owner.view();
    }
  }

  VoterStatus status(int number) {
    return VoterLink.statusOf(address(number));
  }

  int leader() {
    try (RaftClusterContract owner = owner()) {
      return addresses.indexOf(owner.status().members().getFirst());
    }
  }

  void awaitHealthy(int... numbers) {
    for (int number : numbers) {
      awaitStatus(number, status -> status.hasQuorum() && status.hasMember(address(number).peer()));
    }
  }

  void awaitExport(int number, BigInteger version) {
    await().until(() -> Files.exists(directory(number).resolve("exports/view-" + version)));
  }

  void awaitStatus(int number, Predicate<VoterStatus> wanted) {
    await().until(() -> status(number), wanted);
  }

  /** Replaces the directory {@code to} by a copy of {@code from}. */
  static void copy(Path from, Path to) throws IOException {
    FileTree.remove(to);
    Directories.copy(from, to);
  }

  /** Copies what a crash of a running voter would leave. */
  void copyWhileRunning(int number, Path to) {
    await()
        .until(() -> {
          try {
            copy(directory(number), to);
            return true;
          } catch (NoSuchFileException _) {
            return false; // The voter has renamed or removed it meanwhile.
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }

  @Override
  public void close() {
    stop(running.keySet().stream().mapToInt(Integer::intValue).toArray());
  }
}
