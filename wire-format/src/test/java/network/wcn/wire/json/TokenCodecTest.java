package network.wcn.wire.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.auth.TokenClaims;
import network.wcn.domain.auth.TokenRequest;
import network.wcn.domain.identity.PeerId;
import network.wcn.wire.DecoderFuzz;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.Vectors;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TokenCodecTest {
  private static final long SEED = 20_261_221;
  private static final SecretKey NODE = new SecretKey(Bytes.fromHex("01".repeat(32)));
  private static final TokenClaims CLAIMS =
      new TokenClaims(
          "0x" + "ab".repeat(20),
          new SecretKey(Bytes.fromHex("02".repeat(32))).peerId(),
          NODE.peerId(),
          TokenClaims.STORAGE,
          1_736_380_800,
          1_736_382_600,
          List.of(Bytes.fromHex("03".repeat(32))),
          Optional.of("AAAAAAAAAAAAAAAAAAAAAA"));
  private static final String TOKEN = TokenCodec.sign(CLAIMS, NODE);

  private static String header(String json) {
    return AuthJson.toBase64Url(Bytes.utf8(json)) + TOKEN.substring(TOKEN.indexOf('.'));
  }

  @Tag("token-claims")
  @Test
  void theRecordedTokenIsRead() {
    JsonNode recorded = Vectors.read("incentives-auth.json").get("auth");

    TokenClaims claims = TokenCodec.verify(recorded.get("token").textValue()).orElseThrow();

    assertEquals("wcn_testnet", claims.network());
    assertEquals(
        PeerId.parse("12D3KooWDwTirQce1RRKnasT5fPVFgzXCy6SiRgSwrwPGLC7zE91"), claims.client());
    assertEquals(
        Bytes.fromHex("d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a"),
        claims.issuer().publicKey().orElseThrow());
    assertEquals(1_736_382_600, claims.expiresAt());
    assertEquals(
        List.of(Bytes.fromHex("fc51cd8e6218a1a38da47ed00230f0580816ed13ba3303ac5deb911548908025")),
        claims.namespaceKeys());
  }

  @Test
  void whatWasSignedIsRead() {
    assertEquals(Optional.of(CLAIMS), TokenCodec.verify(TOKEN));
  }

  @Test
  void aTokenThatSomebodyElseSignedIsNotBelieved() {
    SecretKey forger = new SecretKey(Bytes.fromHex("04".repeat(32)));

    assertEquals(Optional.empty(), TokenCodec.verify(TokenCodec.sign(CLAIMS, forger)));
  }

  @Test
  void aTokenDoesNotChooseHowItIsChecked() {
    for (String header :
        List.of(
            "{\"typ\":\"JWT\",\"alg\":\"none\"}",
            "{\"typ\":\"JWT\",\"alg\":\"HS256\"}",
            "{\"alg\":\"EdDSA\",\"typ\":\"JWT\"}")) {
      assertThrows(MalformedMessageException.class, () -> TokenCodec.verify(header(header)));
    }
  }

  @Test
  void whatIsNoTokenIsRefused() {
    for (String text : List.of("", "a.b.c", TOKEN + "=", TOKEN + ".", "." + TOKEN)) {
      assertThrows(MalformedMessageException.class, () -> TokenCodec.verify(text), text);
    }
  }

  @Test
  void noTokenAndNoRequestCrashesTheDecoder() {
    Bytes request =
        AuthJson.TOKEN_REQUEST.encode(
            new TokenRequest(
                TokenClaims.STORAGE,
                Optional.of(300L),
                List.of(new TokenRequest.Proof(NODE.publicKey(), NODE.sign(Bytes.empty())))));

    DecoderFuzz.of(frame -> TokenCodec.verify(frame.toUtf8()))
        .samples(List.of(Bytes.utf8(TOKEN)))
        .run(SEED);
    DecoderFuzz.of(AuthJson.TOKEN_REQUEST::decode).samples(List.of(request)).run(SEED);
  }
}
