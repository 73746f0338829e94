package network.wcn.domain.usage;

import static network.wcn.domain.usage.Examples.client;
import static network.wcn.domain.usage.Examples.namespace;
import static network.wcn.domain.usage.Examples.peer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.wcn.domain.operation.Refusal;
import org.junit.jupiter.api.Test;

class QuotasTest {
  private final Quotas quotas =
      new Quotas(List.of(client(1, 1, 100, 50), client(2, 2, 0, 0), client(3, 1, 900, 10)));

  private Optional<Refusal> refusal(int client, int namespace, long storedBytes) {
    return quotas.storageRefusal(
        peer(client),
        namespace(namespace),
        new UsageReport(1, 0, Map.of(namespace(namespace), NamespaceUsage.stored(1, storedBytes))));
  }

  @Test
  void aFullNamespaceRefusesValuesFromEveryClientWithoutARetry() {
    assertThat(refusal(1, 1, 99)).isEmpty();
    for (int client = 1; client <= 4; client++) {
      Refusal refusal = refusal(client, 1, 100).orElseThrow();
      assertFalse(refusal.isRetryable());
      assertThat(refusal.message().orElseThrow()).contains("client1 stores 100 of 100 bytes");
    }
  }

  @Test
  void aNewNamespaceIsNoWayAroundALimit() {
    assertThat(refusal(1, 9, 0)).isPresent();
    assertEquals(namespace(1), quotas.chargedTo(peer(1), namespace(9)));
  }

  @Test
  void otherClientsAreNotLimited() {
    assertThat(refusal(2, 2, Long.MAX_VALUE)).isEmpty();
    assertEquals(namespace(9), quotas.chargedTo(peer(2), namespace(9)));
    assertThat(quotas.rateLimit(namespace(2))).isEmpty();
  }

  @Test
  void theLowestRateOfASharedNamespaceApplies() {
    assertThat(quotas.rateLimit(namespace(1))).isEqualTo(quotas.named("client3"));
  }

  @Test
  void aClientWithANewKeyKeepsItsLimits() {
    ClientQuota renewed = new ClientQuota("client1", peer(7), namespace(1), 0, 0);
    assertEquals(
        List.of(renewed.withLimits(100, 50)),
        new Quotas(List.of(renewed)).withLimitsOf(quotas).clients());
  }
}
