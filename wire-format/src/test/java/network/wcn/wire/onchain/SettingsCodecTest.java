package network.wcn.wire.onchain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.domain.membership.ContractSettings;
import network.wcn.domain.membership.NetworkSettings;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.Vectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class SettingsCodecTest {
  private static final String FILE = "onchain.json";
  private static final int MIN_OPERATORS = 5;

  static Stream<JsonNode> settings() {
    return Vectors.cases(FILE, "settings");
  }

  static Stream<JsonNode> decoding() {
    return Vectors.cases(FILE, "settings_decoding");
  }

  @ParameterizedTest
  @MethodSource("settings")
  void recordedSettingsAreReadAndWritten(JsonNode recorded) {
    NetworkSettings settings = networkSettings(recorded);

    assertEquals(settings, SettingsCodec.decode(contractSettings(recorded)));
    if (recorded.required("schema").asInt() == 1) {
      assertEquals(contractSettings(recorded), SettingsCodec.encode(settings));
      assertEquals(recorded.required("min_operators_written").asInt(), MIN_OPERATORS);
    }
  }

  @ParameterizedTest
  @MethodSource("decoding")
  void oddSettingsAreTakenOrRefusedAsByTheReference(JsonNode recorded) {
    ContractSettings settings = contractSettings(recorded);

    if (recorded.required("accepted").asBoolean()) {
      assertEquals(networkSettings(recorded), SettingsCodec.decode(settings));
    } else {
      assertThrows(MalformedMessageException.class, () -> SettingsCodec.decode(settings));
      OnChainData data = new OnChainData(new ClusterKey(Bytes.wrap(new byte[32])));
      assertThrows(IllegalArgumentException.class, () -> data.settings(settings));
    }
  }

  @Test
  void durationsAreCutToMillisecondsThatFit() {
    NetworkSettings settings =
        new NetworkSettings(
            4096,
            MIN_OPERATORS,
            Duration.ofSeconds(Long.MAX_VALUE),
            Duration.ofNanos(1_999_999),
            10,
            10_000_000,
            10_000_000);

    NetworkSettings read = SettingsCodec.decode(SettingsCodec.encode(settings));

    assertEquals(Duration.ofMillis(0xffff_ffffL), read.eventPropagationLatency());
    assertEquals(Duration.ofMillis(1), read.clockSkew());
  }

  private static ContractSettings contractSettings(JsonNode recorded) {
    return new ContractSettings(
        recorded.required("max_node_operator_data_bytes").asInt(),
        MIN_OPERATORS,
        Vectors.hex(recorded, "extra"));
  }

  private static NetworkSettings networkSettings(JsonNode recorded) {
    JsonNode settings = recorded.required("settings");
    return new NetworkSettings(
        settings.required("max_node_operator_data_bytes").asInt(),
        MIN_OPERATORS,
        Duration.ofMillis(settings.required("event_propagation_latency_ms").asLong()),
        Duration.ofMillis(settings.required("clock_skew_ms").asLong()),
        settings.required("migration_concurrency").asInt(),
        settings.required("migration_tx_bandwidth").asLong(),
        settings.required("migration_rx_bandwidth").asLong());
  }

  @Test
  void verifiedNamespacesAreOffUntilTheyAreAllowed() {
    ContractSettings off = SettingsCodec.encode(NetworkSettings.DEFAULTS);
    ContractSettings on =
        SettingsCodec.update(off, NetworkSettings.DEFAULTS.withVerifiedNamespaces(true));

    assertFalse(SettingsCodec.decode(off).allowsVerifiedNamespaces());
    assertTrue(SettingsCodec.decode(on).allowsVerifiedNamespaces());
    assertEquals(
        NetworkSettings.DEFAULTS,
        SettingsCodec.decode(SettingsCodec.update(on, NetworkSettings.DEFAULTS)));
  }
}
