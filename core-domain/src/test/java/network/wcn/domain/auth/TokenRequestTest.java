package network.wcn.domain.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TokenRequestTest {
  private static TokenRequest request(String purpose, long ttlSeconds, int namespaceCount) {
    var proof = new TokenRequest.Proof(Bytes.empty(), Bytes.empty());
    return new TokenRequest(
        purpose, Optional.of(ttlSeconds), Collections.nCopies(namespaceCount, proof));
  }

  @Test
  void aTokenLivesForHalfAnHourUnlessItsClientChooses() {
    assertEquals(1_800, new TokenRequest("storage", Optional.empty(), List.of()).lifetimeSeconds());
  }

  @Test
  void aTokenIsForStorageForUpToADayAnd64Namespaces() {
    assertEquals(Optional.empty(), request("storage", 1, 0).refusal());
    assertEquals(Optional.empty(), request("storage", 86_400, 64).refusal());
  }

  @ParameterizedTest
  @CsvSource({
    "other,60,0,2,purpose",
    "storage,60,65,4,64 namespaces",
    "storage,0,0,5,1 to 86400",
    "storage,86401,0,5,1 to 86400"
  })
  void anyOtherRequestIsRefusedWithTheProtocolsCode(
      String purpose, long ttlSeconds, int namespaceCount, int code, String says) {
    AuthRefusal refusal = request(purpose, ttlSeconds, namespaceCount).refusal().orElseThrow();

    assertEquals(code, refusal.code());
    assertThat(refusal.message()).contains(says);
  }
}
