package network.wcn.relay.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import network.wcn.relay.TestTokens;
import network.wcn.relay.protocol.NotAdmittedException.Reason;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.Test;

class AdmissionTest {
  private static final long NOW = 1_800_000_000;
  private static final String URL = "wss://relay.example.org";
  private static final SecretKey KEY = SecretKey.random();
  private static final Admission PUBLIC =
      new Admission(
          Set.of(Endpoint.of(URL).orElseThrow()),
          Set.of(),
          Set.of("https://app.example.org"),
          Duration.ofHours(1));

  private static String token(Consumer<ObjectNode> change) {
    ObjectNode claims = TestTokens.claims(KEY, URL, NOW);
    change.accept(claims);
    return TestTokens.sign(KEY, claims);
  }

  private static void assertAdmitted(Admission admission, String token, String origin) {
    assertEquals(KEY.publicKey(), admission.admit(token, "", List.of(origin), NOW).publicKey());
  }

  private static Reason refusal(Admission admission, String token) {
    return assertThrows(
            NotAdmittedException.class, () -> admission.admit(token, "", List.of(), NOW))
        .reason();
  }

  @Test
  void onlyHostAndPortOfTheAudienceCount() {
    for (String same :
        List.of(
            URL + "/", "wss://Relay.Example.org:443/v2?projectId=1", "https://relay.example.org")) {
      assertAdmitted(PUBLIC, token(claims -> claims.put("aud", same)), "");
    }
    for (String other :
        List.of("", "ws://relay.example.org", URL + ".test", "ws://localhost", "::")) {
      assertEquals(Reason.AUDIENCE, refusal(PUBLIC, token(claims -> claims.put("aud", other))));
    }
  }

  @Test
  void withoutUrlsOnlyTokensForLoopbackAreTaken() {
    Admission local = new Admission(Set.of(), Set.of(), Set.of(), Duration.ZERO);
    assertAdmitted(local, token(claims -> claims.put("aud", "ws://localhost:8080")), "");
    assertEquals(Reason.AUDIENCE, refusal(local, token(_ -> {})));
  }

  @Test
  void aClockMayBeWrongByTheTolerance() {
    assertAdmitted(PUBLIC, token(claims -> claims.put("iat", NOW + 3600).remove("exp")), "");
    assertAdmitted(PUBLIC, token(claims -> claims.put("exp", NOW - 3600)), "");
    assertEquals(Reason.CLOCK, refusal(PUBLIC, token(claims -> claims.put("iat", NOW + 3601))));
    assertEquals(Reason.CLOCK, refusal(PUBLIC, token(claims -> claims.put("exp", NOW - 3601))));
  }

  @Test
  void programsThatAreNoBrowsersPassTheListOfOrigins() {
    for (String origin : List.of("", "https://relay.example.org", "https://APP.example.org")) {
      assertAdmitted(PUBLIC, token(_ -> {}), origin);
    }
  }

  @Test
  void withoutUrlsTheRelaysOwnOriginPassesButNoOtherOfLoopback() {
    Admission local = new Admission(Set.of(), Set.of(), PUBLIC.origins(), Duration.ZERO);
    String token = token(claims -> claims.put("aud", "ws://localhost:8080"));
    assertAdmitted(local, token, "http://localhost:8080");
    assertEquals(
        "this relay does not admit the origin http://localhost:3000",
        assertThrows(
                NotAdmittedException.class,
                () -> assertAdmitted(local, token, "http://localhost:3000"))
            .getMessage());
  }

  @Test
  void forgedAndMalformedTokensAreRefused() {
    String good = token(claims -> claims.put("act", "client_auth"));
    assertAdmitted(PUBLIC, good, "");
    List<String> bad =
        List.of(
            TestTokens.sign(SecretKey.random(), TestTokens.claims(KEY, URL, NOW)),
            "eyJhbGciOiJub25lIn0" + good.substring(good.indexOf('.'), good.lastIndexOf('.') + 1),
            token(claims -> claims.put("act", "notify_subscription")),
            token(claims -> claims.put("iss", "did:key:z0")),
            token(claims -> claims.put("iss", "did:key:zK36")),
            token(claims -> claims.put("exp", "soon")),
            token(claims -> claims.remove("iat")),
            "..",
            "a.b.c");
    bad.forEach(token -> assertEquals(Reason.TOKEN, refusal(PUBLIC, token), token));
    for (int length = 0; length < good.length(); length++) {
      assertEquals(Reason.TOKEN, refusal(PUBLIC, good.substring(0, length)));
    }
  }

  @Test
  void aHostNameMayHaveAnUnderscore() {
    assertEquals(Optional.of(new Endpoint("my_relay", 8080)), Endpoint.of("ws://my_relay:8080/"));
    assertEquals(Optional.of(new Endpoint("[::1]", 443)), Endpoint.of("wss://[::1]"));
  }
}
