package network.wcn.domain.auth;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.ViewFixture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TokenClaimsTest {
  private static final String NETWORK = "0x" + "ab".repeat(20);
  private static final PeerId CLIENT = ViewFixture.peer(77, 0);
  private static final PeerId NODE = ViewFixture.peer(0, 1);
  private static final long ISSUED_AT = 1_736_380_800;
  private static final long EXPIRES_AT = ISSUED_AT + 1_800;
  private static final TokenClaims TOKEN = token(NETWORK, NODE, TokenClaims.STORAGE);

  private final ClusterView view = ViewFixture.view(ViewFixture.sixOperators());

  private static TokenClaims token(String network, PeerId issuer, String purpose) {
    return new TokenClaims(
        network, CLIENT, issuer, purpose, ISSUED_AT, EXPIRES_AT, List.of(), Optional.empty());
  }

  private Optional<AuthRefusal> refusalAt(long unixSeconds) {
    return TOKEN.refusal(NETWORK, CLIENT, view, unixSeconds);
  }

  private Optional<AuthRefusal> refusalOf(TokenClaims token) {
    return token.refusal(NETWORK, CLIENT, view, ISSUED_AT);
  }

  @Test
  void clocksMayDifferByTwoMinutes() {
    assertEquals(Optional.empty(), refusalAt(EXPIRES_AT + 120));
    assertEquals(Optional.of(AuthRefusal.TOKEN_EXPIRED), refusalAt(EXPIRES_AT + 121));
    assertEquals(Optional.empty(), refusalAt(ISSUED_AT - 120));
    assertEquals(Optional.of(AuthRefusal.TOKEN_EXPIRED), refusalAt(ISSUED_AT - 121));
  }

  @Test
  void aTokenOfAnotherNetworkIsRefused() {
    assertEquals(
        Optional.of(AuthRefusal.TOKEN_NETWORK),
        refusalOf(token("0x" + "cd".repeat(20), NODE, TokenClaims.STORAGE)));
  }

  @Tag("token-claims")
  @Test
  void aTokenForSomethingElseIsRefused() {
    assertEquals(
        Optional.of(AuthRefusal.TOKEN_PURPOSE), refusalOf(token(NETWORK, NODE, "metrics")));
  }

  @Tag("token-claims")
  @Test
  void onlyNodesOfTheNetworkGiveTokens() {
    assertEquals(
        Optional.of(AuthRefusal.TOKEN_ISSUER),
        refusalOf(token(NETWORK, CLIENT, TokenClaims.STORAGE)));
  }

  @Test
  void aTokenIsOfNoUseToAnybodyElse() {
    assertEquals(
        Optional.of(AuthRefusal.TOKEN_SUBJECT), TOKEN.refusal(NETWORK, NODE, view, ISSUED_AT));
  }
}
