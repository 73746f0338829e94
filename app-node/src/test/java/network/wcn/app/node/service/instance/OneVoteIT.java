package network.wcn.app.node.service.instance;

import static network.wcn.harness.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import network.wcn.app.base.http.Unready;
import network.wcn.app.db.store.IdentityFile;
import network.wcn.app.node.service.LocalNetwork;
import network.wcn.app.node.service.TestNetwork;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.instance.DirectoryIdentity;
import network.wcn.domain.instance.DirectoryOwner;
import network.wcn.domain.instance.NetworkId;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.harness.Extended;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.port.time.WallClock;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.storage.StorageCodec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Makes operators' mistakes in a network of real nodes and databases: none may add a vote. */
@Timeout(180)
@Extended
class OneVoteIT {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final int SLOT = 2;

  @TempDir private Path directory;

  @SuppressWarnings("NullAway.Init") // Started before each test.
  private LocalNetwork network;

  @BeforeEach
  void start() throws IOException {
    network = new LocalNetwork(directory, 5, WallClock.system());
    await().until(() -> new IdentityFile(network.directoryOf(SLOT)).owner().isPresent());
  }

  @AfterEach
  void stop() {
    network.close();
  }

  /** Asks the coordinator of the first operator once, and returns whether it has succeeded. */
  private boolean writes(String key) {
    long now = WallClock.system().unixMicros();
    Operation set =
        new Operation.Set(
            TestNetwork.NAMESPACE,
            Bytes.utf8(key),
            Bytes.utf8("value"),
            new Expiration(now / 1_000_000 + HOUR.toSeconds()),
            new RecordVersion(now));
    return ask(LocalNetwork.CLIENT, network.node(0, Api.COORDINATOR), set).isPresent();
  }

  /** Returns how the operator votes in a read: nothing if it does not. */
  private Optional<Boolean> voteOn(String key) {
    Operation get = new Operation.Get(TestNetwork.NAMESPACE, Bytes.utf8(key));
    return ask(LocalNetwork.nodeKey(0), network.node(SLOT, Api.REPLICA), get)
        .map(answer -> ((Answer.Found) answer).record().isPresent());
  }

