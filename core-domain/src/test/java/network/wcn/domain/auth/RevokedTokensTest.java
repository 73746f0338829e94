package network.wcn.domain.auth;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.ViewFixture;
import org.junit.jupiter.api.Test;

class RevokedTokensTest {
  private static final PeerId OWNER = ViewFixture.peer(77, 0);
  private static final PeerId OTHER = ViewFixture.peer(78, 0);
  private static final long A_DAY = 86_400;

  private final RevokedTokens revoked = new RevokedTokens();

  private static TokenClaims token(PeerId client, String id) {
    return new TokenClaims(
        "", client, ViewFixture.peer(0, 0), "", 0, A_DAY, List.of(), Optional.of(id));
  }

  @Test
  void clientsRevokeTheirOwnTokensOnly() {
    assertTrue(revoked.add(OTHER, "id", 0));

    assertTrue(revoked.contains(token(OTHER, "id")));
    assertFalse(revoked.contains(token(OWNER, "id")));
  }

  @Test
  void aFullListRefusesNewTokensUntilTheOldestHaveExpired() {
    for (int i = 0; i < RevokedTokens.MAX_TOKENS; i++) {
      assertTrue(revoked.add(OWNER, "id " + i, 0));
    }

    assertFalse(revoked.add(OWNER, "one more", A_DAY));
    assertTrue(revoked.contains(token(OWNER, "id 0")));

    assertTrue(revoked.add(OWNER, "one more", A_DAY + 241));
    assertFalse(revoked.contains(token(OWNER, "id 0")));
  }

  @Test
  void aClockThatIsAYearAheadForAMomentUndoesNoRevocation() {
    assertTrue(revoked.add(OWNER, "id", 0));
    assertTrue(revoked.add(OTHER, "id", 365 * A_DAY));

    assertTrue(revoked.contains(token(OWNER, "id")));
  }

  @Test
  void aFullListKeepsARevocationAsLongAsItsTokenCanBeValid() {
    long lastSecond = A_DAY + TokenRequest.MAX_TTL_SECONDS + 2 * TokenClaims.LEEWAY_SECONDS;
    for (int i = 0; i < RevokedTokens.MAX_TOKENS; i++) {
      assertTrue(revoked.add(OWNER, "id" + i, A_DAY));
    }

    assertFalse(revoked.add(OWNER, "more", lastSecond));
    assertTrue(revoked.add(OWNER, "more", lastSecond + 1));
  }
}
