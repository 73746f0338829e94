package network.wcn.domain.membership;

import java.math.BigInteger;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.child.KeySpaceRegistry;
import network.wcn.domain.child.KeySpaces;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.keyspace.Keyspace;
import network.wcn.domain.keyspace.Labels;
import network.wcn.domain.keyspace.Layout;
import network.wcn.domain.keyspace.Placement;
import network.wcn.domain.record.TimeToLive;
import network.wcn.domain.release.NetworkReleases;
import network.wcn.domain.release.Release;
import network.wcn.domain.release.ReleaseFence;
import network.wcn.domain.usage.Quotas;

/**
 * Makes clusters for tests. The operator of slot i has the ID of 20 bytes i + 1; its data is one
 * byte that names two nodes and a client, or {@link #CORRUPTED}.
 */
public final class ViewFixture {
  /** The number of an operator that lists the same node twice, as a machine does. */
  public static final int ONE_NODE = 119;

  static final Bytes CORRUPTED = Bytes.of((byte) 0xff);
  static final Bytes UNREADABLE = Bytes.empty();
  static final KeyspaceSpec NOBODY = new KeyspaceSpec(SlotMask.EMPTY, 0);
  static final KeyspaceSpec FIRST_FIVE = spec(List.of(0, 1, 2, 3, 4));
  static final KeyspaceSpec LAST_FIVE = spec(List.of(1, 2, 3, 4, 5));
  static final ContractMigration NEVER = new ContractMigration(0, 0, 0, SlotMask.EMPTY);

  private static final KeyspaceSpec THREE_REPLICAS = new KeyspaceSpec(FIRST_FIVE.operators(), 1);
  private static final Map<Layout, Keyspace> KEYSPACES = new HashMap<>();

  private ViewFixture() {}

  public static OperatorId id(int number) {
    byte[] address = new byte[OperatorId.SIZE_BYTES];
    Arrays.fill(address, (byte) number);
    return new OperatorId(Bytes.wrap(address));
  }

  public static OperatorEntry entry(int slot) {
    return new OperatorEntry(id(slot + 1), Bytes.of((byte) slot));
  }

  public static KeyspaceSpec spec(Collection<Integer> slots) {
    return new KeyspaceSpec(SlotMask.of(slots), 0);
  }

  public static PeerId peer(int operator, int number) {
    byte[] key = new byte[32];
    key[0] = (byte) operator;
    key[1] = (byte) number;
    return PeerId.ofEd25519(Bytes.wrap(key));
  }

  /** Six operators, the first five in the keyspace of version 0. */
  public static ContractView sixOperators() {
    return new ContractView(
        id(0xaa),
        settings(5_000, 500),
        IntStream.range(0, 6).mapToObj(slot -> Optional.of(entry(slot))).toList(),
        List.of(FIRST_FIVE, NOBODY),
        0,
        NEVER,
        Optional.empty(),
        BigInteger.ONE);
  }

  /** Returns {@code contract} with settings that allow verified namespaces. */
  public static ContractView withVerifiedNamespaces(ContractView contract) {
    Bytes extra = contract.settings().extra().concat(Bytes.utf8("/verified"));
    return contract.withSettings(new ContractSettings(4096, 5, extra));
  }

  /** Returns a network that allows verified namespaces, and has a placement of three replicas. */
  public static ClusterView verifiedWithThreeReplicas() {
    return verified(0, List.of(THREE_REPLICAS, NOBODY), NEVER);
  }

  /** Returns a network with verified namespaces that migrates from five replicas to three. */
  public static ClusterView verifiedOnTheWayToThreeReplicas() {
    return verified(
        1,
        List.of(FIRST_FIVE, THREE_REPLICAS),
        new ContractMigration(1, 10, 0, FIRST_FIVE.operators()));
  }

  /** Returns a network with verified namespaces whose shards all move from slot 0 to slot 5. */
  public static ClusterView verifiedInMigration() {
    return verified(
        1, List.of(FIRST_FIVE, LAST_FIVE), new ContractMigration(1, 10, 0, LAST_FIVE.operators()));
  }

  /** Returns a migration whose two keyspaces both lack the operator in slot 6. */
  public static ClusterView inMigrationWithASeventhOperator() {
    return view(
        verifiedInMigration()
            .contract()
            .withOperatorSlots(
                IntStream.range(0, 7).mapToObj(slot -> Optional.of(entry(slot))).toList()));
  }