  private static Optional<Answer> ask(SecretKey caller, LinkTarget target, Operation operation) {
    RpcMethod method = StorageCodec.method(operation);
    Bytes request =
        StorageCodec.encodeRequest(
            new StorageRequest(operation, OptionalLong.of(0), Optional.empty()));
    try (RpcTransport transport = LocalNetwork.transport(caller)) {
      RpcLink link = transport.dial(target, LocalNetwork.PATIENT);
      assertTrue(link.awaitOpen(TestNetwork.soon()));
      Bytes response = link.callAndWait(method, request, TestNetwork.soon());
      return StorageCodec.decodeResponse(method, response)
              instanceof StorageResponse.Succeeded(Answer answer, _)
          ? Optional.of(answer)
          : Optional.empty();
    } catch (LinkException _) {
      return Optional.empty();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  /** Returns a copy of the stopped database that cannot tell that it is one, like a snapshot. */
  private Path snapshot() throws IOException {
    Path original = network.directoryOf(SLOT);
    Path copy = directory.resolve("copy");
    for (Path file : FileTree.filesOf(original)) {
      Path target = copy.resolve(original.relativize(file));
      Files.createDirectories(target.resolveSibling(""));
      Files.copy(file, target);
    }
    new IdentityFile(copy).write(identityOf(copy));
    return copy;
  }

  private static DirectoryIdentity identityOf(Path data) {
    return assertInstanceOf(IdentityFile.Content.Intact.class, new IdentityFile(data).read())
        .identity();
  }

  /** Returns a snapshot that lacks the record {@code key}, which the original holds. */
  private Path snapshotWithout(String key) throws IOException {
    network.stop("db2");
    Path copy = snapshot();
    network.startDatabase(SLOT, network.directoryOf(SLOT));
    await().until(() -> writes(key) && voteOn(key).equals(Optional.of(true)));
    // One more heartbeat: the node has passed the one before it on.
    long count = identityOf(network.directoryOf(SLOT)).runs().getFirst().count();
    await().until(() -> identityOf(network.directoryOf(SLOT)).runs().getFirst().count() > count);
    return copy;
  }

  @Test
  void aDirectoryOfAnotherNetworkNeverVotes() throws IOException {
    network.stop("db2");
    Path foreign = snapshot();
    NetworkId other = NetworkId.of(TestNetwork.OWNER, LocalNetwork.CLUSTER_KEY);
    new IdentityFile(foreign)
        .write(
            identityOf(foreign)
                .withOwner(Optional.of(new DirectoryOwner(other, TestNetwork.operator(SLOT)))));

    network.startDatabase(SLOT, foreign);

    await()
        .until(() -> {
          assertEquals(Optional.empty(), voteOn("key"));
          return network.reasons("node2").contains(Unready.WRONG_DIRECTORY);
        });
    assertEquals(List.of(Unready.WRONG_DIRECTORY), network.reasons("db2"));
    network.stop("db2");
    network.startDatabase(SLOT, network.directoryOf(SLOT));
    await().until(() -> voteOn("key").isPresent());
  }

  @Test
  void aTwinServesNobodyAndItsOriginalGoesOn() throws IOException {
    Path copy = snapshotWithout("key");

    network.startTwin(SLOT, copy);

    await()
        .until(() -> {
          List<Unready> reasons = network.reasons("twin-node");
          assertFalse(reasons.isEmpty());
          return reasons.contains(Unready.TWIN_DATABASE);
        });
    assertTrue(network.reasons("twin-db").contains(Unready.TWIN_DATABASE));
    await().until(() -> voteOn("key").equals(Optional.of(true)));
    assertEquals(List.of(), network.reasons("db2"));
  }

  @Test
  @EnabledIfSystemProperty(named = "wcn.long", matches = "true")
  void anOperatorThatGoesBackToASnapshotOfAllItsMachinesIsRefilled() throws IOException {
    Path copy = snapshotWithout("key");
    network.stop("node2", "db2");

    network.startDatabase(SLOT, copy);
    network.startNode(SLOT);

    await()
        .until(() -> {
          Optional<Boolean> vote = voteOn("key");
          assertNotEquals(Optional.of(false), vote);
          return vote.isPresent();
        });
  }

  /** Returns whether the directory of {@code witness} keeps a heartbeat that {@code copy} lacks. */
  private boolean remembersMore(int witness, Path copy) {
    List<Long> held = identityOf(copy).runs().stream().map(DirectoryIdentity.Run::id).toList();
    return identityOf(network.directoryOf(witness)).witnessed().operators().stream()
        .filter(known -> known.operator().equals(TestNetwork.operator(SLOT)))
        .flatMap(known -> known.heartbeats().stream())
        .anyMatch(heartbeat -> !held.contains(heartbeat.run()));
  }

  private void stopAll() {
    for (int slot = 0; slot < 5; slot++) {
      network.stop("node" + slot, "db" + slot);
    }
  }

  /** Starts operators on their own directories. */
  private void startOperators(int... slots) throws IOException {
    for (int slot : slots) {
      network.startDatabase(slot, network.directoryOf(slot));
      network.startNode(slot);
    }
  }

  private void awaitConfirmed(int slot) {
    await().until(() -> !network.reasons("node" + slot).contains(Unready.DB_UNCONFIRMED));
  }

  @Test
  void aSnapshotThatStartsFirstAfterAllWereOffHasNoVoteOnceOthersHaveOne() throws IOException {
    Path copy = snapshotWithout("key");
    await().until(() -> remembersMore(0, copy) && remembersMore(1, copy));
    stopAll();
    network.startDatabase(SLOT, copy);
    network.startNode(SLOT);
    awaitConfirmed(SLOT);

    startOperators(0, 1);
    awaitConfirmed(0);
    awaitConfirmed(1);

    assertNotEquals(Optional.of(false), voteOn("key"));
    startOperators(3, 4);
    await().until(() -> voteOn("key").equals(Optional.of(true)));
    for (int slot : List.of(0, 1, 3, 4)) {
      assertEquals(List.of(), network.reasons("db" + slot), "an intact directory is not refilled");
    }
  }

  @Test
  void aBorrowedNodeCountsForItsOwnOperatorOnly() throws IOException {
    network.stop("node3", "db3", "node4", "db4");
    network.list(3, network.view().nodes(SLOT));
    // Neither of them remembers who listed the node first, and OPERATOR_ADDRESS is not set.
    network.stop("node0", "node2");
    network.startNode(SLOT);
    network.startNode(0);

    await().until(() -> writes("on three disks"));
    network.stop("db1");

    assertFalse(writes("on two disks"));
  }
}
