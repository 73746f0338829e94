package network.wcn.domain.auth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.PeerId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PresentedTokensTest {
  private static final PeerId PEER = PeerId.ofEd25519(Bytes.wrap(new byte[32]));

  /** Returns a token for {@code count} namespaces, numbered from {@code from} on. */
  private static TokenClaims token(int from, int count, long issuedAt) {
    List<Bytes> keys =
        IntStream.range(from, from + count).mapToObj(i -> Bytes.utf8("key " + i)).toList();
    return new TokenClaims(
        "0xab", PEER, PEER, TokenClaims.STORAGE, issuedAt, issuedAt + 1, keys, Optional.empty());
  }

  private static Namespace namespace(int number) {
    return Namespace.ofKey(Bytes.utf8("key " + number));
  }

  @Test
  void theNewestTokenOfANamespaceCounts() {
    TokenClaims older = token(0, 2, 1);
    TokenClaims newer = token(1, 1, 2);

    assertEquals(
        Map.of(namespace(0), older, namespace(1), newer),
        PresentedTokens.NONE.with(older).with(newer).namespaces());
  }

  @ParameterizedTest
  @CsvSource({"1, 256", "64, 1024"})
  void theOldestTokensMakeRoom(int namespacesPerToken, int kept) {
    PresentedTokens tokens = PresentedTokens.NONE;
    int total = kept + namespacesPerToken;
    for (int from = 0; from < total; from += namespacesPerToken) {
      tokens = tokens.with(token(from, namespacesPerToken, 1));
    }

    assertEquals(kept, tokens.namespaces().size());
    assertFalse(tokens.namespaces().containsKey(namespace(0)));
    assertTrue(tokens.namespaces().containsKey(namespace(total - 1)));
  }
}
