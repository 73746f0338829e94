package network.wcn.relay;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Base64;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Base58;
import network.wcn.port.time.WallClock;
import network.wcn.wire.identity.SecretKey;

/** Makes the JWTs of clients. */
public final class TestTokens {
  private TestTokens() {}

  /** Returns the claims that the JavaScript SDK sends. */
  public static ObjectNode claims(SecretKey key, String url, long nowSeconds) {
    return JsonNodeFactory.instance
        .objectNode()
        .put("iss", "did:key:z" + Base58.encode(Bytes.fromHex("ed01").concat(key.publicKey())))
        .put("sub", "any")
        .put("aud", url)
        .put("iat", nowSeconds)
        .put("exp", nowSeconds + 86_400);
  }

  public static String sign(SecretKey key, ObjectNode claims) {
    String signed =
        base64(Bytes.utf8("{\"alg\":\"EdDSA\",\"typ\":\"JWT\"}"))
            + "."
            + base64(Bytes.utf8(claims.toString()));
    return signed + "." + base64(key.sign(Bytes.utf8(signed)));
  }

  /** Returns a token that is valid now. */
  public static String of(SecretKey key, String url) {
    return sign(key, claims(key, url, WallClock.system().unixSeconds()));
  }

  private static String base64(Bytes bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.unsafeArray());
  }
}
