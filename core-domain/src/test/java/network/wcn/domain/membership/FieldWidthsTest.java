package network.wcn.domain.membership;

import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.Optional;
import network.wcn.domain.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FieldWidthsTest {
  @Test
  void whatDoesNotFitItsFieldInTheContractIsRefused() {
    assertThrows(
        IllegalArgumentException.class, () -> AuthorizedClient.of(ViewFixture.peer(0, 0), 256));
    assertThrows(
        IllegalArgumentException.class, () -> new ContractSettings(65_536, 5, Bytes.empty()));
    assertThrows(IllegalArgumentException.class, () -> new ContractSettings(1, 256, Bytes.empty()));
    assertThrows(IllegalArgumentException.class, () -> new KeyspaceSpec(SlotMask.EMPTY, 256));
    assertThrows(
        IllegalArgumentException.class, () -> Ipv4Address.fromBytes(Bytes.fromHex("0102030405")));
    assertThrows(
        IllegalArgumentException.class,
        () ->
            new NodeEndpoint(
                ViewFixture.peer(0, 0), new Ipv4Address(0), Optional.empty(), 1, 65_536));
  }

  @ParameterizedTest
  @CsvSource({
    "65536, 5, 0, 0, 0, 0, 0",
    "1, 256, 0, 0, 0, 0, 0",
    "1, 5, -1, 0, 0, 0, 0",
    "1, 5, 0, -1, 0, 0, 0",
    "1, 5, 0, 0, 65536, 0, 0",
    "1, 5, 0, 0, 0, 4294967296, 0",
    "1, 5, 0, 0, 0, 0, 4294967296"
  })
  void aSettingOutsideItsRangeIsRefused(
      int dataBytes, int operators, long latency, long skew, int copies, long sent, long received) {
    assertThrows(
        IllegalArgumentException.class,
        () ->
            new NetworkSettings(
                dataBytes,
                operators,
                Duration.ofMillis(latency),
                Duration.ofMillis(skew),
                copies,
                sent,
                received));
  }
}
