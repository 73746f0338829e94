package network.wcn.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.draft.RecordDraft;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.ContractMigration;
import network.wcn.domain.membership.ContractSettings;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.Ipv4Address;
import network.wcn.domain.membership.KeySpaceRegistry;
import network.wcn.domain.membership.KeyspaceSpec;
import network.wcn.domain.membership.NetworkSettings;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.domain.membership.NodeOperator;
import network.wcn.domain.membership.OperatorEntry;
import network.wcn.domain.membership.SlotMask;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.release.NetworkReleases;
import network.wcn.domain.release.Release;
import network.wcn.domain.replication.admission.FormatSwitch;
import network.wcn.wire.encryption.KeySpaceAddress;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.onchain.KeySpaceSettings;
import network.wcn.wire.onchain.OperatorDataCodec;
import network.wcn.wire.onchain.ReleaseSettings;
import network.wcn.wire.onchain.SettingsCodec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A key space and its parent finalize releases independently. */
class KeySpaceRouterTest {
  private static final ClusterKey PARENT_KEY = ClusterKey.parse("11".repeat(32));
  private static final ClusterKey KEY_SPACE_KEY = ClusterKey.parse("22".repeat(32));
  private static final OperatorId OPERATOR = OperatorId.parse("0x" + "a1".repeat(20));
  private static final Namespace REGISTERED = new Namespace(OPERATOR, 0);
  private static final Namespace UNREGISTERED = new Namespace(OPERATOR, 1);
  private static final ClientNode PARENT = FakeNodes.node(1);
  private static final ClientNode KEY_SPACE = FakeNodes.node(2);

  private final FakeNodes nodes = new FakeNodes();

  @ParameterizedTest
  @CsvSource({"0.8.0, 0.7.0", "0.7.0, 0.8.0", "0.8.0, 0.8.0"})
  void anUpdateHasTheFormatOfTheNetworkThatStoresIt(String ofParent, String ofKeySpace) {
    Bytes address =
        new KeySpaceAddress(KEY_SPACE_KEY, List.of(KEY_SPACE.toString())).seal(PARENT_KEY);
    showNetwork(
        PARENT,
        PARENT_KEY,
        ofParent,
        KeySpaceRegistry.EMPTY
            .withPending("eu", REGISTERED)
            .withAddress("eu", REGISTERED, address));
    showNetwork(KEY_SPACE, KEY_SPACE_KEY, ofKeySpace, KeySpaceRegistry.EMPTY);

    try (WcnClient client = connect()) {
      Records registered = client.namespace(REGISTERED);

      assertThat(updatesWithHeaderTtls(registered))
          .as("the update that connects")
          .isEqualTo(ofKeySpace.equals("0.8.0"));
      assertThat(updatesWithHeaderTtls(registered)).isEqualTo(ofKeySpace.equals("0.8.0"));
      assertThat(updatesWithHeaderTtls(registered.nearest())).isEqualTo(ofKeySpace.equals("0.8.0"));
      assertThat(updatesWithHeaderTtls(client.namespace(UNREGISTERED)))
          .isEqualTo(ofParent.equals("0.8.0"));
    }
  }

  @Test
  void anIdleClientLearnsOfAFinalizationFromTheView() {
    showNetwork(PARENT, PARENT_KEY, "0.8.0", KeySpaceRegistry.EMPTY);
    nodes.tellsTime = false;

    try (WcnClient client = connect()) {
      assertThat(updatesWithHeaderTtls(client.namespace(UNREGISTERED))).isTrue();
    }
  }

  private WcnClient connect() {
    return WcnClient.builder()
        .secretKey(SecretKey.random())
        .transport(nodes)
        .clusterKey(PARENT_KEY)
        .bootstrap(PARENT)
        .connect();
  }

  private boolean updatesWithHeaderTtls(Records records) {
    boolean keepsLongerFieldTtl =
        records
            .key("key " + nodes.updates.size())
            .update(draft -> {
              draft.map().field("field").set(Bytes.utf8("value"), Duration.ofDays(1));
              draft.map().expire(Duration.ofMinutes(1));
              Expiration later = Expiration.ofUnixMillis(draft.nowUnixMillis() + 3_600_000);
              RecordDraft field = draft.map().fieldWithOwnTtl(Bytes.utf8("field"));
              field.expire(later);
              return field.expiration().equals(Optional.of(later));
            });
    assertThat(keepsLongerFieldTtl)
        .as("the draft follows the same release as its request")
        .isEqualTo(FormatSwitch.reliesOnHeaderTtls(nodes.updates.getLast()));
    return keepsLongerFieldTtl;
  }

  private void showNetwork(
      ClientNode node, ClusterKey key, String finalized, KeySpaceRegistry registry) {
    NodeEndpoint endpoint =
        new NodeEndpoint(
            node.peer(),
            Ipv4Address.parse(node.address().getHostString()),
            Optional.empty(),
            3010,
            3011);
    Bytes data =
        new OperatorDataCodec(key)
            .encodeWithKeyCheck(
                new NodeOperator(OPERATOR, "operator", List.of(endpoint, endpoint), List.of()),
                4096);
    ContractSettings settings =
        ReleaseSettings.appliedTo(
            SettingsCodec.encode(NetworkSettings.DEFAULTS),
            NetworkReleases.NONE.finalizing(Release.parse(finalized)));
    KeyspaceSpec keyspace = new KeyspaceSpec(SlotMask.EMPTY, 0);
    nodes.ownViews.put(
        node.address(),
        new ContractView(
            OPERATOR,
            KeySpaceSettings.appliedTo(settings, registry),
            List.of(Optional.of(new OperatorEntry(OPERATOR, data))),
            List.of(keyspace, keyspace),
            0,
            new ContractMigration(0, 0, 0, SlotMask.EMPTY),
            Optional.empty(),
            BigInteger.ONE));
  }
}