  private static ClusterView verified(
      long version, List<KeyspaceSpec> keyspaces, ContractMigration migration) {
    FakeData data = new FakeData();
    List<Placement.Member> members =
        FIRST_FIVE.operators().slots().stream()
            .map(slot -> new Placement.Member(slot, Labels.NONE, 100))
            .toList();
    data.placements = Map.of(1, new Placement(3, members));
    ContractView contract =
        withVerifiedNamespaces(sixOperators()).withMigration(version, keyspaces, migration);
    return new ClusterViewReader(data, layout -> KEYSPACES.computeIfAbsent(layout, Keyspace::of))
        .read(contract)
        .orElseThrow();
  }

  /** The tests' settings are text: latency and skew. */
  public static ContractSettings settings(long latencyMillis, long skewMillis) {
    return new ContractSettings(4096, 5, Bytes.utf8(latencyMillis + "/" + skewMillis));
  }

  /** Returns a reader of the tests' data; all share their keyspaces. */
  public static ClusterViewReader reader() {
    return new ClusterViewReader(
        new FakeData(), layout -> KEYSPACES.computeIfAbsent(layout, Keyspace::of));
  }

  public static ContractView sixOperatorsAt(int version) {
    return sixOperators().withVersion(BigInteger.valueOf(version));
  }

  /** Returns a reader that finds {@code registry} in every view. */
  public static ClusterViewReader readerWith(KeySpaceRegistry registry) {
    return readerWith(registry, Quotas.NONE);
  }

  /** Returns a reader that finds {@code registry} and {@code quotas} in every view. */
  public static ClusterViewReader readerWith(KeySpaceRegistry registry, Quotas quotas) {
    FakeData data = new FakeData();
    data.quotas = quotas;
    data.keySpaces = registry;
    return new ClusterViewReader(data, layout -> KEYSPACES.computeIfAbsent(layout, Keyspace::of));
  }

  /** Returns a reader for which every network is in native mode. */
  public static ClusterViewReader nativeReader() {
    FakeData data = new FakeData();
    data.releases = NetworkReleases.NONE.finalizing(ReleaseFence.OWN);
    return new ClusterViewReader(data, layout -> KEYSPACES.computeIfAbsent(layout, Keyspace::of));
  }

  /** Returns six operators that have finalized the release with atomic keys. */
  public static ClusterView finalized() {
    FakeData data = new FakeData();
    data.releases = NetworkReleases.NONE.finalizing(new Release(0, 7, 0));
    return new ClusterViewReader(data, layout -> KEYSPACES.computeIfAbsent(layout, Keyspace::of))
        .read(sixOperators())
        .orElseThrow();
  }

  public static ClusterView view(ContractView contract) {
    return reader().read(contract).orElseThrow();
  }

  /** Reads the data that the fixture writes. */
  static final class FakeData implements ContractDataReader {
    NetworkReleases releases = NetworkReleases.NONE;
    KeySpaceRegistry keySpaces = KeySpaceRegistry.EMPTY;
    Quotas quotas = Quotas.NONE;
    int decodedCount;
    Map<Integer, Placement> placements = Map.of();

    @Override
    public ClusterOperator operator(OperatorEntry entry) {
      decodedCount++;
      if (entry.data().equals(CORRUPTED)) {
        return new CorruptedOperator(entry.id(), entry.data(), "corrupted on purpose");
      }
      int number = Byte.toUnsignedInt(entry.data().at(0));
      return new NodeOperator(
          entry.id(),
          "operator " + number,
          List.of(node(number, 0), node(number, number == ONE_NODE ? 0 : 1)),
          List.of(AuthorizedClient.of(peer(number, 100), 1, 255)));
    }

    @Override
    public List<AddedSetting> added(ContractSettings settings) {
      return List.of(releases, quotas, new KeySpaces(keySpaces, KeySpaceRegistry.EMPTY));
    }

    private static NodeEndpoint node(int operator, int number) {
      return new NodeEndpoint(
          peer(operator, number), new Ipv4Address(operator), Optional.empty(), 3010, 3011);
    }

    @Override
    public NetworkSettings settings(ContractSettings settings) {
      if (settings.extra().equals(UNREADABLE)) {
        throw new IllegalArgumentException("nothing to read");
      }
      String[] millis = settings.extra().toUtf8().split("/", -1);
      return new NetworkSettings(
          settings.maxOperatorDataBytes(),
          settings.minOperators(),
          Duration.ofMillis(Long.parseLong(millis[0])),
          Duration.ofMillis(Long.parseLong(millis[1])),
          10,
          0,
          0,
          placements,
          millis.length > 2,
          TimeToLive.MAX);
    }
  }
}
